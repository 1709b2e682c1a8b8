package org.corelink.job.local;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.corelink.job.Exit;
import org.corelink.job.JobResult;
import org.corelink.job.JobResult.Cause;
import org.corelink.job.SlurmResult;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.slurm.SlurmStatus;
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
    /** Slurm usually takes less than a second to complete a job, so the first retries come sooner. */
    private long retries;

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
            return Optional.of(status.map(ended -> SlurmResult.of(ended, local)).orElse(local));
        }
        if (now.seconds() - asked > Math.min(retries, RETRY_SECONDS - 1)) {
            slurm = null;
            retries++;
        }
        return Optional.empty();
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
