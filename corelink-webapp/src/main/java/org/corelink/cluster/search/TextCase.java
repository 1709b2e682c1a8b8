package org.corelink.cluster.search;

import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.shared.text.TypedText;

/** Text of queries: where it is found, and how it is quoted. Large and small letters are the same. */
final class TextCase {
    static final char QUOTE = '"';
    static final char ESCAPE = '\\';

    /** Stands between alternatives. */
    static final String OR = "or";

    /** The first character that no plain keyboard has. */
    private static final int FIRST_FOREIGN = 0x80;

    /** What a person may write behind a word, and does not search for. */
    private static final String BEHIND_WORDS = ",;*?";

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[ -]+");

    private TextCase() {}

    /** Whether a text has that part. A typographic hyphen, quote or space in the text counts as a plain one. */
    static boolean contain(String text, String part) {
        return find(text, part) || (!isPlain(text) && find(TypedText.letters(text), part));
    }

    /** Whether the part stands in the text between other signs than letters and digits. */
    static boolean containWhole(String text, String part) {
        for (int start = 0; start <= text.length() - part.length(); start++) {
            if (text.regionMatches(true, start, part, 0, part.length())
                    && !isWithinWord(text, start)
                    && !isWithinWord(text, start + part.length())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a word of the text starts with the part. */
    static boolean startsWord(String text, String part) {
        return IntStream.rangeClosed(0, text.length() - part.length())
                .anyMatch(
                        start -> text.regionMatches(true, start, part, 0, part.length()) && !isWithinWord(text, start));
    }

    private static boolean isWithinWord(String text, int place) {
        return place > 0
                && place < text.length()
                && Character.isLetterOrDigit(text.charAt(place - 1))
                && Character.isLetterOrDigit(text.charAt(place));
    }

    /** Whether words of the text, written together, begin with the part: "rtx4090" is in "GeForce RTX 4090". */
    static boolean containWords(String text, String part) {
        if (part.chars().noneMatch(Character::isDigit) || part.chars().noneMatch(Character::isLetter)) {
            return false;
        }
        String joined = BETWEEN_WORDS.matcher(part).replaceAll("");
        for (int start = 0; start >= 0; start = text.indexOf(' ', start + 1)) {
            String rest = BETWEEN_WORDS.matcher(text.substring(start)).replaceAll("");
            if (rest.regionMatches(true, 0, joined, 0, joined.length())) {
                return true;
            }
        }
        return false;
    }

    /** Whether both are equal, in the same sense. */
    static boolean equal(String text, String whole) {
        return text.equalsIgnoreCase(whole)
                || (!isPlain(text) && TypedText.letters(text).equalsIgnoreCase(whole));
    }

    private static boolean isPlain(String text) {
        return text.chars().allMatch(letter -> letter < FIRST_FOREIGN);
    }

    private static boolean find(String text, String part) {
        for (int start = 0; start <= text.length() - part.length(); start++) {
            if (text.regionMatches(true, start, part, 0, part.length())) {
                return true;
            }
        }
        return false;
    }

    /** As it may stand alone: quoted where it would mean something else. */
    static String asWord(String text) {
        boolean means = text.startsWith("-")
                || text.startsWith("!")
                || text.startsWith("*")
                || Joint.of(text).isPresent()
                || Phrase.isFiller(text)
                || Keyword.of(text).isPresent()
                || Synonyms.contains(text);
        for (int i = 0; i < text.length() && !means; i++) {
            means = Operator.at(text, i).isPresent();
        }
        return means ? quoted(text) : asValue(text);
    }

    /** As it may stand behind an operator. */
    static String asValue(String text) {
        boolean plain = !text.isEmpty()
                && "=<>'@~".indexOf(text.charAt(0)) < 0
                && BEHIND_WORDS.indexOf(text.charAt(text.length() - 1)) < 0
                && !text.equalsIgnoreCase(Criterion.UNKNOWN)
                && text.indexOf(',') < 0
                && text.indexOf('[') < 0
                && !text.contains("..")
                && text.chars().noneMatch(letter -> letter == QUOTE || Character.isWhitespace(letter));
        return plain ? text : quoted(text);
    }

    static String quoted(String text) {
        return QUOTE + text.replace("\\", "\\\\").replace("\"", "\\\"") + QUOTE;
    }
}
