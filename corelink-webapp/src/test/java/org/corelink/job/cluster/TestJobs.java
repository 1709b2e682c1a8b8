package org.corelink.job.cluster;

import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.WorkerActivity;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.jspecify.annotations.Nullable;

/** Jobs for tests that need no tracker. */
public final class TestJobs {
    private TestJobs() {}

    public static JobGpu gpu(String host, int index, int percent, int watts, Long... pids) {
        return new JobGpu(
                new GpuKey(new NodeId(host), index),
                host,
                percent,
                watts,
                null,
                null,
                null,
                Set.of(pids),
                false,
                WorkerActivity.UNKNOWN);
    }

    public static Job job(String user, String name, Instant start, List<JobGpu> gpus) {
        return job(user, name, "", null, start, gpus);
    }

    /** A job as a node of an earlier release has it. */
    public static Job job(
            String user, String name, String slurmJob, @Nullable Long group, Instant start, List<JobGpu> gpus) {
        JobLabels labels = new JobLabels(
                JobLabels.Starter.OTHER,
                user,
                false,
                name,
                name,
                slurmJob,
                group,
                0,
                "job" + start.getEpochSecond(),
                null,
                JobOptions.NONE);
        List<JobPart> parts = gpus.stream()
                .map(gpu -> {
                    GpuUse use =
                            new GpuUse(gpu.key().gpu(), List.copyOf(gpu.processes()), WorkerActivity.UNKNOWN, null);
                    return new JobPart(
                            gpu.key().node(),
                            gpu.host(),
                            new JobRecord(
                                    0,
                                    labels,
                                    start,
                                    start,
                                    List.of(use),
                                    JobRecord.Processes.NONE,
                                    null,
                                    JobSummary.UNKNOWN,
                                    null),
                            start);
                })
                .toList();
        return new Job(parts, gpus);
    }

    public static JobStatus running(Job job, boolean hasRecovered) {
        return new JobStatus(
                job,
                JobState.RUNNING,
                new JobStatus.Progress(null, null, 0, job.gpuCount(), hasRecovered),
                List.of(),
                null,
                false);
    }

    public static JobStatus stalled(Job job, Instant since, int waiting, int all, Suspect... suspects) {
        return new JobStatus(
                job,
                JobState.STALLED,
                new JobStatus.Progress(since, null, waiting, all, false),
                List.of(suspects),
                null,
                false);
    }

    /** It has exited with code 0, or with 1 if there are causes. */
    public static JobStatus ended(Job job, Instant end, Suspect... causes) {
        Exit exit = Exit.of(OptionalInt.of(causes.length == 0 ? 0 : 256), "", false, 0);
        return ended(job, JobResult.of(exit, end, end), causes);
    }

    public static JobStatus ended(Job job, JobResult result, Suspect... causes) {
        return new JobStatus(job, result.state(), JobStatus.Progress.NONE, List.of(causes), result, true);
    }
}
