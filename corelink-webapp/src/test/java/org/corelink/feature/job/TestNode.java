package org.corelink.feature.job;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.GpuCondition;
import org.corelink.gpu.GpuInventory;
import org.corelink.gpu.GpuMetric;
import org.corelink.gpu.GpuProcess;
import org.corelink.gpu.GpuReading;
import org.corelink.gpu.Launcher;
import org.corelink.gpu.PcieLink;
import org.corelink.linux.RunningProcess;
import org.corelink.node.NodeState;

/** A node with four GPUs, whose processes the test starts and ends. Its real {@link LocalJobs} watches them. */
final class TestNode {
    static final long LAUNCHER = 100;
    static final long UPTIME = 90_000;

    private final String name;
    private final Map<Integer, GpuProcess> processes = new HashMap<>();
    private final Map<Integer, List<Integer>> loads = new HashMap<>();
    private final Map<Long, OptionalInt> statuses = new HashMap<>();
    final Set<Long> asleep = new HashSet<>();
    final Set<Long> outOfMemory = new HashSet<>();
    LocalJobs jobs = new LocalJobs(this::watch);
    Launcher.Kind kind = Launcher.Kind.RANKS;
    long launcher = LAUNCHER;
    long number = 7;
    int restarts;
    boolean isOnline = true;
    boolean isReportLate;
    boolean isDriverHung;

    /** How many seconds old its latest heartbeat is. */
    int lag;

    private long uptime = UPTIME;

    TestNode(String name) {
        this.name = name;
    }

    void start(int gpu, long pid) {
        Launcher parent = new Launcher(process(launcher), Launcher.Evidence.PROCESS_TREE, kind, List.of(), restarts);
        GpuProcess.Owner owner =
                new GpuProcess.Owner("anna", "train.py", null, null, uptime / 60, process(pid), null, number, parent);
        processes.put(gpu, new GpuProcess(pid, GpuProcess.Type.COMPUTE, 1_024, owner));
        load(gpu, 98, 600);
    }

    private static RunningProcess process(long pid) {
        return new RunningProcess(pid, 1_000, pid);
    }

    void load(int gpu, int percent, int watts) {
        loads.put(gpu, List.of(percent, watts));
    }

    /** {@code status} is as {@code wait} returns it; negative if unknown. */
    void exit(long pid, int status) {
        statuses.put(pid, status < 0 ? OptionalInt.empty() : OptionalInt.of(status));
        processes.values().removeIf(process -> process.pid() == pid);
    }

    void restartCoreLink() {
        jobs = new LocalJobs(this::watch);
    }

    private ProcessWatch watch(RunningProcess process) {
        return new ProcessWatch() {
            @Override
            public Optional<Exit> poll(long uptimeSeconds) {
                return Optional.ofNullable(statuses.get(process.pid()))
                        .map(status -> Exit.of(status, "", outOfMemory.contains(process.pid()), uptimeSeconds));
            }

            @Override
            public boolean isAsleep(long uptimeSeconds) {
                return asleep.contains(process.pid());
            }

            @Override
            public void close() {}
        };
    }

    NodeView at(int second) {
        uptime = UPTIME + second;
        List<Gpu> gpus = IntStream.range(0, 4).mapToObj(this::gpu).toList();
        if (!isReportLate) {
            jobs.update(gpus, uptime);
        }
        NodeState state = new NodeState("0.02.1", false, gpus, null, 100_000, 100_000, null, 1, uptime - lag);
        NodeView node = Views.saying(Views.node(name, 1), state.withHost(jobs.addTo(state.host())));
        return isOnline ? node : Views.with(node, MemberState.DOWN, "its port is closed");
    }

    private Gpu gpu(int index) {
        GpuProcess process = processes.get(index);
        List<Integer> load = process == null ? List.of(0, 70) : loads.get(index);
        return new Gpu(
                GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                new GpuReading(
                        Map.of(
                                GpuMetric.UTILIZATION,
                                load.get(0),
                                GpuMetric.POWER,
                                load.get(1),
                                GpuMetric.POWER_LIMIT,
                                700),
                        null,
                        isDriverHung ? null : process == null ? List.of() : List.of(process)),
                GpuCondition.WORKING);
    }
}
