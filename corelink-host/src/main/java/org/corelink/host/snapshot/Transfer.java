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
import java.util.stream.Collectors;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** Takes a copy to another node: its commit, a zero byte, and its {@linkplain EntryFormat entries} with their data and a pack. */
@Impure
record Transfer(Copy copy) {
    /** The history travels without its files, for {@code git describe}. A longer one would take too long. */
    private static final int MAX_COMMITS = 20_000;

    void send(OutputStream output) throws IOException, SnapshotException {
        SortedMap<String, Entry> entries = copy.readEntries();
        Git git = new Git(copy.directory());
        String commit = git.attempt("", "rev-parse", "--verify", "HEAD").orElse("0");
        output.write((commit.strip() + "\0").getBytes(ISO_8859_1));
        entries.put(Entry.GitFile.PACK, new Entry.GitFile(pack(git)));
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

    private static String pack(Git git) throws SnapshotException {
        String objects = git.attempt("", "rev-list", "--objects", "--no-walk", "--filter=blob:limit=10m", "HEAD")
                .orElse("");
        String history = git.attempt("", "rev-list", "--max-count=" + (MAX_COMMITS + 1), "--tags", "HEAD")
                .orElse("");
        if (history.lines().count() <= MAX_COMMITS) {
            objects += history;
        }
        return git.attempt(objects, "pack-objects", "--quiet", "--include-tag", "--stdout")
                .orElse("");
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
        new CopyLinks(copy).update(entries);
        List<String> different = entries.keySet().stream()
                .filter(path -> entries.get(path) instanceof Entry.Original original
                        && original.size() != 0
                        && original.size()
                                != tree.stat(copy.root() + "/" + path).size())
                .toList();
        List<String> lines = new ArrayList<>();
        addWarning(lines, "Large files don't travel, and these are missing or have another size there", different);
        addWarning(lines, "These files were changed in the snapshot there", copy.changedFiles());
        return lines;
    }

    /** This node's clone can be out of date, so none of its code gets a link, unless the copy's rules ignore it. */
    private void addOwnFiles(SortedMap<String, Entry> entries) throws SnapshotException {
        Set<String> code = ProjectCode.of(copy.tree(), copy.root()).files().keySet();
        Set<String> codeDirectories = ProjectCode.directoriesOf(code);
        Map<Boolean, List<String>> isCode = entries.keySet().stream()
                .filter(path -> entries.get(path) instanceof Entry.Directory)
                .flatMap(directory -> ProjectCode.children(copy.tree(), copy.root(), directory).stream())
                .filter(path -> !entries.containsKey(path))
                .collect(Collectors.partitioningBy(path -> code.contains(path) || codeDirectories.contains(path)));
        List<String> own = new ArrayList<>(isCode.getOrDefault(false, List.of()));
        // The copy doesn't have them, so only a slash tells Git which are directories.
        List<String> doubtful = isCode.getOrDefault(true, List.of()).stream()
                .filter(path -> !copy.tree().lstat(copy.file(path)).exists())
                .map(path -> codeDirectories.contains(path) ? path + "/" : path)
                .toList();
        copy.tree()
                .findIgnored(copy.directory(), doubtful)
                .forEach(path -> own.add(path.endsWith("/") ? Names.parent(path) : path));
        own.forEach(path -> entries.put(path, Entry.Original.PLAIN));
    }

    private static void addWarning(List<String> lines, String text, List<String> paths) {
        if (!paths.isEmpty()) {
            lines.add("warning " + text + ": " + Names.listSome(paths).replace('\n', ' '));
        }
    }
}
