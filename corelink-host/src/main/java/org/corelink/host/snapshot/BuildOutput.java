package org.corelink.host.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a file or directory in a copy has that was built from the copy's code. It's judged by the files nearest to its top, so the time
 * doesn't depend on its size.
 *
 * @param isBuilt whether it belongs to that code: it has an environment, is mostly programs, or has programs and a file that names the copy, as
 *     CMake's cache does
 * @param programs the compiled files, as absolute paths
 */
record BuildOutput(boolean isBuilt, List<String> programs) {
    private static final int MAX_FILES = 2_000;
    private static final int MAX_PER_DIRECTORY = 200;
    private static final int MAX_SETTINGS_BYTES = 1 << 20;

    /** ELF files, static libraries and Java classes. */
    private static final List<String> SIGNATURES = List.of("\177ELF", "!<ar", "\312\376\272\276");

    static BuildOutput in(Copy copy, String path) {
        FileTree tree = copy.tree();
        List<String> programs = new ArrayList<>();
        long programBytes = 0;
        long otherBytes = 0;
        Deque<String> open = new ArrayDeque<>(List.of(copy.file(path)));
        for (int count = 0; count < MAX_FILES && !open.isEmpty(); count++) {
            String file = open.removeFirst();
            FileInfo info = tree.lstat(file);
            if (info.isDirectory()) {
                if (isEnvironment(tree, file)) {
                    return new BuildOutput(true, programs);
                }
                tree.list(file, MAX_PER_DIRECTORY).stream()
                        .filter(name -> !name.equals("__pycache__"))
                        .forEach(name -> open.addLast(file + "/" + name));
            } else if (info.isFile() && isProgram(tree, file)) {
                programs.add(file);
                programBytes += info.size();
            } else {
                otherBytes += info.size();
            }
        }
        return new BuildOutput(!programs.isEmpty() && (programBytes > otherBytes || namesCopy(copy, path)), programs);
    }

    static boolean isEnvironment(FileTree tree, String directory) {
        return Stream.of("/pyvenv.cfg", "/conda-meta")
                .anyMatch(marker -> tree.lstat(directory + marker).exists());
    }

    private static boolean isProgram(FileTree tree, String file) {
        return file.endsWith(".pyc") || SIGNATURES.contains(tree.readStart(file, 4));
    }

    private static boolean namesCopy(Copy copy, String directory) {
        return copy.tree().list(copy.file(directory), MAX_PER_DIRECTORY).stream()
                .map(name -> copy.tree().readStart(copy.file(directory + "/" + name), MAX_SETTINGS_BYTES))
                .anyMatch(text -> text.contains(copy.name()));
    }
}
