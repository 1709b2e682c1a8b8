package org.corelink.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.Detail;
import org.corelink.node.DetailExamples;
import org.corelink.node.gpu.Xid;
import org.junit.jupiter.api.Test;

class ProblemTextTest {
    private static final Instant START = Instant.parse("2026-12-25T22:40:00Z");
    private static final Instant NOW = Instant.parse("2026-12-26T17:00:00Z");

    /** The keys of the problems that have these details. */
    private static final Map<Class<?>, String> KEYS = Map.ofEntries(
            Map.entry(Detail.DriverFault.class, "gpu-lost"),
            Map.entry(Detail.GpuFault.class, "gpu-lost"),
            Map.entry(Detail.GpuMissing.class, "gpu-lost"),
            Map.entry(Detail.Recovery.class, "recovery"),
            Map.entry(Detail.Xid.class, "xid"),
            Map.entry(Detail.EccErrors.class, "memory"),
            Map.entry(Detail.Temperature.class, "heat"),
            Map.entry(Detail.Throttling.class, "throttled"),
            Map.entry(Detail.UnlistedProcesses.class, "unlisted"),
            Map.entry(Detail.DiskSpace.class, "disk"),
            Map.entry(Detail.Inodes.class, "disk"),
            Map.entry(Detail.HungMounts.class, "mount"),
            Map.entry(Detail.MountPoints.class, "read-only"),
            Map.entry(Detail.NarrowLink.class, "pcie-lanes"),
            Map.entry(Detail.SlowClock.class, "slow-gpu"),
            Map.entry(Detail.SlowPcie.class, "slow-pcie"),
            Map.entry(Detail.SlowPorts.class, "link"),
            Map.entry(Detail.Updates.class, "restart-due"),
            Map.entry(Detail.SlurmState.class, "slurm-node"),
            Map.entry(Detail.CpuOffload.class, "model-on-cpu"),
            Map.entry(Detail.Certificate.class, "cert"),
            Map.entry(Detail.ClockOffset.class, "clock"),
            Map.entry(Detail.Outlier.class, "different"),
            Map.entry(Detail.Reboot.class, "reboot"),
            Map.entry(Detail.Outage.class, "last-minute"),
            Map.entry(Detail.StrayJob.class, "not-given"),
            Map.entry(Detail.FailingJobs.class, "fails-jobs"),
            Map.entry(Detail.StalledJob.class, "run-stalled"));

    private static Problem problem(ProblemKind kind, Detail detail) {
        return new Problem(kind, 3, START, detail, "ws7");
    }

    /** Each kind with each of its variants. */
    private static List<Problem> all() {
        List<Problem> detailed = Stream.concat(
                        DetailExamples.ALL.stream(),
                        DetailExamples.JOB_CAUSES.stream()
                                .map(cause -> new Detail.StalledJob("ben", "a.py", 1, 2, cause)))
                .filter(detail -> KEYS.containsKey(detail.getClass()))
                .map(detail -> problem(
                        ProblemKind.of(KEYS.get(detail.getClass()), detail).orElseThrow(), detail))
                .collect(Collectors.toCollection(ArrayList::new));
        detailed.add(problem(ProblemKind.MOUNT_MISSING, new Detail.MountPoints(List.of("/data"))));
        detailed.add(problem(ProblemKind.PAUSED, new Detail.FailingJobs(List.of("anna"))));
        detailed.add(problem(ProblemKind.NVLINK_DOWN, new Detail.NarrowLink(17, 18)));
        return Stream.of(ProblemKind.values())
                .flatMap(kind -> detailed.stream().anyMatch(each -> each.kind() == kind)
                        ? detailed.stream().filter(each -> each.kind() == kind)
                        : Stream.of(problem(kind, Detail.NONE)))
                .toList();
    }

    /** Also writes all of them to a file, for proofreading. */
    @Test
    void everyAlertSaysWhatHappenedWhyAndWhatToDo() throws IOException {
        for (Problem problem : all()) {
            for (List<Integer> gpus : List.of(List.<Integer>of(), List.of(3), List.of(1, 2))) {
                ProblemText text = problem.describe().forGpus(gpus).in(ZoneOffset.UTC, NOW);
                assertThat(List.of(text.title(), text.summary(), text.resolved(), text.action(), text.nextStep()))
                        .as(problem.toString())
                        .allSatisfy(part -> assertThat(part)
                                .isNotBlank()
                                .doesNotContain("{", "null")
                                .doesNotEndWith("."));
                assertThat(text.cause()).as(problem.toString()).matches("[A-Z0-9][^{]*\\.");
                assertThat(text.resolvedCause() + text.followUp()).doesNotContain("{");
            }
            assertThat(problem.title()).hasSizeLessThanOrEqualTo(35);
            if (!problem.isPast()) {
                assertThat(problem.describe().resolved()).as("past tense").isNotEqualTo(problem.text());
            }
        }
        Files.writeString(
                Files.createDirectories(Path.of("target")).resolve("alerts.txt"),
                all().stream().map(ProblemTextTest::proof).collect(Collectors.joining("\n")));
    }

    private static String proof(Problem problem) {
        ProblemText text = problem.describe().in(ZoneOffset.UTC, NOW);
        return "[%s] %s. %s\n  Next: %s: %s\n  Resolved: %s. %s %s\n"
                .formatted(
                        text.title(),
                        text.summary(),
                        text.cause(),
                        text.nextStep(),
                        text.command(),
                        text.resolved(),
                        text.resolvedCause(),
                        text.followUp());
    }

    @Test
    void everyXidHasANextStep() {
        for (int xid = 1; xid < 200; xid++) {
            Detail error = new Detail.Xid(xid);
            Problem problem = problem(ProblemKind.of("xid", error).orElseThrow(), error);
            assertThat(problem.text()).contains("XID " + xid, Xid.meaning(xid));
            assertThat(problem.nextStep()).isNotBlank();
        }
    }

    @Test
    void stalledJobIsThreeSentences() {
        Detail job = new Detail.StalledJob("anna", "pretrain.py", 11, 12, DetailExamples.JOB_CAUSES.get(1));
        ProblemText text = problem(ProblemKind.RUN_STALLED, job).describe();
        assertThat(text.summary() + ". " + text.cause())
                .isEqualTo("anna's pretrain.py is stalled. Likely cause: the process on GPU 3 exited with code 1. 11 of"
                        + " 12 GPUs are waiting.");
    }

    @Test
    void verbsAgreeWithTheGpus() {
        ProblemText lost = problem(ProblemKind.GPU_LOST, Detail.NONE)
                .withErrors(List.of(new Detail.Xid(79)))
                .describe();
        assertThat(lost.resolved()).isEqualTo("GPU 3 was lost (XID 79)");
        assertThat(lost.forGpus(List.of(1, 2)).resolved()).isEqualTo("GPUs 1, 2 were lost (XID 79)");
        assertThat(lost.cause()).startsWith("The driver reported XID 79 (GPU has fallen off the bus).");
    }

    @Test
    void namesStayAsTheyAre() {
        for (String mount : List.of("/mnt/inodes", "/a nearly full: b", "/{node}/$1", "/{is|are}")) {
            Problem full = problem(ProblemKind.DISK_FULL, new Detail.DiskSpace(mount, 2));
            assertThat(full.text()).isEqualTo(mount + " is 98% full");
            assertThat(full.command()).contains(mount).startsWith("sudo du -xh ");
        }
    }

    @Test
    void detailsThatDoNotFitTheKindLeaveItsTitle() {
        assertThat(problem(ProblemKind.DISK_FULL, new Detail.Xid(1)).text()).isEqualTo("Disk almost full");
    }
}
