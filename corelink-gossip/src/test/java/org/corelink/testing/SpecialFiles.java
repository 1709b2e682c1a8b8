package org.corelink.testing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a real host can have where a program expects a small regular file. */
public enum SpecialFiles {
    /** Opening it blocks forever. */
    PIPE,
    ENDLESS_DEVICE,
    DIRECTORY,
    LINK_LOOP,
    /** 3 GiB, more than any array. It is sparse. */
    HUGE;

    /** Creates one, and the directories above it. */
    public Path create(Path path) throws IOException {
        Files.createDirectories(path.getParent());
        return switch (this) {
            case PIPE -> pipe(path);
            case ENDLESS_DEVICE -> Files.createSymbolicLink(path, Path.of("/dev/zero"));
            case DIRECTORY -> Files.createDirectory(path);
            case LINK_LOOP -> Files.createSymbolicLink(path, path.getFileName());
            case HUGE -> huge(path);
        };
    }

    private static Path pipe(Path path) throws IOException {
        try {
            if (new ProcessBuilder("mkfifo", "-m", "600", path.toString())
                            .start()
                            .waitFor()
                    != 0) {
                throw new IOException("mkfifo failed for " + path);
            }
            return path;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("mkfifo was interrupted");
        }
    }

    private static Path huge(Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(3L << 30);
        }
        return path;
    }
}
