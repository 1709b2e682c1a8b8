package org.corelink.node.gpu.nvml;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/**
 * Detects that the driver's library was replaced while the old kernel module is loaded, as by an update without a restart. Programs that
 * run continue, this one too, but new ones cannot use the GPUs.
 */
@Impure
public final class DriverUpdate implements GpuSource {
    /** Samples between two looks. */
    static final int SAMPLES_BETWEEN_LOOKS = 30;

    private static final String LIBRARY = "libnvidia-ml.so.";
    /** The error of the new library in a program that was started after the update. */
    private static final String MISMATCH = "library version mismatch";

    private static final String DELETED = " (deleted)";
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)++");

    private final GpuSource source;
    private final Path loadedFiles;
    private final Path moduleVersion;

    private int untilNextLook;
    private boolean isReplaced;

    /** Samples {@code source}, whose library this process has loaded. */
    public DriverUpdate(GpuSource source) {
        this(source, LinuxProcess.PROC.resolve("self/maps"), Path.of("/sys/module/nvidia/version"));
    }

    DriverUpdate(GpuSource source, Path loadedFiles, Path moduleVersion) {
        this.source = source;
        this.loadedFiles = loadedFiles;
        this.moduleVersion = moduleVersion;
    }

    @Override
    public GpuSample sample() {
        if (untilNextLook-- == 0) {
            untilNextLook = SAMPLES_BETWEEN_LOOKS - 1;
            isReplaced = look();
        }
        GpuSample sample = source.sample();
        boolean isMismatch =
                String.valueOf(sample.problem()).toLowerCase(Locale.ROOT).contains(MISMATCH);
        boolean isAnswering =
                sample.gpus().stream().anyMatch(gpu -> gpu.condition().isWorking());
        if (isMismatch || (isReplaced && isAnswering)) {
            // More urgent than a fault of one GPU, which has a condition of its own.
            return new GpuSample(
                    sample.gpus().stream()
                            .map(gpu -> gpu.with(Availability.of(Reason.FAULT)))
                            .toList(),
                    GpuSample.DRIVER_REPLACED,
                    sample.origin());
        }
        return isReplaced ? sample.orProblem(GpuSample.DRIVER_REPLACED) : sample;
    }

    private boolean look() {
        return ProcFiles.read(loadedFiles)
                .lines()
                .filter(line -> line.contains(LIBRARY) && line.endsWith(DELETED))
                .findFirst()
                .map(line -> Path.of(line.substring(line.indexOf('/'), line.length() - DELETED.length())))
                .filter(library -> !isSameVersion(library))
                .isPresent();
    }

    /** A package can also be installed again. */
    private boolean isSameVersion(Path library) {
        Optional<String> module =
                Optional.of(ProcFiles.read(moduleVersion).strip()).filter(text -> !text.isEmpty());
        return module.isPresent() && module.equals(installedVersion(library));
    }

    /** The name of the library's file ends with its version. */
    private static Optional<String> installedVersion(Path library) {
        try {
            String name = String.valueOf(
                    library.resolveSibling(LIBRARY + "1").toRealPath().getFileName());
            return Optional.of(name.replace(LIBRARY, ""))
                    .filter(version -> VERSION.matcher(version).matches());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
