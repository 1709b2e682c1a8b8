package org.corelink.feature.usage;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * GPU-hours of groups by day, or by week in a long period.
 *
 * @param first day of the period
 * @param step days of each column
 * @param groups hours in each column, by the name of the group
 * @param most hours in any column of any group
 */
record UsageDays(LocalDate first, int step, Map<String, List<Double>> groups, double most) {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM", Locale.ENGLISH);
    private static final int MOST_DAYS = 62;
    private static final int WEEK = 7;

    /** With more lines, the texts would be most of the page. */
    private static final int MOST_TEXTS = 40;

    private static final int HEIGHT = 20;

    UsageDays {
        groups = Map.copyOf(groups);
    }

    /**
     * A group as a drawing.
     *
     * @param width number of columns
     * @param path of the columns, {@value #HEIGHT} high for the most hours of any group
     * @param text the hours of each: {@code "14 Dec: 310"}; empty if there are many groups
     */
    public record Columns(int width, String path, String text) {}

    /** @param hours of each group by day */
    static UsageDays of(Map<String, Map<LocalDate, Double>> hours, LocalDate first, LocalDate last) {
        int days = (int) ChronoUnit.DAYS.between(first, last) + 1;
        int step = days > MOST_DAYS ? WEEK : 1;
        Map<String, double[]> sums = new TreeMap<>();
        hours.forEach((group, byDay) -> byDay.forEach((day, value) -> {
            if (!day.isBefore(first) && !day.isAfter(last)) {
                double[] columns = sums.computeIfAbsent(group, _ -> new double[Math.ceilDiv(days, step)]);
                columns[(int) ChronoUnit.DAYS.between(first, day) / step] += value;
            }
        }));
        return new UsageDays(
                first,
                step,
                sums.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                sum -> Arrays.stream(sum.getValue()).boxed().toList())),
                sums.values().stream().flatMapToDouble(Arrays::stream).max().orElse(0));
    }

    /** The columns of a group; empty if a single number says the same, or nothing is known. */
    Optional<Columns> of(String name) {
        return Optional.ofNullable(groups.get(name))
                .filter(hours -> hours.size() > 1 && most > 0)
                .map(this::columns);
    }

    private Columns columns(List<Double> hours) {
        StringBuilder path = new StringBuilder();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < hours.size(); i++) {
            long height = Math.round(HEIGHT * hours.get(i) / most);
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
            if (groups.size() <= MOST_TEXTS) {
                texts.add(DAY.format(first.plusDays((long) i * step)) + ": " + UsageLines.hours(hours.get(i)));
            }
        }
        return new Columns(hours.size(), path.toString(), String.join("\n", texts));
    }
}
