package org.corelink.node.gpu.amd;

import java.util.List;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.source.RuntimePower;
import org.jspecify.annotations.Nullable;

/**
 * One card. An idle card can switch itself off after some seconds without access. So CoreLink does not wake a card that sleeps, and reads
 * a card less often that may fall asleep. One thread.
 */
final class AmdCard {
    private final String busId;
    private final AmdReadings readings;
    private final Attributes port;

    private GpuInventory inventory;
    private GpuReading newest = GpuReading.UNKNOWN;
    private long readNanos;

    AmdCard(String busId, GpuInventory inventory, AmdReadings readings) {
        this.busId = busId;
        this.inventory = inventory;
        this.readings = readings;
        port = AmdInventory.port(readings.device());
    }

    String busId() {
        return busId;
    }

    /** Whether the driver still has it. */
    boolean isThere() {
        return readings.isGpu();
    }

    /**
     * Its state.
     *
     * @param processes on it; null if unknown
     */
    Gpu sample(@Nullable List<GpuProcess> processes, long nowNanos) {
        if (readings.power().isAsleep()) {
            newest = RuntimePower.asleep(readings.memory(), null);
        } else if (!isIdle(processes) || !readings.power().mayBeFallingAsleep(nowNanos - readNanos)) {
            readNanos = nowNanos;
            newest = readings.now();
            inventory = refreshed();
        }
        return Gpu.of(inventory, new GpuReading(newest.values(), newest.throttleReasons(), processes), List.of());
    }

    private GpuInventory refreshed() {
        PcieLinks links = inventory.pcie();
        PcieLink now = PcieLink.ofSysfs(port.text("current_link_speed"), port.text("current_link_width"));
        return inventory.with(
                inventory.powerLimits().equals(PowerLimits.UNKNOWN) ? readings.powerLimits() : inventory.powerLimits(),
                new PcieLinks(now, links.card(), links.slot(), links.bottleneck()));
    }

    /** Whether nothing has used or woken it since the last reading. */
    private boolean isIdle(@Nullable List<GpuProcess> processes) {
        return Integer.valueOf(0).equals(newest.utilizationPercent())
                && processes != null
                && processes.isEmpty()
                && newest.values().entrySet().containsAll(readings.memory().entrySet())
                && !newest.isAsleep();
    }
}
