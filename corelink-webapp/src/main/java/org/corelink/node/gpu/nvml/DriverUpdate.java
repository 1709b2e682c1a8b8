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

    /** The error of the new library in a program that was started after the update. */
    private static final String MISMATCH = "library version mismatch";

    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)++");

    private final GpuSource source;
    private final LoadedLibrary library;
    private final Path moduleVersion;

    private int untilNextLook;
    private boolean isReplaced;

    /** Samples {@code source}, whose library this process has loaded. */
    public DriverUpdate(GpuSource source) {
        this(source, LinuxProcess.PROC.resolve("self/maps"), Path.of("/sys/module/nvidia/version"));
    }

    DriverUpdate(GpuSource source, Path loadedFiles, Path moduleVersion) {
        this.source = source;
        this.library = new LoadedLibrary(loadedFiles);
        this.moduleVersion = moduleVersion;
    }

    @Override
    public GpuSample sample() {
        // The first sample loads the library.
        GpuSample sample = source.sample();
        if (library.hasChanged() || untilNextLook-- == 0) {
            untilNextLook = SAMPLES_BETWEEN_LOOKS - 1;
            isReplaced = look();
        }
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
        return library.deleted().filter(file -> !isSameVersion(file)).isPresent();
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
            String name = String.valueOf(library.resolveSibling(LoadedLibrary.NAME + "1")
                    .toRealPath()
                    .getFileName());
            return Optional.of(name.replace(LoadedLibrary.NAME, ""))
                    .filter(version -> VERSION.matcher(version).matches());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
