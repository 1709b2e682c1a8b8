package org.corelink.job.load;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.corelink.node.usage.GpuWait;
import org.jspecify.annotations.Nullable;

/** A job's recent samples. Decides whether its utilization has been low for the whole window, and why. Not thread-safe. */
final class SampleWindow {
    private static final double LOW_UTILIZATION = 0.6;

    /** The window starts over when the recent utilization reaches this. The margin keeps a bursty job from flickering. */
    private static final double RECOVERED_UTILIZATION = 0.7;

    /** "Recent" is this part of the window. */
    private static final double RECENT = 0.2;

    /** With fewer samples, the share of them in which a process was blocked means nothing. */
    private static final int MIN_SAMPLES = 6;

    private final double seconds;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private double lowSince = Double.NaN;

    private record Entry(double time, Sample sample) {}

    SampleWindow(double seconds) {
        this.seconds = seconds;
    }

    void add(double now, Sample sample) {
        if (!entries.isEmpty() && now - entries.getLast().time() > seconds / 2) {
            // What happened in the gap is unknown.
            entries.clear();
            lowSince = Double.NaN;
        }
        entries.add(new Entry(now, sample));
        entries.removeIf(entry -> entry.time() <= now - seconds);
        if (!(Sample.mean(last(RECENT), Signal.MAX_UTILIZATION) < RECOVERED_UTILIZATION)) {
            lowSince = Double.NaN;
        } else if (Double.isNaN(lowSince)) {
            lowSince = now;
        }
    }

    /** Whether the utilization has been low recently. */
    boolean isLow() {
        return !Double.isNaN(lowSince);
    }

    /** The means of the last fifth of the window. */
    Sample recent() {
        return Sample.mean(last(RECENT));
    }

    /** The share of the time that the job's GPU processes or its workers were blocked in the last half of the window. */
    double ioWait() {
        List<Sample> samples = last(0.5);
        return samples.size() < MIN_SAMPLES
                ? Double.NaN
                : Math.max(Sample.mean(samples, Signal.MAIN_BLOCKED), Sample.mean(samples, Signal.WORKER_BLOCKED));
    }

    /** Null unless the utilization has been low for the whole window. A cause has to hold in both halves of it. */
    @Nullable
    GpuWait diagnose() {
        if (entries.size() < 2 * MIN_SAMPLES || !(entries.getLast().time() - lowSince >= seconds)) {
            return null;
        }
        List<Sample> all = last(1);
        List<Sample> halves = List.of(
                Sample.mean(all.subList(0, all.size() / 2)), Sample.mean(all.subList(all.size() / 2, all.size())));
        if (!halves.stream().allMatch(half -> half.get(Signal.MAX_UTILIZATION) < LOW_UTILIZATION)) {
            return null;
        }
        GpuWait found = WaitRules.apply(Sample.mean(all));
        return halves.stream().allMatch(half -> WaitRules.apply(half).cause() == found.cause())
                ? found
                : GpuWait.unexplained(found.utilizationPercent());
    }

    private List<Sample> last(double part) {
        double start = entries.isEmpty() ? 0 : entries.getLast().time() - part * seconds;
        return entries.stream()
                .filter(entry -> entry.time() > start)
                .map(Entry::sample)
                .toList();
    }
}
