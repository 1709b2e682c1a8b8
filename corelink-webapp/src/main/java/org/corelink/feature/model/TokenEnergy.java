package org.corelink.feature.model;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The energy that a model has needed for its tokens in the last 24 hours, including the time without requests. For one thread. */
final class TokenEnergy {
    private static final int HOURS = 24;
    private static final double JOULES_PER_WATT_HOUR = 3_600;
    private static final double MILLION = 1e6;

    /** Fewer tokens say little about a million. */
    private static final int LEAST_TOKENS = 1_000;

    private final SortedMap<Long, Sum> hours = new TreeMap<>();

    private record Sum(double joules, double tokens) {
        Sum plus(Sum other) {
            return new Sum(joules + other.joules, tokens + other.tokens);
        }
    }

    /**
     * Adds the time since the last call.
     *
     * @param joules null if unknown; then the tokens do not count either
     */
    void add(@Nullable Double joules, double tokens, long nanos) {
        long hour = Math.floorDiv(nanos, Duration.ofHours(1).toNanos());
        if (joules != null) {
            hours.merge(hour, new Sum(joules, tokens), Sum::plus);
        }
        hours.headMap(hour - HOURS + 1).clear();
    }

    /** The energy for a million tokens; null if there were too few. */
    @Nullable
    Integer wattHours() {
        Sum sum = hours.values().stream().reduce(new Sum(0, 0), Sum::plus);
        return sum.tokens < LEAST_TOKENS
                ? null
                : (Integer) (int) Math.round(sum.joules / JOULES_PER_WATT_HOUR / sum.tokens * MILLION);
    }
}
