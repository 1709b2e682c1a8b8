package org.corelink.job.cluster;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.job.JobLabels;
import org.corelink.job.JobState;
import org.corelink.node.Detail;

/** What the records of jobs say about GPUs, as problems of their nodes. */
public final class GpuProblems {
    private GpuProblems() {}

    public static Stream<FoundProblem> of(List<JobStatus> running, List<GpuPause> pauses, Instant now) {
        Map<Job.GpuKey, FoundProblem> strays = new LinkedHashMap<>();
        running.stream()
                .filter(status -> status.state() != JobState.UNKNOWN)
                .flatMap(status -> status.job().parts().stream())
                .forEach(part -> part.record().gpus().stream()
                        .filter(gpu ->
                                gpu.hasProcesses() && !part.record().givenGpus().contains(gpu.index()))
                        .forEach(gpu -> strays.putIfAbsent(
                                new Job.GpuKey(part.node(), gpu.index()), stray(part, gpu.index()))));
        Stream<FoundProblem> paused = pauses.stream()
                .collect(Collectors.groupingBy(
                        pause -> new Job.GpuKey(pause.node(), pause.gpu()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(ofGpu -> ofGpu.stream().anyMatch(pause -> pause.isActive(now)))
                .map(GpuProblems::paused);
        return Stream.concat(strays.values().stream(), paused);
    }

    private static FoundProblem stray(JobPart part, int gpu) {
        JobLabels labels = part.record().labels();
        return new FoundProblem(
                part.node(),
                new Problem(
                        ProblemKind.NOT_GIVEN,
                        gpu,
                        null,
                        new Detail.StrayJob(labels.user(), labels.name()),
                        part.host()));
    }

    /** With a second user, it's a matter for the admin. */
    private static FoundProblem paused(List<GpuPause> ofGpu) {
        GpuPause first = ofGpu.getFirst();
        List<String> users = ofGpu.stream().map(GpuPause::user).distinct().toList();
        return new FoundProblem(
                first.node(),
                new Problem(
                        users.size() > 1 ? ProblemKind.FAILS_JOBS : ProblemKind.PAUSED,
                        first.gpu(),
                        null,
                        new Detail.FailingJobs(users),
                        first.host()));
    }
}
