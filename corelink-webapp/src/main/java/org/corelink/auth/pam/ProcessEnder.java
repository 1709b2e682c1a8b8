package org.corelink.auth.pam;

import java.io.IOException;
import org.corelink.node.linux.RunningProcess;

/** Ends processes of the users of this node. */
@FunctionalInterface
public interface ProcessEnder {
    /**
     * Sends SIGTERM, or SIGKILL if {@code kill} is true. Blocks; any thread.
     *
     * @throws IOException if it is unknown whether the signal was sent
     */
    EndResult end(RunningProcess process, boolean kill) throws IOException, InterruptedException;

    enum EndResult {
        SENT,
        /** The process had already ended. No signal was sent. */
        ENDED,
        /** The process belongs to the system or to CoreLink. No signal was sent. */
        REFUSED,
        /** The kernel refused the signal. The log has the reason. */
        FAILED
    }
}
