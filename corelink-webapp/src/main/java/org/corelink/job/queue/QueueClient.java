package org.corelink.job.queue;

import org.corelink.node.linux.RunningProcess;
import org.jspecify.annotations.Nullable;

/**
 * Who gets a job's offer: the command of a job in the foreground, or the runner of a detached one.
 *
 * @param process null for the runner that systemd starts, whose jobs don't depend on one process
 */
public record QueueClient(long uid, @Nullable RunningProcess process, boolean isCommand) {
    public enum Presence {
        CONNECTED,
        DISCONNECTED,
        /** As after Ctrl-Z. */
        SUSPENDED,
        /** Its process has exited, or was told to. */
        GONE
    }

    public static QueueClient command(RunningProcess process) {
        return new QueueClient(process.uid(), process, true);
    }

    public static QueueClient runner(long uid, @Nullable RunningProcess process) {
        return new QueueClient(uid, process, false);
    }
}
