package org.corelink.host.snapshot;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileErrors;

/**
 * A copy in {@code ROOT/.corelink-snapshots}, named {@code COMMIT[-dirty].NODE.HASH}. It only gets that name once it's complete and on disk, and
 * is never changed afterward, except for new links. Its {@code .git} lets Git and other tools take it for the project's root.
 */
@Impure
record Copy(FileTree tree, String root, String name) {
    /** The list of its entries. */
    static final String ENTRIES = ".git/corelink-entries";

    /** Only a copy from another node has it. */
    static final String RECEIVED = ".git/corelink-received";

    static Copy at(FileTree tree, String directory) throws SnapshotException {
        String root = Names.parent(Names.parent(directory));
        Copy copy = new Copy(tree, root, Names.last(directory));
        if (root.isEmpty() || copy.name.isEmpty() || !copy.directory().equals(directory)) {
            throw new SnapshotException(directory + " isn't a snapshot.");
        }
        return copy;
    }

    String directory() {
        return root + "/" + Names.SNAPSHOTS + "/" + name;
    }

    String file(String path) {
        return directory() + "/" + path;
    }

    boolean isComplete() {
        return tree.stat(file(ENTRIES)).exists();
    }

    SortedMap<String, Entry> readEntries() throws SnapshotException {
        try (InputStream input = new BufferedInputStream(RegularFile.open(Disk.path(file(ENTRIES))))) {
            return EntryFormat.read(input);
        } catch (IOException e) {
            throw new SnapshotException(
                    "Can't read the snapshot " + directory() + ": " + FileErrors.reason(e) + ". Submit the job again.");
        }
    }

    /** The code in it that a job or its user has changed. */
    List<String> changedFiles() throws SnapshotException {
        List<String> changed = new ArrayList<>();
        readEntries().forEach((path, entry) -> {
            if (entry instanceof Entry.CopiedFile stored
                    && !Names.hasExtension(path, Entry.CopiedFile.RESULT_EXTENSIONS)) {
                FileInfo now = tree.lstat(file(path));
                if (!now.exists() || now.size() != stored.size() || now.modified() != stored.modified()) {
                    changed.add(path);
                }
            }
        });
        return changed;
    }

    /** A job can have put a directory of its own where the link to one belongs. */
    boolean isReusable(Map<String, Entry> entries) throws SnapshotException {
        if (!isComplete() || !changedFiles().isEmpty()) {
            return false;
        }
        return entries.entrySet().stream()
                .filter(each -> each.getValue() instanceof Entry.Original)
                .map(Map.Entry::getKey)
                .noneMatch(path -> tree.lstat(file(path)).isDirectory()
                        && tree.stat(root + "/" + path).isDirectory());
    }

    /** Adds the links to originals that it doesn't have yet. */
    void linkOriginals(Map<String, Entry> entries) throws SnapshotException {
        for (Map.Entry<String, Entry> each : entries.entrySet()) {
            String file = file(each.getKey());
            if (each.getValue() instanceof Entry.Original original
                    && !tree.lstat(file).exists()) {
                link(file, root + "/" + each.getKey(), original);
            }
        }
    }

    private void link(String file, String own, Entry.Original original) throws SnapshotException {
        String target = tree.lstat(own).exists() ? own : original.fallback();
        try {
            if (!target.isEmpty()) {
                Files.createSymbolicLink(Disk.path(file), Disk.path(target));
            } else if (original.isDirectory()) {
                Files.createDirectory(Disk.path(file));
            }
        } catch (IOException e) {
            // Another command may have been faster.
            if (!tree.lstat(file).exists()) {
                throw SnapshotException.unwritable(file, e);
            }
        }
    }
}
