package org.corelink.host.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** Takes a copy to another node: its commit, a zero byte, and its {@linkplain EntryFormat entries} with their data and a pack. */
@Impure
record Transfer(Copy copy) {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40,}+");
    private static final Pattern PLAIN_PATH = Pattern.compile("[\\w/]++");

    void send(OutputStream output) throws IOException, SnapshotException {
        SortedMap<String, Entry> entries = copy.readEntries();
        Matcher commit = COMMIT.matcher(copy.tree().readOrEmpty(copy.file(".git/HEAD")));
        output.write(((commit.lookingAt() ? commit.group() : "0") + "\0").getBytes(ISO_8859_1));
        Git git = new Git(copy.directory());
        String objects = git.attempt("", "rev-list", "--objects", "--no-walk", "--filter=blob:limit=10m", "HEAD")
                .orElse("");
        entries.put(
                Entry.Pack.PATH,
                new Entry.Pack(git.attempt(objects, "pack-objects", "--quiet", "--stdout")
                        .orElse("")));
        for (Map.Entry<String, Entry> each : entries.entrySet()) {
            String path = each.getKey();
            if (!(each.getValue() instanceof Entry.CopiedFile file)) {
                EntryFormat.write(output, path, each.getValue());
            } else if (!isReplacedResult(path)) {
                EntryFormat.write(
                        output, path, new Entry.CopiedFile(file.mode(), file.modified(), file.size(), read(path)));
            }
        }
        EntryFormat.writeEnd(output);
    }

    private boolean isReplacedResult(String path) {
        return Names.hasExtension(path, Entry.CopiedFile.RESULT_EXTENSIONS)
                && !copy.tree().stat(copy.file(path)).isFile();
    }

    private String read(String path) throws SnapshotException {
        try {
            return copy.tree().read(copy.file(path));
        } catch (IOException e) {
            throw new SnapshotException(
                    "Can't read " + copy.file(path) + ": " + FileErrors.reason(e) + ". Submit the job again.");
        }
    }

    void receive(InputStream input, CopyWriter writer) throws IOException, SnapshotException {
        String commit = EntryFormat.readField(input).replaceAll("[^0-9a-f]", "");
        writer.write(copy, EntryFormat.read(input), commit);
    }

    /** Adds links to this node's own files to a received copy. Returns the lines for {@code lib/snapshot-travel}. */
    List<String> link() throws SnapshotException {
        FileTree tree = copy.tree();
        SortedMap<String, Entry> entries = copy.readEntries();
        if (tree.stat(copy.root() + "/.git").exists()) {
            addOwnFiles(entries);
        }
        copy.linkOriginals(entries);
        List<String> different = entries.keySet().stream()
                .filter(path -> entries.get(path) instanceof Entry.Original original
                        && original.size() != 0
                        && original.size()
                                != tree.stat(copy.root() + "/" + path).size())
                .toList();
        List<String> lines = new ArrayList<>();
        addWarning(lines, "Large files don't travel, and these are missing or have another size there", different);
        addWarning(lines, "These files were changed in the snapshot there", copy.changedFiles());
        lines.add(entries.keySet().stream()
                .filter(this::isResultDirectory)
                .map(path -> " " + path)
                .collect(Collectors.joining("", "results", "")));
        return lines;
    }

    /** This node's clone can be out of date, so none of its code gets a link. */
    private void addOwnFiles(SortedMap<String, Entry> entries) throws SnapshotException {
        Set<String> code = ProjectCode.of(copy.tree(), copy.root()).files().keySet();
        Set<String> codeDirectories = ProjectCode.directoriesOf(code);
        List<String> own = entries.keySet().stream()
                .filter(path -> entries.get(path) instanceof Entry.Directory)
                .flatMap(directory -> ProjectCode.children(copy.tree(), copy.root(), directory).stream())
                .filter(path -> !code.contains(path) && !codeDirectories.contains(path))
                .toList();
        own.forEach(path -> entries.putIfAbsent(path, Entry.Original.PLAIN));
    }

    private boolean isResultDirectory(String path) {
        return CopyPlan.RESULT_DIRECTORIES.contains(Names.last(path))
                && PLAIN_PATH.matcher(path).matches()
                && copy.tree().lstat(copy.file(path)).isLink()
                && copy.tree().stat(copy.root() + "/" + path).isDirectory();
    }

    private static void addWarning(List<String> lines, String text, List<String> paths) {
        if (!paths.isEmpty()) {
            lines.add("warning " + text + ": " + Names.listSome(paths).replace('\n', ' '));
        }
    }
}
