package org.corelink.cluster.search;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.shared.text.TypedText;

/** The words of a query, from left to right. */
class QueryText {
    /** Word processors and the Swiss put these between groups of digits. */
    private static final Pattern NARROW_SPACE =
            Pattern.compile("(?<=[0-9])[\\u00A0\\u2009\\u202F'’](?=[0-9]{3}(?![0-9]))");

    /** Shells accept these quotes too. */
    private static final Pattern SINGLE_QUOTES = Pattern.compile("(?<![^\\s:=<>!-])'([^']+)'(?!\\S)");

    /** What people write around a word, and do not search for. */
    private static final Pattern PUNCTUATION = Pattern.compile("^\\*+(?=[^*,;])|(?<=[^*,;])[*,;]+$");

    /** Programs such as nvidia-smi shorten long names. */
    private static final Pattern SHORTENED = Pattern.compile("(?<=[^.… ]) ?(?:\\.{2,}|…)$");

    /** Two or three words before an operator, or a name that has an operator in it. */
    private static final Pattern LONG_NAME =
            Pattern.compile("(?:(?i:pwr:usage/cap)|\\p{L}+(?: \\p{L}+){1,2})(?=\\s*(?:[:=<>≠≥≤≧≦]|!=))");

    /** Ends a question. */
    private static final Pattern QUESTION_MARK = Pattern.compile("(?<=[\\p{L}\\p{N}%])\\?(?= {0,9}$)");

    final String text;

    /** The next character. */
    int at;

    /** Begins with the first character of a text as it was typed. */
    QueryText(String typed) {
        String letters = QUESTION_MARK
                .matcher(TypedText.letters(NARROW_SPACE.matcher(typed).replaceAll("")))
                .replaceFirst("");
        this.text = letters.indexOf(TextCase.QUOTE) < 0
                ? SINGLE_QUOTES.matcher(letters).replaceAll("\"$1\"")
                : letters;
    }

    /** The joint that stands here as a word of its own. */
    Optional<Joint> joint() {
        int start = at;
        String word = bare();
        boolean isWhole = at == text.length() || isSpace(at);
        at = start;
        return isWhole ? Joint.of(word) : Optional.empty();
    }

    static String withoutPunctuation(String word) {
        return PUNCTUATION.matcher(word).replaceAll("");
    }

    /** The beginning of a shortened name, which finds the whole name. */
    static String whole(String name) {
        return SHORTENED.matcher(name).replaceFirst("");
    }

    boolean isSpace(int place) {
        return Character.isWhitespace(text.charAt(place));
    }

    /** Whether anything is left behind the spaces. */
    boolean skipSpaces() {
        while (at < text.length() && isSpace(at)) {
            at++;
        }
        return at < text.length();
    }

    /** The name of a column that has several words, as in "power limit > 300". */
    Optional<String> longName() {
        Matcher words = LONG_NAME.matcher(text).region(at, text.length());
        Optional<String> name = Optional.of(words)
                .filter(Matcher::lookingAt)
                .map(Matcher::group)
                .filter(found -> ColumnNames.find(found).isPresent());
        name.ifPresent(found -> at += found.length());
        return name;
    }

    /** Up to a space, a quote or an operator; perhaps nothing. */
    String word() {
        int start = at;
        while (at < text.length() && isBare(at) && Operator.at(text, at).isEmpty()) {
            at++;
        }
        return text.substring(start, at);
    }

    /** Up to a space or a quote. */
    String bare() {
        int start = at;
        while (at < text.length() && isBare(at)) {
            at++;
        }
        return text.substring(start, at);
    }

    private boolean isBare(int place) {
        return !isSpace(place) && text.charAt(place) != TextCase.QUOTE;
    }

    String quoted() throws QueryException {
        int start = at;
        StringBuilder content = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (letter == TextCase.QUOTE) {
                at++;
                if (content.isEmpty()) {
                    throw new QueryException(start, "The quotes are empty");
                }
                return content.toString();
            }
            boolean escapes = letter == TextCase.ESCAPE && at + 1 < text.length() && isEscaped(text.charAt(at + 1));
            content.append(escapes ? text.charAt(++at) : letter);
        }
        throw new QueryException(start, "The closing quote is missing");
    }

    private static boolean isEscaped(char letter) {
        return letter == TextCase.QUOTE || letter == TextCase.ESCAPE;
    }
}
