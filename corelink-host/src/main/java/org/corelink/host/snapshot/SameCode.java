package org.corelink.host.snapshot;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Jobs with the same code see each other's files. Another branch, tag, remote or index needs a new copy, so this finds the earlier one that it
 * continues from.
 *
 * @param entries those of the new copy, with their data
 */
record SameCode(Copy copy, SortedMap<String, Entry> entries) {
    /** Each comparison reads a list of all files. */
    private static final int MAX_COMPARED = 3;

    /** The newest one of the same commit and node. */
    Optional<Copy> findEarlier(Predicate<Copy> isOwn) {
        String prefix = copy.name().substring(0, copy.name().lastIndexOf('.') + 1);
        return copy.tree().list(Names.parent(copy.directory())).stream()
                .filter(name -> name.startsWith(prefix) && !name.equals(copy.name()))
                .map(copy::sibling)
                .filter(other -> other.isComplete() && isOwn.test(other))
                .sorted(Comparator.comparingLong((Copy other) ->
                                other.tree().stat(other.file(Copy.ENTRIES)).modified())
                        .reversed())
                .limit(MAX_COMPARED)
                .filter(this::differsOnlyInGit)
                .findFirst();
    }

    /** With equal Git files, the other copy is a rerun's, or one that this job must not share. */
    private boolean differsOnlyInGit(Copy other) {
        try {
            SortedMap<String, Entry> stored = other.readEntries();
            return !gitFiles(stored).equals(gitFiles(entries))
                    && hasSameCode(other, stored)
                    && other.isReusable(entries);
        } catch (SnapshotException e) {
            // It was damaged, which its own jobs report.
            return false;
        }
    }

    private boolean hasSameCode(Copy other, Map<String, Entry> stored) {
        return stored.keySet().stream().allMatch(path -> !isCode(stored.get(path)) || isCode(entries.get(path)))
                && entries.keySet().stream()
                        .allMatch(path -> !isCode(entries.get(path)) || isSame(other, path, stored));
    }

    /** A file that a job has rewritten can only be compared by its former size and time. */
    private boolean isSame(Copy other, String path, Map<String, Entry> stored) {
        if (!(entries.get(path) instanceof Entry.CopiedFile own
                && stored.get(path) instanceof Entry.CopiedFile former)) {
            return entries.get(path).equals(stored.get(path));
        }
        if (own.size() != former.size() || own.mode() != former.mode()) {
            return false;
        }
        return other.isIntact(path, former)
                ? own.data().equals(other.tree().readOrEmpty(other.file(path)))
                : own.modified() == former.modified();
    }

    private static boolean isCode(@Nullable Entry entry) {
        return entry instanceof Entry.CopiedFile || entry instanceof Entry.Symlink;
    }

    private static Map<String, Entry> gitFiles(Map<String, Entry> all) {
        Map<String, Entry> files = new HashMap<>(all);
        files.values().removeIf(entry -> !(entry instanceof Entry.GitFile));
        return files;
    }
}
