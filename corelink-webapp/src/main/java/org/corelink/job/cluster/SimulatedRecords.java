package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobLabels.Starter;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.local.JobSampler;
import org.corelink.node.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a simulated node. {@link LegacyJobs} finds its jobs, and this class adds what only a node's own recorder knows: IDs, results,
 * causes, summaries and the queue. One thread.
 */
final class SimulatedRecords {
    private static final Duration QUEUED_FOR = Duration.ofMinutes(12);

    private final NodeJobs found = new NodeJobs();
    private final LegacyJobs finder;
    private final NodeJobs records;

    /** The numbers of the running jobs, by the IDs that they were found with. */
    private final Map<String, Long> numbers = new HashMap<>();

    private long lastNumber;
    private @Nullable Instant lastUpdate;

    SimulatedRecords(NodeId node, NodeJobs records) {
        this.records = records;
        finder = new LegacyJobs(node, found);
    }

    void update(NodeView node, Instant now) {
        long seconds = lastUpdate == null
                ? 1
                : Math.max(0, Duration.between(lastUpdate, now).toSeconds());
        finder.update(node, now);
        for (JobRecord job : found.select(_ -> true)) {
            records.put(complete(job, node.state(), seconds));
            if (job.isOver()) {
                found.remove(job);
                numbers.remove(job.labels().formerId());
            }
        }
        if (lastUpdate == null) {
            SimulatedNodes.queuedUsers(node.state()).forEach(user -> records.put(queued(user, now.minus(QUEUED_FOR))));
        }
        lastUpdate = now;
    }

    private JobRecord complete(JobRecord job, NodeState node, long seconds) {
        long number = numbers.computeIfAbsent(job.labels().formerId(), _ -> ++lastNumber);
        JobRecord before = records.find(number);
        JobSummary summary = before == null ? JobSummary.UNKNOWN : before.summary();
        JobResult result = job.result() == null ? null : result(job, job.result());
        return new JobRecord(
                number,
                job.labels(),
                job.submitted(),
                job.start(),
                job.gpus(),
                job.processes(),
                result,
                result == null ? summary.then(JobSampler.measure(node, job, _ -> 1, seconds)) : summary,
                null,
                result != null && result.state() == JobState.FAILED
                        ? JobFindings.NONE.with(new FailureCause(FailureCause.Kind.GPU_OUT_OF_MEMORY, ""))
                        : JobFindings.NONE);
    }

    /** The simulation reports each failure, so every other job has succeeded, or was stopped after it had lost a worker. */
    private static JobResult result(JobRecord job, JobResult seen) {
        if (seen.isKnown()) {
            return seen;
        }
        return job.processes().exits().isEmpty()
                ? JobResult.of(new Exit(JobState.FINISHED, Exit.SUCCESS, 0), seen.time(), seen.noticed())
                : seen.because(JobResult.Cause.KILLED, JobState.STOPPED);
    }

    private JobRecord queued(String user, Instant since) {
        return new JobRecord(
                ++lastNumber,
                JobLabels.of(Starter.RUN, user, "finetune.py", "", 2),
                since,
                null,
                List.of(),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                null);
    }
}
