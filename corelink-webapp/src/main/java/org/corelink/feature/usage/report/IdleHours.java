package org.corelink.feature.usage.report;

import java.util.List;
import java.util.function.IntFunction;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings.PeriodHistory;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.GpuMetric;
import org.jspecify.annotations.Nullable;

/** What {@link IdleTime} needs from each hour of a node's readings, in about four bytes per hour. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record IdleHours(byte[] bytes) {
    private static final double OCCUPIED = 0.1;
    private static final int NOT_IDLE = -1;

    /** The readings of a GPU: means, and the greatest utilisation of each step. */
    private record Course(
            List<MetricSeries> all,
            List<@Nullable Integer> utilization,
            List<@Nullable Integer> memory,
            List<@Nullable Integer> power,
            @Nullable Integer totalMiB) {
        private static Course of(List<MetricSeries> series, @Nullable Integer totalMiB) {
            return new Course(
                    series,
                    values(series, GpuMetric.UTILIZATION.key() + "_max"),
                    values(series, GpuMetric.MEMORY_USED.key()),
                    values(series, GpuMetric.POWER.key()),
                    totalMiB);
        }

        private static List<@Nullable Integer> values(List<MetricSeries> series, String key) {
            return series.stream()
                    .filter(each -> each.metric().key().equals(key))
                    .findFirst()
                    .orElseThrow()
                    .values();
        }

        /** As in {@link FreeGpu}, a program that holds memory uses the GPU. Unknown use is no idle time. */
        private boolean isIdle(int step) {
            Integer percent = utilization.get(step);
            Integer mib = memory.get(step);
            return percent != null
                    && percent < FreeGpu.BUSY_PERCENT
                    && mib != null
                    && totalMiB != null
                    && mib < OCCUPIED * totalMiB;
        }

        private boolean hasRows(int step) {
            return all.stream().anyMatch(series -> series.values().get(step) != null);
        }

        private boolean isKnown(int step) {
            return utilization.get(step) != null;
        }

        private int watts(int step) {
            Integer watts = power.get(step);
            return watts == null ? 0 : watts;
        }
    }

    /** Receives an hour. The masks have a bit for each of the node's GPUs. */
    @FunctionalInterface
    interface HourConsumer {
        /**
         * Called in order of time.
         *
         * @param time its start, UTC seconds
         * @param present GPUs with any reading
         * @param known GPUs with a known utilization
         * @param idleWatts the power of the known GPUs if all of them are idle; otherwise negative
         */
        void accept(long time, long present, long known, long idleWatts);
    }

    /** @param memory of the GPU with an index, MiB; null if unknown */
    static IdleHours of(PeriodHistory history, IntFunction<@Nullable Integer> memory) {
        List<Course> gpus = history.gpus().entrySet().stream()
                .map(gpu -> Course.of(gpu.getValue(), memory.apply(gpu.getKey())))
                .toList();
        SumsWriter out = new SumsWriter().count(history.period().start()).count(gpus.size());
        history.gpus().keySet().forEach(out::count);
        int count = gpus.isEmpty() ? 0 : gpus.getFirst().utilization.size();
        for (int step = 0; step < count; step++) {
            write(gpus, step, out);
        }
        return new IdleHours(out.toBytes(0));
    }

    private static void write(List<Course> gpus, int step, SumsWriter out) {
        long unknown = 0;
        long partial = 0;
        long watts = 0;
        boolean isIdle = true;
        for (int i = 0; i < gpus.size(); i++) {
            Course gpu = gpus.get(i);
            if (gpu.isKnown(step)) {
                isIdle &= gpu.isIdle(step);
                watts += gpu.watts(step);
            } else {
                unknown |= 1L << i;
                partial |= gpu.hasRows(step) ? 1L << i : 0;
            }
        }
        out.count(unknown).count(partial).count(isIdle ? watts - NOT_IDLE : 0);
    }

    /**
     * Passes the hours within a period to a consumer.
     *
     * @param gpus the GPU index of each bit in the masks. New GPUs are appended
     */
    void forEach(HistoryPeriod period, List<Integer> gpus, HourConsumer consumer) {
        SumsReader in = new SumsReader(bytes);
        long start = in.longCount();
        long[] bits = new long[in.count()];
        for (int i = 0; i < bits.length; i++) {
            Integer index = in.count();
            if (!gpus.contains(index)) {
                gpus.add(index);
            }
            bits[i] = 1L << gpus.indexOf(index);
        }
        long all = mask(bits, (1L << bits.length) - 1);
        for (long time = start; in.hasMore() && time < period.end(); time += period.step()) {
            long known = all & ~mask(bits, in.longCount());
            long partial = mask(bits, in.longCount());
            long watts = in.longCount() + NOT_IDLE;
            if (time >= period.start()) {
                consumer.accept(time, known | partial, known, watts);
            }
        }
    }

    private static long mask(long[] bits, long chosen) {
        long mask = 0;
        for (long rest = chosen; rest != 0; rest &= rest - 1) {
            mask |= bits[Long.numberOfTrailingZeros(rest)];
        }
        return mask;
    }
}
