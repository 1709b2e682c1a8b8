package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * GPU-hours of groups by day, or by week in a long period.
 *
 * @param first day of the period
 * @param step days of each column
 * @param width number of columns
 * @param skipped number of empty columns before those in {@code groups}
 * @param groups hours in each column, by the name of the group. Later columns are empty
 * @param groupCount number of groups with hours in the period
 * @param most hours in any column of any group
 */
public record UsageDays(
        LocalDate first, int step, int width, int skipped, Map<String, double[]> groups, int groupCount, double most) {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH);
    private static final int MOST_DAYS = 62;
    private static final int WEEK = 7;

    /** With more lines, the texts would be most of the page. */
    private static final int MOST_TEXTS = 40;

    private static final int HEIGHT = 20;

    public UsageDays {
        groups = Map.copyOf(groups);
    }

    /**
     * A group as a drawing.
     *
     * @param width number of columns
     * @param path of the columns, {@value #HEIGHT} high for the most hours of any group
     * @param text the hours of each: {@code "Dec 14: 310"}; empty if there are many groups
     */
    public record Columns(int width, String path, String text) {}

    /** Days in each column of a period with that many days. */
    static int step(int days) {
        return days > MOST_DAYS ? WEEK : 1;
    }

    /** The same drawings, but only for these groups. */
    public UsageDays only(Stream<String> names) {
        Map<String, double[]> kept =
                names.filter(groups::containsKey).collect(Collectors.toMap(Function.identity(), groups::get));
        return new UsageDays(first, step, width, skipped, kept, groupCount, most);
    }

    /** The columns of a group; empty if a single number says the same, or nothing is known. */
    public Optional<Columns> of(String name) {
        return Optional.ofNullable(groups.get(name))
                .filter(_ -> width > 1 && most > 0)
                .map(this::columns);
    }

    private Columns columns(double[] columns) {
        StringBuilder path = new StringBuilder();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            double hours = i >= skipped && i - skipped < columns.length ? columns[i - skipped] : 0;
            long height = Math.round(HEIGHT * hours / most);
            if (height > 0) {
                path.append('M')
                        .append(i)
                        .append(' ')
                        .append(HEIGHT)
                        .append("v-")
                        .append(height)
                        .append("h.8V")
                        .append(HEIGHT);
            }
            if (groupCount <= MOST_TEXTS) {
                texts.add(DAY.format(first.plusDays((long) i * step)) + ": " + UsageLines.hours(hours));
            }
        }
        return new Columns(width, path.toString(), String.join("\n", texts));
    }
}
