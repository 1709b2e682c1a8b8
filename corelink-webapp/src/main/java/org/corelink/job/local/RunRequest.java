package org.corelink.job.local;

import java.time.Duration;
import org.corelink.job.JobRecord;
import org.corelink.node.linux.RunningProcess;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@code corelink run}.
 *
 * @param process of the command, which becomes the job
 * @param gpus how many it needs
 * @param since the node's uptime when it was called
 * @param wrapper the process that waits for a detached job and reports its exit; null for a job in the foreground
 */
public record RunRequest(
        RunningProcess process,
        String user,
        String name,
        int gpus,
        Duration since,
        JobRecord.JobCommand command,
        @Nullable RunningProcess wrapper) {
    /** The name of a call without a command. Whatever the user starts in that shell is a job of its own. */
    public static final String SHELL = "shell";

    /** The environment variable that all processes of the job inherit. */
    public static final String VARIABLE = "CORELINK_RUN";

    /** Its value, for the job of this command. */
    public static String run(RunningProcess command) {
        return command.pid() + "." + command.start();
    }
}
