package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.Suspect.Rank;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs of 24 GPUs on three nodes. */
class JobTrackerTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private static final int STEP = 10;
    private static final int NODES = 3;
    private static final int GPUS = 8;
    private static final int WORKING = 650;
    private static final int WAITING = 180;

    private final JobTracker watch = new JobTracker();

    private static Moment at(int seconds) {
        return new Moment(
                START.plusSeconds(seconds), Duration.ofSeconds(seconds).toNanos());
    }

    private static Gpu gpu(int index, int percent, int watts, boolean hasProcess) {
        GpuProcess.Owner owner = GpuProcess.Owner.ofProgram("anna", "train.py", 1_500L);
        return new Gpu(
                GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                new GpuReading(
                        Map.of(GpuMetric.UTILIZATION, percent, GpuMetric.POWER, watts),
                        null,
                        hasProcess ? List.of(new GpuProcess(7, GpuProcess.Type.COMPUTE, 1_024, owner)) : List.of()),
                GpuCondition.WORKING);
    }

    /** The cluster at work, or while the run waits because of GPU 3 of ws1. */
    private static ClusterView view(Rank cause, boolean isStalled, int second) {
        List<NodeView> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            boolean isCulprit = isStalled && node == 1;
            List<Gpu> gpus = IntStream.range(0, GPUS)
                    .mapToObj(gpu -> isCulprit && gpu == 3 ? culprit(cause) : waiting(gpu, isStalled))
                    .toList();
            NodeView view = Views.saying(
                    Views.node("ws" + node, 1),
                    new NodeState("0.02.1", false, gpus, null, 100_000, 100_000, null, 1, 90_000L + second));
            nodes.add(
                    isCulprit && cause == Rank.NODE_DOWN
                            ? Views.with(view, MemberState.DOWN, "its port is closed")
                            : view);
        }
        return Views.view(1, nodes.toArray(NodeView[]::new));
    }

    private static Gpu waiting(int index, boolean isStalled) {
        return gpu(index, isStalled ? 100 : 97, isStalled ? WAITING : WORKING, true);
    }

    private static Gpu culprit(Rank cause) {
        return switch (cause) {
            case GPU_FAILED ->
                new Gpu(
                        GpuInventory.of(3, "H100", PcieLink.UNKNOWN),
                        GpuReading.UNKNOWN,
                        GpuCondition.ofFault(GpuCondition.LOST));
            case PROCESS_ENDED -> gpu(3, 0, 70, false);
            case DIFFERENT -> gpu(3, 0, 90, true);
            case NODE_DOWN -> waiting(3, true);
        };
    }

    @ParameterizedTest
    @EnumSource
    void theCauseIsNamed(Rank cause) {
        int failure = 1_800;
        // A GPU that does nothing can also belong to a process that writes a checkpoint.
        int noticed = cause == Rank.DIFFERENT ? 1_810 : 360;
        for (int second = 0; second < failure; second += STEP) {
            watch.look(view(cause, false, second), at(second));
        }
        assertThat(watch.runs()).hasSize(1).noneMatch(JobStatus::isStalled);
        for (int second = failure; second <= failure + noticed; second += STEP) {
            watch.look(view(cause, true, second), at(second));
        }
        JobStatus run = watch.runs().getFirst();
        assertThat(run.stalledSince()).isEqualTo(START.plusSeconds(failure));
        assertThat(run.progress().all()).isEqualTo(NODES * GPUS);
        Suspect suspect = run.suspects().getFirst();
        assertThat(suspect.rank()).isEqualTo(cause);
        assertThat(suspect.host()).isEqualTo("ws1");
        assertThat(suspect.gpu()).isEqualTo(cause == Rank.NODE_DOWN ? null : 3);
        FoundProblem problem = run.problem().orElseThrow();
        assertThat(problem.node()).isEqualTo(suspect.node());
        assertThat(problem.problem().text()).isEqualTo("anna's train.py is stalled");
        assertThat(problem.problem().describe().cause())
                .startsWith("Likely cause: " + suspect.evidence())
                .endsWith(" of 24 GPUs are waiting.");
    }

    private static final List<Gpu> IDLE =
            IntStream.range(0, GPUS).mapToObj(gpu -> gpu(gpu, 0, 70, false)).toList();

    private static ClusterView failed(int second, long endSeconds) {
        NodeView[] nodes = view(Rank.PROCESS_ENDED, false, second).nodes().stream()
                .map(node -> Views.saying(node, node.state().with(IDLE, null)))
                .map(node -> !node.name().equals("ws1")
                        ? node
                        : Views.saying(
                                node,
                                node.state()
                                        .withFailures(List.of(new FailedProcess(
                                                List.of(3, 4),
                                                "anna",
                                                "train.py",
                                                endSeconds,
                                                new ExitReason.Code(1))))))
                .toArray(NodeView[]::new);
        return Views.view(1, nodes);
    }

    /** The same failure belongs to no later run. */
    @ParameterizedTest
    @CsvSource({"90_605, true", "90_000, false"})
    void aRunThatFailedIsToldFromOneThatEnded(String endSeconds, boolean hasFailed) {
        for (int second = 0; second <= 600; second += STEP) {
            assertThat(watch.look(view(Rank.DIFFERENT, false, second), at(second)))
                    .isEmpty();
        }
        List<JobStatus> news = new ArrayList<>();
        for (int second = 610; second <= 800; second += STEP) {
            news.addAll(watch.look(failed(second, Long.parseLong(endSeconds.replace("_", ""))), at(second)));
        }
        assertThat(news)
                .extracting(JobStatus::result)
                .containsExactly(watch.ended().getFirst().result());
        assertThat(news.getFirst().job().gpus()).hasSize(NODES * GPUS);
        assertThat(news.getFirst().suspects()).hasSize(hasFailed ? 1 : 0);
        assertThat(news.getFirst().newsOfFailure().map(cause -> cause.place() + ": " + cause.evidence()))
                .isEqualTo(
                        hasFailed
                                ? Optional.of("ws1, GPU 3: the process on GPU 3 exited with code 1")
                                : Optional.empty());
    }

    private static List<JobGpu> run(int percent, int watts) {
        return IntStream.range(0, 4)
                .mapToObj(gpu -> TestJobs.gpu("ws1", gpu, percent, watts))
                .toList();
    }

    /** Work at changing load, pauses without load, and checkpoints of up to four minutes, in which all GPUs wait. */
    @Test
    void normalRunsAreNeverReported() {
        for (int seed = 0; seed < 1_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int watts = random.nextInt(200, 700);
            boolean isServer = random.nextInt(10) == 0;
            WaitingGpus memory = new WaitingGpus();
            int second = 0;
            while (second < 3_600) {
                int kind = isServer ? 2 : random.nextInt(4);
                int end = second + random.nextInt(10, kind == 3 ? 240 : 1_200);
                for (; second < end; second += STEP) {
                    int now = (int) (watts * random.nextDouble(0.75, 1));
                    List<JobGpu> newest = switch (kind) {
                        case 0 -> run(random.nextInt(0, 5), watts / 8);
                        case 3 -> run(100, watts / 4);
                        default -> run(random.nextInt(60, 101), now);
                    };
                    memory.update(newest, 4, at(second));
                    assertThat(memory.since())
                            .as("seed %d after %d s", seed, second)
                            .isNull();
                }
                if (kind == 3) {
                    memory.update(run(97, watts), 4, at(second));
                    second += STEP;
                }
            }
        }
    }

    @Test
    void jobsOfSlurmAreRuns() {
        ClusterView view = view(Rank.DIFFERENT, false, 0);
        NodeView[] nodes = view.nodes().stream()
                .map(node ->
                        Views.saying(node, node.state().with(jobs(node.name().equals("ws0") ? "7" : "8"))))
                .toArray(NodeView[]::new);
        assertThat(jobs(Views.view(1, nodes)))
                .extracting(run -> run.slurmLabel() + ": " + run.gpus().size())
                .containsExactlyInAnyOrder("job 7: 8", "job 8: 16");
    }

    private List<Job> jobs(ClusterView view) {
        watch.look(view, at(0));
        return watch.runs().stream().map(JobStatus::job).toList();
    }

    private static ReservationReading jobs(String name) {
        List<Integer> gpus = IntStream.range(0, GPUS).boxed().toList();
        return new ReservationReading(List.of(Reservation.ofSlurm(gpus, "anna", null, name)), null, List.of());
    }

    @ParameterizedTest
    @CsvSource({"ws2/17, true", "ws1/17, false", "slurm/17, false", "ws20/17, false"})
    void onlyANoteOfAnotherNodesJobCountsAsSent(String id, boolean isSent) {
        ClusterView view = Views.view(1, Views.self(Views.node("ws1", 0)), Views.node("ws2", 0));
        watch.onNotes("anna", START.getEpochSecond() + "\t" + id + "\t/home\t\tws2/train.py\n", view, START);
        assertThat(watch.lastSentElsewhere("anna")).isEqualTo(Optional.of(START).filter(_ -> isSent));
        assertThat(watch.lastSentElsewhere("ben")).isEmpty();
    }

    @Test
    void processesThatStartTogetherAreARun() {
        List<Job> runs = jobs(view(Rank.DIFFERENT, false, 0));
        assertThat(runs).hasSize(1);
        assertThat(runs.getFirst().gpus()).hasSize(NODES * GPUS);
        assertThat(runs.getFirst().hosts()).containsExactly("ws0", "ws1", "ws2");
        assertThat(runs.getFirst().utilization()).isEqualTo(97);
        assertThat(runs.getFirst().start()).isEqualTo(START);
    }
}
