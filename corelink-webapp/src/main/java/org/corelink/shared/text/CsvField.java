package org.corelink.shared.text;

import java.util.List;
import java.util.regex.Pattern;

/** Text as a field of CSV (RFC 4180). */
public final class CsvField {
    /** A field, in quotes or not, with the comma before it. */
    private static final Pattern FIELD = Pattern.compile("(?:^|,)(\"(?:[^\"]|\"\")*+\"|[^,]*)");

    private CsvField() {}

    /** Text of any origin. A program for tables would take some texts for a formula, so these get a {@code '} before them. */
    public static String of(String text) {
        return quoted(harmless(text));
    }

    private static String harmless(String text) {
        return !text.isEmpty() && "=+-@\t\r".indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
    }

    /** A number or a heading, in quotes if it needs them. */
    public static String quoted(String field) {
        for (int i = 0; i < field.length(); i++) {
            char letter = field.charAt(i);
            if (letter == ',' || letter == '"' || letter < ' ') {
                return '"' + field.replace("\"", "\"\"") + '"';
            }
        }
        return field;
    }

    /** The texts of a line whose fields {@link #of} has written. */
    public static List<String> readLine(String line) {
        return FIELD.matcher(line).results().map(field -> read(field.group(1))).toList();
    }

    /** The text of a field that {@link #of} has written. */
    public static String read(String field) {
        boolean isQuoted = field.length() > 1 && field.startsWith("\"");
        String text = isQuoted ? field.substring(1, field.length() - 1).replace("\"\"", "\"") : field;
        return text.startsWith("'") && !harmless(text.substring(1)).equals(text.substring(1))
                ? text.substring(1)
                : text;
    }
}
