package org.corelink.node.gpu.nvml;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.RuntimePower;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.ProcFiles;

/**
 * Lets NVIDIA GPUs sleep, as they do in laptops. NVML and nvidia-smi wake all GPUs, so the driver is left alone while every GPU is asleep
 * or may be falling asleep. Not thread-safe.
 */
public final class SleepingGpus implements GpuSource {
    /** The driver powers a GPU down after some 10 to 20 s without a query. */
    static final Duration IDLE_TIME = Duration.ofSeconds(30);

    private static final GpuSample.Origin SYSFS = new GpuSample.Origin("sysfs", "the GPUs are asleep", null);

    private final GpuSource source;
    private final Path root;
    private final SysfsPcie pci;
    private final LongSupplier nanoTime;

    /** The last known state of each GPU, by its PCI slot. */
    private final Map<String, Gpu> known = new HashMap<>();

    private GpuSample last = new GpuSample(List.of(), null, SYSFS);
    private long queryNanos;

    /** The driver's use counts after it was released; empty while it is in use. */
    private Optional<List<String>> releasedAt = Optional.empty();

    /** Guards {@code source} on the host with this root directory, which is {@code /} outside tests. */
    public SleepingGpus(GpuSource source, Path root, LongSupplier nanoTime) {
        this.source = source;
        this.root = root;
        this.nanoTime = nanoTime;
        pci = new SysfsPcie(devices(), "nvidia");
    }

    @Override
    public GpuSample sample() {
        List<String> slots = pci.cards().stream().sorted().toList();
        if (!slots.isEmpty()
                && isHealthy(last)
                && slots.stream().allMatch(slot -> power(slot).isAsleep())) {
            source.release();
            releasedAt = Optional.empty();
            return withSleeping(slots);
        }
        if (releasedAt.isPresent()
                && releasedAt.get().equals(useCounts())
                && areIdle(slots, nanoTime.getAsLong() - queryNanos)) {
            return last;
        }
        return query(slots);
    }

    private GpuSample query(List<String> slots) {
        last = source.sample();
        queryNanos = nanoTime.getAsLong();
        last.gpus().forEach(gpu -> slotOf(gpu).ifPresent(slot -> known.put(slot, gpu)));
        releasedAt = Optional.empty();
        if (areIdle(slots, 0) && slots.stream().allMatch(this::supportsSleep)) {
            source.release();
            releasedAt = Optional.of(useCounts());
        }
        return last;
    }

    private boolean areIdle(List<String> slots, long sinceQueryNanos) {
        return !slots.isEmpty()
                && isHealthy(last)
                && last.gpus().stream().allMatch(SleepingGpus::isIdle)
                && slots.stream().allMatch(slot -> power(slot).mayBeFallingAsleep(sinceQueryNanos));
    }

    /** A fault must stay visible, even if the kernel powers the GPU down afterward. */
    private static boolean isHealthy(GpuSample sample) {
        return sample.problem() == null
                && sample.gpus().stream().allMatch(gpu -> gpu.reading().value(GpuMetric.RECOVERY_ACTION) == null);
    }

    /** A display server keeps a few MiB on the GPU even while it sleeps. */
    private static boolean isIdle(Gpu gpu) {
        List<GpuProcess> processes = gpu.reading().processes();
        return Integer.valueOf(0).equals(gpu.reading().utilizationPercent())
                && (processes == null || processes.stream().allMatch(each -> each.type() == GpuProcess.Type.GRAPHICS));
    }

    /** Many desktops and servers enable runtime power management although their GPUs can't use it. They keep the full sample rate. */
    private boolean supportsSleep(String slot) {
        return ProcFiles.beginning(
                        root.resolve("proc/driver/nvidia/gpus").resolve(slot).resolve("power"))
                .lines()
                .filter(line -> line.startsWith("Runtime D3 status:"))
                .allMatch(line -> line.contains("Enabled"));
    }

    /** These change when any process opens a GPU, so a new job ends the pause immediately. */
    private List<String> useCounts() {
        return Stream.of("nvidia", "nvidia_uvm")
                .map(module -> ProcFiles.beginning(
                        root.resolve("sys/module").resolve(module).resolve("refcnt")))
                .toList();
    }

    /** A GPU with a CUDA context never sleeps, so a sleeping one has no job. */
    private GpuSample withSleeping(List<String> slots) {
        List<Gpu> gpus = new ArrayList<>();
        for (String slot : slots) {
            Gpu before = known.computeIfAbsent(slot, this::unqueried);
            gpus.add(new Gpu(
                    before.withoutReading().inventory().withIndex(gpus.size()),
                    RuntimePower.asleep(memory(before), List.of()),
                    before.condition()));
        }
        return GpuSample.of(gpus).from(last.origin());
    }

    /** What a job used is not in use any more. */
    private static Map<GpuMetric, Integer> memory(Gpu before) {
        Map<GpuMetric, Integer> memory = new HashMap<>(before.reading().values());
        memory.keySet()
                .removeIf(metric ->
                        metric != GpuMetric.MEMORY_TOTAL && (metric != GpuMetric.MEMORY_USED || !isIdle(before)));
        return memory;
    }

    /** A GPU that has been asleep since CoreLink started. */
    private Gpu unqueried(String slot) {
        GpuInventory inventory = new GpuInventory(
                0,
                PciNames.model(root, devices().resolve(slot)),
                new GpuIdentity(SysfsPcie.busId(slot), null, null, null, null, null),
                null,
                PowerLimits.UNKNOWN,
                PcieLinks.UNKNOWN,
                MigPartition.UNKNOWN,
                null,
                null);
        return new Gpu(inventory, RuntimePower.asleep(Map.of(), List.of()), GpuCondition.WORKING);
    }

    private static Optional<String> slotOf(Gpu gpu) {
        return SysfsPcie.slot(String.valueOf(gpu.inventory().identity().busId()));
    }

    private RuntimePower power(String slot) {
        return new RuntimePower(devices().resolve(slot), IDLE_TIME);
    }

    private Path devices() {
        return root.resolve("sys/bus/pci/devices");
    }
}
