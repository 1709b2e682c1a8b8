package org.corelink.node.gpu.nvml;

import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.linux.ProcFiles;

/** Names an NVIDIA GPU without asking the driver, from the table that {@code lspci} uses. */
final class PciNames {
    private static final String VENDOR_LINE = "10de ";

    private PciNames() {}

    /** The name of the GPU with this directory in {@code /sys}, or its device ID if the table doesn't have it. */
    static String model(Path root, Path device) {
        String id = ProcFiles.beginning(device.resolve("device")).strip().replaceFirst("^0x", "");
        if (id.isEmpty()) {
            return GpuInventory.UNKNOWN_MODEL;
        }
        String prefix = "\t" + id + " ";
        return GpuInventory.modelOf(Stream.of("usr/share/misc/pci.ids", "usr/share/hwdata/pci.ids")
                .flatMap(table -> deviceLines(root.resolve(table)))
                .filter(line -> line.startsWith(prefix))
                .map(line -> productName(line.substring(prefix.length())))
                .findFirst()
                .orElse("GPU " + id.toUpperCase(Locale.ROOT)));
    }

    private static Stream<String> deviceLines(Path table) {
        return ProcFiles.read(table)
                .lines()
                .dropWhile(line -> !line.startsWith(VENDOR_LINE))
                .skip(1)
                .takeWhile(line -> line.startsWith("\t") || line.startsWith("#"));
    }

    /** The part in brackets of {@code AD107M [GeForce RTX 4060 Max-Q / Mobile]}. */
    private static String productName(String entry) {
        return entry.substring(entry.indexOf('[') + 1).replace("]", "").strip();
    }
}
