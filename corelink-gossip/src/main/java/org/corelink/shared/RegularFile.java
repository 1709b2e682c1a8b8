package org.corelink.shared;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Opens only regular files. Opening a named pipe blocks until another program opens it too, and a device can be endless. Symbolic links
 * are followed. {@code /dev/null} counts as an empty file, because administrators mask files with it.
 */
@Impure
public final class RegularFile {
    private static final Path NULL_DEVICE = Path.of("/dev/null");

    /** Writing to it fails immediately, as on a full disk. */
    private static final Path FULL_DEVICE = Path.of("/dev/full");

    private static final int SMALL_BYTES = 2_048;

    private RegularFile() {}

    /**
     * Opens a file for reading.
     *
     * @throws java.nio.file.NoSuchFileException if it doesn't exist
     * @throws IOException if it isn't a regular file, or can't be opened
     */
    public static InputStream open(Path file) throws IOException {
        return Files.newInputStream(require(file));
    }

    /** The whole content. A file with more than {@code maxBytes} is an error, so that a part is never mistaken for the whole. */
    public static byte[] read(Path file, int maxBytes) throws IOException {
        try (InputStream in = open(file)) {
            byte[] content = in.readNBytes(maxBytes);
            if (in.read() >= 0) {
                throw new FileSystemException(file.toString(), null, "larger than the limit of " + maxBytes + " bytes");
            }
            return content;
        }
    }

    /** The first {@code maxBytes} of the content. */
    public static byte[] head(Path file, int maxBytes) throws IOException {
        try (InputStream in = open(file)) {
            // Most of these are tiny files in /proc, for which readNBytes would allocate 16 KiB.
            byte[] start = in.readNBytes(Math.min(maxBytes, SMALL_BYTES));
            if (start.length < SMALL_BYTES) {
                return start;
            }
            byte[] rest = in.readNBytes(maxBytes - start.length);
            return ByteBuffer.allocate(start.length + rest.length)
                    .put(start)
                    .put(rest)
                    .array();
        }
    }

    /** Returns the path if it is safe to open, and otherwise throws like {@link #open}. */
    public static Path require(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (attributes.isDirectory()) {
            throw new FileSystemException(file.toString(), null, "a directory, not a regular file");
        }
        if (!attributes.isRegularFile() && !Files.isSameFile(file, NULL_DEVICE)) {
            throw new FileSystemException(file.toString(), null, "a pipe, socket or device, not a regular file");
        }
        return file;
    }

    /** Like {@link #require} for a file that the caller creates if it is missing. */
    public static Path requireOrMissing(Path file) throws IOException {
        return Files.exists(file) && !file.equals(FULL_DEVICE) ? require(file) : file;
    }
}
