package org.corelink.feature.alert.notify;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the path in the addresses of channels, because it is the permission to write to the channel. It also hides passwords that were
 * typed into a line by mistake.
 */
public final class Secrets {
    private static final String HIDDEN = "...";
    private static final Pattern ADDRESS =
            Pattern.compile("(https?://[^/?#\\s\"]+)([/?#][^\\s\"]+)", Pattern.CASE_INSENSITIVE);

    private static final Pattern SHORTENED = Pattern.compile("/\\.{3}[0-9]*$|…");

    /** Option names whose values are secret. The name of a password file is not. */
    private static final String SECRET_NAME =
            "(?!password-file\\b)[\\w-]{0,20}(?:passw(?:or)?[dt]|passphrase|(?<![a-z])(?:pass|pwd?|auth)(?![a-z])|secret|token"
                + "|api[_-]?key|credential)[\\w-]{0,20}";

    private static final Pattern SECRET_OPTION =
            Pattern.compile("(" + SECRET_NAME + ")(?:[=:].*)?", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** Up to the end of the line, because a password can have spaces, quotes and {@code #}. */
    private static final Pattern PASSWORD_IN_LINE =
            Pattern.compile("(?i)(?<![^\\s,;])(" + SECRET_NAME + "(?:\\h?[=:]|\\h)).*");

    /** {@code user:password@host} */
    private static final Pattern USER_INFO =
            Pattern.compile("(?i)(?<![^\\s=/\"])(?!<?mailto:|mail:)([\\w.%+@-]{1,100}+:)(?!//)\\S{1,200}@");

    private Secrets() {}

    /** The name of the option if a word such as {@code password=x} sets a secret one; empty otherwise. */
    static Optional<String> secretOption(String word) {
        Matcher option = SECRET_OPTION.matcher(word);
        return option.matches() ? Optional.of(option.group(1)) : Optional.empty();
    }

    /** An option without its value. */
    public static String hidden(String name) {
        return name + "=" + HIDDEN;
    }

    /** A rejected word in quotes, for a message that the log and every signed-in user will see. */
    static String quote(String word) {
        return "\"" + hide(hidePasswords(word)) + "\"";
    }

    /** A line without the passwords in it. They can't be restored, so this is only for lines that are invalid anyway. */
    static String hidePasswords(String line) {
        return PASSWORD_IN_LINE
                .matcher(USER_INFO.matcher(line).replaceAll("$1" + HIDDEN + "@"))
                .replaceFirst("$1" + HIDDEN);
    }

    /** Whether an address was copied without its secret part. */
    static boolean isHidden(String address) {
        return SHORTENED.matcher(address).find();
    }

    /** The text with {@code ...} for the secret parts; further ones of the same host have a number. */
    public static String hide(String text) {
        Map<String, String> hidden = new HashMap<>();
        secrets(text).forEach((shown, address) -> hidden.put(address, shown));
        return ADDRESS.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(hidden.getOrDefault(found.group(), "")));
    }

    /**
     * The text with the secret parts of the text before.
     *
     * @throws IllegalArgumentException if a part is hidden that the text before does not have
     */
    public static String restore(String text, String before) {
        Map<String, String> known = secrets(before);
        return ADDRESS.matcher(text).replaceAll(found -> {
            String address = found.group();
            if (!found.group(2).startsWith("/" + HIDDEN)) {
                return Matcher.quoteReplacement(address);
            }
            String whole = known.get(address);
            if (whole == null) {
                throw new IllegalArgumentException(
                        "the secret part of " + address + " isn't stored on this node. Enter the full URL");
            }
            return Matcher.quoteReplacement(whole);
        });
    }

    /** The addresses with secrets, by what is shown instead. */
    private static Map<String, String> secrets(String text) {
        Map<String, Integer> count = new HashMap<>();
        Map<String, String> secrets = new LinkedHashMap<>();
        ADDRESS.matcher(text).results().forEach(found -> {
            if (!secrets.containsValue(found.group())) {
                int number = count.merge(found.group(1), 1, Integer::sum);
                secrets.put(found.group(1) + "/" + HIDDEN + (number == 1 ? "" : number), found.group());
            }
        });
        return secrets;
    }
}
