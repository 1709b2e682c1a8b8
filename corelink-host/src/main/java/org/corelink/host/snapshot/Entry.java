package org.corelink.host.snapshot;

import java.util.Set;

/** What a copy has at one path. A snapshot is a map of these by their relative paths. */
sealed interface Entry {
    /** It has files, or the job's directory is in it. */
    record Directory(int mode) implements Entry {}

    /**
     * A copied file.
     *
     * @param modified in seconds since 1970
     * @param data empty in a stored list
     */
    record CopiedFile(int mode, long modified, long size, String data) implements Entry {
        /** Jobs often append to such files, which doesn't change their code. */
        static final Set<String> RESULT_EXTENSIONS = Set.of(
                "csv", "tsv", "jsonl", "txt", "log", "out", "png", "pdf", "pt", "pth", "ckpt", "npy", "npz", "pkl");
    }

    /** Its target is a relative path within the copy. */
    record Symlink(String target) implements Entry {}

    /**
     * A link to the node's own file.
     *
     * @param fallback where it leads if the node has none; empty for nowhere
     * @param isDirectory whether a directory takes its place otherwise
     * @param size that of a tracked file; 0 for any other
     */
    record Original(String fallback, boolean isDirectory, long size) implements Entry {
        static final Original PLAIN = new Original("", false, 0);
    }

    /** One of a {@link GitState}'s files. 0.03.3 only uses the one at {@link #PACK}. */
    record GitFile(String data) implements Entry {
        /** The objects of the commit and its history, for a node whose clone lacks them. It only exists in transit. */
        static final String PACK = ".git/sent.pack";
    }
}
