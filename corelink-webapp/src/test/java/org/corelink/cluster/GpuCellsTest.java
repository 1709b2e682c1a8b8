package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.junit.jupiter.api.Test;

class GpuCellsTest {
    private static final PcieLink IDLE = new PcieLink(1, 16);
    private static final PcieLink BEST = new PcieLink(4, 16);
    private static final PcieLink NARROW = new PcieLink(4, 4);

    private static Gpu on(PcieLinks links) {
        return new Gpu(0, "H100", PcieLink.UNKNOWN, GpuReading.UNKNOWN).withPcie(links);
    }

    private static Gpu reading(GpuReading reading) {
        return new Gpu(on(PcieLinks.UNKNOWN).inventory(), reading, GpuCondition.WORKING);
    }

    @Test
    void linkIsShownNowAndAtBest() {
        assertThat(GpuCells.pcie(on(new PcieLinks(IDLE, BEST, BEST, BEST)))).isEqualTo(Cell.of("1.0 x 16 / 4.0 x 16"));
        assertThat(GpuCells.pcie(on(new PcieLinks(PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN, BEST))))
                .isEqualTo(Cell.of("4.0 x 16"));
        assertThat(GpuCells.pcie(on(new PcieLinks(IDLE, PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN))))
                .isEqualTo(Cell.of("currently 1.0 x 16"));
        assertThat(GpuCells.pcie(on(PcieLinks.UNKNOWN))).isEqualTo(Cell.UNKNOWN);
    }

    @Test
    void slotThatHoldsTheCardBackIsNamed() {
        Gpu gpu = on(new PcieLinks(NARROW, BEST, NARROW, NARROW));
        assertThat(GpuCells.pcie(gpu))
                .isEqualTo(Cell.of("4.0 x 4 / 4.0 x 4 – bottleneck")
                        .withHint("The GPU supports 4.0 x 16, but its slot or a bridge is slower"));
        assertThat(GpuCells.pcieWords(gpu)).containsExactly("gen4", "x4", "bottleneck");
    }

    @Test
    void eachGenerationIsAsGoodAsTwiceTheLanes() {
        assertThat(GpuCells.pcieRank(on(new PcieLinks(IDLE, BEST, BEST, new PcieLink(4, 8)))))
                .isEqualTo(GpuCells.pcieRank(on(new PcieLinks(IDLE, BEST, BEST, new PcieLink(3, 16)))));
        assertThat(GpuCells.pcieRank(on(PcieLinks.UNKNOWN))).isNull();
    }

    @Test
    void throttleReasonIsExportedByItsReleasedNameAndFoundByBoth() {
        Gpu gpu = reading(new GpuReading(Map.of(), Set.of(ThrottleReason.SOFTWARE_THERMAL), null));
        Row row = new Row(Views.node("a"), gpu);
        Meaning.Words meaning = (Meaning.Words) Column.THROTTLE.meaning();
        assertThat(Column.THROTTLE.cell(row).text()).isEqualTo("thermal slowdown");
        assertThat(meaning.words().apply(row)).containsExactly("heat");
        assertThat(meaning.searchable(row)).containsExactly("heat", "thermal slowdown");
    }

    @Test
    void throttlingIsToldInWordsAndNoneIsNotUnknown() {
        assertThat(GpuCells.throttle(
                        reading(new GpuReading(Map.of(), Set.of(ThrottleReason.POWER_CAP, ThrottleReason.IDLE), null))))
                .isEqualTo(Cell.of("idle, power limit"));
        assertThat(GpuCells.throttle(reading(new GpuReading(Map.of(), Set.of(), null))))
                .isEqualTo(Cell.of("none"));
        assertThat(GpuCells.throttle(reading(GpuReading.UNKNOWN))).isEqualTo(Cell.UNKNOWN);
    }

    /** The driver lists Wayland's compositor as computing and drawing. */
    @Test
    void desktopIsNoUserOfTheGpu() {
        assertThat(usersOf("gnome-shell")).isEmpty();
        assertThat(usersOf("sim.py")).as("a simulator").containsExactly("anna");
    }

    private static List<String> usersOf(String program) {
        GpuProcess process = new GpuProcess(
                7, GpuProcess.Type.COMPUTE_AND_GRAPHICS, 400, GpuProcess.Owner.ofProgram("anna", program, 5L));
        GpuReading reading = new GpuReading(Map.of(GpuMetric.MEMORY_TOTAL, 24_564), null, List.of(process));
        return Row.of(Views.with(Views.node("a"), List.of(reading(reading)), null))
                .findFirst()
                .orElseThrow()
                .users();
    }

    private static Row idleRow(List<GpuProcess> processes, Reservation... reservations) {
        Gpu gpu = reading(
                new GpuReading(Map.of(GpuMetric.MEMORY_USED, 0, GpuMetric.MEMORY_TOTAL, 24_000), null, processes));
        NodeView node = Views.with(Views.node("a"), List.of(gpu), null);
        return new Row(
                Views.saying(node, node.state().with(new ReservationReading(List.of(reservations), null, List.of()))),
                gpu);
    }

    private static Reservation pod(String name) {
        return new Reservation(List.of(0), name, null, "pod", null, true);
    }

    @Test
    void podsThatShareAGpuAreAllNamed() {
        GpuProcess process = new GpuProcess(
                7, GpuProcess.Type.COMPUTE, 512, GpuProcess.Owner.ofProgram("training/a", "train.py", 1L));
        Row row = idleRow(List.of(process), pod("jhub/ben"), pod("training/a"));
        assertThat(GpuCells.users(row).text()).isEqualTo("training/a ⚑ jhub/ben");
        assertThat(GpuCells.reserved(row).text()).isEqualTo("jhub/ben; training/a");
        assertThat(row.holders()).containsExactly("jhub/ben", "training/a");
    }

    @Test
    void guessedUserIsMarked() {
        GpuProcess.Owner guess = new GpuProcess.Owner("anna", "train.py", null, null, 1L, null, Evidence.MOUNTED, null);
        GpuProcess guessed = new GpuProcess(7, GpuProcess.Type.COMPUTE, 512, guess);
        GpuProcess proven =
                new GpuProcess(8, GpuProcess.Type.COMPUTE, 512, GpuProcess.Owner.ofProgram("anna", "train.py", 1L));
        assertThat(GpuCells.users(idleRow(List.of(guessed))).text()).isEqualTo("anna (guess)");
        assertThat(GpuCells.users(idleRow(List.of(guessed, proven))).text()).isEqualTo("anna");
    }

    @Test
    void gpuOfAnUnidentifiedJobIsUnknownAndNotReserved() {
        Row row = idleRow(
                List.of(), Reservation.unknown(List.of(0), "perhaps job 12").getFirst());
        assertThat(GpuCells.users(row)).isEqualTo(Cell.of("unknown").withHint("perhaps job 12"));
        assertThat(NodeColumn.tiles(row.node())).isEqualTo("?");
    }

    @Test
    void memoryOfTheHostIsMarkedAsShared() {
        GpuReading idle =
                new GpuReading(Map.of(GpuMetric.MEMORY_TOTAL, 122_549, GpuMetric.HOST_MEMORY_USED, 40_960), null, null);
        Gpu busy = reading(idle).with(GpuMetric.MEMORY_USED, 20_480);
        assertThat(Quantity.memory(idle).text()).isEqualTo("120 GB shared");
        assertThat(Quantity.memory(busy.reading()).text()).isEqualTo("20 / 120 GB shared");
        assertThat(busy.reading().memoryFreeMiB())
                .as("what the CPU uses is not free")
                .isEqualTo(122_549 - 40_960);
    }

    @Test
    void errorsProcessesAndStatesAreUnknownUntilTheyAreTold() {
        GpuReading complete = new GpuReading(
                Map.of(
                        GpuMetric.UNCORRECTED_ERRORS, 0,
                        GpuMetric.CORRECTED_ERRORS, 3,
                        GpuMetric.PERFORMANCE_STATE, 2),
                null,
                List.of(new GpuProcess(
                        7, GpuProcess.Type.COMPUTE, null, new GpuProcess.Owner("anna", "python", null))));
        assertThat(GpuCells.errors(reading(complete))).isEqualTo(Cell.of("0").withHint("3 corrected"));
        assertThat(GpuCells.processes(reading(complete))).isEqualTo(Cell.of("1").withHint("anna"));
        assertThat(GpuCells.performanceState(reading(complete))).isEqualTo(Cell.of("P2"));
        assertThat(List.of(
                        GpuCells.errors(reading(GpuReading.UNKNOWN)),
                        GpuCells.processes(reading(GpuReading.UNKNOWN)),
                        GpuCells.performanceState(reading(GpuReading.UNKNOWN)),
                        GpuCells.clocks(GpuReading.UNKNOWN)))
                .containsOnly(Cell.UNKNOWN);
    }

    @Test
    void aProcessThatHasEndedButHoldsMemoryIsNamed() {
        assertThat(GpuCells.users(row(GpuProcess.Owner.ENDED))).isEqualTo(Cell.of("exited, memory not freed"));
        assertThat(GpuCells.users(row(GpuProcess.Owner.UNKNOWN))).isEqualTo(Cell.of("in use"));
        assertThat(GpuCells.users(row(GpuProcess.Owner.ENDED, GpuProcess.Owner.ofProgram("anna", "vllm", 1L))))
                .isEqualTo(Cell.of("anna"));
    }

    @Test
    void theOldestProcessTellsForHowLongAGpuIsInUse() {
        GpuProcess.Owner old = GpuProcess.Owner.ofProgram("anna", "vllm", 60L);
        GpuProcess.Owner young = GpuProcess.Owner.ofProgram("ben", "vllm", 90L);
        long hours = 2;
        assertThat(row(old, young).runningSeconds()).isEqualTo(hours * 3_600);
        assertThat(GpuCells.since(row(old, young))).isEqualTo(Cell.of("2 h 0 min"));
        assertThat(GpuCells.since(row(GpuProcess.Owner.UNKNOWN))).isEqualTo(Cell.UNKNOWN);
        assertThat(GpuCells.since(row())).isEqualTo(Cell.NONE);
    }

    /** A row whose node has been running for three hours. */
    private static Row row(GpuProcess.Owner... owners) {
        List<GpuProcess> processes = Stream.of(owners)
                .map(owner -> new GpuProcess(7, GpuProcess.Type.COMPUTE, null, owner))
                .toList();
        Gpu gpu = reading(new GpuReading(Map.of(), null, processes));
        NodeState state = new NodeState("", false, List.of(gpu), null, 0, 0, null, 0, 3 * 3_600L);
        return new Row(
                new NodeView(new NodeId("a"), "gpu-01", false, MemberState.ONLINE, "", true, false, "", 0, state), gpu);
    }
}
