package org.corelink.host.snapshot;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Jobs with the same code see each other's files. Another branch, tag, remote or index needs a new copy, so this finds the earlier one that it
 * continues from.
 *
 * @param first the first copy for this code and this {@link GitState}, which needn't exist
 * @param hash that of the code alone, which is what 0.03.3 has in a copy's name
 */
record SameCode(Copy first, String hash) {
    /** The name of the {@link Entry.GitFile} with that hash. */
    static final String HASH = "corelink-code";

    /** The newest one of the same commit and node. One with the same Git state is a rerun's, or one that this job must not share. */
    Optional<Copy> findEarlier(Map<String, Entry> entries, Predicate<Copy> isOwn) {
        String prefix = first.name().substring(0, first.name().lastIndexOf('.') + 1);
        return first.tree().list(Names.parent(first.directory())).stream()
                .filter(name -> name.startsWith(prefix) && !name.startsWith(first.name()))
                .map(first::sibling)
                .filter(other -> other.name().startsWith(prefix + hash)
                        || other.tree().readOrEmpty(other.file(".git/" + HASH)).equals(hash))
                .filter(isOwn)
                .sorted(Comparator.comparingLong((Copy other) ->
                                other.tree().stat(other.file(Copy.ENTRIES)).modified())
                        .reversed())
                .filter(other -> isReusable(other, entries))
                .findFirst();
    }

    private static boolean isReusable(Copy other, Map<String, Entry> entries) {
        try {
            return other.isReusable(entries);
        } catch (SnapshotException e) {
            // It was damaged, which its own jobs report.
            return false;
        }
    }
}
