package org.corelink.job.load;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.shared.NewestMap;

/**
 * A job's RAM, with shared pages counted once: the sum of its processes' proportional set sizes (PSS).
 *
 * <p>The kernel walks all pages of a process to compute its PSS, which takes about 20 ms per gigabyte. So the resident size is read in
 * every sample, but the ratio of PSS to it only as a {@link Budget} allows. Until a process has had its turn, it gets the ratio of one with
 * the same name and role, such as another data loader. Not thread-safe.
 */
final class MemoryMeter {
    private static final double MIN_AGE_SECONDS = 60;

    /** A process that has only a borrowed ratio is as urgent as one that was measured this long ago. */
    private static final double UNMEASURED_AGE_SECONDS = 300;

    /** If the number of processes changes by more than this factor, they share their pages differently. */
    private static final double MAX_GROWTH = 1.25;

    /** Processes without any ratio count in full if they have less than this part of the job's resident memory. */
    private static final double NEGLIGIBLE = 0.02;

    private static final int MAX_KINDS = 256;

    private final Map<ProcessMeter, Ratio> byProcess = new HashMap<>();
    private final Map<Kind, Double> byKind = new NewestMap<>(MAX_KINDS);

    private record Kind(String name, boolean isOnGpu) {}

    /** The PSS of a process divided by its resident size, or NaN; when that was tried; and the job's number of processes then. */
    private record Ratio(double value, double time, int processes) {}

    /** Limits the pages that all jobs together make the kernel walk. The first process of each kind is exempt. */
    static final class Budget {
        private static final double BYTES_PER_SECOND = 12 << 20;
        private static final double MAX_BYTES = 16L << 30;
        private static final int READS_PER_SAMPLE = 8;

        private double bytes = MAX_BYTES;
        private int reads;

        void refill(double seconds) {
            bytes = Math.min(MAX_BYTES, bytes + seconds * BYTES_PER_SECOND);
            reads = READS_PER_SAMPLE;
        }
    }

    /** The job's RAM in bytes; NaN if unknown. */
    double sample(Collection<ProcessMeter> all, Set<Long> onGpu, double pageBytes, double now, Budget budget) {
        List<ProcessMeter> processes = all.stream()
                .filter(process -> process.stat().residentPages() > 0)
                .toList();
        if (processes.size() <= 1) {
            return processes.isEmpty()
                    ? Double.NaN
                    : processes.getFirst().stat().residentPages() * pageBytes;
        }
        Map<ProcessMeter, Kind> kinds = processes.stream()
                .collect(Collectors.toMap(
                        process -> process,
                        process -> new Kind(
                                process.stat().name(),
                                onGpu.contains(process.stat().pid()))));
        byProcess.keySet().retainAll(kinds.keySet());
        processes.forEach(process ->
                byProcess.putIfAbsent(process, new Ratio(Double.NaN, now - UNMEASURED_AGE_SECONDS, processes.size())));
        measure(kinds, pageBytes, now, budget);
        return pages(kinds) * pageBytes;
    }

    private void measure(Map<ProcessMeter, Kind> kinds, double pageBytes, double now, Budget budget) {
        Comparator<ProcessMeter> urgency = Comparator.comparing(
                        (ProcessMeter each) -> byKind.containsKey(kinds.get(each)))
                .thenComparing(each -> !isOutdated(each))
                .thenComparingDouble(each -> ratio(each).time())
                .thenComparingLong(each -> -each.stat().residentPages());
        while (budget.reads > 0) {
            ProcessMeter next = kinds.keySet().stream()
                    .filter(each -> budget.bytes > 0 || !byKind.containsKey(kinds.get(each)))
                    .filter(each -> isOutdated(each) || now - ratio(each).time() >= MIN_AGE_SECONDS)
                    .min(urgency)
                    .orElse(null);
            if (next == null) {
                return;
            }
            double value = next.process().proportionalShare();
            budget.reads--;
            byProcess.put(next, new Ratio(value, now, kinds.size()));
            if (!Double.isNaN(value) && byKind.put(kinds.get(next), value) != null) {
                budget.bytes -= next.stat().residentPages() * pageBytes;
            }
        }
    }

    private boolean isOutdated(ProcessMeter process) {
        Ratio ratio = ratio(process);
        return !Double.isNaN(ratio.value())
                && Math.max(ratio.processes(), byProcess.size())
                        > MAX_GROWTH * Math.min(ratio.processes(), byProcess.size());
    }

    private Ratio ratio(ProcessMeter process) {
        return byProcess.get(process);
    }

    private double pages(Map<ProcessMeter, Kind> kinds) {
        double known = 0;
        double unknown = 0;
        for (Map.Entry<ProcessMeter, Kind> process : kinds.entrySet()) {
            double own = ratio(process.getKey()).value();
            double ratio = Double.isNaN(own) ? byKind.getOrDefault(process.getValue(), Double.NaN) : own;
            double pages = (double) process.getKey().stat().residentPages();
            known += Double.isNaN(ratio) ? 0 : ratio * pages;
            unknown += Double.isNaN(ratio) ? pages : 0;
        }
        return unknown <= NEGLIGIBLE * known ? known + unknown : Double.NaN;
    }
}
