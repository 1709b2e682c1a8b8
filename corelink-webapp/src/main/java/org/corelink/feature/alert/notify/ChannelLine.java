package org.corelink.feature.alert.notify;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.KnownWords;
import org.corelink.shared.text.TypedText;

/**
 * Reads a line that names a channel.
 *
 * @param text the line without its first word
 */
public record ChannelLine(SettingsEntry entry, Channel.Type type, String text) {
    private static final String MAIL_NAME = "[^@\\s<>\"(),:;\\[\\]]+";
    private static final Pattern MAIL_ADDRESS = Pattern.compile(MAIL_NAME + "(?<!\\.)@(?!.*\\.(\\.|$))" + MAIL_NAME);
    private static final Pattern SERVER = Pattern.compile("[^:/@\\s,;]+(?::([0-9]{1,5}))?");

    /** What mail programs and web pages put around an address. */
    private static final Pattern AROUND_ADDRESS = Pattern.compile("^<|^mailto:|>$", Pattern.CASE_INSENSITIVE);

    /** A name and an address without quotes, as mail programs show them: {@code from=CoreLink <corelink@lab.example>}. */
    private static final Pattern NAMED_SENDER = Pattern.compile(
            "(?<=\\bfrom) ?[=:] ?((?:(?!\\bfrom ?[=:])[^\"=<>])++<[^\"=<>\\s]++>)", Pattern.CASE_INSENSITIVE);

    private static final Pattern SENDER = Pattern.compile("[^\\s<>]+|[^<>]*<[^\\s<>]+>");

    private static final Pattern SCHEME = Pattern.compile("^https?(?=:)", Pattern.CASE_INSENSITIVE);

    /** So no other file of the data folder can be sent to a server as a password. */
    private static final Pattern PASSWORD_FILE = Pattern.compile("[A-Za-z0-9._-]*password");

    public static final Set<String> MAIL_OPTIONS = Set.of("from", "password-file", "smtp", "user");
    private static final String SERVER_EXAMPLE = "smtp=smtp.lab.example:587";
    private static final int MOST_PORT = 65_535;

    /** What only a shell understands. */
    private static final Pattern SHELL = Pattern.compile("[0-9&]?[<>|&;]+(?:&[0-9])?|//|/\\*");

    Channel read() throws SettingsException {
        return switch (type) {
            case MAIL -> mail(words());
            case USER_MAIL -> userMail();
            case COMMAND -> command();
            default -> web();
        };
    }

    private Channel userMail() throws SettingsException {
        Channel mail = mail(words());
        if (mail.arguments().size() != 1 || !mail.target().contains(Channel.USER)) {
            throw entry.fault("user-mail needs one address with " + Channel.USER
                    + " in place of the user name, such as: user-mail {user}@lab.example smtp=smtp.lab.example:587");
        }
        return mail;
    }

    private Channel command() throws SettingsException {
        List<String> words = entry.arguments(text);
        if (!words.getFirst().startsWith("/")) {
            throw entry.fault("a command needs an absolute path, such as /usr/local/bin/page-me");
        }
        if (words.stream().anyMatch(word -> SHELL.matcher(word).matches())) {
            throw entry.fault(
                    "commands run without a shell. For pipes and redirects, write: command /bin/sh -c \"...\"");
        }
        return new Channel(type, words, Map.of());
    }

    /** A message about a valid line that was probably meant in another way. */
    Optional<String> doubt() {
        return type == Channel.Type.COMMAND && TypedText.hasVariable(text)
                ? Optional.of(
                        entry.fault("commands run without a shell, so variables aren't expanded. To expand them, write:"
                                        + " command /bin/sh -c \"...\"")
                                .getMessage())
                : Optional.empty();
    }

    private Channel web() throws SettingsException {
        String typed = AROUND_ADDRESS.matcher(entry.value(text)).replaceAll("");
        String address =
                SCHEME.matcher(typed).replaceFirst(scheme -> scheme.group().toLowerCase(Locale.ROOT));
        if (Secrets.isHidden(address)) {
            throw entry.fault("the URL is truncated. Enter the full URL");
        }
        if (!isWebAddress(address)) {
            throw entry.fault(type.word() + " needs one URL that starts with https:// or http://");
        }
        if (type == Channel.Type.NTFY && URI.create(address).getPath().length() < 2) {
            throw entry.fault("ntfy needs a URL with a topic, such as https://ntfy.lab.example/gpus");
        }
        return new Channel(type, List.of(address), Map.of());
    }

    private static boolean isWebAddress(String text) {
        try {
            URI uri = URI.create(text);
            return text.matches("https?://.+[^,;]")
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getPort() <= MOST_PORT;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The words of a line for mail: addresses, and options with their values. */
    List<String> words() throws SettingsException {
        List<String> words =
                entry.words(NAMED_SENDER.matcher(text).replaceAll("=\"$1\"").replace(';', ' '));
        for (String word : words) {
            Optional<String> secret = Secrets.secretOption(word);
            if (secret.isPresent()) {
                throw entry.fault(
                        "\"" + secret.get() + "\" is not an option, and passwords don't belong in this file. Save the"
                                + " password as smtp-password in the data directory, and write user=NAME"
                                + " password-file=smtp-password");
            }
        }
        return words;
    }

    /** The names of the options among these words. */
    static Set<String> options(List<String> words) {
        return words.stream()
                .filter(word -> word.indexOf('=') >= 0)
                .map(word -> word.substring(0, word.indexOf('=')).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    Channel mail(List<String> words) throws SettingsException {
        Map<String, String> options = new LinkedHashMap<>();
        List<String> recipients = new ArrayList<>();
        for (String word : words) {
            int sign = word.indexOf('=');
            if (sign < 0) {
                recipients.add(recipient(word));
            } else if (options.put(option(word.substring(0, sign)), word.substring(sign + 1)) != null) {
                throw entry.fault(Secrets.quote(word) + " repeats an option that is already set");
            }
        }
        if (recipients.isEmpty() || !options.containsKey("smtp")) {
            throw entry.fault(
                    "mail needs an email address and an SMTP server, such as: mail ops@lab.example " + SERVER_EXAMPLE);
        }
        if (!isServer(options.get("smtp"))) {
            throw entry.fault(
                    Secrets.quote(options.get("smtp")) + " isn't a valid SMTP server. Example: " + SERVER_EXAMPLE);
        }
        if (options.getOrDefault("from", "corelink").isBlank()) {
            throw entry.fault("from= needs an email address, such as from=corelink@lab.example");
        }
        String sender = options.getOrDefault("from", "corelink");
        if (!SENDER.matcher(sender).matches()) {
            throw entry.fault("\"" + sender + "\" isn't a valid sender. Write from=corelink@lab.example, or"
                    + " from=\"CoreLink <corelink@lab.example>\"");
        }
        checkPassword(options);
        return new Channel(type, recipients, options);
    }

    private String option(String typed) throws SettingsException {
        String name = typed.toLowerCase(Locale.ROOT);
        if (!MAIL_OPTIONS.contains(name)) {
            throw entry.fault("invalid mail option: "
                    + KnownWords.unknown(typed, MAIL_OPTIONS.stream().sorted().toList()));
        }
        return name;
    }

    private static boolean isServer(String text) {
        Matcher server = SERVER.matcher(text);
        return server.matches() && (server.group(1) == null || isPort(Integer.parseInt(server.group(1))));
    }

    private static boolean isPort(int number) {
        return number > 0 && number <= MOST_PORT;
    }

    private String recipient(String word) throws SettingsException {
        String address = AROUND_ADDRESS.matcher(word).replaceAll("");
        if (!MAIL_ADDRESS.matcher(address).matches()) {
            throw entry.fault(Secrets.quote(word) + " isn't a valid email address. Example: ops@lab.example");
        }
        if (type == Channel.Type.MAIL && address.contains(Channel.USER)) {
            throw entry.fault("to email the owner of a job, write: user-mail " + address);
        }
        return address;
    }

    private void checkPassword(Map<String, String> options) throws SettingsException {
        if (options.containsKey("user") != options.containsKey("password-file")) {
            throw entry.fault("set both user and password-file, or neither");
        }
        boolean valid = Optional.ofNullable(options.get("password-file"))
                .map(file -> PASSWORD_FILE.matcher(file).matches())
                .orElse(true);
        if (!valid) {
            throw entry.fault(
                    "password-file must be a file in the data directory whose name ends in \"password\", such as"
                            + " smtp-password");
        }
    }
}
