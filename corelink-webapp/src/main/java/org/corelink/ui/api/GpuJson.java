package org.corelink.ui.api;

import org.corelink.cluster.NodeView;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** One GPU as JSON. */
final class GpuJson {
    private static final long BYTES_PER_MIB = 1L << 20;

    private GpuJson() {}

    /**
     * Writes a GPU.
     *
     * @param view its node
     */
    static void write(JsonFields json, Gpu gpu, NodeView view) {
        NodeState node = view.state();
        Availability availability = view.availability(gpu);
        json.number("index", gpu.index())
                .text("model", gpu.model())
                .text("state", EnumWords.of(gpu.condition().state()))
                .text("reason", gpu.condition().reason())
                .flag("free", Snapshot.isLive(view) ? (Boolean) availability.isFree() : null)
                .text("availability", EnumWords.of(availability.state()))
                .texts(
                        "availabilityReasons",
                        availability.reasons().stream().map(EnumWords::of).toList());
        identity(json, gpu.inventory().identity());
        inventory(json, gpu.inventory());
        reading(json, gpu.reading());
        node.host()
                .reservations()
                .of(gpu.index())
                .ifPresent(reservation ->
                        json.object("reservation", fields -> ReservationJson.write(fields, reservation)));
        if (gpu.reading().processes() != null) {
            json.objects("processes", gpu.reading().processes(), (fields, process) -> process(fields, process, node));
        }
    }

    private static void identity(JsonFields json, GpuIdentity identity) {
        json.text("uuid", identity.uuid())
                .text("busId", identity.busId())
                .text("serial", identity.serial())
                .text("vbiosVersion", identity.vbios())
                .text("driverVersion", identity.driver())
                .text("cudaVersion", identity.cuda());
    }

    private static void inventory(JsonFields json, GpuInventory inventory) {
        PowerLimits limits = inventory.powerLimits();
        json.number("boardMemoryBytes", bytes(inventory.memoryMiB()))
                .number("powerDefaultLimitWatts", limits.standard())
                .number("powerMinLimitWatts", limits.lowest())
                .number("powerMaxLimitWatts", limits.highest())
                .text("computeMode", EnumWords.ofKnown(inventory.computeMode()));
        if (!inventory.pcie().equals(PcieLinks.UNKNOWN)) {
            json.object("pcie", fields -> pcie(fields, inventory.pcie()));
        }
        if (inventory.nvLinks() != null && !inventory.nvLinks().isEmpty()) {
            json.objects(
                    "nvLinks",
                    inventory.nvLinks(),
                    (fields, link) -> fields.number("number", link.number()).flag("active", link.active()));
        }
        MigPartition mig = inventory.mig();
        json.flag("migEnabled", mig.enabled());
        if (!mig.instances().isEmpty()) {
            json.objects("migInstances", mig.instances(), GpuJson::instance);
        }
    }

    private static void pcie(JsonFields json, PcieLinks pcie) {
        link(json, "now", pcie.now());
        link(json, "card", pcie.card());
        link(json, "slot", pcie.slot());
        link(json, "bottleneck", pcie.bottleneck());
    }

    private static void link(JsonFields json, String name, PcieLink link) {
        if (!link.equals(PcieLink.UNKNOWN)) {
            json.object(
                    name,
                    fields -> fields.number("generation", known(link.generation()))
                            .number("lanes", known(link.lanes())));
        }
    }

    private static void instance(JsonFields json, MigPartition.Instance instance) {
        json.number("index", instance.index())
                .number("gpuInstance", instance.gpuInstance())
                .number("computeInstance", instance.computeInstance())
                .number("multiprocessors", instance.multiprocessors())
                .number("memoryUsedBytes", bytes(instance.memoryUsedMiB()))
                .number("memoryTotalBytes", bytes(instance.memoryTotalMiB()));
    }

    private static void reading(JsonFields json, GpuReading reading) {
        for (GpuMetric metric : GpuMetric.values()) {
            Integer value = reading.value(metric);
            json.number(
                    metric.jsonName(),
                    value == null ? null : (Long) metric.unit().toJson(value));
        }
        if (reading.throttleReasons() != null) {
            json.texts(
                    "throttleReasons",
                    reading.throttleReasons().stream().map(EnumWords::of).toList());
        }
    }

    /** Without the command line, which can contain secrets. */
    private static void process(JsonFields json, GpuProcess process, NodeState node) {
        json.number("pid", process.pid())
                .text("type", EnumWords.of(process.type()))
                .text("kind", EnumWords.of(process.kind()))
                .number("memoryUsedBytes", bytes(process.memoryMiB()))
                .text("user", process.owner().user())
                .flag(
                        "userGuessed",
                        process.owner().user() == null
                                ? null
                                : (Boolean) process.owner().isGuess())
                .text("program", process.owner().program())
                .number("runningSeconds", node.runningSeconds(process))
                .text("container", process.owner().container());
    }

    private static @Nullable Long bytes(@Nullable Integer mib) {
        return mib == null ? null : (Long) (mib * BYTES_PER_MIB);
    }

    /** 0 stands for unknown. */
    private static @Nullable Integer known(int value) {
        return value == 0 ? null : (Integer) value;
    }
}
