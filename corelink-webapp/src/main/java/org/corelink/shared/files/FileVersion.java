package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import org.corelink.shared.Impure;

/**
 * Changes whenever a file is written or replaced, so that results computed from it can be kept until then.
 *
 * @param bytes its size
 * @param inode 0 if the file doesn't exist. The device is left out because its number can change with a reboot
 */
@Impure
public record FileVersion(long bytes, Instant modified, long inode) {
    public static final FileVersion MISSING = new FileVersion(0, Instant.EPOCH, 0);

    public static FileVersion of(Path file) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new FileVersion(
                    attributes.size(), attributes.lastModifiedTime().toInstant(), (Long)
                            Files.getAttribute(file, "unix:ino"));
        } catch (NoSuchFileException e) {
            return MISSING;
        }
    }
}
