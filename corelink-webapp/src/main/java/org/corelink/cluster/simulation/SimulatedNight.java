package org.corelink.cluster.simulation;

import java.util.List;
import org.corelink.node.machine.PreviousBoot;

/**
 * The faults of simulated nodes in the night before their start. One GPU of each eighth node has been lost since then.
 *
 * @param end when the nodes were started, UTC seconds
 */
public record SimulatedNight(long end) {
    /** A fault of a node as a whole. */
    public static final int NO_GPU = -1;

    /** How its boot has ended that night. */
    public static final PreviousBoot CRASH =
            new PreviousBoot(PreviousBoot.End.CRASH, "Kernel panic - not syncing: Fatal hardware error!");

    /** Number of the node that was down. */
    static final int CRASHED = 4;

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    /** The night is over when the nodes start. */
    static final long LEAST_AGE = 5 * HOUR;

    public enum FaultKind {
        /** The GPU gives no readings. */
        GPU_LOST,
        /** The GPU is throttled by heat. */
        GPU_HOT,
        /** The node does not answer. */
        NODE_DOWN
    }

    /**
     * A fault.
     *
     * @param gpu index, or {@link #NO_GPU}
     * @param start UTC seconds
     * @param end UTC seconds; not before the start of the nodes if it has not ended
     */
    public record Fault(FaultKind kind, int gpu, long start, long end) {}

    private long midnight() {
        return Math.floorDiv(end - LEAST_AGE, DAY) * DAY;
    }

    /** The faults of a node. */
    public List<Fault> of(int number) {
        long midnight = midnight();
        return switch (number) {
            case 1 -> List.of(new Fault(FaultKind.GPU_LOST, 3, midnight - 50 * MINUTE, midnight + 5 * MINUTE));
            case 2 -> List.of(new Fault(FaultKind.GPU_HOT, 6, midnight + 74 * MINUTE, midnight + 87 * MINUTE));
            case CRASHED ->
                List.of(new Fault(FaultKind.NODE_DOWN, NO_GPU, midnight - 80 * MINUTE, midnight - 76 * MINUTE));
            default ->
                SimulatedNode.hasLostGpu(number)
                        ? List.of(new Fault(
                                FaultKind.GPU_LOST,
                                SimulatedNode.LOST_GPU,
                                midnight + 3 * HOUR + (number - 1) * MINUTE,
                                Long.MAX_VALUE))
                        : List.of();
        };
    }

    /** Whether a node, or one of its GPUs, has this fault at that time. */
    boolean has(FaultKind kind, int number, int gpu, long seconds) {
        // Not a stream: a plot of a large cluster asks millions of times.
        for (Fault fault : of(number)) {
            if (fault.kind() == kind && fault.gpu() == gpu && seconds >= fault.start() && seconds < fault.end()) {
                return true;
            }
        }
        return false;
    }
}
