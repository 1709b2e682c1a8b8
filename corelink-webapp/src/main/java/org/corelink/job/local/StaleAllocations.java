package org.corelink.job.local;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.shared.Impure;

/**
 * Recognizes the allocations of jobs whose record has ended. Slurm goes on listing one for a moment after its job, and for minutes after a
 * power cut. A requeued job has the same ID, but a later start. One thread at a time.
 */
@Impure
final class StaleAllocations {
    private static final long RETRY_SECONDS = 30;

    private final JobHost host;
    private final JobBook book;
    private final Map<String, Query> queries = new HashMap<>();

    private record Query(Instant recordedEnd, CompletableFuture<Optional<SlurmStatus>> answer, long asked) {
        boolean showsLaterStart() {
            return answer.getNow(Optional.empty())
                    .filter(status -> status.state().equals("RUNNING"))
                    .map(SlurmStatus::start)
                    .filter(recordedEnd::isBefore)
                    .isPresent();
        }
    }

    StaleAllocations(JobHost host, JobBook book) {
        this.host = host;
        this.book = book;
    }

    /** For a job without an open record. If it had one, it is stale until Slurm says that it has started again. */
    boolean contains(String id, Tick now) {
        Query query = queries.computeIfAbsent(
                id,
                _ -> book.endOfSlurmJob(id)
                        .map(end -> new Query(end, host.askSlurm(id), now.seconds()))
                        .orElse(null));
        if (query == null || query.showsLaterStart()) {
            queries.remove(id);
            return false;
        }
        if (query.answer.isDone() && now.seconds() - query.asked >= RETRY_SECONDS) {
            queries.remove(id);
        }
        return true;
    }

    /** Slurm is asked again about any other job that returns. */
    void retain(Collection<String> listed) {
        queries.keySet().retainAll(listed);
    }
}
