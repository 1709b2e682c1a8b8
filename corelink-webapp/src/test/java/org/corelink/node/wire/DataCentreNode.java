package org.corelink.node.wire;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.UserUsage;

/** A busy node as they stand in data centres, every value known. */
public final class DataCentreNode {
    private DataCentreNode() {}

    public static NodeState withGpus(int count) {
        return withGpus(count, GossipReading.of(List.of(), 24, false));
    }

    static NodeState withGpus(int count, GossipReading gossip) {
        return new NodeState(
                "0.02.0",
                false,
                IntStream.range(0, count).mapToObj(DataCentreNode::gpu).toList(),
                null,
                100_000,
                100_000,
                0.000125,
                96.4,
                1_234_567L,
                host(gossip));
    }

    private static HostReading host(GossipReading gossip) {
        return HostReading.of(
                        List.of(
                                new NetworkLink("enp1s0f0", 100_000, 100_000, Duplex.FULL),
                                new NetworkLink("enp1s0f1", 0, 100_000, Duplex.UNKNOWN)),
                        "chrony",
                        new SystemReading(
                                metrics(), "6.8.0-45-generic", "4b1f9a0e-6d0c-4a53-9f2e-8d1c0e5b7a66", List.of()),
                        new GpuSample.Origin("NVML", "libnvidia-ml.so.1 of driver 550.54.15", null),
                        ReadingAges.of(
                                source -> source == NodeSource.CLOCK || source == NodeSource.DISK ? 31_200L : 400L))
                .with(gossip)
                .withUsage(
                        List.of(new UserUsage("research", 23_040, 161_280, 12_345), new UserUsage("anna", 0, 480, 0)));
    }

    private static Map<NodeMetric, Double> metrics() {
        return Map.ofEntries(
                Map.entry(NodeMetric.UPTIME, 1_234_567.0),
                Map.entry(NodeMetric.CPU, 37.5),
                Map.entry(NodeMetric.LOAD_1, 41.25),
                Map.entry(NodeMetric.LOAD_5, 38.02),
                Map.entry(NodeMetric.LOAD_15, 36.9),
                Map.entry(NodeMetric.MEMORY_TOTAL, 2_063_521.0),
                Map.entry(NodeMetric.MEMORY_AVAILABLE, 1_514_233.0),
                Map.entry(NodeMetric.DISK_TOTAL, 1_830_000.0),
                Map.entry(NodeMetric.DISK_FREE, 1_220_455.0),
                Map.entry(NodeMetric.DISK_OWN, 154 / 1_024.0),
                Map.entry(NodeMetric.PROCESS_CPU, 0.4),
                Map.entry(NodeMetric.PROCESS_MEMORY, 148.0),
                Map.entry(NodeMetric.PROCESS_HEAP, 31.0),
                Map.entry(NodeMetric.PROCESS_THREADS, 42.0),
                Map.entry(NodeMetric.PROCESS_FILES, 87.0),
                Map.entry(NodeMetric.SENT, 54.2),
                Map.entry(NodeMetric.RECEIVED, 42.2),
                Map.entry(NodeMetric.SENT_DATAGRAMS, 9.5),
                Map.entry(NodeMetric.RECEIVED_DATAGRAMS, 31.4));
    }

    private static Gpu gpu(int index) {
        GpuInventory inventory = new GpuInventory(
                index,
                "H100 80GB HBM3",
                new GpuIdentity(
                        "00000000:%02X:00.0".formatted(0x19 + 8 * index),
                        "GPU-8f9a1c%02x-3b7e-4d21-9c55-0a1b2c3d4e5f".formatted(index),
                        Long.toString(1_650_522_003_820L + index),
                        "96.00.74.00.01",
                        "550.54.15",
                        "12.4"),
                81_559,
                new PowerLimits(700, 200, 700),
                new PcieLinks(new PcieLink(5, 16), new PcieLink(5, 16), new PcieLink(5, 16), new PcieLink(5, 16)),
                new MigPartition(false, List.of()),
                ComputeMode.DEFAULT,
                IntStream.range(0, 18).mapToObj(i -> new NvLink(i, true)).toList());
        return new Gpu(inventory, reading(index), GpuCondition.WORKING);
    }

    private static GpuReading reading(int index) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        for (GpuMetric metric : GpuMetric.values()) {
            values.put(metric, metric.lowest());
        }
        values.put(GpuMetric.UTILIZATION, 97 - index);
        values.put(GpuMetric.MEMORY_USED, 72_345 + 10 * index);
        values.put(GpuMetric.TEMPERATURE, 61 + index);
        values.put(GpuMetric.POWER, 612 + index);
        values.put(GpuMetric.MEMORY_TOTAL, 81_559);
        values.put(GpuMetric.POWER_LIMIT, 700);
        values.remove(GpuMetric.FAN);
        values.put(GpuMetric.SM_CLOCK, 1_755 + 15 * (index % 3));
        values.put(GpuMetric.MEMORY_CLOCK, 2_619);
        values.put(GpuMetric.MEMORY_UTILIZATION, 43 + index);
        values.put(GpuMetric.SLOWDOWN_TEMPERATURE, 89);
        values.put(GpuMetric.SHUTDOWN_TEMPERATURE, 95);
        // Only faulty GPUs have these, and activity is opt-in.
        values.keySet()
                .removeAll(Set.of(
                        GpuMetric.CUDA_OBSTACLE,
                        GpuMetric.EXPECTED_LANES,
                        GpuMetric.EXPECTED_NVLINKS,
                        GpuMetric.SM_ACTIVITY,
                        GpuMetric.TENSOR_ACTIVITY,
                        GpuMetric.DRAM_ACTIVITY));
        values.put(GpuMetric.MEMORY_RESERVED, 480);
        values.remove(GpuMetric.XID);
        values.remove(GpuMetric.XID_COUNT);
        values.remove(GpuMetric.RECOVERY_ACTION);
        values.remove(GpuMetric.UNLISTED_PROCESSES);
        values.remove(GpuMetric.NUMA_NODE);
        values.remove(GpuMetric.STUCK_SECONDS);
        values.remove(GpuMetric.ASLEEP);
        values.remove(GpuMetric.HOST_MEMORY_USED);
        values.put(GpuMetric.PCIE_SENT, 41_234 + index);
        values.put(GpuMetric.PCIE_RECEIVED, 1_312_456 + index);
        return new GpuReading(
                values,
                Set.of(ThrottleReason.POWER_CAP),
                List.of(new GpuProcess(
                        1_204_117 + index,
                        GpuProcess.Type.COMPUTE,
                        72_100 + 10 * index,
                        GpuProcess.Owner.ofProgram("research", "python3", 17_000L + index))));
    }
}
