package org.corelink.ui.table;

/** What the rows of a table are. */
public enum TableFormat {
    /** A row per GPU. */
    GPUS,
    /** A row per node, which sums up its GPUs. */
    NODES,
    /** A row per GPU with the titles and words that scripts parse from {@code --nodes}. */
    CLASSIC;

    /** About two screens. */
    private static final int MAX_GPU_ROWS = 64;

    /** The format for a terminal: by GPU as long as that is easy to take in. */
    public static TableFormat forTerminal(Listing listing) {
        return listing.rows().size() > MAX_GPU_ROWS ? NODES : GPUS;
    }
}
