package org.corelink.host.snapshot;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Jobs with the same code see each other's files. A new branch or tag needs a new copy, so this finds the earlier one that it continues from.
 *
 * @param entries those of the new copy, with their data
 */
record SameCode(Copy copy, SortedMap<String, Entry> entries) {
    /** Without a change in one of these, equal code would have got the same copy. */
    private static final List<String> GIT_FILES = List.of("HEAD", "packed-refs", GitState.ADDED, GitState.REMOVED);

    /** Each comparison reads a list of all files. */
    private static final int MAX_COMPARED = 3;

    /** The newest one of the same commit and node. */
    Optional<Copy> findEarlier(Predicate<Copy> isOwn) {
        String prefix = copy.name().substring(0, copy.name().lastIndexOf('.') + 1);
        return copy.tree().list(Names.parent(copy.directory())).stream()
                .filter(name -> name.startsWith(prefix) && !name.equals(copy.name()))
                .map(copy::sibling)
                .filter(other -> other.isComplete() && isOwn.test(other) && hasOtherGitState(other))
                .sorted(Comparator.comparingLong((Copy other) ->
                                other.tree().stat(other.file(Copy.ENTRIES)).modified())
                        .reversed())
                .limit(MAX_COMPARED)
                .filter(this::hasSameCode)
                .findFirst();
    }

    private boolean hasOtherGitState(Copy other) {
        return GIT_FILES.stream()
                .map(name -> ".git/" + name)
                .anyMatch(path -> !copy.tree()
                        .readOrEmpty(copy.file(path))
                        .equals(other.tree().readOrEmpty(other.file(path))));
    }

    private boolean hasSameCode(Copy other) {
        try {
            SortedMap<String, Entry> stored = other.readEntries();
            return files(stored).equals(files(entries))
                    && other.changedFiles().isEmpty()
                    && files(entries).stream().allMatch(path -> isSame(other, path, stored));
        } catch (SnapshotException e) {
            // It was damaged, which its own jobs report.
            return false;
        }
    }

    /** A file that a job has rewritten can only be compared by its former size and time. */
    private boolean isSame(Copy other, String path, Map<String, Entry> stored) {
        if (!(entries.get(path) instanceof Entry.CopiedFile own
                && stored.get(path) instanceof Entry.CopiedFile former)) {
            return false;
        }
        if (own.size() != former.size()) {
            return false;
        }
        return other.isIntact(path, former)
                ? own.data().equals(other.tree().readOrEmpty(other.file(path)))
                : own.modified() == former.modified();
    }

    private static List<String> files(SortedMap<String, Entry> all) {
        return all.keySet().stream()
                .filter(path -> all.get(path) instanceof Entry.CopiedFile)
                .toList();
    }
}
