package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.cluster.history.metric.HistoryPeriod;

/**
 * The time in which none of the GPUs of a node was used. A step in which a GPU was used for a moment does not count.
 *
 * @param seconds of idle time
 * @param first start of the first step with readings, UTC seconds; the end of the period if there is none
 * @param kilowattHours energy of its GPUs in the idle time, by day
 */
record IdleTime(long seconds, long first, Map<LocalDate, Double> kilowattHours) {
    private static final double WATT_SECONDS_PER_KILOWATT_HOUR = 3_600_000;
    private static final long SECONDS_PER_DAY = 86_400;

    /** @param parts of one node, in order of time. They can begin before the period, and end after it */
    static IdleTime of(HistoryPeriod period, List<IdleHours> parts) {
        Count count = new Count(period);
        List<Integer> gpus = new ArrayList<>();
        parts.forEach(part -> part.forEach(period, gpus, (_, present, _, _) -> count.allGpus |= present));
        parts.forEach(part -> part.forEach(period, gpus, (time, _, known, watts) -> count.add(time, known, watts)));
        return count.finish();
    }

    /** An idle hour counts once the next one is known: the node may have run for only a part of an hour beside a gap. */
    private static final class Count {
        private final HistoryPeriod period;
        private final Map<LocalDate, Double> energy = new TreeMap<>();
        private long allGpus;
        private long seconds;
        private long first;

        /** The last hour in which all GPUs are known. */
        private long previous;

        /** The power in that hour if it is idle and follows a known one; otherwise negative. */
        private long pendingWatts = -1;

        Count(HistoryPeriod period) {
            this.period = period;
            first = period.end();
            previous = period.start() - period.step();
        }

        void add(long time, long known, long idleWatts) {
            if (known != 0) {
                first = Math.min(first, time);
            }
            if (known != 0 && known == allGpus) {
                boolean isNext = time == previous + period.step();
                if (isNext) {
                    countPending();
                }
                previous = time;
                pendingWatts = isNext ? idleWatts : -1;
            }
        }

        private void countPending() {
            if (pendingWatts >= 0) {
                long length = Math.min(period.step(), period.end() - previous);
                seconds += length;
                energy.merge(
                        LocalDate.ofEpochDay(Math.floorDiv(previous, SECONDS_PER_DAY)),
                        (double) pendingWatts * length / WATT_SECONDS_PER_KILOWATT_HOUR,
                        Double::sum);
            }
        }

        IdleTime finish() {
            if (previous + period.step() >= period.end()) {
                countPending();
            }
            return new IdleTime(seconds, first, energy);
        }
    }
}
