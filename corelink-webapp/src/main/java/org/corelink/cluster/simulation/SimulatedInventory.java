package org.corelink.cluster.simulation;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuSample.Origin;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.host.GpuVendor;
import org.jspecify.annotations.Nullable;

/** Inventory of simulated GPUs, with all values that real GPUs of the same model have. */
final class SimulatedInventory {
    private static final String DRIVER = "570.86.15";
    private static final String AMD_DRIVER = "amdgpu 6.8.0-50-generic";

    private static final int LANES = 16;
    private static final int FIRST_BUS = 0x19;
    private static final int BUS_STEP = 8;

    private SimulatedInventory() {}

    /**
     * The inventory of one card.
     *
     * @param number of its node
     * @param index the driver's number
     * @param lanes PCIe lanes of its slot
     */
    static GpuInventory of(SimulatedCard card, int number, int index, int lanes) {
        PcieLink best = new PcieLink(card.pcieGeneration, LANES);
        PcieLink slot = new PcieLink(card.pcieGeneration, lanes);
        return new GpuInventory(
                index,
                card.model,
                identity(card, number, index),
                card.memoryMiB,
                new PowerLimits(card.powerLimitWatts, card.powerLimitWatts / 3, card.powerLimitWatts),
                new PcieLinks(slot, best, slot, best.with(slot)),
                new MigPartition(card.isDivisible() ? (Boolean) false : null, List.of()),
                card.vendor() == GpuVendor.AMD ? null : ComputeMode.DEFAULT,
                IntStream.range(0, card.nvLinks)
                        .mapToObj(link -> new NvLink(link, true))
                        .toList());
    }

    /** How the GPUs of a node are read, given the problem of the driver. */
    static Origin origin(SimulatedCard card, @Nullable String problem) {
        if (problem != null) {
            return new Origin("nvidia-smi", "NVML: Driver Not Loaded", problem);
        }
        return card.vendor() == GpuVendor.AMD
                ? new Origin("amdgpu", "the driver lists GPUs", null)
                : new Origin("NVML", "libnvidia-ml.so.1 of driver " + DRIVER, null);
    }

    static GpuIdentity identity(SimulatedCard card, int number, int index) {
        String busId = String.format(Locale.ROOT, "00000000:%02X:00.0", FIRST_BUS + BUS_STEP * index);
        if (card.vendor() == GpuVendor.AMD) {
            String uuid = String.format(Locale.ROOT, "GPU-5177c0de%04x%04x", number, index);
            return new GpuIdentity(busId, uuid, serial(card, number, index), "113-D7020100-102", AMD_DRIVER, null);
        }
        return new GpuIdentity(
                busId,
                String.format(Locale.ROOT, "GPU-5177c0de-%04x-4000-8000-%012x", number, index),
                serial(card, number, index),
                String.format(Locale.ROOT, "9%d.00.74.00.01", card.pcieGeneration),
                DRIVER,
                "12.8");
    }

    private static @Nullable String serial(SimulatedCard card, int number, int index) {
        return card.isConsumer() ? null : String.format(Locale.ROOT, "1650%06d%03d", number, index);
    }
}
