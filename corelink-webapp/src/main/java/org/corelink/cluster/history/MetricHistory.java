package org.corelink.cluster.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.MetricHistory.NodeTracks.Track;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.jspecify.annotations.Nullable;

/**
 * The main readings of the whole cluster over the last hour: one value for each step of {@link #STEP}, as it was at the end
 * of that step. The history of a node ends after an hour of silence, so its size is bounded by the number of nodes. Not
 * safe for threads.
 */
public final class MetricHistory {
    /** Time between two values. */
    static final Duration STEP = Duration.ofSeconds(10);

    /** Values that are kept: an hour. */
    static final int STEPS = 360;

    /**
     * Simulated nodes whose past hour is computed in one step. Jobs and alerts are updated on the same thread, and would wait for most of a
     * minute with 254 nodes.
     */
    private static final int MAX_REPLAYS = 24;

    private final Map<NodeId, NodeTracks> nodes = new HashMap<>();
    private final Function<NodeId, List<NodeState>> earlier;

    /** Number of steps since the first, at most {@link #STEPS}; 0 before it. */
    private int length;

    private long newest;
    private @Nullable Instant end;
    private long sleptNanos;

    /**
     * A history that has seen nothing yet.
     *
     * @param earlier what is known of a node from before it was first seen: a state for each step, the newest last
     */
    MetricHistory(Function<NodeId, List<NodeState>> earlier) {
        this.earlier = earlier;
    }

    /** Number of the step in which a moment lies, in the time base of {@link System#nanoTime()}. */
    long stepAt(long nowNanos) {
        return Math.floorDiv(nowNanos + sleptNanos, STEP.toNanos());
    }

    /** The host has slept, and {@link System#nanoTime()} stood still. Nothing is known of that time. */
    void onSlept(long nanos) {
        sleptNanos += nanos;
    }

    /** Bytes that all values of so many nodes with so many GPUs each take. */
    static long bytes(int nodes, int gpus) {
        return (long) nodes * (Track.bytes(TrackedMetric.OF_NODE) + (long) gpus * Track.bytes(TrackedMetric.OF_GPU));
    }

    /** Whether nothing is known of that step yet, and it is no earlier one. */
    boolean isNew(long step) {
        return length == 0 || step > newest;
    }

    /**
     * Adds a step; those that were left out since the last are unknown.
     *
     * @param step its number, which {@link #isNew}
     * @param now the wall clock at that step
     */
    void add(ClusterView view, long step, Instant now) {
        long missed = length == 0 ? 0 : Math.min(step - newest - 1, STEPS);
        for (long back = missed; back > 0; back--) {
            int slot = slot(step - back);
            nodes.values().forEach(node -> node.clear(slot));
        }
        length = (int) Math.min(STEPS, length + missed + 1);
        newest = step;
        end = now;
        // After an hour of silence, nothing of a node's history is left.
        List<NodeView> recent = view.nodes().stream()
                .filter(node -> node.isAlive() || step - stepAt(node.heardNanos()) < STEPS)
                .toList();
        nodes.keySet().retainAll(recent.stream().map(NodeView::id).collect(Collectors.toSet()));
        int replays = 0;
        for (NodeView node : recent) {
            boolean needsReplay = node.state().simulated() && !nodes.containsKey(node.id());
            if (needsReplay && ++replays > MAX_REPLAYS) {
                continue;
            }
            nodes.computeIfAbsent(node.id(), id -> begin(id, step)).set(slot(step), node);
        }
    }

    /** The tracks of a node that is seen for the first time. */
    private NodeTracks begin(NodeId id, long step) {
        NodeTracks tracks = new NodeTracks();
        List<NodeState> before = earlier.apply(id);
        int count = Math.min(before.size(), STEPS - 1);
        for (int back = count; back > 0; back--) {
            tracks.set(slot(step - back), before.get(before.size() - back));
        }
        length = Math.max(length, count + 1);
        return tracks;
    }

    /** The history of one node; that of nothing if it is not known. */
    NodeHistory of(NodeId id) {
        NodeTracks node = nodes.get(id);
        int last = slot(newest);
        return node == null
                ? NodeHistory.NONE
                : new NodeHistory(newest, end, node.nodeCourses(last, length), node.gpuCourses(last, length));
    }

    /** The newest values of a GPU's metric, at most {@code count}, oldest first; empty if the GPU is unknown. */
    List<@Nullable Integer> recent(NodeId id, int gpu, GpuMetric metric, int count) {
        NodeTracks node = nodes.get(id);
        Track<GpuReading> track = node == null ? null : node.gpu(gpu);
        return track == null
                ? List.of()
                : track.course(
                                TrackedMetric.OF_GPU.get(GpuMetric.PLOTTED.indexOf(metric)),
                                slot(newest),
                                Math.min(count, length))
                        .values();
    }

    /** Number of tracks of GPUs that are held, for tests of its bounds. */
    int gpuTracks() {
        return nodes.values().stream().mapToInt(NodeTracks::gpuCount).sum();
    }

    private static int slot(long step) {
        return (int) Math.floorMod(step, (long) STEPS);
    }

    /**
     * How one metric went: a value for each step, the oldest first.
     *
     * @param metric the metric, which has the unit
     * @param values null where nothing was known
     */
    public record MetricSeries(TrackedMetric<?> metric, List<@Nullable Integer> values) {
        public MetricSeries {
            // List.copyOf admits no null.
            values = Collections.unmodifiableList(new ArrayList<>(values));
        }
    }

    /**
     * The last hour of one node. All courses have the same length, and end at the same step.
     *
     * @param step number of the newest step; grows with each one, so that a page recognises a newer one
     * @param end when that step was, by this node's wall clock; null before the first
     * @param node of the node as a whole
     * @param gpus of its GPUs, by the driver's numbers; also of those that it published earlier and does not now
     */
    public record NodeHistory(
            long step, @Nullable Instant end, List<MetricSeries> node, SequencedMap<Integer, List<MetricSeries>> gpus) {
        public static final NodeHistory NONE = new NodeHistory(0, null, List.of(), Collections.emptyNavigableMap());

        public NodeHistory {
            node = List.copyOf(node);
            gpus = Collections.unmodifiableNavigableMap(new TreeMap<>(gpus));
        }
    }

    /** The tracks of one node. Not safe for threads. */
    static final class NodeTracks {
        /** Maximum number of GPUs with history per node, which equals the limit of payloads. */
        static final int MAX_GPUS = 16;

        private final Track<NodeState> ofNode = new Track<>(TrackedMetric.OF_NODE);
        private final NavigableMap<Integer, Track<GpuReading>> gpus = new TreeMap<>();

        /** Stores the node's current readings. Missing values, and values of a node that is not online, are unknown. */
        void set(int slot, NodeView node) {
            // What is only the last known is none of this moment.
            if (node.membership() == MemberState.ONLINE) {
                set(slot, node.state());
            } else {
                makeRoom(node.state().gpus());
                clear(slot);
            }
        }

        /** Stores these readings. */
        void set(int slot, NodeState state) {
            makeRoom(state.gpus());
            clear(slot);
            ofNode.set(slot, state);
            for (Gpu gpu : state.gpus()) {
                gpus.get(gpu.index()).set(slot, gpu.reading());
            }
        }

        /** Keeps GPUs that are not listed now, as while a driver is loaded again, but only while there is room for them. */
        private void makeRoom(List<Gpu> listed) {
            listed.forEach(gpu -> gpus.computeIfAbsent(gpu.index(), _ -> new Track<>(TrackedMetric.OF_GPU)));
            if (gpus.size() > MAX_GPUS) {
                gpus.keySet().retainAll(listed.stream().map(Gpu::index).toList());
            }
        }

        /** Forgets one slot of all tracks. */
        void clear(int slot) {
            forEach(track -> track.set(slot, null));
        }

        private void forEach(Consumer<Track<?>> action) {
            action.accept(ofNode);
            gpus.values().forEach(action);
        }

        int gpuCount() {
            return gpus.size();
        }

        /** The track of a GPU; null if there is none. */
        @Nullable
        Track<GpuReading> gpu(int index) {
            return gpus.get(index);
        }

        /** All courses, of {@code count} steps up to the slot {@code last}. */
        List<MetricSeries> nodeCourses(int last, int count) {
            return ofNode.courses(last, count);
        }

        /** The courses of all GPUs, of {@code count} steps up to the slot {@code last}. */
        NavigableMap<Integer, List<MetricSeries>> gpuCourses(int last, int count) {
            NavigableMap<Integer, List<MetricSeries>> courses = new TreeMap<>();
            gpus.forEach((index, track) -> courses.put(index, track.courses(last, count)));
            return courses;
        }

        /**
         * A ring buffer with {@link MetricHistory#STEPS} values for each of several metrics. All metrics share a single
         * array. Not thread-safe.
         */
        static final class Track<T> {
            private static final byte ALL_BITS = (byte) 0xff;

            private final List<TrackedMetric<T>> metrics;
            private final byte[] codes;

            /** A track on which nothing is known. */
            Track(List<TrackedMetric<T>> metrics) {
                this.metrics = metrics;
                codes = new byte[bytes(metrics)];
                Arrays.fill(codes, ALL_BITS);
            }

            /** Bytes that a track of these metrics takes, without the head of its object and its array. */
            static int bytes(List<? extends TrackedMetric<?>> metrics) {
                return MetricHistory.STEPS
                        * metrics.stream().mapToInt(TrackedMetric::bytes).sum();
            }

            /** Stores the values of a reading; null stores all as unknown. */
            void set(int slot, @Nullable T reading) {
                int column = 0;
                for (TrackedMetric<T> metric : metrics) {
                    int width = metric.bytes();
                    int code = metric.code(
                            reading == null ? null : metric.reading().apply(reading));
                    for (int i = 0; i < width; i++) {
                        codes[column + slot * width + i] = (byte) (code >>> (Byte.SIZE * i));
                    }
                    column += width * MetricHistory.STEPS;
                }
            }

            /** The newest {@code count} values of each metric, the oldest first, up to the slot {@code last}. */
            List<MetricSeries> courses(int last, int count) {
                return metrics.stream()
                        .map(metric -> course(metric, last, count))
                        .toList();
            }

            /** The same of one of its metrics. */
            MetricSeries course(TrackedMetric<T> metric, int last, int count) {
                int column = bytes(metrics.subList(0, metrics.indexOf(metric)));
                List<@Nullable Integer> values = new ArrayList<>(count);
                for (int step = count - 1; step >= 0; step--) {
                    values.add(value(metric, column, Math.floorMod(last - step, MetricHistory.STEPS)));
                }
                return new MetricSeries(metric, values);
            }

            private @Nullable Integer value(TrackedMetric<T> metric, int column, int slot) {
                int width = metric.bytes();
                int code = 0;
                for (int i = 0; i < width; i++) {
                    code |= Byte.toUnsignedInt(codes[column + slot * width + i]) << (Byte.SIZE * i);
                }
                return metric.value(code);
            }
        }
    }
}
