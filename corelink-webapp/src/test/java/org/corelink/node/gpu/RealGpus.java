package org.corelink.node.gpu;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.nvml.NvmlGpuSource;
import org.corelink.node.gpu.nvml.PendingResets;
import org.corelink.node.gpu.smi.NvidiaSmiGpuSource;
import org.corelink.node.gpu.smi.NvidiaSmiProcess;
import org.corelink.node.gpu.source.ChosenGpuSource.Candidate;
import org.corelink.node.gpu.source.ChosenGpuSource.Opening;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.jspecify.annotations.Nullable;

/**
 * Compares the readings of NVML and nvidia-smi for the GPUs of this host. Prints both, and exits with 1 if a constant
 * value differs. It needs an NVIDIA driver, so it is not part of the test suite.
 */
final class RealGpus {
    /** How far two looks at a card, some hundred milliseconds apart, may differ. What is not named may not. */
    private static final Map<GpuMetric, Integer> DRIFT = Map.ofEntries(
            Map.entry(GpuMetric.UTILIZATION, 100),
            Map.entry(GpuMetric.MEMORY_UTILIZATION, 100),
            Map.entry(GpuMetric.MEMORY_USED, 64),
            Map.entry(GpuMetric.TEMPERATURE, 5),
            Map.entry(GpuMetric.POWER, 300),
            Map.entry(GpuMetric.SM_CLOCK, 2_000),
            Map.entry(GpuMetric.MEMORY_CLOCK, 3_000),
            Map.entry(GpuMetric.PERFORMANCE_STATE, 15),
            Map.entry(GpuMetric.ENCODER, 100),
            Map.entry(GpuMetric.DECODER, 100));

    /** Values that nvidia-smi's tables do not contain. */
    private static final Set<GpuMetric> IN_NO_TABLE = EnumSet.of(
            GpuMetric.SLOWDOWN_TEMPERATURE,
            GpuMetric.SHUTDOWN_TEMPERATURE,
            GpuMetric.REMAPPED_ROWS_CORRECTED,
            GpuMetric.REMAPPED_ROWS_UNCORRECTED,
            GpuMetric.NUMA_NODE,
            GpuMetric.ENERGY,
            GpuMetric.PCIE_SENT,
            GpuMetric.PCIE_RECEIVED);

    private RealGpus() {}

    /** Compares. */
    public static void main(String[] args) {
        GpuSurroundings surroundings = GpuSurroundings.ofThisHost("nvidia");
        Candidate candidate = NvmlGpuSource.ofThisHost(surroundings, PendingResets.inMemory(), false);
        if (!(candidate.open().get() instanceof Opening.Ready(GpuSource nvml, String how))) {
            System.err.println("NVML cannot be loaded. This needs a node with an NVIDIA driver.");
            System.exit(1);
            return;
        }
        NvidiaSmiProcess program = new NvidiaSmiProcess(Path.of("nvidia-smi"), Duration.ofSeconds(30));
        GpuSample fromNvml = nvml.sample();
        GpuSample fromProgram = new NvidiaSmiGpuSource(program, surroundings).sample();
        System.out.println(how + "; it tells of trouble: " + fromNvml.problem());
        fromNvml.gpus().forEach(System.out::println);
        System.out.println("nvidia-smi tells of trouble: " + fromProgram.problem());
        fromProgram.gpus().forEach(System.out::println);
        List<String> differences = differences(fromNvml, fromProgram);
        System.out.println(differences.isEmpty() ? "NVML and nvidia-smi agree" : String.join("\n", differences));
        System.exit(differences.isEmpty() && !fromNvml.gpus().isEmpty() ? 0 : 1);
    }

    private static List<String> differences(GpuSample left, GpuSample right) {
        List<String> found = new ArrayList<>();
        compare(found, "number of cards", left.gpus().size(), right.gpus().size());
        compare(found, "trouble", left.problem(), right.problem());
        for (int i = 0; i < Math.min(left.gpus().size(), right.gpus().size()); i++) {
            compare(found, "GPU " + i, left.gpus().get(i), right.gpus().get(i));
        }
        return found;
    }

    private static void compare(List<String> found, String name, Gpu left, Gpu right) {
        compare(
                found,
                name + " identity",
                withoutCuda(left.inventory().identity()),
                withoutCuda(right.inventory().identity()));
        compare(found, name + " model", left.model(), right.model());
        compare(
                found,
                name + " memory",
                left.inventory().memoryMiB(),
                right.inventory().memoryMiB());
        compare(
                found,
                name + " power limits",
                left.inventory().powerLimits(),
                right.inventory().powerLimits());
        compare(
                found,
                name + " PCIe",
                left.inventory().pcie(),
                right.inventory().pcie());
        compare(
                found,
                name + " MIG",
                left.inventory().mig().enabled(),
                right.inventory().mig().enabled());
        compare(
                found,
                name + " compute mode",
                left.inventory().computeMode(),
                right.inventory().computeMode());
        compare(found, name + " condition", left.condition(), right.condition());
        compare(found, name + " processes", pids(left), pids(right));
        Stream.of(GpuMetric.values())
                .filter(metric -> metric != GpuMetric.XID)
                .filter(metric -> !isClose(
                        metric, left.reading().value(metric), right.reading().value(metric)))
                .forEach(metric -> compare(
                        found,
                        name + " " + metric,
                        left.reading().value(metric),
                        right.reading().value(metric)));
    }

    private static Object pids(Gpu gpu) {
        List<GpuProcess> processes = gpu.reading().processes();
        return processes == null
                ? "unknown"
                : processes.stream()
                        .filter(process -> process.type() != GpuProcess.Type.GRAPHICS)
                        .map(GpuProcess::pid)
                        .sorted()
                        .toList();
    }

    private static GpuIdentity withoutCuda(GpuIdentity known) {
        return new GpuIdentity(known.busId(), known.uuid(), known.serial(), known.vbios(), known.driver(), null);
    }

    private static boolean isClose(GpuMetric metric, @Nullable Integer left, @Nullable Integer right) {
        if (right == null && IN_NO_TABLE.contains(metric)) {
            return true;
        }
        return (left != null && right != null)
                ? Math.abs(left - right) <= DRIFT.getOrDefault(metric, 0)
                : Objects.equals(left, right);
    }

    private static void compare(List<String> found, String name, @Nullable Object left, @Nullable Object right) {
        if (!Objects.equals(left, right)) {
            found.add(name + ": NVML " + left + ", nvidia-smi " + right);
        }
    }
}
