package org.corelink.host.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Everything that the decisions about a snapshot read. Paths are absolute. */
interface FileTree {
    /**
     * Doesn't follow a final link.
     *
     * @throws IOException if it's unknown whether the file exists
     */
    FileInfo inspect(String path) throws IOException;

    /** Follows links. What can't be reached counts as missing. */
    FileInfo stat(String path);

    boolean isExecutable(String path);

    /** Up to so many names in a directory; none if it can't be read. */
    List<String> list(String directory, int limit);

    String read(String file) throws IOException;

    /** Up to so many bytes; none if it can't be read. */
    String readStart(String file, int limit);

    String readLink(String link) throws IOException;

    /** Without links and {@code ..}; empty if it doesn't exist. */
    Optional<String> realPath(String path);

    /** The paths in a repository that Git doesn't ignore, relative to it, and whether each is tracked. */
    Map<String, Boolean> listRepository(String directory) throws SnapshotException;

    /** Those of these relative paths that Git ignores in a repository. */
    List<String> findIgnored(String directory, List<String> paths) throws SnapshotException;

    /** Like {@link #stat}, but doesn't follow a final link. */
    default FileInfo lstat(String path) {
        try {
            return inspect(path);
        } catch (IOException e) {
            return FileInfo.MISSING;
        }
    }

    default List<String> list(String directory) {
        return list(directory, Integer.MAX_VALUE);
    }

    /** Empty if it's no link. */
    default String linkTarget(String path) {
        try {
            return lstat(path).isLink() ? readLink(path) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** For files that may be missing. */
    default String readOrEmpty(String file) {
        try {
            return read(file);
        } catch (IOException e) {
            return "";
        }
    }
}
