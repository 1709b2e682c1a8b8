package org.corelink.exec;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads processes and cgroups, which can disappear at any moment. One that is gone is empty. Unlike in {@link ProcFiles}, one that exists
 * but can't be read is an error. Any thread.
 */
public final class KernelFiles {
    private KernelFiles() {}

    public static String read(Path file) throws IOException {
        try {
            return ProcFiles.readOrThrow(file);
        } catch (IOException e) {
            // The kernel reports ENOENT, ESRCH or ENODEV, depending on the moment.
            if (Files.notExists(file)) {
                return "";
            }
            throw e;
        }
    }

    /** The subdirectories whose names match a glob. */
    public static List<Path> directories(Path directory, String glob) throws IOException {
        return list(directory, glob).stream().filter(Files::isDirectory).toList();
    }

    static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(found::add);
            return found;
        } catch (IOException | DirectoryIteratorException e) {
            if (Files.notExists(directory)) {
                return List.of();
            }
            throw e instanceof DirectoryIteratorException wrapper ? wrapper.getCause() : (IOException) e;
        }
    }
}
