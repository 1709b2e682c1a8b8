package org.corelink.cluster.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RoomSearchTest {
    private static final int GIB = 1_024;
    private static final Instant END = Instant.parse("2026-12-24T18:00:00Z");

    private static Gpu gpu(int totalGib, int usedGib) {
        List<GpuProcess> processes = usedGib == 0
                ? List.of()
                : List.of(new GpuProcess(7, GpuProcess.Type.COMPUTE, usedGib * GIB, GpuProcess.Owner.UNKNOWN));
        Map<GpuMetric, Integer> values = Map.of(
                GpuMetric.UTILIZATION, 0, GpuMetric.MEMORY_USED, usedGib * GIB, GpuMetric.MEMORY_TOTAL, totalGib * GIB);
        return new Gpu(
                GpuInventory.of(0, "RTX", PcieLink.UNKNOWN),
                new GpuReading(values, null, processes),
                GpuCondition.WORKING);
    }

    private static Gpu with(Gpu gpu, MigPartition mig, ComputeMode mode) {
        GpuInventory plain = gpu.inventory();
        GpuInventory inventory =
                new GpuInventory(0, "H100", plain.identity(), null, plain.powerLimits(), plain.pcie(), mig, mode, null);
        return new Gpu(inventory, gpu.reading(), gpu.condition());
    }

    private static NodeView node(String name, Gpu... gpus) {
        List<Gpu> numbered = IntStream.range(0, gpus.length)
                .mapToObj(i -> gpus[i].withIndex(i))
                .toList();
        return Views.with(Views.named(name, Views.node(name, 0)), numbered, null);
    }

    private static NodeView reserved(NodeView node) {
        Reservation reservation = new Reservation(List.of(0), "anna", END, "", null, false);
        return Views.saying(node, node.state().with(new ReservationReading(List.of(reservation), null, List.of())));
    }

    private static RoomReport report(int gib, NodeView... nodes) {
        RoomReport report = RoomReport.of(Views.view(1, nodes), (long) gib * GIB, true, null);
        assertThat(RoomReport.read(JsonObject.read(report.toJson()))).isEqualTo(report);
        return report;
    }

    @Test
    void sharedGpusComeLastAndOnlyOnRequest() {
        NodeView[] nodes = {
            node("busy", gpu(80, 4)), reserved(node("later", gpu(80, 0), gpu(80, 4))), node("free", gpu(80, 0))
        };
        assertThat(report(40, nodes).rooms())
                .map(room -> room.host() + room.gpus())
                .containsExactly("free[0]", "later[0]", "busy[0]", "later[1]");
        assertThat(RoomReport.of(Views.view(1, nodes), 40L * GIB, false, null).rooms())
                .map(room -> room.host() + room.gpus())
                .containsExactly("free[0]", "later[0]");
        assertThat(RoomReport.of(Views.view(1, nodes[0]), 40L * GIB, false, null)
                        .reasons())
                .singleElement()
                .asString()
                .contains("none of it is available");
    }

    @Test
    void ownReservedGpusComeFirst() {
        ClusterView view = Views.view(1, node("free", gpu(80, 0)), reserved(node("own", gpu(48, 0), gpu(80, 0))));
        assertThat(RoomReport.of(view, 40L * GIB, true, "anna").rooms())
                .map(room -> room.place() + " " + room.notes())
                .containsExactly("own GPU 0 uses your reservation", "free GPU 0 ");
        assertThat(RoomReport.of(view, 40L * GIB, true, "ben").rooms())
                .map(ModelRoom::place)
                .containsExactly("free GPU 0", "own GPU 1");
        assertThat(RoomReport.of(view, 100L * GIB, true, "anna").rooms())
                .singleElement()
                .matches(room -> room.from() == null && room.isOwn());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gpt-oss:120b     | 128k | FITS    | It fits now on ws1 GPU 0.
        llama3.3:70b     | 128k | NO      | It doesn't fit on any node
        unheard-of:70b   | 128k | MAY_FIT | It may fit now on ws1 GPU 0. CoreLink doesn't know its layers, so it needs from 41 GB to 199 GB.
        unheard-of:70b   | 32k  | MAY_FIT | It may fit now on ws1 GPU 0.
        unheard-of:8b    | 8k   | FITS    | It fits now on ws1 GPU 0. CoreLink doesn't know its layers
        unheard-of:400b  | 8k   | NO      | It doesn't fit on any node
        Llama-3.3-70B    | 8k   | MAY_FIT | It may fit, depending on which version
        """)
    void noRestsOnNoGuess(String name, String context, FitAnswer.Verdict verdict, String headline)
            throws InterruptedException {
        ClusterView view = Views.view(1, node("ws1", gpu(80, 0)));
        List<ModelSize> sizes = ModelName.estimate(name).stream()
                .map(size -> size.with(ContextLength.parse(context).orElseThrow()))
                .toList();
        FitAnswer answer = FitAnswer.of(sizes, mib -> RoomReport.of(view, mib, true, null));
        assertThat(answer.verdict()).isEqualTo(verdict);
        assertThat(answer.headline()).startsWith(headline);
    }

    @Test
    void headlineNamesTheFirstRowAndThePlaceForTheLargestGuess() throws InterruptedException {
        ClusterView view = Views.view(1, node("ws1", gpu(48, 0)), node("ws2", gpu(80, 0)));
        FitAnswer answer = FitAnswer.of(ModelName.estimate("70b-q4"), mib -> RoomReport.of(view, mib, true, null));
        assertThat(answer.report().rooms().getFirst().place()).isEqualTo("ws1 GPU 0");
        assertThat(answer.headline())
                .startsWith("It probably fits now on ws1 GPU 0.")
                .endsWith("At the upper end, it fits now on ws2 GPU 0.");
    }

    private static ModelRoom room(int gib, NodeView node) {
        assertThat(report(gib, node).reasons()).isEmpty();
        return report(gib, node).rooms().getFirst();
    }

    private static String reason(int gib, NodeView node) {
        assertThat(report(gib, node).rooms()).isEmpty();
        return String.join(" ", report(gib, node).reasons());
    }

    @Test
    void aModelIsSplitOverAnyNumberOfUnequalGpus() {
        NodeView three = node("ws", gpu(24, 0), gpu(24, 0), gpu(24, 0));
        assertThat(room(50, three).gpus()).containsExactly(0, 1, 2);
        assertThat(room(50, three).isUneven()).isTrue();
        assertThat(room(40, three).isUneven()).isFalse();
        assertThat(room(50, node("ws", gpu(12, 0), gpu(48, 0))).isUneven()).isTrue();
    }

    @Test
    void gpusOfDifferentVendorsDoNotAddUp() {
        assertThat(reason(30, node("ws", gpu(24, 0), gpu(24, 0).withModel("AMD Radeon RX 7900 XTX"))))
                .startsWith("No node is large enough. The largest, ws, has 24.0 GB");
    }

    @Test
    void aPartlyUsedGpuOffersTheRestAfterFreeOnes() {
        NodeView used = node("a", gpu(24, 1));
        assertThat(report(6, used, reserved(node("b", gpu(24, 0))), node("c", gpu(24, 0)))
                        .rooms())
                .extracting(room -> room.host() + " " + room.notes())
                .containsExactly("c ", "b ", "a shared with running processes");
        assertThat(room(6, node("ws", gpu(80, 1), gpu(24, 0))).gpus()).containsExactly(1);
        assertThat(reason(6, node("ws", gpu(24, 20))))
                .isEqualTo("ws has 24.0 GB of GPU memory, but only 4.0 GB is available. GPU 0: in use.");
    }

    @Test
    void computeModesAreRespected() {
        Gpu exclusive = with(gpu(24, 1), MigPartition.UNKNOWN, ComputeMode.EXCLUSIVE_PROCESS);
        assertThat(reason(6, node("ws", exclusive))).contains("none of it", "exclusive compute mode");
        assertThat(reason(6, node("ws", with(gpu(24, 0), MigPartition.UNKNOWN, ComputeMode.PROHIBITED))))
                .contains("prohibited");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PROCESS", "DESKTOP", "UNLISTED_LOAD", "UNLISTED_MEMORY", "RECENT_USE", "UNSPECIFIED"})
    void everyOtherReasonRulesAGpuOutAndIsNamed(Reason reason) {
        assertThat(reason(6, node("ws", gpu(24, 1).with(Availability.of(reason, Reason.PROCESS)))))
                .endsWith("GPU 0: " + reason.describe() + ".");
    }

    /** The payload has only one bit for a GPU that is merely in use. */
    @Test
    void aPartlyUsedGpuOfAnotherNodeIsOfferedToo() {
        assertThat(room(6, node("ws", gpu(24, 1).withoutProcesses().withFree(false)))
                        .isShared())
                .isTrue();
    }

    @Test
    void unifiedMemoryThatTheCpuUsesIsNeverAvailable() {
        NodeView spark = node("spark", gpu(120, 0).with(GpuMetric.HOST_MEMORY_USED, 90 * GIB));
        assertThat(room(20, spark).gpus()).containsExactly(0);
        assertThat(reason(72, spark)).contains("only 30.0 GB is available", "shared with the CPU");
        assertThat(report(72, reserved(spark)).rooms()).isEmpty();
        assertThat(room(72, reserved(node("spark", gpu(120, 80).with(GpuMetric.HOST_MEMORY_USED, 90 * GIB))))
                        .from())
                .isEqualTo(END);
    }

    @Test
    void aProcessGetsOnlyOneMigInstance() {
        MigPartition mig = new MigPartition(
                true,
                List.of(
                        new MigPartition.Instance(0, 1, 0, 14, 0, 10 * GIB),
                        new MigPartition.Instance(1, 2, 0, 28, 0, 20 * GIB),
                        new MigPartition.Instance(2, 3, 0, 42, null, 40 * GIB)));
        Gpu split = with(gpu(80, 0), mig, ComputeMode.DEFAULT);
        assertThat(room(15, node("ws", split)).notes()).isEqualTo("MIG instance 1");
        assertThat(reason(25, node("ws", split, split)))
                .contains("only 20.0 GB", "GPUs 0, 1: split into MIG instances");
    }

    @Test
    void nodesThatAreOfflineOrUnreadableAreNamed() {
        assertThat(reason(6, Views.with(node("ws", gpu(24, 0)), MemberState.DOWN, "")))
                .isEqualTo("ws is large enough, but it is offline.");
        assertThat(reason(6, node("ws", gpu(24, 0).withoutReading()))).contains("unknown size", "can't be read");
        assertThat(reason(6, node("ws"))).isEqualTo("No node reports any GPU memory.");
    }
}
