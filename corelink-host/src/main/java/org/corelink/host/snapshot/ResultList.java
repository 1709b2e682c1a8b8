package org.corelink.host.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * The files that a copy's jobs have written, for {@code rsync}: those in the copy, and those behind its links that are newer than it. So it
 * leaves out data sets, whatever their names. It also leaves out environments and bytecode.
 */
final class ResultList {
    private ResultList() {}

    static List<String> of(Copy copy) throws SnapshotException {
        FileTree tree = copy.tree();
        Map<String, Entry> entries = copy.readEntries();
        Map<String, String> links = copy.links();
        List<String> files = new ArrayList<>();
        entries.forEach((path, entry) -> {
            if (entry instanceof Entry.CopiedFile stored
                    && !copy.isIntact(path, stored)
                    && tree.stat(copy.file(path)).isFile()) {
                files.add(path);
            }
        });
        long start = start(copy);
        Deque<String> open = new ArrayDeque<>(copy.otherPaths(entries));
        while (!open.isEmpty()) {
            String path = open.removeLast();
            String file = copy.file(path);
            FileInfo own = tree.lstat(file);
            FileInfo info = own.isLink() ? tree.stat(file) : own;
            // Another link to a directory could lead in a circle.
            boolean mayEnter = !own.isLink() || links.containsKey(path) || entries.containsKey(path);
            if (info.isDirectory() && mayEnter && !BuildOutput.isEnvironment(tree, file)) {
                open.addAll(ProjectCode.children(tree, copy.directory(), path));
            } else if (info.isFile() && (info.modifiedNanos() >= start || isInCopy(copy, path))) {
                files.add(path);
            }
        }
        return files;
    }

    /** A job can keep a file's time when it copies it. */
    private static boolean isInCopy(Copy copy, String path) {
        return copy.target(path).isEmpty()
                && Names.ancestors(path).stream()
                        .allMatch(ancestor -> copy.target(ancestor).isEmpty());
    }

    /** A rerun's results include those of its predecessors. */
    private static long start(Copy copy) {
        long start = copy.tree().stat(copy.file(Copy.ENTRIES)).modifiedNanos();
        for (Copy former : copy.formerCopies()) {
            FileInfo list = copy.tree().stat(former.file(Copy.ENTRIES));
            if (list.exists() && list.modifiedNanos() < start) {
                start = start(former);
            }
        }
        return start;
    }
}
