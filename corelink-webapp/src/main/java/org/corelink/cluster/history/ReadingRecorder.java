package org.corelink.cluster.history;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link MetricHistory} of the newest views, and the last readings of lost GPUs. Any thread may read; what it gets is a copy. */
@Impure
public final class ReadingRecorder {
    /** Time between two values. */
    public static final Duration STEP = MetricHistory.STEP;

    /** Values of a sparkline: five minutes. */
    public static final int RECENT = 30;

    private final Clock clock;
    private final Supplier<ClusterView> views;
    private final MetricHistory history;
    private final LastReadings last = new LastReadings();

    /**
     * A watch that has seen nothing yet.
     *
     * @param clock returns the time of a step
     * @param views the newest view
     * @param earlier what is known of a node from before it was first seen: a state for each {@link #STEP}, the newest last
     */
    public ReadingRecorder(Clock clock, Supplier<ClusterView> views, Function<NodeId, List<NodeState>> earlier) {
        this.clock = clock;
        this.views = views;
        history = new MetricHistory(earlier);
    }

    /** Looks at the newest view, and keeps it if a new step has begun. Called about once a second, always by the same thread. */
    public synchronized void look(long nowNanos) {
        ClusterView view = views.get();
        last.look(view, clock.instant());
        long step = history.stepAt(nowNanos);
        if (history.isNew(step)) {
            history.add(view, step, clock.instant());
        }
    }

    /** The host has slept for this time. Called before the next {@link #look}. */
    public synchronized void onSlept(long nanos) {
        history.onSlept(nanos);
    }

    /** The last hour of a node; {@link NodeHistory#NONE} if it is not known, or has just come. */
    public synchronized NodeHistory of(NodeId id) {
        return history.of(id);
    }

    /** The last reading of a GPU that does not work now. If it has not worked since the console started, {@code stored} is asked once. */
    public synchronized Optional<LastReading> last(NodeId id, int gpu, Supplier<Optional<LastReading>> stored) {
        return last.of(id, gpu, stored);
    }

    /**
     * The newest {@value #RECENT} values, or fewer, of the utilisation of one GPU, the oldest first: percent, null where
     * unknown. Empty if the GPU is not known.
     */
    public List<@Nullable Integer> recent(NodeId id, int gpu) {
        return recent(id, gpu, GpuMetric.UTILIZATION, RECENT);
    }

    /** The newest values of a plotted metric, at most {@code count}, the oldest first; null where unknown. */
    public synchronized List<@Nullable Integer> recent(NodeId id, int gpu, GpuMetric metric, int count) {
        return history.recent(id, gpu, metric, count);
    }
}
