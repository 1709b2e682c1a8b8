package org.corelink.node.gpu.nvml;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.KnownCards;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/** Reports GPUs that are on the PCI bus but that the driver doesn't list, because they failed to initialize. Not thread-safe. */
@Impure
public final class UninitializedGpus implements GpuSource {
    private static final int SAMPLES_PER_SCAN = 30;

    /** A GPU that returns from a VM is on the bus before the driver lists it. */
    private static final int SAMPLES_UNTIL_REPORTED = 2;

    private static final String DRIVER = "nvidia";
    private static final Pattern EXCLUDED = Pattern.compile("(?m)^(?:GPU Excluded|Blacklisted):\\s*+Yes");

    private final GpuSource source;
    private final Path root;
    private final Supplier<List<Path>> scan;

    /** Those that have had any driver. If they have none now, somebody has unbound them. */
    private final Set<Path> everBound = new HashSet<>();

    private int samples;
    private int sightings;

    /**
     * Checks {@code source} on the host with this root directory, which is {@code /} outside tests.
     *
     * @param scan finds the sysfs directories of all NVIDIA GPUs
     */
    public UninitializedGpus(GpuSource source, Path root, Supplier<List<Path>> scan) {
        this.source = source;
        this.root = root;
        this.scan = scan;
    }

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        if (sample.problem() != null
                || sample.gpus().isEmpty()
                || (sightings == 0 && samples++ % SAMPLES_PER_SCAN != 0)) {
            return sample;
        }
        List<Path> missing = missing(sample.gpus());
        sightings = missing.isEmpty() ? 0 : Math.min(sightings + 1, SAMPLES_UNTIL_REPORTED);
        return sightings < SAMPLES_UNTIL_REPORTED
                ? sample
                : sample.orProblem(KnownCards.describeMissing(
                        missing.size(),
                        PciNames.model(root, missing.getFirst()),
                        SysfsPcie.busId(slot(missing.getFirst()))));
    }

    private List<Path> missing(List<Gpu> gpus) {
        Set<String> listed = gpus.stream()
                .flatMap(gpu ->
                        SysfsPcie.slot(String.valueOf(gpu.inventory().identity().busId())).stream())
                .collect(Collectors.toSet());
        Map<Boolean, List<Path>> byListed =
                scan.get().stream().collect(Collectors.partitioningBy(device -> listed.contains(slot(device))));
        if (byListed.get(true).size() < gpus.size()) {
            // The driver's addresses don't match the bus, as on WSL.
            return List.of();
        }
        Set<String> types = byListed.get(true).stream()
                .map(device -> attribute(device, "device"))
                .collect(Collectors.toSet());
        everBound.addAll(byListed.get(true));
        return byListed.get(false).stream()
                .filter(device -> shouldBeListed(device, types))
                .sorted()
                .toList();
    }

    private boolean shouldBeListed(Path device, Set<String> workingTypes) {
        String driver = SysfsPcie.driverOf(device);
        if (!driver.isEmpty()) {
            everBound.add(device);
        }
        if (Files.exists(device.resolve("physfn"))) {
            return false;
        }
        // An old display card also has no driver, but one like the working GPUs has failed its probe.
        return driver.isEmpty()
                ? !everBound.contains(device)
                        && workingTypes.contains(attribute(device, "device"))
                        && Set.of("", "(null)").contains(attribute(device, "driver_override"))
                : driver.equals(DRIVER) && !isHidden(device);
    }

    /** Whether an admin has excluded it, or this process only has some of the GPUs, as in a container or a Slurm job. */
    private boolean isHidden(Path device) {
        Path cards = root.resolve("proc/driver/nvidia/gpus");
        String information = ProcFiles.beginning(cards.resolve(slot(device)).resolve("information"));
        if (information.isEmpty()) {
            return Files.isDirectory(cards);
        }

        return EXCLUDED.matcher(information).find()
                || DeviceNodes.fileIn(information)
                        .filter(file -> !Files.isReadable(root.resolve(file.substring(1))))
                        .isPresent();
    }

    private static String slot(Path device) {
        return String.valueOf(device.getFileName());
    }

    private static String attribute(Path device, String name) {
        return ProcFiles.beginning(device.resolve(name)).strip();
    }
}
