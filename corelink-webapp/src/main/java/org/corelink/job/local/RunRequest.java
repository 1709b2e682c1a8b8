package org.corelink.job.local;

import java.time.Duration;
import org.corelink.job.JobRecord;
import org.corelink.linux.RunningProcess;

/**
 * A call of {@code corelink run}.
 *
 * @param process of the command, which becomes the job
 * @param gpus how many it needs
 * @param since the node's uptime when it was called
 */
public record RunRequest(
        RunningProcess process, String user, String name, int gpus, Duration since, JobRecord.JobCommand command) {
    /** The name of a call without a command. Whatever the user starts in that shell is a job of its own. */
    public static final String SHELL = "shell";
}
