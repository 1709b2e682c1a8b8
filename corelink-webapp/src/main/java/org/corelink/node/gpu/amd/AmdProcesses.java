package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.amd.ComputeProcesses.Use;
import org.corelink.node.gpu.amd.DrawingProcesses.Client;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.StuckLoad;
import org.jspecify.annotations.Nullable;

/** The programs on all cards. One thread. */
final class AmdProcesses {
    /** Samples between two looks at the open files of all processes, which take some milliseconds. */
    private static final int SAMPLES_BETWEEN_LOOKS = 60;

    /** The same while the known programs do not explain the memory in use. */
    private static final int SAMPLES_WITH_UNKNOWN = 10;

    /** Of the memory; the driver itself needs less. */
    private static final double UNKNOWN_SHARE = 0.05;

    private static final double MIB = 1 << 20;

    private final ComputeProcesses compute;
    private final DrawingProcesses drawing;
    private final GpuSurroundings surroundings;

    private Map<Long, List<Use>> computing = Map.of();
    private Map<Long, Set<Client>> clients = Map.of();
    private List<Use> others = List.of();
    private boolean areAllVisible;
    private boolean wasExplained;
    private int untilNextLook;

    AmdProcesses(Path sys, Path proc, GpuSurroundings surroundings) {
        compute = new ComputeProcesses(sys.resolve("class/kfd/kfd"));
        drawing = new DrawingProcesses(proc);
        this.surroundings = surroundings;
    }

    /**
     * Reads them.
     *
     * @param last the GPUs in the sample before
     * @param cards bus ids of all cards
     */
    void sample(List<Gpu> last, Set<String> cards) {
        computing = compute.list(cards);
        boolean isExplained = last.stream().allMatch(AmdProcesses::isExplained);
        if (untilNextLook-- <= 0 || (wasExplained && !isExplained)) {
            untilNextLook = (isExplained ? SAMPLES_BETWEEN_LOOKS : SAMPLES_WITH_UNKNOWN) - 1;
            clients = drawing.list();
            areAllVisible = drawing.areAllVisible();
        }
        // In the process namespace of a container, it is unknown which of them compute by ROCm.
        others = DrawingProcesses.uses(
                clients, surroundings.allProcessesVisible() ? computing.keySet() : clients.keySet());
        wasExplained = isExplained;
    }

    /** Whether its programs explain the memory use and the load that the driver reports. */
    private static boolean isExplained(Gpu gpu) {
        GpuReading reading = gpu.reading();
        Integer used = reading.memoryUsedMiB();
        Integer total = reading.memoryTotalMiB();
        if (used == null || total == null || reading.processes() == null) {
            return true;
        }
        if (reading.processes().isEmpty() && StuckLoad.isFull(reading)) {
            return false;
        }
        int known = reading.processes().stream()
                .map(GpuProcess::memoryMiB)
                .filter(Objects::nonNull)
                .mapToInt(Integer::intValue)
                .sum();
        return Math.abs(used - known) < UNKNOWN_SHARE * total;
    }

    /** Whether it is unknown on which cards a program computes: it can be on each. */
    boolean areUnclear() {
        return computing().anyMatch(use -> use.busId().isEmpty());
    }

    private Stream<Use> computing() {
        return computing.values().stream().flatMap(List::stream);
    }

    /** Those on a card, by id; null if unknown. */
    @Nullable
    List<GpuProcess> of(String busId) {
        Map<Long, GpuProcess> processes = new TreeMap<>();
        add(processes, others.stream(), busId, GpuProcess.Type.COMPUTE_AND_GRAPHICS);
        add(processes, computing(), busId, GpuProcess.Type.COMPUTE);
        if (areUnclear() || (processes.isEmpty() && !areAllVisible)) {
            return null;
        }
        return surroundings.processes(
                processes.values().stream().limit(GpuProcess.MAX_PROCESSES).toList());
    }

    /** A process has a use for each partition of the card that it runs on. */
    private void add(Map<Long, GpuProcess> processes, Stream<Use> uses, String busId, GpuProcess.Type type) {
        uses.filter(use -> use.busId().equals(busId))
                .collect(Collectors.groupingBy(Use::pid))
                .forEach((pid, all) -> {
                    Integer memory = all.stream()
                            .map(Use::bytes)
                            .filter(Objects::nonNull)
                            .reduce(Long::sum)
                            .map(bytes -> GpuMetric.MEMORY_USED.believed(bytes / MIB))
                            .orElse(null);
                    processes.put(pid, new GpuProcess(pid, type, memory, owner(pid, type)));
                });
    }

    /** The kernel lists programs of ROCm by the process ids of the host. In the process namespace of a container, these belong to others. */
    private Owner owner(long pid, GpuProcess.Type type) {
        return type == GpuProcess.Type.COMPUTE && !surroundings.allProcessesVisible()
                ? Owner.UNKNOWN
                : surroundings.owners().apply(pid);
    }
}
