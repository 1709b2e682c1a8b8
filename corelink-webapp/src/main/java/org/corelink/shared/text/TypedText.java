package org.corelink.shared.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;

/** Text as people type, paste and save it. */
public final class TypedText {
    /** The first byte of U+FEFF, which no text in UTF-8 has. */
    private static final byte MARK = (byte) 0xFE;

    /** A number behind a dollar sign is a price. */
    private static final Pattern VARIABLE = Pattern.compile("`|\\$[A-Za-z_{(]");

    private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\s]+");

    /** Soft hyphens, marks of direction and other letters without width, which are copied from web pages and dialogs. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\u00AD\\u200B\\u200E\\u200F\\u202A-\\u202E\\u2060-\\u2064\\u2066-\\u2069\\uFEFF]");

    /** Letters of the width of Chinese ones, for which keyboards have a mode. */
    private static final int FIRST_WIDE = '\uFF01';

    private static final int LAST_WIDE = '\uFF5E';

    private TypedText() {}

    /**
     * The text of a file without byte-order mark, from UTF-8 or UTF-16. Letters that are in neither become U+FFFD, which is harmless
     * in a remark.
     */
    public static String decode(byte[] content) {
        String text = new String(content, charset(content));
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** By the byte-order mark, or else by the zero byte that ASCII letters have in UTF-16. */
    public static Charset charset(byte[] content) {
        if (content.length < 2) {
            return StandardCharsets.UTF_8;
        }
        boolean bigEndian = content[0] == 0 || content[0] == MARK;
        boolean littleEndian = content[1] == 0 || content[1] == MARK;
        if (bigEndian == littleEndian) {
            return StandardCharsets.UTF_8;
        }
        return bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    /**
     * The only line of a file with a password. Its letters stay as they are, also spaces.
     *
     * @throws IllegalArgumentException if the file has no line, or text in more than one; the message has no part of it
     */
    public static String secret(byte[] content) {
        String text = decode(content);
        if (text.indexOf('\uFFFD') >= 0) {
            throw new IllegalArgumentException(
                    "it contains a character that isn't valid UTF-8. Save the file as UTF-8");
        }
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (lines.size() != 1) {
            throw new IllegalArgumentException("it must contain only the password, on one line");
        }
        return lines.getFirst();
    }

    /** A name or a sentence from a field: single ordinary spaces, none at the ends, and no invisible letters. The rest stays. */
    public static String field(String text) {
        return SPACES.matcher(INVISIBLE.matcher(text).replaceAll(""))
                .replaceAll(" ")
                .strip();
    }

    /**
     * Words of a language that a program reads: as {@link #field}, and with the quotes, hyphens and letters of a plain keyboard in place
     * of typographic and wide ones.
     */
    public static String syntax(String text) {
        return field(letters(text));
    }

    /** The same letters as a plain keyboard has them; spaces stay, also several. */
    public static String letters(String text) {
        StringBuilder plain = new StringBuilder();
        Normalizer.normalize(INVISIBLE.matcher(text).replaceAll(""), Normalizer.Form.NFC)
                .chars()
                .forEach(letter -> plain.append(isSpace((char) letter) ? ' ' : plain((char) letter)));
        return plain.toString();
    }

    /** The letter of a plain keyboard that looks the same. */
    public static char plain(char letter) {
        return switch (letter) {
            case '“', '”', '„', '‟', '«', '»', '″', '「', '」' -> '"';
            case '‘', '’', '‚', '‛', '‹', '›', '′' -> '\'';
            case '\u2010', '\u2011', '\u2012', '\u2013', '\u2014', '\u2015', '\u2212', '\uFE58', '\uFE63' -> '-';
            default -> letter >= FIRST_WIDE && letter <= LAST_WIDE ? (char) (letter - FIRST_WIDE + '!') : letter;
        };
    }

    /** Whether only a shell would give it its meaning: {@code "$HOME"}, {@code "$(hostname)"}. */
    public static boolean hasVariable(String text) {
        return VARIABLE.matcher(text).find();
    }

    public static boolean isSpace(char letter) {
        return Character.isSpaceChar(letter) || Character.isWhitespace(letter);
    }

    public static boolean isInvisible(char letter) {
        return INVISIBLE.matcher(String.valueOf(letter)).matches();
    }
}
