package org.corelink.node.linux;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Parses the numbers in files of {@code /proc} and of cgroups. A number that is missing or unreadable is NaN. */
final class KernelText {

    static final double BYTES_PER_KIB = 1_024;

    private static final int SHORT_FILE_BYTES = 1_024;

    private KernelText() {}

    /** Reads a file of a few lines with a small buffer; empty if it is unreadable. */
    static String readShort(Path file) {
        return new String(ProcFiles.bytes(file, SHORT_FILE_BYTES), StandardCharsets.UTF_8);
    }

    /** The number in the line that starts with this key, such as {@code "Pss:"} or {@code "anon "}. */
    static double value(String text, String key) {
        int start = text.startsWith(key) ? 0 : text.indexOf("\n" + key) + 1;
        return text.startsWith(key, start) ? number(text, start + key.length()) : Double.NaN;
    }

    /** The number in the space-separated field with this index. */
    static double field(String text, int index) {
        return field(text, 0, index);
    }

    /** The same, counting from a position in the text. */
    static double field(String text, int from, int index) {
        int start = from;
        for (int i = 0; i < index; i++) {
            start = text.indexOf(' ', start) + 1;
            if (start == 0) {
                return Double.NaN;
            }
        }
        return number(text, start);
    }

    /** The words of a line, which are separated by any number of spaces. */
    static List<String> words(String line) {
        return Arrays.stream(line.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static double number(String text, int from) {
        int start = from;
        while (start < text.length() && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        double number = 0;
        int end = start;
        for (; end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9'; end++) {
            number = 10 * number + (text.charAt(end) - '0');
        }
        return end == start ? Double.NaN : number;
    }
}
