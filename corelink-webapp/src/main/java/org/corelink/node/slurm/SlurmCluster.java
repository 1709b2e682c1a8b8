package org.corelink.node.slurm;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Asks Slurm about its whole cluster. Each call blocks, and throws an IOException with the cause if it gets no usable response. */
public interface SlurmCluster {
    /** All jobs in the order of their priority, with those that ended within {@code MinJobAge}. */
    List<SlurmRow> jobs() throws IOException, InterruptedException;

    /** Whether {@code PrivateData} keeps users from seeing each other's jobs. */
    boolean hidesJobs() throws IOException, InterruptedException;

    /** An ended job from the accounting database; empty if there is no such job, or no database. */
    Optional<SlurmRow> accounted(String id) throws IOException, InterruptedException;

    List<String> nodeNames() throws IOException, InterruptedException;
}
