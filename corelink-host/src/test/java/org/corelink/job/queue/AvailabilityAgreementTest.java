package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Summary;
import org.corelink.cluster.fit.RoomSearch;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.host.terminal.RestartCheck;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.QueueOrder;
import org.corelink.job.local.JobNumbers;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Availability.State;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.JsonObject;
import org.corelink.ui.api.ClusterJson;
import org.corelink.ui.api.ClusterMetrics;
import org.corelink.ui.api.Snapshot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everything that calls a GPU free agrees with everything else, and with what really happens on random nodes. It is in this module because
 * {@code --may-restart} is.
 */
class AvailabilityAgreementTest {
    private static final int SEEDS = 300;
    private static final int TOTAL_MIB = 81_920;
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    /** What can be the case with a GPU. Any of it, in any combination, means that the GPU is not free. */
    private enum Fact {
        TRAINS,
        HIDDEN_MEMORY,
        HIDDEN_LOAD,
        JUST_USED,
        NO_FABRIC,
        MEMORY_UNREADABLE,
        SOURCE_DOUBTS,
        LOST,
        RESERVED,
        JOB,
        JOB_PAST_ITS_END,
        UNIDENTIFIED_JOB,
        /** Of all GPUs of a node, or of none. */
        MAINTENANCE
    }

    @TempDir
    Path directory;

    @Test
    void allAgreeWithTheFacts() throws IOException {
        Set<Reason> seen = EnumSet.noneOf(Reason.class);
        for (int seed = 0; seed < SEEDS; seed++) {
            Case node = new Case(seed, Files.createDirectory(directory.resolve("seed-" + seed)));
            node.checkPagesAndSearch();
            node.checkApiAndMetrics();
            node.checkCommands();
            node.checkOfflineNode();
            node.view
                    .state()
                    .gpus()
                    .forEach(gpu -> seen.addAll(node.view.availability(gpu).reasons()));
        }
        assertThat(seen).containsAll(EnumSet.complementOf(EnumSet.of(Reason.NODE_OFFLINE, Reason.UNSPECIFIED)));
    }

    /** A random node, whose state is made as a server makes it. */
    private static final class Case {
        private final String name;
        private final List<Set<Fact>> facts = new ArrayList<>();
        private final List<Reservation> jobs = new ArrayList<>();
        private final List<Integer> free;
        private final ReservationBook book;
        private final NodeQueue queue = new NodeQueue(QueueOrder.FAIR, "boot", new JobNumbers(), _ -> null);
        private final NodeView view;

        Case(int seed, Path data) {
            Random random = new Random(seed * 7_919L);
            List<Gpu> before = new ArrayList<>();
            List<Gpu> now = new ArrayList<>();
            int count = 1 + random.nextInt(4);
            for (int index = 0; index < count; index++) {
                Set<Fact> own = EnumSet.noneOf(Fact.class);
                Stream.of(Fact.values()).filter(_ -> random.nextInt(11) == 0).forEach(own::add);
                own.remove(Fact.MAINTENANCE);
                if (seed % 10 == 9) {
                    own.add(Fact.MAINTENANCE);
                }
                facts.add(own);
                now.add(gpu(index, own, random));
                before.add(now.getLast().with(GpuMetric.UTILIZATION, own.contains(Fact.JUST_USED) ? 95 : 0));
            }
            name = "seed " + seed + ": " + facts;
            free = indexes(Set::isEmpty);
            book = new ReservationBook(data, () -> new Moment(NOW, Duration.ofHours(1)), () -> jobs);
            book.useQueue(() -> queue.snapshot().leases(), () -> {});
            reserve(now);
            FreeGpu history = new FreeGpu();
            var _ = history.mark(before, 0);
            ReservationReading reservations = new ReservationReading(book.current(), null, List.of());
            List<Gpu> marked =
                    reservations.mark(history.mark(now, Duration.ofSeconds(30).toNanos()));
            NodeState state = new NodeState("1", false, marked, null, 0, 0, null, 0, 3_600L).with(reservations);
            view = view(with(Fact.MAINTENANCE).isEmpty() ? state : state.drained(), MemberState.ONLINE);
            book.onGpus(view.state().gpus(), Duration.ZERO);
        }

        private void reserve(List<Gpu> gpus) {
            book.onGpus(gpus, Duration.ZERO);
            with(Fact.RESERVED).forEach(gpu -> book.apply(new ReservationRequest(List.of(gpu), "ben", 60, ""), false));
            with(Fact.JOB).forEach(gpu -> jobs.add(job(gpu, NOW.plusSeconds(600))));
            with(Fact.JOB_PAST_ITS_END).forEach(gpu -> jobs.add(job(gpu, NOW.minusSeconds(10))));
            jobs.addAll(Reservation.unknown(with(Fact.UNIDENTIFIED_JOB), "a pod"));
            book.look();
        }

        private List<Integer> with(Fact fact) {
            return indexes(own -> own.contains(fact));
        }

        private List<Integer> indexes(Predicate<Set<Fact>> condition) {
            return IntStream.range(0, facts.size())
                    .filter(index -> condition.test(facts.get(index)))
                    .boxed()
                    .toList();
        }

        /** A small model gets a free GPU, or else shares one that is merely in use. */
        private List<Integer> withRoom() {
            Set<Fact> use = Set.of(Fact.TRAINS, Fact.HIDDEN_MEMORY, Fact.HIDDEN_LOAD, Fact.JUST_USED);
            return free.isEmpty() ? indexes(use::containsAll) : free;
        }

        void checkPagesAndSearch() {
            assertThat(rows(view, row -> row.is(State.FREE))).as(name).isEqualTo(free);
            assertThat(rows(view, row -> Column.USER.cell(row).text().equals("free")))
                    .as(name)
                    .isEqualTo(free);
            List<String> tiles = List.of(NodeColumn.tiles(view).split(" "));
            assertThat(rows(view, row -> tiles.get(index(row)).equals("free")))
                    .as(name)
                    .isEqualTo(free);
            assertThat(Summary.of(cluster(view))).as(name).containsEntry("free", Integer.toString(free.size()));
            assertThat(search(view, "free")).as(name).isEqualTo(free);
            assertThat(search(view, "fits-shared 7b q4"))
                    .as(name)
                    .hasSize(Math.min(1, withRoom().size()))
                    .isSubsetOf(withRoom());
            assertThat(search(view, "fits 7b q4"))
                    .as(name)
                    .hasSize(Math.min(1, free.size()))
                    .isSubsetOf(free);
            assertThat(search(view, "unknown")).as(name).containsAll(rows(view, row -> row.is(State.UNKNOWN)));
            assertThat(search(view, "busy")).as(name).isSubsetOf(rows(view, row -> row.is(State.BUSY)));
        }

        void checkApiAndMetrics() {
            List<JsonObject> gpus = json(view).list("gpus", JsonObject.class);
            assertThat(rows(
                            view,
                            row -> Boolean.TRUE.equals(
                                    gpus.get(index(row)).fields().get("free"))))
                    .as(name)
                    .isEqualTo(free);
            assertThat(rows(
                            view,
                            row -> gpus.get(index(row))
                                    .requiredText("availability")
                                    .equals("free")))
                    .as(name)
                    .isEqualTo(free);
            assertThat(metric(view, "corelink_gpu_free")).as(name).isEqualTo(free);
            assertThat(metric(view, "corelink_gpu_busy")).as(name).isEqualTo(rows(view, row -> row.is(State.BUSY)));
        }

        void checkCommands() {
            assertThat(RoomSearch.rooms(cluster(view), 1_000, true, null).stream()
                            .filter(room -> room.from() == null))
                    .as("--fits, " + name)
                    .hasSize(Math.min(1, withRoom().size()))
                    .allSatisfy(room -> assertThat(room.gpus()).isSubsetOf(withRoom()))
                    .allMatch(room -> room.isShared() == free.isEmpty());
            assertThat(run(free.size() + 1)).as("--run, " + name).isEmpty();
            if (!free.isEmpty()) {
                assertThat(run(free.size())).as("--run, " + name).isEqualTo(free);
            }
            Set<Fact> curable =
                    Set.of(Fact.LOST, Fact.MEMORY_UNREADABLE, Fact.SOURCE_DOUBTS, Fact.MAINTENANCE, Fact.NO_FABRIC);
            boolean mayRestart = facts.stream()
                    .allMatch(own ->
                            Set.of(Fact.MAINTENANCE).containsAll(own) || (isFaulty(own) && curable.containsAll(own)));
            // Without the memory usage, a faulty GPU can't show that it is in use.
            boolean isDecidable = indexes(Case::isFaulty).stream()
                    .noneMatch(gpu -> facts.get(gpu).containsAll(Set.of(Fact.MEMORY_UNREADABLE, Fact.HIDDEN_MEMORY)));
            if (isDecidable) {
                assertThat(new RestartCheck(json(view), List.of(), List.of())
                                .use()
                                .isEmpty())
                        .as("--may-restart, " + name)
                        .isEqualTo(mayRestart);
            }
        }

        private static boolean isFaulty(Set<Fact> own) {
            return own.contains(Fact.LOST) || own.contains(Fact.NO_FABRIC);
        }

        void checkOfflineNode() {
            for (MemberState state : EnumSet.complementOf(EnumSet.of(MemberState.ONLINE))) {
                NodeView offline = view(view.state(), state);
                assertThat(rows(offline, row -> row.is(State.UNKNOWN))).as(name).hasSameSizeAs(facts);
                assertThat(search(offline, "free")).as(name).isEmpty();
                assertThat(metric(offline, "corelink_gpu_free")).as(name).isEmpty();
                assertThat(RoomSearch.rooms(cluster(offline), 1_000, true, null))
                        .as(name)
                        .isEmpty();
            }
        }

        /** The GPUs that a job of a third user gets. */
        private List<Integer> run(int count) {
            RunningProcess process =
                    RunningProcess.find(ProcessHandle.current().pid()).orElseThrow();
            GpuChoice any = new GpuSearch(Query.ALL, "carla", () -> cluster(view));
            GpuRequest request = new GpuRequest(
                    QueueClient.command(process), "carla", "train.py", count, any, null, Duration.ofHours(1), null);
            Moment now = new Moment(NOW, Duration.ofHours(1));
            queue.on(book.sample(NOW, true), now);
            queue.on(
                    new QueueEvent.Submit(
                            0,
                            request,
                            JobLabels.of(JobLabels.Starter.RUN, "carla", "train.py", "", count),
                            new JobCommand("", "", ""),
                            null,
                            false,
                            null),
                    now);
            queue.snapshot()
                    .starting()
                    .forEach(number -> queue.on(new QueueEvent.Claim(number, "", process, null, false), now));
            book.look();
            return queue.snapshot().leases().stream()
                    .flatMap(lease -> lease.reservation().gpus().stream())
                    .toList();
        }
    }

    private static Reservation job(int gpu, Instant end) {
        return Reservation.ofSlurm(List.of(gpu), "ben", end, "12");
    }

    private static Gpu gpu(int index, Set<Fact> facts, Random random) {
        List<GpuProcess> processes = new ArrayList<>();
        if (random.nextBoolean()) {
            processes.add(process(GpuProcess.Type.GRAPHICS, random.nextBoolean() ? (Integer) 200 : null));
        }
        int usedMiB = random.nextInt(600) + (facts.contains(Fact.HIDDEN_MEMORY) ? 2_000 + random.nextInt(70_000) : 0);
        if (facts.contains(Fact.TRAINS)) {
            processes.add(process(GpuProcess.Type.COMPUTE, 2_000));
            usedMiB += 2_000;
        }
        // A desktop explains a light load.
        int lightest = processes.isEmpty() ? 5 : 30;
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.put(
                GpuMetric.UTILIZATION,
                facts.contains(Fact.HIDDEN_LOAD) ? lightest + random.nextInt(101 - lightest) : random.nextInt(5));
        values.put(GpuMetric.MEMORY_TOTAL, TOTAL_MIB);
        if (!facts.contains(Fact.MEMORY_UNREADABLE)) {
            values.put(GpuMetric.MEMORY_USED, usedMiB);
        }
        boolean isListed = random.nextInt(4) > 0 || facts.containsAll(Set.of(Fact.TRAINS, Fact.MEMORY_UNREADABLE));
        Gpu gpu = new Gpu(
                GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                new GpuReading(values, null, isListed ? processes : null),
                facts.contains(Fact.LOST) ? GpuCondition.ofFault(GpuCondition.LOST) : GpuCondition.WORKING);
        gpu = facts.contains(Fact.NO_FABRIC) ? CudaObstacle.FABRIC.addTo(gpu) : gpu;
        return facts.contains(Fact.SOURCE_DOUBTS) ? gpu.withFree(false) : gpu;
    }

    private static GpuProcess process(GpuProcess.Type type, @Nullable Integer memoryMiB) {
        return new GpuProcess(
                7,
                type,
                memoryMiB,
                GpuProcess.Owner.ofProgram("anna", type == GpuProcess.Type.GRAPHICS ? "Xorg" : "train.py", 1L));
    }

    private static NodeView view(NodeState state, MemberState membership) {
        return new NodeView(new NodeId("ws1"), "ws1", false, membership, "", true, false, "", 0, state);
    }

    private static ClusterView cluster(NodeView node) {
        return new ClusterView(1, List.of(node), Set.of());
    }

    private static int index(Row row) {
        return Objects.requireNonNull(row.gpu()).index();
    }

    private static List<Integer> rows(NodeView node, Predicate<Row> condition) {
        return Row.of(node)
                .filter(condition)
                .map(AvailabilityAgreementTest::index)
                .toList();
    }

    private static List<Integer> search(NodeView node, String text) {
        Query query = ((Query.QueryResult.Understood) Query.parse(text)).query();
        return rows(node, query.at(new SearchContext(0, "carla")));
    }

    private static Snapshot snapshot(NodeView node) {
        return new Snapshot(
                new Snapshot.Release("1", "boot"),
                cluster(node),
                EventLog.EMPTY,
                GossipCounters.ZERO,
                new GossipStatus(List.of(), 0, 0),
                new MissingNodes(List.of()),
                0,
                NOW);
    }

    private static JsonObject json(NodeView node) {
        return JsonObject.read(ClusterJson.cluster(snapshot(node)))
                .list("nodes", JsonObject.class)
                .getFirst();
    }

    /** The GPUs for which a gauge is 1. */
    private static List<Integer> metric(NodeView node, String name) {
        return ClusterMetrics.of(snapshot(node), false).stream()
                .filter(family -> family.getMetadata().getName().equals(name))
                .flatMap(family -> ((GaugeSnapshot) family).getDataPoints().stream())
                .filter(point -> point.getValue() == 1)
                .map(point -> Integer.valueOf(point.getLabels().get("gpu")))
                .toList();
    }
}
