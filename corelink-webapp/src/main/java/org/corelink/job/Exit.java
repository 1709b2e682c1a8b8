package org.corelink.job;

import java.util.OptionalInt;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.jspecify.annotations.Nullable;

/**
 * How a process or a job ended.
 *
 * @param state one that {@link JobState#isOver() is over}
 * @param reason null if unknown
 * @param uptimeSeconds of its node at the time
 */
public record Exit(JobState state, @Nullable ExitReason reason, long uptimeSeconds) {
    /** A shell reports a signal as its number plus this. */
    public static final int SIGNAL_OFFSET = 128;

    public static final ExitReason SUCCESS = new ExitReason.Code(0);

    /**
     * Interprets what the kernel says about a process.
     *
     * @param status as {@code wait} returns it; empty if unknown
     * @param kernelError what the kernel logged about the process; empty for nothing
     * @param isOutOfMemory whether the OOM killer has just killed something in its cgroup, and may have chosen this process
     */
    public static Exit of(OptionalInt status, String kernelError, boolean isOutOfMemory, long uptimeSeconds) {
        ExitReason reason = status.isEmpty() ? null : FailedProcess.exit(status.getAsInt());
        if (SUCCESS.equals(reason)) {
            return new Exit(JobState.FINISHED, reason, uptimeSeconds);
        }
        if (!kernelError.isEmpty()) {
            return new Exit(JobState.FAILED, new ExitReason.KernelError(kernelError), uptimeSeconds);
        }
        if (isOutOfMemory && status.isPresent() && FailedProcess.isKilled(status.getAsInt())) {
            return new Exit(JobState.FAILED, new ExitReason.OutOfMemory(), uptimeSeconds);
        }
        JobState state = reason == null
                ? JobState.FINISHED
                : FailedProcess.isFailure(reason) ? JobState.FAILED : JobState.STOPPED;
        return new Exit(state, reason, uptimeSeconds);
    }

    /** An exit whose status is unknown. */
    public static Exit unknown(long uptimeSeconds) {
        return new Exit(JobState.FINISHED, null, uptimeSeconds);
    }

    public Exit as(JobState other) {
        return new Exit(other, reason, uptimeSeconds);
    }

    public boolean isFailure() {
        return state == JobState.FAILED;
    }

    public boolean isCode(int code) {
        return new ExitReason.Code(code).equals(reason);
    }

    public boolean isSignal(int signal) {
        return new ExitReason.Signal(signal).equals(reason);
    }

    /** Whether the kernel itself reported a failure, which needs no exit status. */
    public boolean isKernelReport() {
        return reason instanceof ExitReason.OutOfMemory || reason instanceof ExitReason.KernelError;
    }
}
