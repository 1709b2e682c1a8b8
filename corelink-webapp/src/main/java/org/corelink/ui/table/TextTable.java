package org.corelink.ui.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.ui.table.StyledLine.Style;
import org.corelink.ui.terminal.ClientTerminal;

/**
 * Lays out every table in a terminal. If the terminal is too narrow, texts are shortened and the least important columns are hidden.
 *
 * @param width of the terminal; empty for a file or a pipe, where a long text only shifts the rest of its own line
 */
public record TextTable(OptionalInt width, boolean color) {

    /** For a column that is never shortened. */
    public static final int WHOLE = Integer.MAX_VALUE;

    /** Sentences with less room read better on lines of their own. */
    static final int MIN_SENTENCE = 48;

    /** One long text must not widen its column beyond this. */
    private static final int MAX_TEXT = 40;

    /**
     * A column. A table whose titles are all empty has no head.
     *
     * @param least how far its texts may be shortened
     */
    public record Field(String title, boolean isNumber, int least) {}

    /**
     * A row.
     *
     * @param styles of its first cells; the others are plain
     * @param detail stands beside the cells if there is room, and otherwise below them; may be empty
     * @param notes lines that follow as they are
     */
    public record Entry(List<String> cells, List<Style> styles, String detail, List<String> notes) {}

    public static TextTable of(ClientTerminal terminal) {
        return new TextTable(terminal.columns(), terminal.color());
    }

    int gap() {
        return width.orElse(WHOLE) < 100 ? 1 : 2;
    }

    /** The widths of the columns that fit, in the given order of importance. */
    <K> Map<K, Integer> fit(List<K> columns, ToIntFunction<K> natural, ToIntFunction<K> least) {
        Map<K, Integer> wanted = new HashMap<>();
        Map<K, Integer> given = new LinkedHashMap<>();
        for (K column : columns) {
            int full = natural.applyAsInt(column);
            int shortest = width.isEmpty() ? full : Math.min(full, least.applyAsInt(column));
            if (shortest <= room(given.values())) {
                wanted.put(column, full);
                given.put(column, shortest);
            }
        }
        // Shortened columns grow in turn.
        for (int before = -1; width.isPresent() && before != room(given.values()); ) {
            before = room(given.values());
            given.replaceAll((column, now) ->
                    now < wanted.getOrDefault(column, 0) && room(given.values()) + gap() > 0 ? now + 1 : now);
        }
        return given;
    }

    /** How wide another column can be after these. */
    int room(Collection<Integer> widths) {
        return width.orElse(WHOLE)
                - widths.stream().mapToInt(each -> each + gap()).sum();
    }

    /** Appends a cell and the gap after it. */
    void cell(StyledLine line, String text, int columns, boolean isRight, Style style) {
        String fitted = width.isPresent() ? StyledLine.cut(StyledLine.printable(text), columns) : text;
        int padding = columns - StyledLine.width(fitted);
        line.pad(isRight ? padding : 0)
                .append(fitted, style)
                .pad(isRight ? 0 : padding)
                .pad(gap());
    }

    /** The lines of a table whose columns are more important the further left they are. */
    public List<String> lines(List<Field> fields, List<Entry> entries) {
        Map<Integer, Integer> widths = fit(
                IntStream.range(0, fields.size()).boxed().toList(),
                column -> natural(
                        fields.get(column),
                        entries.stream().map(entry -> entry.cells().get(column))),
                column -> fields.get(column).least());
        int room = room(widths.values());
        boolean isBeside = room >= MIN_SENTENCE;
        int indent = isBeside ? width.orElse(WHOLE) - room : 2;
        List<StyledLine> lines = new ArrayList<>();
        if (fields.stream().anyMatch(field -> !field.title().isEmpty())) {
            boolean hasDetails = isBeside
                    && entries.stream().anyMatch(entry -> !entry.detail().isEmpty());
            lines.add(row(
                            fields,
                            widths,
                            fields.stream().map(Field::title).toList(),
                            Collections.nCopies(fields.size(), Style.STRONG))
                    .append(hasDetails ? "DETAILS" : "", Style.STRONG));
        }
        for (Entry entry : entries) {
            StyledLine line = row(fields, widths, entry.cells(), entry.styles());
            List<String> detail = wrap(entry.detail(), width.orElse(WHOLE) - indent);
            lines.add(isBeside && !detail.isEmpty() ? line.append(detail.removeFirst(), Style.FAINT) : line);
            detail.forEach(more -> lines.add(new StyledLine(color).pad(indent).append(more, Style.FAINT)));
            entry.notes().forEach(note -> lines.add(new StyledLine(color).append(note, Style.PLAIN)));
        }
        return lines.stream()
                .map(line -> color ? line.toAnsi() : line.toString())
                .toList();
    }

    private static int natural(Field field, Stream<String> cells) {
        int longest = cells.mapToInt(cell -> StyledLine.width(StyledLine.printable(cell)))
                .max()
                .orElse(0);
        return Math.clamp(longest, field.title().length(), field.least() == WHOLE ? WHOLE : MAX_TEXT);
    }

    private StyledLine row(List<Field> fields, Map<Integer, Integer> widths, List<String> cells, List<Style> styles) {
        StyledLine line = new StyledLine(color);
        widths.forEach((column, columns) -> cell(
                line,
                cells.get(column),
                columns,
                fields.get(column).isNumber(),
                column < styles.size() ? styles.get(column) : Style.PLAIN));
        return line;
    }

    /** Breaks a text at spaces. */
    public static List<String> wrap(String text, int room) {
        List<String> lines = new ArrayList<>();
        for (String word :
                text.isEmpty() ? new String[0] : StyledLine.printable(text).split(" ", -1)) {
            if (!lines.isEmpty() && StyledLine.width(lines.getLast()) + StyledLine.width(word) < room) {
                lines.add(lines.removeLast() + " " + word);
            } else {
                lines.add(StyledLine.cut(word, room));
            }
        }
        return lines;
    }
}
