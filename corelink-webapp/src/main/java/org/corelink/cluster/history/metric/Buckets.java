package org.corelink.cluster.history.metric;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.corelink.shared.files.LimitException;
import org.jspecify.annotations.Nullable;

/** The rows of a node, or of the cluster, by periods of the same length: mean and greatest value of each. Not thread-safe. */
final class Buckets {
    private static final int COLUMNS = RowColumns.KEYS.size();

    /** Three times what a node with 16 GPUs needs for the longest history. */
    private static final int MAX_BUCKETS = 100_000;

    private final long step;
    private int size;

    /** By GPU, and start of the period. */
    private final Map<Integer, Map<Long, Bucket>> buckets = new TreeMap<>();

    /** Without any row; each period has so many seconds. */
    Buckets(long step) {
        this.step = step;
    }

    void addMinute(RowCursor row) {
        add(row.gpu(), row.time(), row.values());
    }

    void add(int gpu, long time, int[] values) {
        bucket(gpu, time).add(1, values, 0, 0);
    }

    void addHour(RowCursor row) {
        bucket(row.gpu(), row.time()).add(Math.max(1, row.values()[0]), row.values(), 1, 1 + COLUMNS);
    }

    private Bucket bucket(int gpu, long time) {
        return buckets.computeIfAbsent(gpu, _ -> new HashMap<>())
                .computeIfAbsent(Math.floorDiv(time, step) * step, _ -> newBucket());
    }

    private Bucket newBucket() {
        checkSize(++size);
        return new Bucket();
    }

    int size() {
        return size;
    }

    /** @throws LimitException if that many buckets would take too much memory */
    static void checkSize(int buckets) {
        if (buckets > MAX_BUCKETS) {
            throw tooLarge(MAX_BUCKETS, "GPU samples");
        }
    }

    static LimitException tooLarge(int limit, String what) {
        return LimitException.tooLarge(
                "The stored metrics exceed the limit of %,d %s. Choose a shorter period, or check history/ in the data"
                        + " directory for a corrupt file",
                limit, what);
    }

    /** The GPUs, with {@link RowBuffer#NO_GPU} for the node or the cluster. */
    NavigableSet<Integer> gpus() {
        return new TreeSet<>(buckets.keySet());
    }

    /** The bucket of a period; null if it has no rows. */
    @Nullable
    Bucket at(int gpu, long start) {
        return buckets.getOrDefault(gpu, Map.of()).get(start);
    }

    /** The rows of a file with a row per hour. */
    RowBuffer hourlyRows(byte[] node) {
        RowBuffer rows = new RowBuffer();
        int[] values = new int[1 + 2 * COLUMNS];
        buckets.forEach((gpu, hours) -> new TreeMap<>(hours).forEach((start, bucket) -> {
            values[0] = bucket.minutes;
            for (int column = 0; column < COLUMNS; column++) {
                values[1 + column] = bucket.mean(column);
                values[1 + COLUMNS + column] = bucket.greatest(column);
            }
            rows.add(start, node, gpu, values);
        }));
        return rows;
    }

    static final class Bucket {
        private final long[] sums = new long[COLUMNS];
        private final int[] counts = new int[COLUMNS];
        private final int[] greatest = new int[COLUMNS];
        private int minutes;

        private void add(int count, int[] values, int mean, int most) {
            minutes += count;
            for (int column = 0; column < COLUMNS; column++) {
                int value = values[mean + column];
                if (value != RowColumns.UNKNOWN) {
                    int highest = Math.max(value, values[most + column]);
                    greatest[column] = counts[column] == 0 ? highest : Math.max(greatest[column], highest);
                    sums[column] += (long) count * value;
                    counts[column] += count;
                }
            }
        }

        /** The mean of a column, or {@link RowColumns#UNKNOWN}. */
        int mean(int column) {
            return counts[column] == 0 ? RowColumns.UNKNOWN : (int) Math.round((double) sums[column] / counts[column]);
        }

        /** The greatest value of a column, or {@link RowColumns#UNKNOWN}. */
        int greatest(int column) {
            return counts[column] == 0 ? RowColumns.UNKNOWN : greatest[column];
        }
    }
}
