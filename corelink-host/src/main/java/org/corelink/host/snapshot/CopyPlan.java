package org.corelink.host.snapshot;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides what a snapshot has. {@linkplain ProjectCode Code} is copied, with the directories above it. Everything else in those directories
 * is a link to the original.
 *
 * @param hasUntracked whether Git doesn't track some of the code
 */
record CopyPlan(SortedMap<String, Entry> entries, boolean hasUntracked, ProjectCode code) {
    /** 0.03.3 has created these on a node that lacks them, and scripts rely on that. Add no name. */
    private static final Pattern RELEASED_RESULT_NAMES =
            Pattern.compile("out|outputs?|results?|runs|logs?|checkpoints?|ckpts?|multirun|lightning_logs");

    private static final long MAX_TOTAL_BYTES = 200 << 20;
    private static final int FILE_MODE_BITS = 0x1ff;
    private static final int DIRECTORY_MODE_BITS = 0xfff;
    private static final int OWNER_BITS = 0x1c0;
    private static final String LFS_POINTER = "version https://git-lfs.github.com/spec/";
    private static final Pattern NEIGHBOR_NAME = Pattern.compile("\\w[\\w.-]*+");

    /** @param outputs as in {@link JobFields}. They would change with each job, so they aren't code */
    static CopyPlan of(Project project, Set<String> outputs) throws SnapshotException {
        ProjectCode code = ProjectCode.of(project.tree(), project.root());
        code.files().values().removeIf(file -> outputs.contains(file.device() + ":" + file.inode()));
        checkSize(code);
        List<String> files = new ArrayList<>(code.files().keySet());
        files.add(Names.join(project.jobDirectory(), "job"));
        Set<String> directories = ProjectCode.directoriesOf(files);
        SortedMap<String, Entry> entries = new TreeMap<>();
        for (String directory : directories) {
            int mode = project.tree().stat(project.file(directory)).mode();
            entries.put(directory, new Entry.Directory((mode & DIRECTORY_MODE_BITS) | OWNER_BITS));
        }
        Set<String> withPlaceholders = new HashSet<>();
        for (Map.Entry<String, FileInfo> file : code.files().entrySet()) {
            if (directories.contains(Names.parent(file.getKey()))) {
                addCode(project, file.getKey(), file.getValue(), entries);
            } else {
                withPlaceholders.addAll(Names.ancestors(file.getKey()));
            }
        }
        for (String directory : directories) {
            for (String path : ProjectCode.children(project.tree(), project.root(), directory)) {
                entries.computeIfAbsent(
                        path,
                        _ -> original(
                                project,
                                path,
                                withPlaceholders.contains(path),
                                code.tracked().contains(path)));
            }
            if (entries.size() - directories.size() > ProjectCode.MAX_FILES) {
                throw ProjectCode.tooManyFiles(entries.keySet().stream().filter(path -> !directories.contains(path)));
            }
        }
        boolean hasUntracked = code.files().keySet().stream()
                .anyMatch(path -> !code.tracked().contains(path) && entries.containsKey(path));
        return new CopyPlan(entries, hasUntracked, code);
    }

    private static void checkSize(ProjectCode code) throws SnapshotException {
        if (code.files().values().stream().mapToLong(FileInfo::size).sum() > MAX_TOTAL_BYTES) {
            Map<String, Long> bytes = new TreeMap<>();
            code.files().forEach((path, file) -> bytes.merge(Names.first(path), file.size(), Long::sum));
            throw SnapshotException.tooLarge("200 MiB", ProjectCode.largest(bytes));
        }
    }

    private static void addCode(Project project, String path, FileInfo info, Map<String, Entry> entries)
            throws SnapshotException {
        try {
            if (info.isLink()) {
                entries.put(path, link(project, path, project.tree().readLink(project.file(path))));
                return;
            }
            String data = project.tree().read(project.file(path));
            // Each node has its own Git LFS files, which may or may not have been fetched.
            if (!data.startsWith(LFS_POINTER)) {
                entries.put(
                        path, new Entry.CopiedFile(info.mode() & FILE_MODE_BITS, info.modified(), data.length(), data));
            }
        } catch (IOException e) {
            throw SnapshotException.unreadable(project.file(path), e);
        }
    }

    /** A link within the project leads into the copy. */
    private static Entry link(Project project, String path, String target) {
        String start = target.startsWith("/") ? "" : project.realRoot() + "/" + Names.parent(path) + "/";
        Deque<String> steps = new ArrayDeque<>();
        for (String step : (start + target).split("/", -1)) {
            if (step.equals("..")) {
                steps.pollLast();
            } else if (!step.isEmpty() && !step.equals(".")) {
                steps.addLast(step);
            }
        }
        String absolute = steps.isEmpty() ? "" : "/" + String.join("/", steps);
        for (String root : project.roots()) {
            if (Names.isWithin(absolute, root)) {
                String inside = absolute.equals(root) ? "." : Names.relative(absolute, root);
                return new Entry.Symlink("../".repeat(Names.ancestors(path).size()) + inside);
            }
        }
        return new Entry.Original(absolute, false, 0);
    }

    /** A directory that is only there to be filled is also there on a node whose clone lacks it. */
    private static Entry original(Project project, String path, boolean hasPlaceholder, boolean isTracked) {
        FileTree tree = project.tree();
        // A link to a file server that hangs must not be followed for nothing.
        FileInfo info = isTracked ? tree.stat(project.file(path)) : tree.lstat(project.file(path));
        boolean isForResults = info.isDirectory()
                && (RELEASED_RESULT_NAMES.matcher(Names.last(path)).matches()
                        || tree.list(project.file(path), 1).isEmpty());
        return new Entry.Original("", hasPlaceholder || isForResults, isTracked && info.isFile() ? info.size() : 0);
    }

    /** What the hash of the code covers, as in 0.03.3. That leaves out the links to originals, because those are added to an existing copy. */
    List<String> identity() {
        List<String> parts = new ArrayList<>();
        entries.forEach((path, entry) -> parts.addAll(
                switch (entry) {
                    case Entry.Directory(int mode) -> List.of("directory " + mode + "  " + path + "\0");
                    case Entry.CopiedFile file ->
                        List.of("file " + file.mode() + " " + file.size() + " " + path + "\0", file.data());
                    case Entry.Symlink(String target) ->
                        List.of("symlink  " + target.length() + " " + path + "\0", target);
                    case Entry.GitFile _, Entry.Original _ -> List.<String>of();
                }));
        return parts;
    }

    /** What else the hash in a copy's name covers. */
    List<String> gitIdentity() {
        List<String> parts = new ArrayList<>();
        entries.forEach((path, entry) -> {
            if (entry instanceof Entry.GitFile(String data)) {
                parts.addAll(List.of(data.length() + " " + path + "\0", data));
            }
        });
        return parts;
    }

    /** Code often finds its data as {@code ../data}. The links for that are beside the copies. */
    SortedMap<String, Entry> withNeighbors(Project project) {
        Set<String> names = new HashSet<>();
        for (Entry entry : entries.values()) {
            if (entry instanceof Entry.CopiedFile file) {
                addNeighborNames(file.data(), names);
            }
        }
        names.remove(Names.last(project.realRoot()));
        SortedMap<String, Entry> all = new TreeMap<>(entries);
        for (String name : names) {
            if (project.tree().stat(project.file("../" + name)).exists()) {
                all.put("../" + name, Entry.Original.PLAIN);
            }
        }
        return all;
    }

    /** Searching all code with a pattern would take longer than copying it. */
    private static void addNeighborNames(String code, Set<String> names) {
        int from = 0;
        for (int found = code.indexOf("../"); found >= 0; found = code.indexOf("../", from)) {
            from = found + "../".length();
            Matcher name = NEIGHBOR_NAME.matcher(code).region(from, code.length());
            if (name.lookingAt()) {
                names.add(name.group());
                from = name.end();
            }
        }
    }

    /** The content of each copied file with one of these extensions, by its path. */
    SortedMap<String, String> texts(Set<String> extensions) {
        SortedMap<String, String> texts = new TreeMap<>();
        entries.forEach((path, entry) -> {
            if (entry instanceof Entry.CopiedFile file && Names.hasExtension(path, extensions)) {
                texts.put(path, file.data());
            }
        });
        return texts;
    }

    List<String> submodules() {
        return code.submodules().stream()
                .filter(path -> entries.get(path) instanceof Entry.Directory)
                .toList();
    }

    void addGitFiles(String repository, Map<String, String> files) {
        files.forEach((name, data) -> entries.put(Names.join(repository, ".git/" + name), new Entry.GitFile(data)));
    }

    /** Whether any directory has a copied file with this name. */
    boolean hasFile(String name) {
        return entries.containsKey(name) || entries.keySet().stream().anyMatch(path -> path.endsWith("/" + name));
    }

    /** The untracked directories that have both copied files and links to files. A job that rewrites all would only change the latter. */
    Set<String> splitDirectories(Project project) {
        Set<String> split = new HashSet<>();
        if (!hasUntracked) {
            return split;
        }
        for (String path : originals()) {
            if (path.contains("/") && project.tree().lstat(project.file(path)).isFile()) {
                split.add(Names.parent(path));
            }
        }
        split.removeAll(ProjectCode.directoriesOf(code.tracked()));
        split.retainAll(ProjectCode.directoriesOf(code.files().keySet()));
        return split;
    }

    boolean isCopied(String path) {
        return entries.containsKey(path) && !(entries.get(path) instanceof Entry.Original);
    }

    List<String> originals() {
        return entries.keySet().stream().filter(path -> !isCopied(path)).toList();
    }
}
