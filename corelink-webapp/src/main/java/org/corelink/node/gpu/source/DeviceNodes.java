package org.corelink.node.gpu.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.ProcFiles;

/**
 * The files by which programs use GPUs, such as {@code /dev/nvidia3} and {@code /dev/dri/renderD128}. Their numbers can differ from the
 * indexes of the GPUs. The driver itself is not asked.
 *
 * @param root is {@code /} outside tests
 */
public record DeviceNodes(Path root) {
    /** The file of an NVIDIA GPU, without its number. */
    public static final String NVIDIA = "/dev/nvidia";

    private static final Pattern NUMBER = Pattern.compile("^Device Minor:\\s*([0-9]{1,4})\\s*$", Pattern.MULTILINE);

    /** The files of a GPU; empty if unknown. */
    public List<String> of(Gpu gpu) {
        List<String> files = new ArrayList<>();
        SysfsPcie.slot(String.valueOf(gpu.inventory().identity().busId())).ifPresent(slot -> {
            fileIn(ProcFiles.read(cards().resolve(slot).resolve("information"))).ifPresent(files::add);
            ProcFiles.list(root.resolve("sys/bus/pci/devices").resolve(slot).resolve("drm"), "{card,renderD}*")
                    .forEach(node -> files.add("/dev/dri/" + node.getFileName()));
        });
        return files;
    }

    /** GPUs by their files, in the order of the numbers. Without the folder of NVIDIA's driver, the number is the index. */
    public SortedMap<String, Gpu> byFile(List<Gpu> gpus) {
        SortedMap<String, Gpu> byFile =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        boolean isKnown = hasDriver();
        for (Gpu gpu : gpus) {
            List<String> files = of(gpu);
            files.forEach(file -> byFile.put(file, gpu));
            if (files.isEmpty() && !isKnown) {
                byFile.put(NVIDIA + gpu.index(), gpu);
            }
        }
        return byFile;
    }

    /** The device file that the driver's file {@code information} names. */
    public static Optional<String> fileIn(String information) {
        return NUMBER.matcher(information)
                .results()
                .map(number -> NVIDIA + number.group(1))
                .findFirst();
    }

    /** Whether NVIDIA's kernel module is loaded, and has found a GPU. */
    public boolean hasDriver() {
        return !ProcFiles.list(cards(), "*").isEmpty();
    }

    private Path cards() {
        return root.resolve("proc/driver/nvidia/gpus");
    }
}
