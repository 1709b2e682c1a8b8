package org.corelink.host.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.shared.Impure;

/**
 * The {@code .git} of a copy, or of a submodule in it. Its objects are the project's, or else those of the pack. Git takes the links for the
 * files that they lead to.
 *
 * @param path that of its work tree within the copy
 */
@Impure
record CopyRepository(Copy copy, String path, SortedMap<String, Entry> entries) {
    private static final List<String> DIRECTORIES =
            List.of("", "info", "refs", "refs/heads", "refs/tags", "objects", "objects/info", "objects/pack");

    /** @param commit for a copy of 0.03.3, which has no {@link GitState}; all zeros if there is none */
    static void writeAll(Copy copy, SortedMap<String, Entry> entries, String commit) throws SnapshotException {
        SortedMap<String, Entry> all = new TreeMap<>(entries);
        all.putIfAbsent(
                ".git/HEAD", new Entry.GitFile(GitState.isCommit(commit) ? commit + "\n" : "ref: refs/heads/main\n"));
        try {
            for (String head : all.keySet()) {
                String path = Names.parent(Names.parent(head));
                if (head.endsWith("/.git/HEAD") && all.get(path) instanceof Entry.Directory) {
                    new CopyRepository(copy, path, all).writeSubmodule();
                }
            }
            new CopyRepository(copy, "", all).writeRoot(commit);
        } catch (IOException e) {
            throw SnapshotException.unwritable(copy.file(".git"), e);
        }
    }

    /** Only if this node has its objects, because Git would otherwise fail in the whole copy. */
    private void writeSubmodule() throws IOException, SnapshotException {
        writeFiles();
        if (readsTree()) {
            completeIndex();
        } else {
            CopyWriter.remove(file(""));
        }
    }

    private void writeRoot(String commit) throws IOException, SnapshotException {
        writeFiles();
        if (entries.get(Entry.GitFile.PACK) instanceof Entry.GitFile(String pack) && !pack.isEmpty() && !hasHistory()) {
            var _ = git().attempt(pack, "index-pack", "--stdin");
            if (!hasHistory()) {
                cutHistory(commit);
            }
        }
        if (readsTree()) {
            completeIndex();
        }
    }

    private void writeFiles() throws IOException, SnapshotException {
        for (String directory : DIRECTORIES) {
            Files.createDirectory(Disk.path(file(directory)));
        }
        for (String name : List.of("HEAD", "packed-refs", "config", "shallow", SameCode.HASH)) {
            if (!stored(name).isEmpty()) {
                Disk.append(file(name), stored(name));
            }
        }
        List<String> excluded = new ArrayList<>(List.of(Copy.REPLACED));
        entries.forEach((each, entry) -> {
            if (entry instanceof Entry.Original && (path.isEmpty() || each.startsWith(path + "/"))) {
                excluded.add(path.isEmpty() ? each : Names.relative(each, path));
            }
        });
        Disk.append(file("info/exclude"), stored("info/exclude") + "\n" + CopyLinks.excluded(excluded));
        String own = GitState.commonDirectory(copy.tree(), path.isEmpty() ? copy.root() : copy.original(path));
        if (!own.isEmpty()) {
            Disk.append(file("objects/info/alternates"), own + "/objects\n");
        }
    }

    private boolean hasHistory() throws SnapshotException {
        return git().attempt("", "rev-list", "--count", "--tags", "HEAD").isPresent() && readsTree();
    }

    /** The pack only has the commit itself. */
    private void cutHistory(String commit) throws IOException {
        Disk.overwrite(file("shallow"), commit + "\n");
        Disk.overwrite(
                file("packed-refs"),
                stored("packed-refs")
                        .lines()
                        .filter(line -> !line.contains(" refs/tags/"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining()));
    }

    private boolean readsTree() throws SnapshotException {
        return git().attempt("", "read-tree", "HEAD").isPresent();
    }

    private void completeIndex() throws SnapshotException {
        updateIndex(
                "--skip-worktree",
                Names.split(git().output("ls-files", "-z").orElse("")).stream()
                        .filter(name -> isLinked(Names.join(path, name)))
                        .toList());
        updateIndex(
                "--add",
                Names.split(stored(GitState.ADDED)).stream()
                        .filter(name -> entries.get(Names.join(path, name)) instanceof Entry.CopiedFile)
                        .toList());
        updateIndex("--force-remove", Names.split(stored(GitState.REMOVED)));
    }

    private void updateIndex(String option, List<String> names) throws SnapshotException {
        if (!names.isEmpty()) {
            var _ = git().attempt(Names.terminate(names), "update-index", "-z", option, "--stdin");
        }
    }

    private boolean isLinked(String file) {
        if (entries.containsKey(file)) {
            return entries.get(file) instanceof Entry.Original;
        }
        return Names.ancestors(file).stream().anyMatch(ancestor -> entries.get(ancestor) instanceof Entry.Original);
    }

    private String stored(String name) {
        return entries.get(Names.join(path, ".git/" + name)) instanceof Entry.GitFile(String data) ? data : "";
    }

    private String file(String name) {
        return copy.file(Names.join(path, ".git/" + name));
    }

    private Git git() {
        return new Git(copy.file(path));
    }
}
