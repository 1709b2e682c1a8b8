package org.corelink.host.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.corelink.shared.files.FileErrors;

/**
 * A copy in {@code ROOT/.corelink-snapshots}, named {@code COMMIT[-dirty].NODE.HASH}. It only gets that name once it's complete and on disk, and
 * CoreLink never changes its code afterward. Its {@code .git} lets Git and other tools take it for the project's root.
 */
record Copy(FileTree tree, String root, String name) {
    /** The list of its entries. */
    static final String ENTRIES = ".git/corelink-entries";

    /** Only a copy from another node has it. */
    static final String RECEIVED = ".git/corelink-received";

    /** Says which results have stayed in it. A copy of 0.03.3 lacks this file, and nothing is moved out of such a one. */
    static final String NOTES = ".git/corelink-notes";

    /** The names of the copies that its reruns continue from, one on each line. */
    static final String FORMER = ".git/corelink-former";

    /** {@code PATH/TARGET} and a zero byte for each link that CoreLink has made. The target {@code /} withdraws one. */
    static final String LINKS = ".git/corelink-links";

    /** Keeps the originals that its jobs have replaced. */
    static final String REPLACED = ".corelink-replaced";

    static Copy at(FileTree tree, String directory) throws SnapshotException {
        String root = Names.parent(Names.parent(directory));
        Copy copy = new Copy(tree, root, Names.last(directory));
        if (root.isEmpty() || copy.name.isEmpty() || !copy.directory().equals(directory)) {
            throw new SnapshotException(directory + " isn't a snapshot.");
        }
        return copy;
    }

    Copy sibling(String other) {
        return new Copy(tree, root, other);
    }

    String directory() {
        return root + "/" + Names.SNAPSHOTS + "/" + name;
    }

    String file(String path) {
        return directory() + "/" + path;
    }

    /** The same path in the project. */
    String original(String path) {
        return root + "/" + path;
    }

    boolean isComplete() {
        return tree.stat(file(ENTRIES)).exists();
    }

    boolean movesResults() {
        return tree.stat(file(NOTES)).exists();
    }

    /** Whether its results are waiting for its jobs, which {@code lib/snapshot-jobs} keeps track of. */
    boolean isInUse() {
        return tree.stat(file(".git/corelink-jobs")).exists();
    }

    List<Copy> formerCopies() {
        return tree.readOrEmpty(file(FORMER)).lines().map(this::sibling).toList();
    }

    boolean descendsFrom(Copy other) {
        return formerCopies().stream().anyMatch(former -> former.equals(other) || former.descendsFrom(other));
    }

    SortedMap<String, Entry> readEntries() throws SnapshotException {
        try {
            return EntryFormat.parse(tree.read(file(ENTRIES)));
        } catch (IOException e) {
            throw new SnapshotException(
                    "Can't read the snapshot " + directory() + ": " + FileErrors.reason(e) + ". Submit the job again.");
        }
    }

    /** The targets of the links that CoreLink has made, by their paths. A job may have removed or replaced them. */
    SortedMap<String, String> links() {
        return EntryFormat.parseLinks(tree.readOrEmpty(file(LINKS)));
    }

    /** Where this path's link leads; empty if it's no link. */
    String target(String path) {
        return tree.linkTarget(file(path));
    }

    /** Whether it's a link that CoreLink has made, and no job has renamed. */
    boolean isOurLink(String path, Map<String, String> links) {
        String target = target(path);
        return target.equals(original(path)) || target.equals(links.get(path));
    }

    /** Follows CoreLink's links from copy to copy, up to where a file is now. */
    String follow(String file) {
        String snapshots = root + "/" + Names.SNAPSHOTS;
        if (!file.startsWith(snapshots + "/") || !tree.stat(file).exists()) {
            return file;
        }
        Copy owner = sibling(Names.first(Names.relative(file, snapshots)));
        String path = Names.relative(file, owner.directory());
        String target = owner.target(path);
        boolean isOurs = target.equals(original(path)) || (!target.isEmpty() && owner.isOurLink(path, owner.links()));
        return isOurs ? follow(target) : file;
    }

    /** Whether a copied file is still as it was. */
    boolean isIntact(String path, Entry.CopiedFile stored) {
        FileInfo now = tree.lstat(file(path));
        return now.isFile() && now.size() == stored.size() && now.modified() == stored.modified();
    }

    /** The code in it that a job or its user has changed. */
    List<String> changedFiles() throws SnapshotException {
        List<String> changed = new ArrayList<>();
        Map<String, String> links = links();
        readEntries().forEach((path, entry) -> {
            if (entry instanceof Entry.CopiedFile stored
                    && !isIntact(path, stored)
                    && !links.containsKey(path)
                    && !Names.hasExtension(path, Entry.CopiedFile.RESULT_EXTENSIONS)) {
                changed.add(path);
            }
        });
        return changed;
    }

    /** What isn't code in its directories of code: links, and whatever its jobs have created. */
    List<String> otherPaths(Map<String, Entry> entries) {
        List<String> paths = new ArrayList<>();
        entries.forEach((path, entry) -> {
            if (entry instanceof Entry.Directory && tree.lstat(file(path)).isDirectory()) {
                paths.addAll(ProjectCode.children(tree, directory(), path));
            }
        });
        paths.removeIf(path -> entries.containsKey(path) && !(entries.get(path) instanceof Entry.Original));
        paths.sort(null);
        return paths;
    }

    /** Whether another job would find its code, and none of the project's files hidden by an earlier job's. */
    boolean isReusable(Map<String, Entry> entries) throws SnapshotException {
        if (!isComplete() || !changedFiles().isEmpty()) {
            return false;
        }
        Map<String, String> links = links();
        for (Map.Entry<String, Entry> each : entries.entrySet()) {
            String path = each.getKey();
            if (each.getValue() instanceof Entry.Original
                    && tree.lstat(file(path)).exists()
                    && !showsOriginal(path, links)) {
                return false;
            }
        }
        return true;
    }

    /** A file that has replaced a link is about to replace the original too. */
    private boolean showsOriginal(String path, Map<String, String> links) {
        FileInfo own = tree.lstat(file(path));
        if (own.isLink() || !tree.lstat(original(path)).exists()) {
            return true;
        }
        if (!own.isDirectory()) {
            return own.exists() && links.containsKey(path);
        }
        return tree.list(original(path)).stream().allMatch(child -> showsOriginal(path + "/" + child, links));
    }
}
