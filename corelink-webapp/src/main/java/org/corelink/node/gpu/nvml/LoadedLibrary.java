package org.corelink.node.gpu.nvml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** The file of the NVML library that this process has loaded. Checking it takes one system call, so that fits before each job. Thread-safe. */
@Impure
public final class LoadedLibrary {
    static final String NAME = "libnvidia-ml.so.";

    private static final String DELETED = " (deleted)";

    /** Finding it takes a list of all mapped files. */
    private static final int CALLS_BETWEEN_SEARCHES = 30;

    private final Path maps;
    private @Nullable Path file;
    private String version = "";
    private int calls;

    public LoadedLibrary() {
        this(LinuxProcess.PROC.resolve("self/maps"));
    }

    LoadedLibrary(Path maps) {
        this.maps = maps;
    }

    /** Whether the file has been replaced or deleted since the last call. It's also true when the library is first found. */
    public synchronized boolean hasChanged() {
        if (file == null && calls++ % CALLS_BETWEEN_SEARCHES == 0) {
            file = find("").orElse(null);
        }
        String former = version;
        version = file == null ? "" : describe(file);
        return !version.equals(former);
    }

    /** Its former path; empty if it's still there, or was never loaded. */
    Optional<Path> deleted() {
        return find(DELETED);
    }

    private Optional<Path> find(String suffix) {
        return ProcFiles.read(maps)
                .lines()
                .filter(line -> line.contains(NAME) && line.endsWith(suffix))
                .findFirst()
                .map(line -> Path.of(line.substring(line.indexOf('/')).replace(DELETED, "")));
    }

    private static String describe(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime();
        } catch (IOException e) {
            return DELETED;
        }
    }
}
