package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.Format;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Publication;
import org.corelink.node.LegacyText;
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
import org.corelink.node.usage.FailedProcess;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.corelink.node.wire.NodeStateCodec.StateDecoder;
import org.corelink.node.wire.StateEncoder;
import org.junit.jupiter.api.Test;

/**
 * 40 runs with known truth, as another console sees them: through heartbeats that have no room for all processes, and that can be lost.
 */
class JobTruthTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private static final int STEP = 20;
    private static final int NODES = 2;
    private static final int GPUS = 8;
    private static final int MINUTE = 60;
    private static final int UPTIME = 90_000;
    private static final String OUT_OF_MEMORY = "Memory cgroup out of memory: Killed process 1001 (python3)";

    /** What happens to a run, and what is true about it. */
    private enum Kind {
        PAUSES("", 3),
        EVALUATION("", 3),
        OTHER_PHASE("", 3),
        POLLING_SERVER("", 3),
        RESTARTED_CONSOLES("", 3),
        LOST_HEARTBEATS("", 3),
        SWEEP("failed: the process on GPU 1 exited with code 1", 4),
        STALLED("stands still", 4),
        KILLED("ended", 4),
        OUT_OF_MEMORY("failed: the process on GPU 0 ran out of RAM and was killed by the OOM killer", 4),
        ENDED_BY_PERSON("ended", 3),
        ENDED_BY_SLURM("ended", 3);

        private final String truth;
        private final int runs;

        Kind(String truth, int runs) {
            this.truth = truth;
            this.runs = runs;
        }

        boolean isStop() {
            return !truth.isEmpty();
        }
    }

    @Test
    void noFalseAlarmAndNineOfTenStops() {
        StringBuilder table = new StringBuilder("run                    truth                          said\n");
        int stops = 0;
        int found = 0;
        List<String> falseAlarms = new ArrayList<>();
        int runs = 0;
        for (Kind kind : Kind.values()) {
            for (int number = 0; number < kind.runs; number++) {
                Set<String> said = new Simulation(kind, number).run();
                String name = kind + " " + (number + 1);
                table.append("%-22s %-30.30s %s%n".formatted(name, kind.isStop() ? kind.truth : "works", said));
                runs++;
                stops += kind.isStop() ? 1 : 0;
                found += said.contains(kind.truth) ? 1 : 0;
                said.stream()
                        .filter(each -> !each.equals(kind.truth))
                        .forEach(each -> falseAlarms.add(name + ": " + each));
            }
        }
        table.append(
                "%d runs, %d of %d stops found, %d false alarms%n".formatted(runs, found, stops, falseAlarms.size()));
        System.out.print(table);
        assertThat(runs).isEqualTo(40);
        assertThat(falseAlarms).isEmpty();
        assertThat(found).isGreaterThanOrEqualTo(Math.ceilDiv(9 * stops, 10));
    }

    /** A cluster with one run, whose workers come and go. In a part of the simulations, others use the same GPUs. */
    private static final class Simulation {
        private final Kind kind;
        private final int number;
        private final SplittableRandom random;
        private final int stop;
        private final Map<Integer, StateEncoder> encoders = new HashMap<>();
        private final Map<Integer, NodeView> shown = new HashMap<>();
        private StateDecoder decoder = new StateDecoder();
        private JobTracker watch = new JobTracker();

        Simulation(Kind kind, int number) {
            this.kind = kind;
            this.number = number;
            random = new SplittableRandom(100L * kind.name().hashCode() + number);
            stop = MINUTE * random.nextInt(12, 20);
        }

        /** Everything that the console says about runs, but that they work. */
        Set<String> run() {
            Set<String> said = new TreeSet<>();
            for (int second = 0; second < stop + 34 * MINUTE; second += STEP) {
                if (kind == Kind.RESTARTED_CONSOLES && random.nextInt(60) == 0) {
                    decoder = new StateDecoder();
                    watch = new JobTracker();
                }
                for (int node = 0; node < NODES; node++) {
                    hear(node, second);
                }
                Moment now = new Moment(
                        START.plusSeconds(second), Duration.ofSeconds(second).toNanos());
                watch.look(Views.view(1, shown.values().toArray(NodeView[]::new)), now)
                        .forEach(run -> said.add(run.failure()
                                .map(cause -> "failed: " + cause.evidence())
                                .orElse("ended")));
                watch.runs().stream().filter(JobStatus::isStalled).forEach(_ -> said.add("stands still"));
            }
            return said;
        }

        private void hear(int node, int second) {
            boolean isSilent = kind == Kind.LOST_HEARTBEATS && node == 1 && second > stop && second < stop + 4 * MINUTE;
            boolean isDown = isSilent || (isStalledBy(2, second) && node == 1);
            boolean isLost = kind == Kind.LOST_HEARTBEATS && random.nextInt(4) == 0;
            NodeView last = shown.get(node);
            if (last != null && (isDown || isLost)) {
                shown.put(node, isDown ? Views.with(last, MemberState.DOWN, "it does not answer") : last);
                return;
            }
            boolean isStarting = kind == Kind.RESTARTED_CONSOLES && random.nextInt(60) == 0;
            if (isStarting) {
                encoders.remove(node);
            }
            NodeState state = isStarting ? NodeState.starting("0.02.1") : state(node, second);
            Publication sent = encoders.computeIfAbsent(node, _ -> new StateEncoder(Mode.SEALED))
                    .encode(state, START.plusSeconds(second).toEpochMilli(), second / STEP + 1);
            NodeView view = Views.node("ws" + node, 1);
            shown.put(node, Views.saying(view, received(view, sent, second)));
        }

        private NodeState received(NodeView node, Publication sent, int second) {
            Member member = new Member(
                    node.id(),
                    node.name(),
                    MemberState.ONLINE,
                    "",
                    Format.SEALED,
                    InetAddress.getLoopbackAddress(),
                    OptionalLong.empty(),
                    1,
                    START.getEpochSecond() + second,
                    0,
                    sent.inventory(),
                    sent.reading(),
                    Optional.empty());
            return switch (decoder.decode(member)) {
                case DecodedState.Accepted(NodeState state) -> state;
                case DecodedState.Rejected(String reason) -> throw new AssertionError(reason);
            };
        }

        private boolean isStalledBy(int cause, int second) {
            return kind == Kind.STALLED && number == cause && second >= stop;
        }

        private NodeState state(int node, int second) {
            List<Gpu> gpus = IntStream.range(0, GPUS)
                    .mapToObj(gpu -> gpu(node, gpu, second))
                    .toList();
            NodeState state = new NodeState(
                    "0.02.1",
                    false,
                    gpus,
                    null,
                    100_000,
                    100_000,
                    null,
                    random.nextInt(10, 200),
                    UPTIME + (long) second);
            String failure = kind == Kind.SWEEP ? "exit code 1" : OUT_OF_MEMORY;
            boolean isNews = kind.truth.startsWith("failed") && second >= stop && second < stop + 5 * MINUTE;
            List<Integer> failed = kind == Kind.SWEEP ? List.of(1) : List.of(0, 1, 2, 3, 4, 5, 6, 7);
            boolean isOfSlurm = kind == Kind.ENDED_BY_SLURM && second < stop;
            return state.withFailures(
                            isNews && node == 0
                                    ? List.of(new FailedProcess(
                                            failed,
                                            "anna",
                                            "train.py",
                                            UPTIME + (long) stop,
                                            LegacyText.readExit(failure)))
                                    : List.of())
                    .with(new ReservationReading(
                            isOfSlurm ? List.of(Reservation.ofSlurm(failed, "anna", null, "7")) : List.of(),
                            null,
                            List.of()));
        }

        private Gpu gpu(int node, int index, int second) {
            boolean isCulprit = node == 1 && index == 3;
            if (isCulprit && isStalledBy(1, second)) {
                return new Gpu(
                        GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                        GpuReading.UNKNOWN,
                        GpuCondition.ofFault(GpuCondition.LOST));
            }
            List<GpuProcess> processes = new ArrayList<>();
            if (isRunning(node, index, second) && !(isCulprit && isStalledBy(0, second))) {
                int workers = random.nextInt(4, 6);
                for (int worker = 0; worker < workers; worker++) {
                    long run = kind == Kind.SWEEP ? index : 77;
                    processes.add(process(1_000 + 10 * index + worker, "anna", "train.py", run));
                }
            }
            if (number == 1 && !kind.isStop()) {
                processes.add(process(5_000 + index, "ben", "notebook", index));
            }
            int[] load = load(isCulprit, second);
            return new Gpu(
                    GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                    new GpuReading(
                            Map.of(
                                    GpuMetric.UTILIZATION,
                                    load[0],
                                    GpuMetric.POWER,
                                    load[1],
                                    GpuMetric.MEMORY_UTILIZATION,
                                    load[2]),
                            null,
                            processes),
                    GpuCondition.WORKING);
        }

        private static GpuProcess process(long pid, String user, String program, long run) {
            return new GpuProcess(
                    pid,
                    GpuProcess.Type.COMPUTE,
                    9_000,
                    GpuProcess.Owner.ofProgram(user, program, UPTIME / 60L).withRun(run));
        }

        private boolean isRunning(int node, int index, int second) {
            return switch (kind) {
                case SWEEP -> node == 0 && index < 3 && !(index == 1 && second >= stop);
                case KILLED, OUT_OF_MEMORY, ENDED_BY_PERSON, ENDED_BY_SLURM -> second < stop;
                default -> true;
            };
        }

        /** Utilisation, power, and utilisation of the memory. */
        private int[] load(boolean isCulprit, int second) {
            int[] work = {random.nextInt(96, 101), random.nextInt(600, 680), random.nextInt(30, 60)};
            int[] waiting = {100, random.nextInt(150, 190), 0};
            int[] idle = {0, 90, 0};
            boolean isLater = second >= stop;
            return switch (kind) {
                case PAUSES -> second / MINUTE % 20 < 12 ? work : second / MINUTE % 40 < 20 ? idle : waiting;
                case EVALUATION ->
                    second / MINUTE % 30 < 10 ? work : isCulprit ? new int[] {random.nextInt(0, 80), 250, 10} : waiting;
                case OTHER_PHASE -> isLater ? new int[] {99, 300, random.nextInt(1, 60)} : work;
                case POLLING_SERVER -> isLater ? waiting : work;
                case STALLED -> isLater ? isCulprit && number == 3 ? idle : waiting : work;
                default -> isLater && !isRunning(0, 0, second) ? idle : work;
            };
        }
    }
}
