package org.corelink.host.snapshot;

import java.util.List;
import java.util.Optional;

/**
 * A work tree, and where in it a job starts.
 *
 * @param root as the user knows it
 * @param realRoot the same without links
 * @param jobDirectory relative to the root
 */
record Project(FileTree tree, String root, String realRoot, String jobDirectory) {
    static Project of(FileTree tree, String root, String jobDirectory) {
        return new Project(tree, root, tree.realPath(root).orElse(root), jobDirectory);
    }

    List<String> roots() {
        return List.of(root, realRoot);
    }

    /** The absolute form of a path within the project. */
    String file(String path) {
        return root + "/" + path;
    }

    /** The absolute form of a path that the job names. */
    String resolve(String typed) {
        return typed.startsWith("/") ? typed : file(Names.join(jobDirectory, typed));
    }

    /** Where a path that the job names leads within the project; empty if it leads elsewhere. */
    Optional<String> locate(String typed) {
        return tree.realPath(resolve(typed))
                .filter(path -> Names.isWithin(path, realRoot))
                .map(path -> Names.relative(path, realRoot));
    }
}
