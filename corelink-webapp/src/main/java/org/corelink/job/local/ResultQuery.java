package org.corelink.job.local;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.corelink.job.Exit;
import org.corelink.job.JobResult;
import org.corelink.job.JobResult.Cause;
import org.corelink.job.JobState;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** Asks Slurm or a container engine about one job, without waiting. One thread. */
@Impure
final class ResultQuery {
    private static final long RETRY_SECONDS = 5;

    /** A container stops a moment after its command has exited. */
    private static final long ENGINE_DELAY_SECONDS = 2;

    private final JobHost host;
    private @Nullable CompletableFuture<Optional<SlurmStatus>> slurm;
    private @Nullable CompletableFuture<Optional<Exit>> engine;
    private long asked;
    private boolean isEnding;

    ResultQuery(JobHost host) {
        this.host = host;
    }

    /** Slurm's latest answer, which has the job's name and times; empty until it is there. */
    Optional<SlurmStatus> slurmStatus(String id, Tick now) {
        if (slurm == null) {
            slurm = host.askSlurm(id);
            asked = now.seconds();
        }
        return slurm.getNow(Optional.empty());
    }

    /** The result of a Slurm job whose processes are gone; empty while that is open. */
    Optional<JobResult> ofSlurm(String id, JobResult local, Tick now) {
        slurm = isEnding ? slurm : null;
        isEnding = true;
        Optional<SlurmStatus> status = slurmStatus(id, now);
        if (!Objects.requireNonNull(slurm).isDone()) {
            return Optional.empty();
        }
        if (status.filter(SlurmStatus::isActive).isEmpty()) {
            return Optional.of(status.map(ended -> result(ended, local)).orElse(local));
        }
        slurm = now.seconds() - asked >= RETRY_SECONDS ? null : slurm;
        return Optional.empty();
    }

    /** Slurm knows why it stopped a job. For other ends, the workers' exits say more than Slurm's state. */
    private static JobResult result(SlurmStatus status, JobResult local) {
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

    /** The result of a container's command that the kernel didn't tell; empty while that is open. */
    Optional<JobResult> ofEngine(ProcessContainer container, JobResult local, Tick now) {
        if (now.time().isBefore(local.time().plusSeconds(ENGINE_DELAY_SECONDS))) {
            return Optional.empty();
        }
        engine = engine == null ? host.askEngine(container) : engine;
        return engine.isDone()
                ? Optional.of(engine.join()
                        .map(exit -> new JobResult(
                                exit.state(),
                                Cause.EXIT,
                                exit.reason(),
                                JobResult.Source.CONTAINER_ENGINE,
                                local.time(),
                                local.noticed()))
                        .orElse(local))
                : Optional.empty();
    }
}
