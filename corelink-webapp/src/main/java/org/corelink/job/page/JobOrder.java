package org.corelink.job.page;

import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.corelink.cluster.search.SearchedJob;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.ListedJob;
import org.jspecify.annotations.Nullable;

/**
 * The column by which the Jobs tab is sorted.
 *
 * @param column empty for the default order
 */
record JobOrder(String column, boolean isDescending) {
    /** A column of a sweep's page has this before its index. */
    static final String PARAMETER = "p";

    private static final Set<String> TEXTS = Set.of("state", "user", "name", "node");
    private static final Set<String> NUMBERS = Set.of("gpus", "waited", "runtime", "util", "vram", "cpu", "ram");

    /** Parses {@code user} or {@code -util}. Anything else is the default order. */
    static JobOrder parse(String text) {
        String column = text.startsWith("-") ? text.substring(1) : text;
        return TEXTS.contains(column) || NUMBERS.contains(column) || column.matches(PARAMETER + "[0-9]{1,2}")
                ? new JobOrder(column, text.startsWith("-"))
                : new JobOrder("", false);
    }

    String text() {
        return (isDescending ? "-" : "") + column;
    }

    /** The index of the sweep's parameter, which {@link #comparator} leaves to {@link SweepTable}. */
    OptionalInt parameter() {
        return column.startsWith(PARAMETER)
                ? OptionalInt.of(Integer.parseInt(column.substring(PARAMETER.length())))
                : OptionalInt.empty();
    }

    boolean isByValues() {
        return NUMBERS.contains(column);
    }

    /** The value of {@code aria-sort} for a column. */
    String direction(String other) {
        return !column.equals(other) ? "none" : isDescending ? "descending" : "ascending";
    }

    /** The order after a click on a header: first the natural direction, then the other one, then the default order. */
    String next(String clicked) {
        boolean startsDescending = NUMBERS.contains(clicked);
        if (!column.equals(clicked)) {
            return new JobOrder(clicked, startsDescending).text();
        }
        return isDescending == startsDescending ? new JobOrder(clicked, !isDescending).text() : "";
    }

    Comparator<JobEntry> comparator(Instant now) {
        return switch (parameter().isPresent() ? "" : column) {
            case "" -> (_, _) -> 0;
            case "state" -> by(JobEntry::state);
            case "user" -> by(entry -> entry.user().toLowerCase(Locale.ROOT));
            case "name" -> by(entry -> entry.name().toLowerCase(Locale.ROOT));
            case "node" -> by(JobEntry::placeText);
            default ->
                by(entry -> new ListedJob(entry, Map.of(), now)
                        .measure(SearchedJob.Measure.valueOf(column.toUpperCase(Locale.ROOT))));
        };
    }

    /** Unknown values come last in both directions. */
    private <T extends Comparable<T>> Comparator<JobEntry> by(Function<JobEntry, @Nullable T> value) {
        return Comparator.comparing(
                value,
                Comparator.nullsLast(isDescending ? Comparator.<T>reverseOrder() : Comparator.<T>naturalOrder()));
    }
}
