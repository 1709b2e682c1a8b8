package org.corelink.feature.usage.hours;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.corelink.shared.text.CsvField;
import org.corelink.shared.text.TypedText;
import org.jspecify.annotations.Nullable;

/** Formats GPU-hours by day, node and user as CSV, for downloads and for the stored files. Not thread-safe. */
public final class HoursCsv {
    /** Some programs expect exactly these columns, so all others are only for those that ask for them. */
    private static final List<String> USUAL = List.of("date", "node", "host", "user", "gpuHours", "idleGpuHours");

    private final List<String> columns;
    private final StringBuilder text = new StringBuilder();

    /** The formatted fields that all users of a node and day have in common, by column. */
    private final @Nullable String[] shared;

    private @Nullable UserHours previous;

    /** @param columns some of {@link UserHours#COLUMNS} */
    public HoursCsv(List<String> columns) {
        this.columns = columns;
        shared = new String[columns.size()];
    }

    /**
     * Reads a list of columns, such as {@code date,user,gpuHours}. An empty one stands for the usual columns.
     *
     * @throws IllegalArgumentException if there is no such column
     */
    public static List<String> columns(String list) {
        if (list.isBlank()) {
            return USUAL;
        }
        List<String> asked = List.of(TypedText.syntax(list).split(" ?, ?", -1));
        for (String column : asked) {
            if (!UserHours.COLUMNS.contains(column)) {
                throw new IllegalArgumentException("Unknown column \"" + column + "\" in cols. Choose from "
                        + String.join(", ", UserHours.COLUMNS));
            }
        }
        return UserHours.COLUMNS.stream().filter(asked::contains).toList();
    }

    /** The first line. */
    String header() {
        return String.join(",", columns) + "\n";
    }

    /** The line for these hours. */
    public String line(UserHours line) {
        if (previous == null
                || !previous.day().equals(line.day())
                || !previous.node().equals(line.node())
                || !previous.host().equals(line.host())
                || !previous.labels().equals(line.labels())) {
            previous = line;
            Arrays.fill(shared, null);
        }
        text.setLength(0);
        for (int i = 0; i < shared.length; i++) {
            append(i, line);
            text.append(i == shared.length - 1 ? '\n' : ',');
        }
        return text.toString();
    }

    private void append(int index, UserHours line) {
        switch (columns.get(index)) {
            case "user" -> text.append(CsvField.of(line.user()));
            // A mark has no numbers, so that CoreLink 0.02.0 ignores it.
            case "gpuHours" -> append(line.isMark() ? null : (Double) line.hours());
            case "idleGpuHours" -> append(line.isMark() ? null : (Double) line.idle());
            case "complete" -> text.append(line.isComplete() ? "yes" : "no");
            case "kilowattHours" -> append(line.kilowattHours());
            default -> {
                if (shared[index] == null) {
                    shared[index] = sharedField(columns.get(index), line);
                }
                text.append(shared[index]);
            }
        }
    }

    private static String sharedField(String column, UserHours line) {
        return switch (column) {
            case "date" -> line.day().toString();
            case "node" -> CsvField.of(line.node().value());
            case "host" -> CsvField.of(line.host());
            default ->
                CsvField.of(line.labels().stream()
                        .map(label -> CsvField.of(label.toString()))
                        .collect(Collectors.joining(",")));
        };
    }

    /** Same result as {@code %.2f}, which is too slow for millions of lines. */
    private void append(@Nullable Double number) {
        if (number == null) {
            return;
        }
        int hundredths = (int) Math.round(number * 100);
        if (hundredths >= 0 && Double.compare(hundredths / 100.0, number) == 0) {
            text.append(hundredths / 100)
                    .append('.')
                    .append(hundredths / 10 % 10)
                    .append(hundredths % 10);
        } else {
            text.append(String.format(Locale.ROOT, "%.2f", number));
        }
    }
}
