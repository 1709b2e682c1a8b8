package org.corelink.shared.files;

import java.util.regex.Pattern;
import org.corelink.shared.text.TypedText;

/**
 * Reads a line of a settings file: the remark and needless spaces are left out, and quotes of all kinds become {@code "} or {@code '}.
 * Text in quotes stays as it is. An apostrophe is only a quote where a word begins, and if another one ends the word.
 */
final class SettingsLine {
    private static final String DOUBLE = "\"“”„‟«»";
    private static final String SINGLE = "'‘’‚‛";
    private static final String BEFORE_A_WORD = " ,=:";
    private static final String WIDE_SIGNS = "：＝";
    private static final Pattern KEY = Pattern.compile("[^\\s=:]+ ?");

    private final String line;
    private final StringBuilder text = new StringBuilder();

    private int entryEnd;

    private SettingsLine(String line) {
        this.line = line;
        this.entryEnd = line.length();
    }

    static String clean(String line) {
        return new SettingsLine(line).read();
    }

    /** Where the remark begins, with the spaces before it; the length of the line if there is none. */
    static int endOfEntry(String line) {
        SettingsLine reader = new SettingsLine(line);
        reader.read();
        return line.substring(0, reader.entryEnd).stripTrailing().length();
    }

    private String read() {
        for (int at = 0; at < line.length(); at++) {
            char letter = line.charAt(at);
            int end = endOfQuote(at);
            if (end > 0) {
                char quote = TypedText.plain(letter);
                text.append(quote).append(line, at + 1, end).append(quote);
                at = end;
            } else if (letter == '#' && (text.isEmpty() || last() == ' ')) {
                entryEnd = at;
                break;
            } else if (TypedText.isSpace(letter)) {
                text.append(text.isEmpty() || last() == ' ' ? "" : " ");
            } else if (!TypedText.isInvisible(letter)) {
                text.append(DOUBLE.indexOf(letter) >= 0 || isSignOfKey(letter) ? TypedText.plain(letter) : letter);
            }
        }
        return text.toString().stripTrailing();
    }

    /** Whether a wide colon or equals sign ends the first word. */
    private boolean isSignOfKey(char letter) {
        return WIDE_SIGNS.indexOf(letter) >= 0 && KEY.matcher(text).matches();
    }

    private char last() {
        return text.charAt(text.length() - 1);
    }

    /** Where the quote ends that begins here; -1 if none does. */
    private int endOfQuote(int start) {
        char quote = line.charAt(start);
        if (DOUBLE.indexOf(quote) >= 0) {
            int same = quote == '"' ? line.indexOf('"', start + 1) : -1;
            return same > 0 ? same : next(DOUBLE, start + 1);
        }
        if (SINGLE.indexOf(quote) < 0 || (!text.isEmpty() && BEFORE_A_WORD.indexOf(last()) < 0)) {
            return -1;
        }
        int end = quote == '\'' ? line.indexOf('\'', start + 1) : next(SINGLE, start + 1);
        boolean endsWord = end > 0
                && (end + 1 == line.length() || line.charAt(end + 1) == ',' || TypedText.isSpace(line.charAt(end + 1)));
        return endsWord ? end : -1;
    }

    private int next(String letters, int from) {
        for (int at = from; at < line.length(); at++) {
            if (letters.indexOf(line.charAt(at)) >= 0) {
                return at;
            }
        }
        return -1;
    }
}
