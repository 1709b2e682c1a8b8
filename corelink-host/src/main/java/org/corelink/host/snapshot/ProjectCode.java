package org.corelink.host.snapshot;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files and links of a work tree that count as code: whatever Git doesn't ignore, also in submodules, except for Python environments,
 * large files and untracked logs. Ignored directories are never entered.
 *
 * @param tracked the paths that Git tracks, whether or not they are code
 * @param submodules the repositories within the work tree
 */
record ProjectCode(SortedMap<String, FileInfo> files, Set<String> tracked, List<String> submodules) {
    static final int MAX_FILES = 50_000;

    private static final long MAX_FILE_BYTES = 10 << 20;
    private static final Set<String> LOG_EXTENSIONS = Set.of("log", "out");
    private static final List<String> ENVIRONMENT_FILES = List.of("/pyvenv.cfg", "/conda-meta/history");

    /** These only keep a directory for data or results in Git. */
    private static final Set<String> PLACEHOLDERS =
            Set.of(".gitkeep", ".keep", ".gitignore", "README", "README.md", "README.txt");

    /** Python would take the original's bytecode for the copy's if both files have the same size and time. */
    private static final Set<String> LEFT_OUT = Set.of(".git", "__pycache__", Names.SNAPSHOTS, Copy.REPLACED);

    static ProjectCode of(FileTree tree, String root) throws SnapshotException {
        ProjectCode code = new ProjectCode(new TreeMap<>(), new HashSet<>(), new ArrayList<>());
        Deque<String> repositories = new ArrayDeque<>(List.of(""));
        while (!repositories.isEmpty()) {
            Map<String, Boolean> paths = listRepository(tree, root, repositories.removeFirst());
            if (paths.size() + code.files.size() > MAX_FILES) {
                throw tooManyFiles(Stream.concat(paths.keySet().stream(), code.files.keySet().stream()));
            }
            repositories.addAll(code.add(tree, root, paths));
        }
        return code;
    }

    static SnapshotException tooManyFiles(Stream<String> paths) {
        Map<String, Long> counts = new TreeMap<>();
        paths.forEach(
                path -> counts.merge(path.contains("/") ? Names.first(path) : "its top directory", 1L, Long::sum));
        return SnapshotException.tooLarge("50,000 files", largest(counts));
    }

    static String largest(Map<String, Long> weights) {
        return Collections.max(weights.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private static Map<String, Boolean> listRepository(FileTree tree, String root, String directory)
            throws SnapshotException {
        Map<String, Boolean> paths = new HashMap<>();
        List<String> environments = new ArrayList<>();
        tree.listRepository(root + "/" + directory).forEach((name, isTracked) -> {
            String path = Names.join(directory, name);
            if (!isLeftOut(path)) {
                paths.put(path, isTracked);
                for (String marker : ENVIRONMENT_FILES) {
                    if (!isTracked && path.endsWith(marker)) {
                        environments.add(path.substring(0, path.length() - marker.length() + 1));
                    }
                }
            }
        });
        // An environment only works at its own path, even if nobody has told Git to ignore it.
        environments.forEach(environment -> paths.keySet().removeIf(path -> path.startsWith(environment)));
        return paths;
    }

    /** Returns those of the paths that are repositories themselves. */
    private List<String> add(FileTree tree, String root, Map<String, Boolean> paths) throws SnapshotException {
        List<String> repositories = new ArrayList<>();
        Map<String, Boolean> isBehindLink = new HashMap<>();
        for (Map.Entry<String, Boolean> each : paths.entrySet()) {
            String path = each.getKey();
            if (each.getValue()) {
                tracked.add(path);
            }
            // A link can have replaced a tracked directory.
            if (isBehindLink.computeIfAbsent(
                    Names.parent(path),
                    _ -> Names.ancestors(path).stream()
                            .anyMatch(ancestor ->
                                    tree.lstat(root + "/" + ancestor).isLink()))) {
                continue;
            }
            FileInfo info = inspect(tree, root + "/" + path);
            boolean isLog = !each.getValue() && Names.hasExtension(path, LOG_EXTENSIONS);
            if (info.isDirectory() && tree.stat(root + "/" + path + "/.git").exists()) {
                repositories.add(path);
                submodules.add(path);
            } else if (info.isLink() || (info.isFile() && info.size() <= MAX_FILE_BYTES && !isLog)) {
                files.put(path, info);
            }
        }
        return repositories;
    }

    private static FileInfo inspect(FileTree tree, String file) throws SnapshotException {
        try {
            return tree.inspect(file);
        } catch (IOException e) {
            throw SnapshotException.unreadable(file, e);
        }
    }

    private static boolean isLeftOut(String path) {
        for (String name : LEFT_OUT) {
            // Splitting every path would take longer.
            if (path.contains(name) && ("/" + path + "/").contains("/" + name + "/")) {
                return true;
            }
        }
        return false;
    }

    /** The root, and the directories above those of the files that are more than placeholders. */
    static Set<String> directoriesOf(Collection<String> files) {
        Set<String> directories = new HashSet<>(Set.of(""));
        for (String file : files) {
            if (!PLACEHOLDERS.contains(Names.last(file)) && !directories.contains(Names.parent(file))) {
                directories.addAll(Names.ancestors(file));
            }
        }
        return directories;
    }

    /** The paths in one of the project's directories; none if this node lacks it. */
    static List<String> children(FileTree tree, String root, String directory) {
        return tree.list(root + "/" + directory).stream()
                .map(name -> Names.join(directory, name))
                .filter(path -> !isLeftOut(path))
                .toList();
    }
}
