package org.corelink.job.cluster;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.health.DetailJson;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobRecord.Processes;
import org.corelink.job.JobRecord.WorkerExit;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.LauncherReport;
import org.corelink.job.LauncherSection;
import org.corelink.job.WorkerActivity;
import org.corelink.node.Detail;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.JsonObject;

/**
 * A line of the file {@code jobs}, in which releases up to e696ff59 kept the last hour of the cluster's jobs.
 *
 * @param parts a record for each of its nodes, without a number
 */
record FormerJob(List<JobPart> parts, ProgressWatch.Saved watch) {
    /** Throws a {@link RuntimeException} for an invalid line. */
    static FormerJob read(JsonObject json) {
        Map<String, List<JsonObject>> gpus = json.list("gpus", JsonObject.class).stream()
                .collect(Collectors.groupingBy(gpu -> gpu.requiredText("node"), TreeMap::new, Collectors.toList()));
        List<JobPart> parts = new ArrayList<>();
        // Parts with the same start are ordered by node, so the first one gives the job its ID.
        gpus.forEach((node, own) -> parts.add(
                part(json, json.requiredText("id") + (parts.isEmpty() ? "" : "-" + parts.size()), node, own)));
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("a job has no GPUs");
        }
        return new FormerJob(parts, WatchJson.read(json));
    }

    private static JobPart part(JsonObject json, String id, String node, List<JsonObject> gpus) {
        String program = json.requiredText("program");
        JobLabels labels = new JobLabels(
                JobLabels.Starter.OTHER,
                json.requiredText("user"),
                gpus.stream().anyMatch(gpu -> gpu.flag("userGuessed")),
                program,
                program,
                json.text("slurmJob").orElse(""),
                json.number("number").orElse(null),
                0,
                id,
                null,
                JobOptions.NONE);
        List<Launcher> launchers = json.list("launchers", JsonObject.class).stream()
                .filter(each -> each.requiredText("node").equals(node))
                .map(Launcher::read)
                .toList();
        List<WorkerExit> exits = launchers.isEmpty()
                ? gpus.stream().flatMap(FormerJob::exit).toList()
                : launchers.stream().flatMap(Launcher::exits).toList();
        Processes processes = new Processes(
                launchers.stream()
                        .flatMap(each -> each.report
                                .pids()
                                .filter(pid -> !each.report.workers().contains(pid)))
                        .toList(),
                launchers.stream()
                        .mapToInt(each -> each.report.restarts())
                        .max()
                        .orElse(0),
                exits,
                false);
        Instant start = time(json, "start");
        Instant lastAlive = time(json, "lastAlive");
        JobRecord record = new JobRecord(
                0,
                labels,
                start,
                start,
                gpus.stream()
                        .map(FormerJob::use)
                        .sorted(Comparator.comparingInt(GpuUse::index))
                        .toList(),
                processes,
                null,
                JobSummary.UNKNOWN,
                null);
        boolean isOver = json.flag("final")
                || (!launchers.isEmpty() && launchers.stream().noneMatch(each -> each.report.isRunning()));
        return new JobPart(
                new NodeId(node),
                gpus.getFirst().requiredText("host"),
                isOver ? record.ended(result(launchers, exits, start, lastAlive)) : record,
                lastAlive);
    }

    private static JobResult result(
            List<Launcher> launchers, List<WorkerExit> exits, Instant start, Instant lastAlive) {
        Optional<Launcher> deciding = launchers.stream()
                .filter(each -> !each.report.isRunning())
                .max(Comparator.comparing((Launcher each) -> each.report.isBatch())
                        .thenComparing(each -> each.exit().state()));
        Instant end = deciding.map(each -> each.boot.plusSeconds(each.exit().uptimeSeconds()))
                .filter(start::isBefore)
                .orElse(lastAlive);
        Exit withoutLauncher = launchers.isEmpty() && !exits.isEmpty()
                ? new Exit(JobState.FAILED, exits.getFirst().reason(), 0)
                : Exit.unknown(0);
        return JobResult.of(deciding.map(Launcher::exit).orElse(withoutLauncher), end, end);
    }

    private record Launcher(Instant boot, LauncherReport report) {
        static Launcher read(JsonObject json) {
            return new Launcher(
                    time(json, "boot"),
                    LauncherSection.read(Base64.getDecoder().decode(json.requiredText("report")))
                            .getFirst());
        }

        Exit exit() {
            return Objects.requireNonNull(report.result());
        }

        Stream<WorkerExit> exits() {
            return report.failures().stream()
                    .map(each -> new WorkerExit(each.gpu(), each.reason(), boot.plusSeconds(each.uptimeSeconds())));
        }
    }

    private static GpuUse use(JsonObject gpu) {
        GpuUse use = new GpuUse(WatchJson.key(gpu).gpu(), WatchJson.pids(gpu), WorkerActivity.UNKNOWN, null);
        return gpu.flag("ended") ? use.leftAt(time(gpu, "last")) : use;
    }

    private static Stream<WorkerExit> exit(JsonObject gpu) {
        return DetailJson.readDetail(gpu) instanceof Detail.ProcessExit(ExitReason reason) && reason != null
                ? Stream.of(new WorkerExit(WatchJson.key(gpu).gpu(), reason, time(gpu, "last")))
                : Stream.empty();
    }

    private static Instant time(JsonObject json, String name) {
        return Instant.parse(json.requiredText(name));
    }
}
