package org.corelink.cluster.history;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.node.Detail.Outage.Power;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/** The power of the GPUs of a node in the last minute before it was heard last. For one thread. */
final class NodeMinute {
    static final long LENGTH = Duration.ofMinutes(1).toNanos();

    /** Less is noise, or the start of a small program. */
    private static final int JUMP_WATTS = 50;

    private static final int UNKNOWN = -1;

    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The power of the GPUs by their indexes; {@link #UNKNOWN} where a GPU reports none. There are thousands of these. */
    @SuppressWarnings("ArrayRecordComponent") // Samples are never compared.
    private record Sample(long nanos, int[] watts) {
        static Sample of(NodeView node) {
            List<Gpu> gpus = node.state().gpus();
            int[] watts = new int[gpus.isEmpty() ? 0 : gpus.getLast().index() + 1];
            Arrays.fill(watts, UNKNOWN);
            gpus.forEach(gpu -> watts[gpu.index()] =
                    Objects.requireNonNullElse(gpu.reading().powerWatts(), UNKNOWN));
            return new Sample(node.heardNanos(), watts);
        }

        private int of(int gpu) {
            return gpu < watts.length ? watts[gpu] : UNKNOWN;
        }

        private int sum() {
            return Arrays.stream(watts).filter(each -> each != UNKNOWN).sum();
        }
    }

    /** Takes the newest state, if there is a new heartbeat. */
    void look(NodeView node) {
        if (!samples.isEmpty() && samples.getLast().nanos() == node.heardNanos()) {
            return;
        }
        samples.add(Sample.of(node));
        while (node.heardNanos() - samples.getFirst().nanos() > LENGTH) {
            samples.removeFirst();
        }
    }

    /** Null if no GPU reports its power. */
    @Nullable
    Power power() {
        if (samples.isEmpty() || Arrays.stream(samples.getLast().watts()).allMatch(watts -> watts == UNKNOWN)) {
            return null;
        }
        List<Integer> risen = IntStream.range(0, samples.getLast().watts().length)
                .filter(this::hasRisen)
                .boxed()
                .toList();
        int all = samples.getLast().sum();
        return new Power(
                risen,
                risen.isEmpty()
                        ? all
                        : samples.stream().mapToInt(Sample::sum).min().orElse(all),
                all);
    }

    private boolean hasRisen(int gpu) {
        int least = samples.stream()
                .mapToInt(sample -> sample.of(gpu))
                .filter(watts -> watts != UNKNOWN)
                .min()
                .orElse(UNKNOWN);
        return samples.getLast().of(gpu) - least >= JUMP_WATTS && least != UNKNOWN;
    }
}
