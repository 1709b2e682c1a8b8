package org.corelink.node.gpu.nvml;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.source.ChosenGpuSource.Opening;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;

/** The stand-in for NVML, built with gcc, in a folder of its own; the head of its source lists all settings. */
public final class FakeNvml {
    private static final String FILE = "libnvidia-ml.so.1";

    private final Path folder;

    private FakeNvml(Path folder) {
        this.folder = folder;
    }

    /** One that lacks no function. */
    public static FakeNvml in(Path folder) throws IOException {
        return build(folder, List.of());
    }

    /** One like that of some driver: {@code OLD}, {@code LONG} or {@code NEW}. */
    static FakeNvml like(String driver, Path folder) throws IOException {
        return build(folder, List.of("-D" + driver));
    }

    /** One with exactly the functions and the structures of a release of CUDA, which are recorded. */
    static FakeNvml ofRelease(RecordedLibrary release, Path folder) throws IOException {
        Path functions = Files.writeString(
                Files.createDirectories(folder).resolve("functions"),
                "{ global: " + String.join("; ", release.functions().keySet()) + "; local: *; };");
        Path structures = Files.writeString(folder.resolve("structures.c"), release.comparison());
        return build(folder, List.of("-Wl,--version-script=" + functions, "-DCOMPARISON=\"" + structures + "\""));
    }

    private static FakeNvml build(Path folder, List<String> options) throws IOException {
        Path source = Files.createDirectories(folder).resolve("nvml.c");
        try (InputStream in = FakeNvml.class.getResourceAsStream("/fake/nvml.c")) {
            Files.copy(Objects.requireNonNull(in), source, StandardCopyOption.REPLACE_EXISTING);
        }
        FakeNvml fake = new FakeNvml(folder);
        ProcessBuilder gcc = new ProcessBuilder(
                "gcc", "-O1", "-shared", "-fPIC", "-o", fake.library().toString());
        gcc.command().addAll(options);
        gcc.command().addAll(List.of(source.toString(), "-ldl"));
        gcc.inheritIO();
        try {
            if (gcc.start().waitFor() != 0) {
                throw new IOException("gcc failed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("gcc was interrupted", e);
        }
        return fake;
    }

    /** The built library. */
    public Path library() {
        return folder.resolve(FILE);
    }

    /** Makes it answer for that node from the next sample on. */
    public FakeNvml show(FakeNode node) throws IOException {
        Path next = Files.writeString(folder.resolve("next"), node.toScript());
        Files.move(next, folder.resolve("machine"), StandardCopyOption.REPLACE_EXISTING);
        return this;
    }

    /** A source that reads it. */
    public GpuSource open(GpuSurroundings surroundings) {
        return open(surroundings, false);
    }

    GpuSource open(GpuSurroundings surroundings, boolean withActivity) {
        return open(surroundings, PendingResets.inMemory(), withActivity);
    }

    GpuSource open(GpuSurroundings surroundings, PendingResets resets, boolean withActivity) {
        return switch (NvmlGpuSource.of(List.of(library()), surroundings, resets, withActivity)
                .open()
                .get()) {
            case Opening.Ready ready -> ready.source();
            case Opening.Missing missing -> throw new AssertionError(missing.reason());
        };
    }
}
