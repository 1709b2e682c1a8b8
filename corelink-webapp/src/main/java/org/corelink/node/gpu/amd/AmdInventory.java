package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.HostCounters;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/** Reads what a card is. None of these files wakes a card that sleeps. */
record AmdInventory(GpuSurroundings surroundings, AmdNames names, Path sys, Path proc) {
    static final String VENDOR = "0x1002";

    private static final Pattern UNIQUE_ID = Pattern.compile("[0-9a-f]{16}");

    GpuInventory of(int index, String busId, AmdReadings readings) {
        Attributes device = readings.device();
        // "1002:744C"
        String pciId = device.field("PCI_ID");
        String number = pciId.substring(pciId.lastIndexOf(':') + 1);
        String model = names.of(
                device.text("product_name"), number, device.text("revision").replaceFirst("^0x", ""));
        return new GpuInventory(
                index,
                model,
                identity(device, busId),
                readings.memory().get(GpuMetric.MEMORY_TOTAL),
                PowerLimits.UNKNOWN,
                links(device),
                MigPartition.UNKNOWN,
                null,
                null);
    }

    private GpuIdentity identity(Attributes device, String busId) {
        String id = device.text("unique_id");
        Attributes module = new Attributes(sys.resolve("module/amdgpu"));
        String version = module.text("version");
        // The driver of the kernel has no version of its own.
        String driver = version.isEmpty() ? new HostCounters(proc).kernelRelease() : version;
        return new GpuIdentity(
                busId,
                UNIQUE_ID.matcher(id).matches() ? "GPU-" + id : null,
                known(device.text("serial_number")),
                known(device.text("vbios_version")),
                known(device.field("DRIVER") + " " + driver),
                null);
    }

    private static @Nullable String known(String text) {
        String clean = PrintableText.clean(text, GpuIdentity.MAX_LENGTH);
        return clean.isEmpty() ? null : clean;
    }

    private PcieLinks links(Attributes device) {
        String busId = SysfsPcie.busId(String.valueOf(port(device).folder().getFileName()));
        return PcieLinks.of(surroundings.pcie().apply(busId), PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN);
    }

    /** The end of a card's link to its slot: newer cards have a switch of their own between both. */
    static Attributes port(Attributes device) {
        Attributes port = device;
        for (Path bridge = device.folder().getParent();
                bridge != null && new Attributes(bridge).text("vendor").equals(VENDOR);
                bridge = bridge.getParent()) {
            port = new Attributes(bridge);
        }
        return port;
    }
}
