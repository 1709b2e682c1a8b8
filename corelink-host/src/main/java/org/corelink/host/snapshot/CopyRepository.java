package org.corelink.host.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.Impure;

/** The {@code .git} of a copy. Its objects are the project's, or else those of the pack. Git takes the links for the files that they lead to. */
@Impure
record CopyRepository(Copy copy, Map<String, Entry> entries) {
    private static final List<String> DIRECTORIES =
            List.of("", "info", "refs", "objects", "objects/info", "objects/pack");
    private static final Pattern SPECIAL = Pattern.compile("[\\\\*?\\[ ]");

    /** @param commit all zeros if there is none */
    void write(String commit) throws SnapshotException {
        try {
            for (String directory : DIRECTORIES) {
                Files.createDirectory(Disk.path(copy.file(".git/" + directory)));
            }
        } catch (IOException e) {
            throw SnapshotException.unwritable(copy.file(".git"), e);
        }
        boolean hasCommit = commit.chars().anyMatch(digit -> digit != '0');
        writeFile("HEAD", hasCommit ? commit + "\n" : "ref: refs/heads/main\n");
        writeFile("info/exclude", excludedLinks());
        if (copy.tree().stat(copy.root() + "/.git").exists()) {
            String objects = new Git(copy.root())
                    .output("rev-parse", "--git-path", "objects")
                    .orElse("\n");
            writeFile("objects/info/alternates", objects.startsWith("/") ? objects : copy.root() + "/" + objects);
        }
        Git git = new Git(copy.directory());
        if (readsTree(git) || readsPack(git, commit)) {
            skipLinkedFiles(git);
        }
    }

    private String excludedLinks() {
        return entries.keySet().stream()
                .filter(path -> isLink(path) && !path.contains("\n"))
                .map(path -> "/" + SPECIAL.matcher(path).replaceAll("\\\\$0") + "\n")
                .collect(Collectors.joining());
    }

    private static boolean readsTree(Git git) throws SnapshotException {
        return git.attempt("", "read-tree", "HEAD").isPresent();
    }

    private boolean readsPack(Git git, String commit) throws SnapshotException {
        if (!(entries.get(Entry.Pack.PATH) instanceof Entry.Pack(String data)) || data.isEmpty()) {
            return false;
        }
        writeFile("shallow", commit + "\n");
        return git.attempt(data, "index-pack", "--stdin").isPresent() && readsTree(git);
    }

    private void skipLinkedFiles(Git git) throws SnapshotException {
        String paths = Stream.of(git.output("ls-files", "-z").orElse("").split("\0", -1))
                .filter(this::isLinked)
                .map(path -> path + "\0")
                .collect(Collectors.joining());
        if (!paths.isEmpty()) {
            var _ = git.attempt(paths, "update-index", "-z", "--skip-worktree", "--stdin");
        }
    }

    private boolean isLinked(String path) {
        return entries.containsKey(path)
                ? isLink(path)
                : Names.ancestors(path).stream().anyMatch(this::isLink);
    }

    private boolean isLink(String path) {
        return entries.get(path) instanceof Entry.Original;
    }

    private void writeFile(String path, String text) throws SnapshotException {
        CopyWriter.writeText(copy.file(".git/" + path), text);
    }
}
