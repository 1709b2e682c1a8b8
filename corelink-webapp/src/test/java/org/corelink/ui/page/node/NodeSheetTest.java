package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.simulation.SimulatedNode;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.ui.api.Snapshots;
import org.corelink.ui.page.node.Fact.FactGroup;
import org.junit.jupiter.api.Test;

class NodeSheetTest {
    /** The node that tells all that a node can. */
    private final NodeSheet full = sheet(Snapshots.self());

    private static NodeSheet sheet(NodeView node) {
        return NodeSheet.of(node, List.of("eth0 (10.0.0.7)"), "received by 2 of 2", 1_500);
    }

    private static Stream<Fact> facts(NodeSheet sheet) {
        return Stream.concat(
                sheet.groups().stream().flatMap(group -> group.facts().stream()),
                sheet.gpus().stream().flatMap(NodeSheetTest::facts));
    }

    private static Stream<Fact> facts(GpuSheet gpu) {
        return Stream.of(gpu.meters(), gpu.readings(), gpu.more(), gpu.inventory(), gpu.counters())
                .flatMap(List::stream);
    }

    private static Cell cell(Stream<Fact> facts, String key) {
        return facts.filter(fact -> fact.key().equals(key))
                .findFirst()
                .orElseThrow()
                .cell();
    }

    private String text(String key) {
        return cell(full.groups().stream().flatMap(group -> group.facts().stream()), key)
                .text();
    }

    private String gpuText(String key) {
        return cell(facts(full.gpus().getFirst()), key).text();
    }

    @Test
    void throughputIsShownInBothDirections() {
        NodeState state = Snapshots.self().state();
        NodeSheet sheet = sheet(Views.saying(
                Snapshots.self(),
                state.with(state.host()
                        .system()
                        .with(Map.of(NodeMetric.INFINIBAND_RECEIVED, 12_500_000.0, NodeMetric.DISK_READ, 120_000.0)))));
        assertThat(cell(facts(sheet), "infiniband").text()).isEqualTo("12.5 GB/s in, 0.0 MB/s out");
        assertThat(cell(facts(sheet), "diskIo").text()).isEqualTo("120 MB/s read, 0.0 MB/s write");
    }

    @Test
    void everyValueAndGroupHasItsLabel() {
        ResourceBundle messages = ResourceBundle.getBundle("org.corelink.ui.page.messages", Locale.ROOT);
        ResourceBundle nodeText = ResourceBundle.getBundle("org.corelink.ui.page.node", Locale.ROOT);
        assertThat(facts(full))
                .isNotEmpty()
                .allMatch(fact -> (fact.metric() ? messages : nodeText).containsKey(fact.label()));
        assertThat(full.groups()).extracting(FactGroup::label).allMatch(nodeText::containsKey);
    }

    @Test
    void nodeThatTellsEverythingHasNothingUnknown() {
        NodeSheet working = new NodeSheet(full.groups(), List.of(full.gpus().getFirst()));
        assertThat(facts(working).filter(Fact::unknown)).isEmpty();
    }

    @Test
    void simulatedNodeShowsEverything() {
        // What its cards do not have is all that is missing: retired pages are of old cards, an XID is of a fault.
        for (int number = 1; number <= 9; number++) {
            NodeView node =
                    Views.saying(Views.node("sim"), SimulatedNode.of(1, number).state("0.02.0", 1.5));
            NodeSheet sheet = sheet(node);
            assertThat(sheet.groups().stream().flatMap(group -> group.facts().stream()))
                    .filteredOn(
                            fact -> fact.unknown() && !Set.of("driver", "cuda").contains(fact.key()))
                    .isEmpty();
            assertThat(sheet.gpus().stream()
                            .filter(gpu -> gpu.condition().equals("working"))
                            .flatMap(NodeSheetTest::facts))
                    .filteredOn(Fact::unknown)
                    .extracting(Fact::key)
                    .isSubsetOf(
                            "fan",
                            "serial",
                            "mig",
                            "errors",
                            "errorsEver",
                            "pages",
                            "rows",
                            "xid",
                            "xids",
                            "advice",
                            "unlisted");
        }
    }

    @Test
    void unknownValuesAreNotZero() {
        NodeSheet sheet = sheet(
                Views.with(Views.node("3fa2"), List.of(new Gpu(0, "any", PcieLink.UNKNOWN, GpuReading.UNKNOWN)), null));
        assertThat(facts(sheet.gpus().getFirst()))
                .extracting(fact -> fact.cell().text())
                .containsOnly("n/a");
        assertThat(facts(sheet).filter(fact -> fact.key().startsWith("process-")))
                .isNotEmpty()
                .allMatch(Fact::unknown);
        assertThat(cell(facts(sheet), "gpuLastError").text()).isEqualTo("n/a");
        assertThat(cell(facts(sheet), "age.gpus").text()).isEqualTo("n/a");
        assertThat(sheet.gpus().getFirst().processesKnown()).isFalse();
    }

    @Test
    void sourceOfTheGpusIsToldWithItsReasonAndLastError() {
        assertThat(text("gpuSource")).isEqualTo("NVML");
        assertThat(text("gpuReason")).isEqualTo("libnvidia-ml.so.1 is loaded");
        assertThat(text("gpuLastError")).isEqualTo("the driver hung");
        assertThat(text("gpuProblem")).isEqualTo("GPU is lost");
        assertThat(text("driver")).isEqualTo("550.54");
    }

    @Test
    void agesGrowWithTheSilenceOfTheNode() {
        // Half a second old when published, one and a half ago.
        assertThat(text("age.gpus")).isEqualTo("2.0 s");
        assertThat(agesAfter(59_500)).containsOnly("60 s");
        assertThat(agesAfter(600_000)).containsOnly("10 min");
    }

    private static List<String> agesAfter(long silentMillis) {
        return NodeSheet.of(Snapshots.self(), List.of(), "", silentMillis).groups().getLast().facts().stream()
                .filter(fact -> fact.key().startsWith("age."))
                .map(fact -> fact.cell().text())
                .toList();
    }

    @Test
    void ownCostOfCoreLinkIsTold() {
        assertThat(Map.of(
                        "cpu", text("process-cpu"),
                        "memory", text("process-memory"),
                        "heap", text("process-heap"),
                        "threads", text("process-threads"),
                        "descriptors", text("process-files"),
                        "disk", text("disk-own")))
                .isEqualTo(Map.of(
                        "cpu", "0.4%",
                        "memory", "148 MiB",
                        "heap", "42 MiB",
                        "threads", "42",
                        "descriptors", "42",
                        "disk", "0.1 MiB"));
    }

    @Test
    void slowLinksAreSaidToBeSlow() {
        Fact nic = full.groups().stream()
                .flatMap(group -> group.facts().stream())
                .filter(fact -> fact.key().equals("nic"))
                .findFirst()
                .orElseThrow();
        assertThat(nic.subject()).isEqualTo("eth0");
        assertThat(nic.cell().text()).isEqualTo("1 / 10 Gbit/s, full duplex");
        assertThat(nic.cell().hint()).isEqualTo("below its maximum speed");
    }

    @Test
    void inventoryOfGpuIsTold() {
        assertThat(gpuText("uuid")).isEqualTo("GPU-8f9a");
        assertThat(gpuText("powerLimits")).isEqualTo("200 W to 700 W (default 700 W)");
        assertThat(gpuText("nvLinks")).isEqualTo("1 of 1 up");
        assertThat(gpuText("computeMode")).isEqualTo("exclusive process");
        assertThat(gpuText("mig")).isEqualTo("enabled, 1 instance");
        assertThat(gpuText("migPart")).isEqualTo("GPU instance 1, compute instance 0, 16 SMs, 0.1 / 10 GB");
        assertThat(gpuText("throttle")).isEqualTo("power limit");
        assertThat(gpuText("pState")).isEqualTo("P2");
        assertThat(gpuText("errors")).isEqualTo("42 corrected, 42 uncorrected");
    }

    @Test
    void lostGpuIsThereByNameWithItsReason() {
        GpuSheet lost = full.gpus().get(1);
        assertThat(lost.model()).isEqualTo("RTX A6000");
        assertThat(lost.condition()).isEqualTo("lost");
        assertThat(lost.reason()).isEqualTo(GpuCondition.LOST);
    }

    @Test
    void processesAreToldWithTheirOwners() {
        assertThat(full.gpus().getFirst().processes())
                .containsExactly(new ProcessLine(
                        "4711",
                        "compute and graphics",
                        true,
                        "2.0 GB",
                        "anna",
                        3_784L,
                        "train.py",
                        "python train.py --key=secret",
                        "0123456789ab",
                        null,
                        null));
    }

    @Test
    void usersAreNamedWithTheirPrograms() {
        assertThat(full.gpus().getFirst().users()).isEqualTo("anna: train.py");
        List<ProcessLine> lines = Stream.of("anna|train.py", "anna|vllm", "anna|vllm", "ben|java", "n/a|n/a")
                .map(line -> line.split("\\|", -1))
                .map(parts -> new ProcessLine(
                        "1", "compute", true, "n/a", parts[0], null, parts[1], "n/a", "n/a", null, null))
                .toList();
        assertThat(ProcessLine.users(lines)).isEqualTo("anna: train.py, vllm; ben: java; n/a");
        assertThat(ProcessLine.users(List.of())).isEqualTo("no processes");
    }

    @Test
    void closedGroupShowsItsMainValues() {
        assertThat(full.groups().get(1).brief())
                .extracting(fact -> fact.cell().text())
                .containsExactly("1 / 10 Gbit/s, full duplex", "received by 2 of 2");
    }

    @Test
    void bottleneckOfPcieIsNamedAndAnIdleLinkIsCalledNormal() {
        PcieLink card = new PcieLink(4, 16);
        PcieLink slot = new PcieLink(3, 8);
        Cell slow = PcieCells.best(new PcieLinks(card, card, slot, slot));
        assertThat(slow.text()).isEqualTo("3.0 x 8 (GPU supports 4.0 x 16)");
        assertThat(slow.hint()).isEqualTo("limited by the slot");
        assertThat(PcieCells.best(new PcieLinks(card, card, card, slot)).hint())
                .isEqualTo("limited by an upstream PCIe link");
        assertThat(PcieCells.best(new PcieLinks(card, card, card, card))).isEqualTo(Cell.of("4.0 x 16"));
        assertThat(PcieCells.now(new PcieLinks(new PcieLink(1, 16), card, card, card))
                        .hint())
                .contains("normal");
        assertThat(PcieCells.now(new PcieLinks(card, card, card, card)).hint()).isEmpty();
        assertThat(PcieCells.link(new PcieLink(4, 0)).text()).isEqualTo("Gen 4");
        assertThat(PcieCells.link(new PcieLink(0, 8)).text()).isEqualTo("8 lanes");
    }

    @Test
    void temperatureIsMeasuredByWhereTheCardSlowsDown() {
        GpuReading reading =
                new GpuReading(Map.of(GpuMetric.TEMPERATURE, 45, GpuMetric.SLOWDOWN_TEMPERATURE, 90), null, null);
        Gpu gpu = new Gpu(GpuInventory.of(0, "any", PcieLink.UNKNOWN), reading, GpuCondition.WORKING);
        assertThat(cell(facts(GpuSheet.of(gpu, NodeState.starting(""), List.of())), "temp"))
                .isEqualTo(new Cell("45 °C", 50, "throttles at 90 °C"));
    }

    @Test
    void memoryIsToldToTheMibToo() {
        GpuReading reading =
                new GpuReading(Map.of(GpuMetric.MEMORY_USED, 101_337, GpuMetric.MEMORY_TOTAL, 143_771), null, null);
        Gpu gpu = new Gpu(GpuInventory.of(0, "any", PcieLink.UNKNOWN), reading, GpuCondition.WORKING);
        assertThat(cell(facts(GpuSheet.of(gpu, NodeState.starting(""), List.of())), "mem")
                        .text())
                .isEqualTo("99 / 140 GB");
        assertThat(cell(facts(GpuSheet.of(gpu, NodeState.starting(""), List.of())), "memExact")
                        .text())
                .isEqualTo("101337 / 143771 MiB");
    }
}
