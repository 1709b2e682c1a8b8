package org.corelink.shared;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes files that only their owner can read. The owner of the folder becomes the owner of a new file, so that
 * files written with {@code sudo} can be used without it later.
 */
@Impure
public final class PrivateFile {
    /** Permissions of every new file. */
    public static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /** Permissions of every new folder. */
    public static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY_FOLDER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private static final Path OWN_PROCESS = Path.of("/proc/self");
    private static final Object ROOT = 0;

    private PrivateFile() {}

    /**
     * Checks that no other user can have written a file that grants access.
     *
     * @throws IllegalArgumentException if another user owns it or can write it, or it has more than {@code maxBytes}; the message
     *     states the reason
     */
    public static void requireOwn(Path path, long maxBytes) throws IOException {
        PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!file.isRegularFile() || file.size() > maxBytes) {
            throw new IllegalArgumentException("not a regular file, or too large");
        }
        if (OthersMay.READ.isExceededBy(file.permissions())) {
            throw new IllegalArgumentException("it is writable by other users");
        }
        List<Object> trusted =
                List.of(ROOT, uid(OWN_PROCESS), uid(path.toAbsolutePath().getParent()));
        if (!trusted.contains(uid(path))) {
            throw new IllegalArgumentException("it is owned by " + file.owner().getName());
        }
    }

    private static Object uid(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid");
    }

    /** The content, cut after {@code maxBytes}; empty if there is no such file. */
    public static Optional<byte[]> read(Path file, int maxBytes) throws IOException {
        try {
            return Optional.of(RegularFile.head(file, maxBytes));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Replaces the whole file. After a crash at any moment, it has the old or the new content, and after the return of
     * this method, the new content.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.deleteIfExists(next);
        write(next, content, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Creates a folder that only its owner can open, if it is missing. Several threads can do so at the same time. */
    public static void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        try {
            Files.createDirectory(folder, OWNER_ONLY_FOLDER);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
        giveToOwnerOfFolder(folder);
    }

    public static void append(Path file, byte[] content) throws IOException {
        write(file, content, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    private static void write(Path file, byte[] content, Set<? extends OpenOption> options) throws IOException {
        boolean isNew = !Files.exists(file);
        try (FileChannel channel = FileChannel.open(RegularFile.requireOrMissing(file), options, OWNER_ONLY)) {
            if (isNew) {
                giveToOwnerOfFolder(file);
            }
            // On a disk that is nearly full, a channel may write only a part without an exception.
            Channels.newOutputStream(channel).write(content);
            if (options.contains(StandardOpenOption.CREATE_NEW)) {
                channel.force(true);
            }
        }
    }

    /** Renames a file, and waits until the new name is on the disk. */
    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        Files.move(from, to, options);
        sync(to.resolveSibling(""));
    }

    /** Waits until the content of a file, or the names in a folder, are on the disk. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Makes the owner of the folder the owner of a file in it, if root has created the file. */
    public static void giveToOwnerOfFolder(Path file) throws IOException {
        boolean ofRoot =
                Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0);
        UserPrincipal owner = Files.getOwner(file.toAbsolutePath().getParent());
        if (ofRoot && !Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
            Files.setAttribute(file, "posix:owner", owner, LinkOption.NOFOLLOW_LINKS);
        }
    }
}
