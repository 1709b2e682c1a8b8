package org.corelink.host.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Files in memory, for a project at {@code /p}. Git ignores {@code ck} and {@code *.pt}, and tracks everything else. */
final class MemoryTree implements FileTree {
    private static final String LINK = "->";

    private final Map<String, String> files = new TreeMap<>();

    /** Each word is {@code PATH}, {@code PATH=CONTENT} or {@code PATH=->TARGET}. A file whose content ends with {@code !} is executable. */
    MemoryTree add(String directory, String words) {
        for (String word : words.split(" ", -1)) {
            String[] parts = word.split("=", 2);
            if (!word.isEmpty()) {
                files.put(directory + "/" + parts[0], parts.length == 2 ? parts[1] : "old");
            }
        }
        return this;
    }

    /** Copies the project as it is now. */
    Copy copy(String name) throws IOException, SnapshotException {
        Copy copy = new Copy(this, "/p", name);
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        Map<String, String> links = new TreeMap<>();
        for (Map.Entry<String, Entry> each : plan().entries().entrySet()) {
            String path = each.getKey();
            EntryFormat.write(list, path, each.getValue());
            if (each.getValue() instanceof Entry.CopiedFile file) {
                files.put(copy.file(path), file.data());
            } else if (each.getValue() instanceof Entry.Original) {
                files.put(copy.file(path), LINK + copy.original(path));
                links.put(path, copy.original(path));
            }
        }
        EntryFormat.writeEnd(list);
        files.put(copy.file(Copy.ENTRIES), list.toString(ISO_8859_1));
        files.put(copy.file(Copy.LINKS), EntryFormat.formatLinks(links));
        return copy;
    }

    CopyPlan plan() throws SnapshotException {
        return CopyPlan.of(Project.of(this, "/p", ""), Set.of());
    }

    @Override
    public FileInfo inspect(String path) {
        String content = files.get(path);
        if (content == null) {
            return list(path).isEmpty() ? FileInfo.MISSING : new FileInfo(0x41ed, 0, 0, 0, 0, path.hashCode());
        }
        int type = content.startsWith(LINK) ? 0xa000 : 0x8000;
        int permissions = content.endsWith("!") ? 0x1ed : 0x1a4;
        return new FileInfo(type | permissions, content.length(), 0, 0, 0, path.hashCode());
    }

    @Override
    public FileInfo stat(String path) {
        return inspect(path).isLink() ? stat(readLink(path)) : inspect(path);
    }

    @Override
    public boolean isExecutable(String path) {
        return files.getOrDefault(path, "").endsWith("!");
    }

    @Override
    public List<String> list(String directory, int limit) {
        String prefix = directory.endsWith("/") ? directory : directory + "/";
        return files.keySet().stream()
                .filter(path -> path.startsWith(prefix))
                .map(path -> Names.first(path.substring(prefix.length())))
                .distinct()
                .limit(limit)
                .toList();
    }

    @Override
    public String read(String file) throws IOException {
        return Optional.ofNullable(files.get(file))
                .map(content -> content.replace("!", "?"))
                .orElseThrow(() -> new NoSuchFileException(file));
    }

    @Override
    public String readStart(String file, int limit) {
        String content = readOrEmpty(file).replace("ELF", "\177ELF");
        return content.substring(0, Math.min(limit, content.length()));
    }

    @Override
    public String readLink(String link) {
        return files.getOrDefault(link, LINK).substring(LINK.length());
    }

    @Override
    public Optional<String> realPath(String path) {
        return Optional.of(path);
    }

    @Override
    public Map<String, Boolean> listRepository(String directory) {
        return files.keySet().stream()
                .map(path -> Names.relative(path, "/p"))
                .filter(path -> !isIgnored(path))
                .collect(Collectors.toMap(path -> path, _ -> true));
    }

    @Override
    public List<String> findIgnored(String directory, List<String> paths) {
        return paths.stream().filter(MemoryTree::isIgnored).toList();
    }

    private static boolean isIgnored(String path) {
        return path.endsWith(".pt") || ("/" + path + "/").contains("/ck/");
    }
}
