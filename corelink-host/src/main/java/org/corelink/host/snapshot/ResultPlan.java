package org.corelink.host.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which of the files that a copy's jobs have written move to the project, so that it ends up as it would without the snapshot.
 *
 * <ol>
 *   <li>A result is what Git ignores, or what has taken the place of one of CoreLink's links. A directory that only has results is one.
 *   <li>What was {@linkplain BuildOutput built} from the copy's code stays.
 *   <li>A file that has replaced a link also replaces the original, unless that was written later.
 *   <li>If the project has any other result's name, that result stays, with all others below the same new directory.
 * </ol>
 */
final class ResultPlan {
    /**
     * @param destination in the project, or in the former copy that its link led to
     * @param programs the compiled files in it
     */
    record Move(String path, String destination, List<String> programs) {}

    private static final int MAX_SEARCHED = 20_000;
    private static final int MAX_PER_DIRECTORY = 2_000;

    private final Copy copy;
    private final FileTree tree;
    private final SortedMap<String, String> links;
    private final List<String> created;
    private final Set<String> ignored = new HashSet<>();

    /** The contents of the new directories that Git doesn't ignore. */
    private final Map<String, List<String>> children = new HashMap<>();

    private final List<Move> moves = new ArrayList<>();
    private final List<String> built = new ArrayList<>();
    private final List<String> taken = new ArrayList<>();

    ResultPlan(Copy copy) throws SnapshotException {
        this.copy = copy;
        tree = copy.tree();
        links = copy.links();
        Map<String, Entry> entries = copy.readEntries();
        created = new ArrayList<>(copy.otherPaths(entries));
        links.keySet().stream()
                .filter(path -> entries.get(path) instanceof Entry.CopiedFile)
                .forEach(created::add);
        created.removeIf(path -> entries.get(path) instanceof Entry.Original original
                && !original.fallback().isEmpty()
                && copy.target(path).equals(original.fallback()));
        findIgnored();
        created.forEach(this::decide);
    }

    /** Asks Git once for each depth, and never enters what it ignores. */
    private void findIgnored() throws SnapshotException {
        List<String> level = created;
        while (!level.isEmpty()) {
            List<String> open = level.stream().filter(path -> !isOurLink(path)).toList();
            ignored.addAll(tree.findIgnored(copy.directory(), open));
            List<String> next = new ArrayList<>();
            for (String path : open) {
                if (!isResult(path)
                        && tree.lstat(copy.file(path)).isDirectory()
                        && !BuildOutput.isEnvironment(tree, copy.file(path))) {
                    List<String> inside = ProjectCode.children(tree, copy.directory(), path);
                    children.put(path, inside);
                    next.addAll(inside);
                }
            }
            level = next;
        }
    }

    private boolean isOurLink(String path) {
        return copy.isOurLink(path, links);
    }

    private boolean isResult(String path) {
        return ignored.contains(path) || links.containsKey(path);
    }

    private List<String> resultsIn(String path) {
        List<String> inside = children.get(path);
        if (inside == null) {
            boolean exists = tree.lstat(copy.file(path)).exists();
            return exists && isResult(path) && !isOurLink(path) ? List.of(path) : List.of();
        }
        List<String> results =
                inside.stream().flatMap(child -> resultsIn(child).stream()).toList();
        boolean hasOnlyResults = !inside.isEmpty() && results.equals(inside);
        return hasOnlyResults && !tree.lstat(copy.original(path)).exists() ? List.of(path) : results;
    }

    private void decide(String path) {
        List<Move> together = new ArrayList<>();
        for (String result : resultsIn(path)) {
            BuildOutput output = BuildOutput.in(copy, result);
            if (output.isBuilt()) {
                built.add(result);
            } else {
                together.add(new Move(result, destination(result), output.programs()));
            }
        }
        if (together.stream().allMatch(move -> isFree(move.path(), tree.lstat(copy.file(move.path()))))) {
            moves.addAll(together);
        } else if (!isEmptyDirectory(path)) {
            taken.add(path);
        }
    }

    private boolean isEmptyDirectory(String path) {
        return tree.lstat(copy.file(path)).isDirectory()
                && tree.list(copy.file(path), 1).isEmpty();
    }

    private String destination(String path) {
        String target = copy.follow(links.getOrDefault(path, copy.original(path)));
        return tree.lstat(target).exists() ? target : copy.original(path);
    }

    /** After an interrupted move, both names can be the same file. */
    private boolean isFree(String path, FileInfo result) {
        FileInfo original = tree.lstat(destination(path));
        if (!original.exists() || original.isSameFile(result)) {
            return true;
        }
        boolean areFiles = !original.isDirectory() && !result.isDirectory();
        return links.containsKey(path) && areFiles && original.modifiedNanos() <= result.changedNanos();
    }

    List<Move> moves() {
        return moves;
    }

    List<String> movedPaths() {
        return moves.stream().map(Move::path).toList();
    }

    /** A job that has renamed a link meant the original. These are the originals, by their new paths. The search for those has a limit. */
    SortedMap<String, String> renamedOriginals() {
        Set<String> unlinked = new HashSet<>();
        links.forEach((path, target) -> {
            if (!isOurLink(path) && tree.lstat(target).exists()) {
                unlinked.add(target);
            }
        });
        SortedMap<String, String> renamed = new TreeMap<>();
        Deque<String> open = new ArrayDeque<>(created);
        for (int count = 0; count < MAX_SEARCHED && !open.isEmpty() && !unlinked.isEmpty(); count++) {
            String path = open.removeFirst();
            String target = copy.target(path);
            if (target.isEmpty() || isOurLink(path)) {
                tree.list(copy.file(path), MAX_PER_DIRECTORY).forEach(name -> open.addLast(path + "/" + name));
            } else if (unlinked.remove(target) && staysInProject(path, tree.lstat(copy.follow(target)))) {
                renamed.put(path, copy.follow(target));
            }
        }
        return renamed;
    }

    /** Whether an original would get back to the project from its new path. */
    private boolean staysInProject(String path, FileInfo original) {
        for (String ancestor : Names.ancestors(path)) {
            if (isOurLink(ancestor)
                    || moves.stream().anyMatch(move -> move.path().equals(ancestor))) {
                return true;
            }
        }
        FileInfo replaced = tree.lstat(destination(path));
        boolean replacesFile = links.containsKey(path) && !replaced.isDirectory() && !original.isDirectory();
        return isResult(path) && (!replaced.exists() || replacesFile);
    }

    /** Says what stays in the copy, and why. */
    List<String> notes(String place) {
        List<String> notes = new ArrayList<>();
        if (!taken.isEmpty()) {
            notes.add("Warning: The project already has these names, so the results stay in " + place + ": "
                    + Names.listSome(taken) + ". Compare them, and move what you need.");
        }
        if (!built.isEmpty()) {
            notes.add("These environments or programs were built from the frozen code, so they stay in " + place + ": "
                    + Names.listSome(built));
        }
        return notes;
    }
}
