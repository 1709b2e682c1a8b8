package org.corelink.node;

import java.time.Duration;
import java.util.List;
import org.corelink.node.PolledSource.Timed;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the GPUs while samples come, fail, or stay out.
 *
 * <p>A sample with GPUs replaces everything. If a sample fails, the GPUs of the last good sample remain: for
 * {@link #READINGS_KEPT} with their readings, so that a single slow answer raises no alarm; after that with unknown
 * readings and the reason, so that old values never look live. The GPUs remain listed as long as the problem lasts,
 * because a hanging driver does not remove a GPU from the node.
 *
 * @param sinceNanos when watching began
 * @param good the newest sample with GPUs, or null
 * @param newest the newest sample, or null
 */
record GpuMemory(
        long sinceNanos,
        @Nullable Timed<GpuSample> good,
        @Nullable Timed<GpuSample> newest) {
    /** How long a reading passes for live where the driver answers at once. */
    static final Duration READINGS_KEPT = Duration.ofSeconds(10);

    static GpuMemory from(long nowNanos) {
        return new GpuMemory(nowNanos, null, null);
    }

    GpuMemory after(Timed<GpuSample> sample) {
        if (GpuSample.NO_DEVICE.equals(sample.value().problem())
                && sample.value().origin().detachedGpus() > 0) {
            // All GPUs were given away, which is not a failed sample.
            return new GpuMemory(sinceNanos, null, sample);
        }
        return new GpuMemory(sinceNanos, sample.value().gpus().isEmpty() ? good : sample, sample);
    }

    /** The sample whose GPUs are shown, or null before the first. */
    @Nullable
    Timed<GpuSample> shown() {
        return good == null ? newest : good;
    }

    /** The current state, without outdated readings. */
    GpuSample at(long nowNanos) {
        long silence = nowNanos - (newest == null ? sinceNanos : newest.nanos());
        String problem = silence > patience() ? noAnswer(silence) : newestProblem();
        GpuSample.Origin origin =
                newest == null ? GpuSample.Origin.UNKNOWN : newest.value().origin();
        if (good == null) {
            return GpuSample.none(problem == null ? NodeState.GPUS_NOT_READ : problem)
                    .from(origin);
        }
        if (nowNanos - good.nanos() <= patience()) {
            return good.value().from(origin);
        }
        return new GpuSample(withoutReadings(good.value().gpus()), problem, origin);
    }

    /** A slow source stays slow, so its last sample remains valid until the next. */
    private long patience() {
        return READINGS_KEPT.toNanos() + (good == null ? 0 : 2 * good.took());
    }

    private @Nullable String newestProblem() {
        return newest == null ? null : newest.value().problem();
    }

    /** In steps, so that a long silence is not a change every second. */
    private static String noAnswer(long nanos) {
        Duration silence = Duration.ofNanos(nanos);
        String time = silence.toMinutes() > 0 ? silence.toMinutes() + " min" : silence.toSeconds() / 10 * 10 + " s";
        return "no response from the GPU driver for " + time;
    }

    private static List<Gpu> withoutReadings(List<Gpu> gpus) {
        return gpus.stream().map(Gpu::withoutReading).toList();
    }
}
