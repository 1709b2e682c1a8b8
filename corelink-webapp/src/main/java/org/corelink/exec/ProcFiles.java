package org.corelink.exec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.files.TimedReads;
import org.corelink.shared.RegularFile;

/**
 * Reads files of the kernel in {@code /proc} and {@code /sys}. A file that does not exist or cannot be read is empty, and so is
 * anything but a regular file. Callers that must tell these apart use {@link #readOrThrow}. Any thread.
 */
public final class ProcFiles {
    /** Where Linux has them. */
    public static final Path PROC = Path.of("/proc");

    private static final int PARENT = 1;

    /** The first lines are enough where this is used. The whole {@code stat} of a node with many processors is longer. */
    private static final int BEGINNING = 16 * 1_024;

    /** Enough for the socket table of a busy host. */
    private static final int MAX_BYTES = 16 << 20;

    /** Reading these takes the memory lock of the process, which it can hold indefinitely while it is stuck in a driver or on NFS. */
    private static final Set<String> PROCESS_MEMORY =
            Set.of("cmdline", "environ", "maps", "smaps", "smaps_rollup", "numa_maps");

    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");
    private static final int OCTAL_BASE = 8;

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

    /** A field of {@code mounts}, {@code mountinfo} or {@code fstab}, which have spaces, tabs and backslashes as octal numbers. */
    public static String decoded(String field) {
        return OCTAL.matcher(field)
                .replaceAll(code ->
                        Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), OCTAL_BASE))));
    }

    public static List<Path> processes(Path proc) {
        return list(proc, "[0-9]*");
    }

    /** The folder of the parent of a process, given its own; one that does not exist if there is none. */
    public static Path parent(Path process) {
        String parent = parentIn(read(process.resolve("stat")));
        return process.resolveSibling(parent.isEmpty() ? "0" : parent);
    }

    /** The id of the parent in the text of {@code stat}; empty if there is none. */
    public static String parentIn(String stat) {
        return field(stat, PARENT);
    }

    /**
     * A field in the text of {@code stat}; empty if it is missing.
     *
     * @param place behind the name of the process, which can contain spaces and brackets: 0 for the state
     */
    public static String field(String stat, int place) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", place + 2);
        return fields.length > place ? fields[place] : "";
    }

    /** The files, sockets and devices that a process has open, given its folder. */
    public static Stream<Path> openFiles(Path process) {
        return list(process.resolve("fd"), "*").stream().flatMap(link -> target(link).stream());
    }

    /** The entries of a folder that match a pattern. */
    public static List<Path> list(Path folder, String names) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, names)) {
            entries.forEach(found::add);
        } catch (IOException | DirectoryIteratorException | UncheckedIOException e) {
            return List.of();
        }
        return found;
    }

    private static Optional<Path> target(Path link) {
        try {
            return Optional.of(Files.readSymbolicLink(link));
        } catch (IOException e) {
            // Closed since it was listed.
            return Optional.empty();
        }
    }
}
