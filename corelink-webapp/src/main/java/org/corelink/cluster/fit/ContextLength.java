package org.corelink.cluster.fit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The number of tokens that the KV cache holds. */
public record ContextLength(long tokens, Source source) {
    /** Typical of a server for one person. */
    public static final ContextLength DEFAULT = new ContextLength(8_192, Source.guessed("CoreLink's default"));

    private static final Pattern TYPED = Pattern.compile("([1-9][0-9]{0,8})|([1-9][0-9]{0,5})[kK]|([1-9][0-9]?)[mM]");
    private static final long KIBI = 1_024;

    /** Reads {@code 131072}, {@code 32k} or {@code 1m}. */
    public static Optional<ContextLength> parse(String text) {
        Matcher typed = TYPED.matcher(text);
        if (!typed.matches()) {
            return Optional.empty();
        }
        long tokens = typed.group(1) != null
                ? Long.parseLong(typed.group(1))
                : typed.group(2) != null
                        ? KIBI * Long.parseLong(typed.group(2))
                        : KIBI * KIBI * Long.parseLong(typed.group(3));
        return Optional.of(new ContextLength(tokens, Source.read("your input")));
    }
}
