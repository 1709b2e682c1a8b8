package org.corelink.host.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.corelink.node.exec.BinaryProgram;
import org.corelink.shared.Impure;

/**
 * Writes a {@link Copy}, and nothing outside of {@code ROOT/.corelink-snapshots}. Until it's complete, it has the name {@code draftName}.
 * {@code lib/snapshot} removes what has that name after a failure or a signal.
 */
@Impure
record CopyWriter(FileTree tree, String draftName, int umask) {
    private static final String DRAFT_PREFIX = ".unfinished-";
    private static final Duration MAX_DRAFT_AGE = Duration.ofDays(1);
    private static final int ANYONE_WRITES = 0x1b6;
    private static final int PERMISSION_BITS = 0x1ff;
    private static final int STICKY_BIT = 0x200;
    private static final int SETGID_BIT = 0x400;
    private static final int OWNER_READS = 0x100;

    /** Creates the directory for a project's copies, which Git ignores. */
    void prepare(String root) throws SnapshotException {
        String directory = root + "/" + Names.SNAPSHOTS;
        if (!tree.stat(directory).isDirectory()) {
            try {
                Files.createDirectory(Disk.path(directory));
            } catch (IOException e) {
                if (!tree.stat(directory).isDirectory()) {
                    throw SnapshotException.unwritable("directory " + directory, e);
                }
            }
        }
        if (tree.stat(directory + "/.gitignore").size() == 0) {
            writeText(directory + "/" + draftName, "*\n");
            try {
                Disk.rename(directory + "/" + draftName, directory + "/.gitignore");
            } catch (IOException e) {
                throw SnapshotException.unwritable(directory + "/.gitignore", e);
            }
        }
        removeOldDrafts(directory);
    }

    /** SIGKILL leaves them behind. */
    private void removeOldDrafts(String directory) {
        long oldest = Instant.now().minus(MAX_DRAFT_AGE).getEpochSecond();
        for (String name : tree.list(directory)) {
            if (name.startsWith(DRAFT_PREFIX)
                    && tree.lstat(directory + "/" + name).modified() < oldest) {
                remove(directory + "/" + name);
            }
        }
    }

    /** @param commit all zeros if there is none */
    void write(Copy copy, SortedMap<String, Entry> entries, String commit) throws SnapshotException {
        prepare(copy.root());
        Copy draft = new Copy(tree, copy.root(), draftName);
        for (Map.Entry<String, Entry> each : entries.entrySet()) {
            writeEntry(draft.file(each.getKey()), each.getValue());
        }
        CopyRepository.writeAll(draft, entries, commit);
        new CopyLinks(draft).update(entries);
        writeText(draft.file(Copy.NOTES), "");
        if (entries.containsKey(Entry.GitFile.PACK)) {
            writeText(draft.file(Copy.RECEIVED), "");
        }
        writeList(draft.file(Copy.ENTRIES), entries);
        String snapshots = Names.parent(copy.directory());
        // After a power failure, a queued job must not find empty scripts.
        if (!succeeds("sync", "-f", draft.directory())) {
            throw new SnapshotException(
                    "Can't write the snapshot to the disk of " + snapshots + ". Nothing was started.");
        }
        try {
            Disk.rename(draft.directory(), copy.directory());
            var _ = succeeds("sync", "-f", snapshots);
        } catch (IOException e) {
            // Another command may have made the same copy meanwhile.
            if (!copy.isComplete()) {
                throw SnapshotException.unwritable("directory " + copy.directory(), e);
            }
        }
    }

    private void writeEntry(String file, Entry entry) throws SnapshotException {
        try {
            Path path = Disk.path(file);
            switch (entry) {
                case Entry.Directory(int mode) -> {
                    Files.createDirectory(path, permissions(mode));
                    if ((mode & (umask | STICKY_BIT)) != 0) {
                        int inherited = tree.lstat(file).mode() & SETGID_BIT;
                        Files.setAttribute(path, "unix:mode", (mode & (PERMISSION_BITS | STICKY_BIT)) | inherited);
                    }
                }
                case Entry.CopiedFile copied -> {
                    create(path, copied.mode(), copied.data());
                    FileTime time = FileTime.from(copied.modified(), TimeUnit.SECONDS);
                    Files.getFileAttributeView(path, BasicFileAttributeView.class)
                            .setTimes(time, time, null);
                    if ((copied.mode() & umask) != 0) {
                        Files.setAttribute(path, "unix:mode", copied.mode() & PERMISSION_BITS);
                    }
                }
                case Entry.Symlink(String target) -> Files.createSymbolicLink(path, Disk.path(target));
                case Entry.Original _, Entry.GitFile _ -> {
                    // They depend on what this node has.
                }
            }
        } catch (IOException e) {
            throw SnapshotException.unwritable((entry instanceof Entry.Directory ? "directory " : "") + file, e);
        }
    }

    private static void writeList(String file, SortedMap<String, Entry> entries) throws SnapshotException {
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        try {
            for (Map.Entry<String, Entry> each : entries.entrySet()) {
                if (each.getValue() instanceof Entry.CopiedFile(int mode, long modified, long _, String data)) {
                    EntryFormat.write(list, each.getKey(), new Entry.CopiedFile(mode, modified, data.length(), ""));
                } else if (!each.getKey().equals(Entry.GitFile.PACK)) {
                    EntryFormat.write(list, each.getKey(), each.getValue());
                }
            }
            EntryFormat.writeEnd(list);
        } catch (IOException e) {
            throw SnapshotException.unwritable(file, e);
        }
        writeText(file, list.toString(ISO_8859_1));
    }

    private static void writeText(String file, String text) throws SnapshotException {
        try {
            create(Disk.path(file), ANYONE_WRITES, text);
        } catch (IOException e) {
            throw SnapshotException.unwritable(file, e);
        }
    }

    private static void create(Path file, int mode, String data) throws IOException {
        Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel = FileChannel.open(file, options, permissions(mode))) {
            ByteBuffer bytes = ByteBuffer.wrap(data.getBytes(ISO_8859_1));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }

    private static FileAttribute<Set<PosixFilePermission>> permissions(int mode) {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        int bit = OWNER_READS;
        // They are declared from the highest bit down.
        for (PosixFilePermission permission : PosixFilePermission.values()) {
            if ((mode & bit) != 0) {
                permissions.add(permission);
            }
            bit >>= 1;
        }
        return PosixFilePermissions.asFileAttribute(permissions);
    }

    /** Only for what is part of a draft. */
    static void remove(String directory) {
        var _ = succeeds("rm", "-rf", "--", directory);
    }

    private static boolean succeeds(String... argv) {
        try {
            return BinaryProgram.run(List.of(argv), List.of(), System.err).exitCode() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
