package org.corelink.job;

import java.util.Arrays;

/** Who runs the jobs that {@code corelink run} submits on a node. */
public enum QueueEngine {
    BUILTIN,
    SLURM;

    /** Throws an {@link IllegalArgumentException} for any other text. */
    public static QueueEngine parse(String text) {
        return Arrays.stream(values())
                .filter(engine -> engine.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' must be builtin or slurm"));
    }
}
