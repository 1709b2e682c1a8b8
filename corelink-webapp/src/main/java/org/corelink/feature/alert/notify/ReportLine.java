package org.corelink.feature.alert.notify;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.label.Label;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.KnownWords;
import org.jspecify.annotations.Nullable;

/**
 * Reads a line such as {@code report mail head@lab.example team=vision monthly}.
 *
 * @param text the line without its first word
 */
public record ReportLine(SettingsEntry entry, String text) {
    /** First word of the line. */
    static final String WORD = "report";

    private static final String EXAMPLE = "report mail head@lab.example team=vision monthly";
    private static final String PEOPLE = "people";
    private static final List<String> WORDS = List.of("monthly", PEOPLE);
    private static final Pattern MAIL = Pattern.compile("(?i)mail\\b[:=]? ?");

    /** The value of a mistyped {@code smtp=}. */
    private static final Pattern SERVER = Pattern.compile(".*:[0-9]+");

    /** Marks a label whose name would be mistaken for an option: {@code label=server=dgx}. */
    private static final String LABEL = "label=";

    private static final Set<String> RECIPIENT_NAMES =
            Set.of("to", "cc", "bcc", "mail", "email", "recipient", "recipients");
    private static final Set<String> SERVER_NAMES =
            Set.of("server", "relay", "port", "smpt", "stmp", "smtps", "smtp-server", "smtp-host", "smtp-port");
    private static final Set<String> OTHER_MAIL_NAMES =
            Set.of("subject", "reply-to", "replyto", "sender", "form", "username", "login", "tls", "ssl", "starttls");

    /** The line of a report; {@code words} follow {@code report mail}. */
    public static String write(String words, @Nullable Label label, boolean hasPeople) {
        return WORD + " mail " + words
                + (label == null
                        ? ""
                        : " " + (isReserved(label.name()) ? LABEL : "") + label.name() + "=\"" + label.value() + "\"")
                + (hasPeople ? " " + PEOPLE : "")
                + " monthly";
    }

    /** @param channels of the file; the first one for mail has the server of a line without one */
    Report read(List<Channel> channels) throws SettingsException {
        if (!MAIL.matcher(text).lookingAt()) {
            throw entry.fault("reports can only be sent by email. Example: " + EXAMPLE);
        }
        ChannelLine line =
                new ChannelLine(entry, Channel.Type.MAIL, MAIL.matcher(text).replaceFirst(""));
        List<String> mail = new ArrayList<>();
        Label label = null;
        boolean hasPeople = false;
        for (String word : line.words()) {
            if (isMail(word)) {
                mail.add(word);
            } else if (word.indexOf('=') >= 0) {
                Label next = label(word);
                if (label != null) {
                    throw entry.fault("\"" + Secrets.hidden(next.name())
                            + "\" is a second label. Add a separate report line for each label");
                }
                label = next;
            } else {
                hasPeople |= word(word).equals(PEOPLE);
            }
        }
        return new Report(line.mail(withServer(mail, channels)), label, hasPeople);
    }

    private static boolean isMail(String word) {
        int sign = word.indexOf('=');
        return sign < 0
                ? word.indexOf('@') >= 0
                : ChannelLine.MAIL_OPTIONS.contains(word.substring(0, sign).toLowerCase(Locale.ROOT));
    }

    private Label label(String word) throws SettingsException {
        boolean isMarked = word.startsWith(LABEL) && word.indexOf('=', LABEL.length()) >= 0;
        if (!isMarked) {
            requireNoOption(word);
        }
        try {
            return Label.parse(isMarked ? word.substring(LABEL.length()) : word);
        } catch (IllegalArgumentException e) {
            throw entry.fault(e.getMessage());
        }
    }

    private void requireNoOption(String word) throws SettingsException {
        String name = word.substring(0, word.indexOf('='));
        Optional<String> advice = advice(name.toLowerCase(Locale.ROOT));
        if (SERVER.matcher(word).matches()) {
            throw entry.unknown(name, ChannelLine.MAIL_OPTIONS);
        }
        if (advice.isPresent()) {
            throw entry.fault("\"" + name + "\" isn't a report option. " + advice.get()
                    + ". For a node label with this name, write " + LABEL + name + "=VALUE");
        }
    }

    /** What to write instead, if the name is more likely meant as an option than as a label. */
    private static Optional<String> advice(String name) {
        if (RECIPIENT_NAMES.contains(name)) {
            return Optional.of("List all recipients without a prefix");
        }
        if (SERVER_NAMES.contains(name)) {
            return Optional.of("Write smtp=HOST:PORT");
        }
        if (WORDS.contains(name)) {
            return Optional.of("Write " + name + " without a value");
        }
        return OTHER_MAIL_NAMES.contains(name)
                ? Optional.of("The options are " + String.join(", ", new TreeSet<>(ChannelLine.MAIL_OPTIONS)))
                : Optional.empty();
    }

    private static boolean isReserved(String name) {
        return advice(name).isPresent()
                || LABEL.equals(name + "=")
                || ChannelLine.MAIL_OPTIONS.contains(name)
                || Secrets.secretOption(name).isPresent();
    }

    private String word(String typed) throws SettingsException {
        String word = typed.toLowerCase(Locale.ROOT);
        if (!WORDS.contains(word)) {
            throw entry.fault(Secrets.quote(typed) + " isn't a valid email address"
                    + KnownWords.nearest(word, WORDS)
                            .map(near -> ". Did you mean \"" + near + "\"?")
                            .orElse(" or keyword (" + String.join(", ", WORDS) + ")"));
        }
        return word;
    }

    /** Adds the server of a channel, with its sender and password. */
    private List<String> withServer(List<String> mail, List<Channel> channels) throws SettingsException {
        if (mail.stream().noneMatch(word -> word.indexOf('=') < 0)) {
            throw entry.fault("a report needs an email address, such as: " + EXAMPLE);
        }
        Set<String> given = ChannelLine.options(mail);
        if (given.contains("smtp")) {
            return mail;
        }
        Channel known = channels.stream()
                .filter(channel -> channel.options().containsKey("smtp"))
                .findFirst()
                .orElseThrow(() -> entry.fault(
                        "a report needs an SMTP server. Add smtp=smtp.lab.example:587 to this line, or add an"
                                + " email channel"));
        return Stream.concat(
                        mail.stream(),
                        known.options().entrySet().stream()
                                .filter(option -> !given.contains(option.getKey()))
                                .map(option -> option.getKey() + "=" + option.getValue()))
                .toList();
    }
}
