package org.corelink.node.slurm;

import org.corelink.shared.PrintableText;

/**
 * Why Slurm starts no jobs on a node.
 *
 * @param state {@code down}, {@code drained}, {@link #SILENT} or {@link #PLANNED}; empty if it does start them
 * @param reason as {@code sinfo -R} prints it; empty for none
 */
public record Closure(String state, String reason) {
    public static final Closure NONE = new Closure("", "");
    public static final String SILENT = "not responding";
    public static final String PLANNED = "in maintenance";

    private static final int MAX_LENGTH = 100;

    public Closure {
        state = PrintableText.clean(state, MAX_LENGTH);
        reason = PrintableText.clean(reason, MAX_LENGTH);
    }

    public boolean isClosed() {
        return !state.isEmpty();
    }
}
