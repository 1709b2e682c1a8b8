package org.corelink.shared.files;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.TypedText;

/**
 * Changes entries of the form {@code key = value} in the content of a settings file, so that {@link SettingsFile} reads them again.
 * All other lines keep their bytes, even if a remark is not in UTF-8.
 */
public final class SettingsEdit {
    private SettingsEdit() {}

    /** The content with this line in place of all entries with the same key, before their remark, or at the end. */
    public static byte[] set(byte[] content, String key, String line) {
        List<String> lines = lines(content);
        int place = lines.size();
        String remark = "";
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (isOf(key, lines.get(i))) {
                remark = remark(lines.remove(i));
                place = i;
            }
        }
        lines.add(place, bytes(line) + remark);
        return content(content, lines);
    }

    /** The content without the entries with this key. */
    public static byte[] remove(byte[] content, String key) {
        List<String> lines = lines(content);
        return lines.removeIf(line -> isOf(key, line)) ? content(content, lines) : content;
    }

    /**
     * Replaces entries, and keeps the remarks behind them.
     *
     * @param next gives the text in place of an entry, which is the same for no change, and empty to remove the line
     */
    public static byte[] change(byte[] content, UnaryOperator<String> next) {
        List<String> changed = new ArrayList<>();
        for (String line : lines(content)) {
            String before = SettingsLine.clean(text(line));
            String after = before.isEmpty() ? before : next.apply(before);
            if (after.equals(before)) {
                changed.add(line);
            } else if (!after.isEmpty()) {
                changed.add(bytes(after) + remark(line));
            }
        }
        return content(content, changed);
    }

    /**
     * The content with another line at its end.
     *
     * @throws IllegalArgumentException if a part of it would be a remark
     */
    public static byte[] add(byte[] content, String line) {
        if (SettingsLine.endOfEntry(line) < line.stripTrailing().length()) {
            throw new IllegalArgumentException("# starts a comment. Put text that contains # in quotes");
        }
        List<String> lines = lines(content);
        lines.add(bytes(line));
        return content(content, lines);
    }

    /**
     * A value as it is written in a file, in quotes if it needs them.
     *
     * @throws IllegalArgumentException if no file can hold it, such as two lines
     */
    public static String quoted(String value) {
        return List.of(value, '"' + value + '"', "'" + value + "'").stream()
                .filter(written -> isRead(written, value))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the value " + value
                        + " can't be saved in a settings file. Use a single line and only one kind of quotation mark"));
    }

    private static boolean isRead(String written, String value) {
        try {
            List<SettingsEntry> entries = SettingsFile.parse(("x=" + written).getBytes(StandardCharsets.UTF_8));
            String read = entries.getFirst().text().substring(2);
            return entries.size() == 1
                    && entries.getFirst().words(read).equals(List.of(value))
                    && entries.getFirst().value(read).equals(value);
        } catch (SettingsException e) {
            return false;
        }
    }

    private static boolean isOf(String key, String line) {
        return new SettingsEntry(1, SettingsLine.clean(text(line))).key().equals(key);
    }

    /** The remark of a line, with the spaces before it. */
    private static String remark(String line) {
        String text = text(line);
        String entry = text.substring(0, SettingsLine.endOfEntry(text));
        return entry.indexOf('\uFFFD') < 0 ? line.substring(bytes(entry).length()) : "";
    }

    private static String text(String line) {
        return new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Each byte is a character, so that letters of any encoding stay as they are. */
    private static List<String> lines(byte[] content) {
        boolean wide = !TypedText.charset(content).equals(StandardCharsets.UTF_8);
        String text = wide ? bytes(TypedText.decode(content)) : new String(content, StandardCharsets.ISO_8859_1);
        String mark = bytes("\uFEFF");
        return new ArrayList<>((text.startsWith(mark) ? text.substring(mark.length()) : text)
                .lines()
                .toList());
    }

    private static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static byte[] content(byte[] before, List<String> lines) {
        String end = TypedText.decode(before).contains("\r\n") ? "\r\n" : "\n";
        return lines.isEmpty() ? new byte[0] : (String.join(end, lines) + end).getBytes(StandardCharsets.ISO_8859_1);
    }
}
