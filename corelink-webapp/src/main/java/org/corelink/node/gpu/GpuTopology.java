package org.corelink.node.gpu;

import java.util.Map;

/**
 * How a GPU is connected to the other GPUs of its node. Only that node knows it.
 *
 * @param paths by the index of the other GPU; those that the driver doesn't report are missing
 */
public record GpuTopology(Map<Integer, Path> paths) {
    public static final GpuTopology UNKNOWN = new GpuTopology(Map.of());

    public GpuTopology {
        paths = Map.copyOf(paths);
    }

    /** The connection between two GPUs. */
    public enum Path {
        /** Directly, or through an NVSwitch. */
        NVLINK(0),
        PCIE_SWITCH(1),
        SAME_SOCKET(2),
        /** Between sockets, or unknown. */
        REMOTE(3);

        private final int distance;

        Path(int distance) {
            this.distance = distance;
        }

        /** Lower is faster. */
        public int distance() {
            return distance;
        }
    }

    public Path to(int index) {
        return paths.getOrDefault(index, Path.REMOTE);
    }
}
