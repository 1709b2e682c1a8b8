package org.corelink.job;

import java.time.Instant;
import java.util.function.BiFunction;
import org.corelink.job.JobResult.Cause;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;

/** Combines what Slurm and the kernel say about the end of a job. */
public final class SlurmResult {
    private SlurmResult() {}

    /** Slurm knows why it stopped a job. For other ends, the workers' exits say more than Slurm's state. */
    public static JobResult of(SlurmStatus status, JobResult local) {
        ExitReason exit = local.exit() == null ? status.exit() : local.exit();
        Instant end = status.end() == null || status.end().isAfter(local.noticed()) ? local.time() : status.end();
        BiFunction<JobState, Cause, JobResult> as = (state, cause) -> new JobResult(
                state, cause, cause == Cause.EXIT ? exit : local.exit(), JobResult.Source.SLURM, end, local.noticed());
        return switch (status.state()) {
            case "COMPLETED" ->
                new JobResult(
                        JobState.FINISHED, Cause.EXIT, Exit.SUCCESS, JobResult.Source.SLURM, end, local.noticed());
            case "OUT_OF_MEMORY" ->
                new JobResult(
                        JobState.FAILED,
                        Cause.EXIT,
                        new ExitReason.OutOfMemory(),
                        JobResult.Source.SLURM,
                        end,
                        local.noticed());
            case "FAILED" ->
                local.state() == JobState.FINISHED
                        ? new JobResult(
                                status.exit() instanceof ExitReason.Signal signal && !FailedProcess.isFailure(signal)
                                        ? JobState.STOPPED
                                        : JobState.FAILED,
                                Cause.EXIT,
                                status.exit(),
                                JobResult.Source.SLURM,
                                end,
                                local.noticed())
                        : as.apply(local.state(), Cause.EXIT);
            case "CANCELLED" -> as.apply(JobState.STOPPED, Cause.CANCELLED);
            case "TIMEOUT", "DEADLINE" -> as.apply(JobState.STOPPED, Cause.TIME_LIMIT);
            case "NODE_FAIL", "BOOT_FAIL" -> as.apply(JobState.FAILED, Cause.NODE_FAILURE);
            case "PREEMPTED", "PENDING", "REQUEUED", "REQUEUE_HOLD" -> as.apply(JobState.STOPPED, Cause.PREEMPTED);
            default -> local;
        };
    }
}
