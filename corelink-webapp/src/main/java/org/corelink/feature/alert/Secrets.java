package org.corelink.feature.alert;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides the path in the addresses of channels, because it is the permission to write to the channel. */
public final class Secrets {
    private static final String HIDDEN = "...";
    private static final Pattern ADDRESS =
            Pattern.compile("(https?://[^/?#\\s\"]+)([/?#][^\\s\"]+)", Pattern.CASE_INSENSITIVE);

    private static final Pattern SHORTENED = Pattern.compile("/\\.{3}[0-9]*$|…");

    private Secrets() {}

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
                        "the secret part of " + address + " is not known here. Enter the whole address");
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
