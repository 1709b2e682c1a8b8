package org.corelink.job.local;

import java.util.Optional;
import org.corelink.job.Exit;
import org.corelink.job.WorkerActivity;

/** Watches one process of this node until it is closed. */
interface ProcessWatch extends AutoCloseable {
    /** How it exited; empty while it runs. Called about once a second. */
    Optional<Exit> poll(long uptimeSeconds);

    /** What it and its children have done in the last minutes. Called about once a second while its GPUs are idle. */
    WorkerActivity activity(long uptimeSeconds);

    /** Whether it was suspended at the last {@link #poll}. */
    boolean isSuspended();

    @Override
    void close();
}
