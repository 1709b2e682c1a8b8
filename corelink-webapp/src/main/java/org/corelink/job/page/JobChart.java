package org.corelink.job.page;

import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One metric over time as a drawing, {@value #HEIGHT} high.
 *
 * @param key of its title
 * @param width number of steps
 * @param line its path; empty without values
 * @param area the path of the area below it
 * @param scale the labels of the top, the middle and the bottom
 */
public record JobChart(String key, int width, String line, String area, List<String> scale) {
    private static final int HEIGHT = 100;

    /** Each value is a step. {@code top} is the upper end of the scale. */
    static JobChart of(String key, List<@Nullable Integer> values, long top, LongFunction<String> label) {
        StringBuilder line = new StringBuilder();
        StringBuilder area = new StringBuilder();
        for (int i = 0; i <= values.size(); i++) {
            Integer value = i < values.size() ? values.get(i) : null;
            boolean isOpen = i > 0 && values.get(i - 1) != null;
            if (value != null) {
                long y = Math.round(HEIGHT - (double) HEIGHT * Math.min(value, top) / top);
                line.append(isOpen ? "V" : "M" + i + " ").append(y).append("h1");
                area.append(isOpen ? "V" : "M" + i + " " + HEIGHT + "V")
                        .append(y)
                        .append("h1");
            } else if (isOpen) {
                area.append("V" + HEIGHT + "Z");
            }
        }
        return new JobChart(
                key,
                Math.max(1, values.size()),
                line.toString(),
                area.toString(),
                List.of(label.apply(top), label.apply(top / 2), label.apply(0)));
    }

    /** A round number of units that is at least the highest value, and whose half is whole. */
    static long top(List<@Nullable Integer> values, long unit) {
        long highest = Math.ceilDiv(
                values.stream()
                        .filter(Objects::nonNull)
                        .mapToLong(Integer::longValue)
                        .max()
                        .orElse(0),
                unit);
        long step = 2;
        while (highest > 10 * step) {
            step *= step == 2 ? 5 : 10;
        }
        return Math.max(1, Math.ceilDiv(highest, step)) * step * unit;
    }
}
