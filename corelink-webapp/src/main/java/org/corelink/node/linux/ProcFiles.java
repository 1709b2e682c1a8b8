package org.corelink.node.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.TimedReads;

/**
 * Reads files in {@code /proc} and {@code /sys}, for this package's parsers and for device attributes. Empty text means unknown: the file
 * is missing, unreadable or not a regular file. Features use the parsers instead. Thread-safe.
 */
public final class ProcFiles {

    /** The first lines are enough where this is used. The whole {@code stat} of a node with many processors is longer. */
    private static final int BEGINNING = 16 * 1_024;

    /** Enough for the socket table of a busy host. */
    private static final int MAX_BYTES = 16 << 20;

    /** Reading these takes the memory lock of the process, which it can hold indefinitely while it is stuck in a driver or on NFS. */
    private static final Set<String> PROCESS_MEMORY =
            Set.of("cmdline", "environ", "maps", "smaps", "smaps_rollup", "numa_maps");

    private ProcFiles() {}

    public static String read(Path file) {
        return read(file, MAX_BYTES);
    }

    /**
     * The whole text of a file.
     *
     * @throws java.nio.file.NoSuchFileException if there is none, as after the process has exited
     * @throws IOException if its content is unknown
     */
    public static String readOrThrow(Path file) throws IOException {
        return new String(guarded(file, () -> RegularFile.read(file, MAX_BYTES)), StandardCharsets.UTF_8);
    }

    /** Like {@link #readOrThrow}, but the file of a process or cgroup that is gone is empty. */
    public static String readUnlessGone(Path file) throws IOException {
        try {
            return readOrThrow(file);
        } catch (IOException e) {
            // The kernel reports ENOENT, ESRCH or ENODEV, depending on the moment.
            if (Files.notExists(file)) {
                return "";
            }
            throw e;
        }
    }

    private static byte[] guarded(Path file, TimedReads.Read<byte[]> read) throws IOException {
        return PROCESS_MEMORY.contains(String.valueOf(file.getFileName()))
                ? TimedReads.call(file.resolveSibling(""), read)
                : read.run();
    }

    /** The first 16 KiB of a file. */
    public static String beginning(Path file) {
        return read(file, BEGINNING);
    }

    private static String read(Path file, int maxBytes) {
        return new String(bytes(file, maxBytes), StandardCharsets.UTF_8);
    }

    /** The beginning of a file that is not text. */
    public static byte[] bytes(Path file, int maxBytes) {
        try {
            return guarded(file, () -> RegularFile.head(file, maxBytes));
        } catch (IOException e) {
            return new byte[0];
        }
    }

    /** The entries of a folder that match a pattern. */
    public static List<Path> list(Path folder, String names) {
        try {
            return Files.isDirectory(folder) ? entries(folder, names) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The subdirectories whose names match a glob. A directory that is gone has none. */
    public static List<Path> directories(Path directory, String glob) throws IOException {
        return entries(directory, glob).stream().filter(Files::isDirectory).toList();
    }

    static List<Path> entries(Path directory, String glob) throws IOException {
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

    static Optional<Path> target(Path link) {
        try {
            return Optional.of(Files.readSymbolicLink(link));
        } catch (IOException e) {
            // It is gone, or needs root.
            return Optional.empty();
        }
    }
}
