package org.corelink.node.gpu;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.GpuInventory.MigPartition.Instance;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.jspecify.annotations.Nullable;

/**
 * One GPU of a node.
 *
 * @param inventory what it is
 * @param reading the newest sample; {@link GpuReading#UNKNOWN} where there is none
 * @param condition whether it works
 * @param reported its availability as its source or node reports it; null if they report none: see {@link FreeGpu}
 */
public record Gpu(
        GpuInventory inventory,
        GpuReading reading,
        GpuCondition condition,
        @Nullable Availability reported) {
    /** A GPU of which nobody has decided whether it is free. */
    public Gpu(GpuInventory inventory, GpuReading reading, GpuCondition condition) {
        this(inventory, reading, condition, null);
    }

    /** A GPU as the driver reports it, with its faults in the driver's words. A Jetson works even if it has no reading. */
    public static Gpu of(GpuInventory inventory, GpuReading reading, Collection<String> faults) {
        boolean hasReading = reading.hasMainMetrics() || (faults.isEmpty() && SharedMemory.isUsedBy(inventory.model()));
        return new Gpu(inventory, reading, GpuCondition.of(hasReading, faults));
    }

    /**
     * A GPU with index, name and readings only, as remote nodes publish it.
     *
     * @param index the driver's number, from 0
     * @param model marketing name without the leading "NVIDIA ", e.g. {@code "GeForce RTX 4090"}
     * @param bottleneck the lower of what card and slot can do
     * @param reading the newest sample
     */
    public Gpu(int index, String model, PcieLink bottleneck, GpuReading reading) {
        this(GpuInventory.of(index, model, bottleneck), reading, GpuCondition.WORKING);
    }

    /** The driver's number, from 0. */
    public int index() {
        return inventory.index();
    }

    /** Marketing name without the leading "NVIDIA ", e.g. {@code "GeForce RTX 4090"}. */
    public String model() {
        return inventory.model();
    }

    /** The lower of what card and slot can do. */
    public PcieLink bottleneck() {
        return inventory.pcie().bottleneck();
    }

    /** The same card with nothing but what the table of the cluster shows: a change of anything else can wait. */
    public Gpu inTable() {
        GpuReading columns = GpuReading.of(reading::value);
        return new Gpu(GpuInventory.of(index(), model(), bottleneck()), columns, condition, reported);
    }

    /** This GPU, with the inventory of a former state if it is the same: it seldom changes, and a console knows thousands. */
    public Gpu after(Gpu former) {
        return inventory.equals(former.inventory) ? new Gpu(former.inventory, reading, condition, reported) : this;
    }

    /**
     * What a program can have of it: the GPU itself or, if it is divided (MIG), each of its parts as a GPU with the same number. A part
     * without a name cannot be chosen.
     */
    public List<Gpu> parts() {
        return inventory.mig().isEnabled()
                ? inventory.mig().instances().stream()
                        .filter(part -> part.uuid() != null)
                        .map(this::part)
                        .toList()
                : List.of(this);
    }

    /** Whether it is a part of a GPU. */
    public boolean isPart() {
        return String.valueOf(inventory.identity().uuid()).startsWith("MIG-");
    }

    private Gpu part(Instance part) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.putAll(reading.values());
        // Only the whole GPU has a load.
        values.keySet()
                .removeAll(Set.of(
                        GpuMetric.UTILIZATION,
                        GpuMetric.MEMORY_USED,
                        GpuMetric.MEMORY_TOTAL,
                        GpuMetric.MEMORY_RESERVED));
        if (part.memoryUsedMiB() != null) {
            values.put(GpuMetric.MEMORY_USED, part.memoryUsedMiB());
        }
        if (part.memoryTotalMiB() != null) {
            values.put(GpuMetric.MEMORY_TOTAL, part.memoryTotalMiB());
        }
        List<GpuProcess> processes = part.processes() == null
                ? null
                : Collections.nCopies(
                        part.processes(), new GpuProcess(0, GpuProcess.Type.COMPUTE, null, GpuProcess.Owner.UNKNOWN));
        // A fault or maintenance concerns all parts. Everything else follows from the part's own values.
        Availability inherited = reported != null && reported.has(Reason.FAULT) ? Availability.of(Reason.FAULT) : null;
        if (reported != null && reported.has(Reason.MAINTENANCE)) {
            inherited = Objects.requireNonNullElse(inherited, Availability.FREE).with(Reason.MAINTENANCE);
        }
        return new Gpu(
                inventory.part(part),
                new GpuReading(values, reading.throttleReasons(), processes),
                condition,
                inherited);
    }

    public Gpu withIndex(int index) {
        return new Gpu(inventory.withIndex(index), reading, condition, reported);
    }

    public Gpu withModel(String model) {
        return new Gpu(inventory.with(model, inventory.pcie()), reading, condition, reported);
    }

    /** The same card with one value more. */
    public Gpu with(GpuMetric metric, int value) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.putAll(reading.values());
        values.put(metric, value);
        return with(new GpuReading(values, reading.throttleReasons(), reading.processes()));
    }

    public Gpu with(GpuCondition newCondition) {
        return new Gpu(inventory, reading, newCondition, reported);
    }

    public Gpu with(GpuReading newReading) {
        return new Gpu(inventory, newReading, condition, reported);
    }

    public Gpu with(GpuTopology topology) {
        return topology.equals(inventory.topology())
                ? this
                : new Gpu(inventory.with(topology), reading, condition, reported);
    }

    public Gpu withPcie(PcieLinks pcie) {
        return new Gpu(inventory.with(inventory.model(), pcie), reading, condition, reported);
    }

    /** The same GPU, reported as free, or as not free without a reason. */
    public Gpu withFree(boolean isFree) {
        return with(isFree ? Availability.FREE : Availability.of(Reason.UNSPECIFIED));
    }

    /** The same GPU, reported with this availability. */
    public Gpu with(Availability availability) {
        return new Gpu(inventory, reading, condition, availability);
    }

    public Gpu withoutProcesses() {
        return new Gpu(
                inventory, new GpuReading(reading.values(), reading.throttleReasons(), null), condition, reported);
    }

    /** The same GPU with unknown readings, which is not free. */
    public Gpu withoutReading() {
        return new Gpu(inventory.atRest(), GpuReading.UNKNOWN, condition, Availability.of(Reason.NO_DATA));
    }
}
