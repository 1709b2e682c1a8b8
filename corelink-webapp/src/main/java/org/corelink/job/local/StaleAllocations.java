package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.shared.Impure;

/**
 * Recognizes the allocations of jobs that ended with an earlier boot, which Slurm can go on listing. A requeued job has the same ID, but
 * a later start. One thread at a time.
 */
@Impure
final class StaleAllocations {
    private final JobHost host;
    private final JobBook book;
    private final Map<String, CompletableFuture<Optional<SlurmStatus>>> answers = new HashMap<>();

    StaleAllocations(JobHost host, JobBook book) {
        this.host = host;
        this.book = book;
    }

    /** A job with a record from an earlier boot is stale until Slurm says that it has started again. */
    boolean contains(String id, Tick now) {
        Instant boot = now.at(Duration.ZERO);
        CompletableFuture<Optional<SlurmStatus>> answer =
                answers.computeIfAbsent(id, _ -> book.hasSlurmJobBefore(id, boot) ? host.askSlurm(id) : null);
        return answer != null
                && answer.getNow(Optional.empty())
                        .map(SlurmStatus::start)
                        .filter(start -> start.isAfter(boot) && !start.isAfter(now.time()))
                        .isEmpty();
    }

    /** Slurm is asked again about any other job that returns. */
    void retain(Collection<String> listed) {
        answers.keySet().retainAll(listed);
    }
}
