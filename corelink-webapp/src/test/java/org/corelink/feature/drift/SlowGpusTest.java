package org.corelink.feature.drift;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.node.Detail;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.junit.jupiter.api.Test;

class SlowGpusTest {
    private static final PcieLink BEST = new PcieLink(5, 16);
    private static final Gpu FAST = gpu(2_398).withIndex(1);
    private static final Gpu STUCK = gpu(702);
    private static final Detail LOW_CLOCK = new Detail.SlowClock(702, 2_398);

    private SlowGpus slow = new SlowGpus();

    private static Gpu gpu(int mhz, ThrottleReason... reasons) {
        Map<GpuMetric, Integer> values = Map.of(
                GpuMetric.UTILIZATION, 96,
                GpuMetric.SM_CLOCK, mhz,
                GpuMetric.POWER, 150,
                GpuMetric.POWER_LIMIT, 600,
                GpuMetric.MEMORY_USED, 1_024,
                GpuMetric.MEMORY_TOTAL, 32_000);
        GpuProcess job =
                new GpuProcess(7, GpuProcess.Type.COMPUTE, 1_024, GpuProcess.Owner.ofProgram("anna", "train.py", 1L));
        return new Gpu(
                        GpuInventory.of(0, "RTX 5090", BEST),
                        new GpuReading(values, Set.of(reasons), List.of(job)),
                        GpuCondition.WORKING)
                .withPcie(new PcieLinks(BEST, BEST, BEST, BEST));
    }

    private static Gpu linked(PcieLink now, PcieLink slot) {
        return gpu(2_398).withPcie(new PcieLinks(now, BEST, slot, slot));
    }

    private static Gpu idle(Gpu gpu) {
        return gpu.with(GpuMetric.UTILIZATION, 0);
    }

    private static NodeView node(String name, Gpu... gpus) {
        return Views.with(Views.node(name), List.of(gpus), null);
    }

    private List<Detail> after(int minutes, NodeView... nodes) {
        IntStream.range(0, minutes).forEach(_ -> slow.update(Views.view(1, nodes)));
        return slow.problems().map(found -> found.problem().detail()).toList();
    }

    private List<Detail> besideAFastOne(Gpu gpu) {
        slow = new SlowGpus();
        return after(SlowGpus.MIN_SLOW_SAMPLES, node("ws1", gpu, FAST));
    }

    @Test
    void lowClockIsFoundInANodeAndAcrossNodesAndIfMostAreStuck() {
        assertThat(besideAFastOne(STUCK)).containsExactly(LOW_CLOCK);
        slow = new SlowGpus();
        assertThat(after(SlowGpus.MIN_SLOW_SAMPLES, node("a", STUCK), node("b", STUCK), node("c", FAST)))
                .containsExactly(LOW_CLOCK, LOW_CLOCK);
    }

    @Test
    void powerCapThatTheDrawContradictsExplainsNothing() {
        assertThat(besideAFastOne(gpu(702, ThrottleReason.POWER_CAP))).containsExactly(LOW_CLOCK);
    }

    @Test
    void slowLinkIsComparedWithWhatItsSlotCanDo() {
        assertThat(besideAFastOne(linked(new PcieLink(1, 16), BEST))).containsExactly(new Detail.SlowPcie(1, 5));
        assertThat(besideAFastOne(linked(new PcieLink(1, 4), new PcieLink(3, 4))))
                .containsExactly(new Detail.SlowPcie(1, 3));
    }

    @Test
    void innocentGpusRaiseNothing() {
        GpuProcess desktop =
                new GpuProcess(8, GpuProcess.Type.GRAPHICS, 1_024, GpuProcess.Owner.ofProgram("gdm", "Xorg", 1L));
        Map<String, Gpu> cases = Map.ofEntries(
                Map.entry("idle", idle(gpu(210).withPcie(new PcieLinks(new PcieLink(1, 16), BEST, BEST, BEST)))),
                Map.entry("light load", STUCK.with(GpuMetric.UTILIZATION, 40)),
                Map.entry("desktop", STUCK.with(new GpuReading(STUCK.reading().values(), Set.of(), List.of(desktop)))),
                Map.entry("a little slower", gpu(1_700)),
                Map.entry("power cap", gpu(702, ThrottleReason.POWER_CAP).with(GpuMetric.POWER_LIMIT, 200)),
                Map.entry("unreported power cap", STUCK.with(GpuMetric.POWER_LIMIT, 150)),
                Map.entry("application clocks", gpu(702, ThrottleReason.APPLICATION_CLOCKS)),
                Map.entry("heat", gpu(702, ThrottleReason.SOFTWARE_THERMAL)),
                Map.entry("unreported heat", STUCK.with(GpuMetric.TEMPERATURE, 95)),
                Map.entry("power brake", gpu(702, ThrottleReason.POWER_BRAKE)),
                Map.entry("another type", STUCK.withModel("T4")),
                Map.entry("narrow slot", linked(new PcieLink(5, 4), new PcieLink(5, 4))),
                Map.entry("old slot", linked(new PcieLink(3, 16), new PcieLink(3, 16))),
                Map.entry("one generation less", linked(new PcieLink(4, 16), BEST)),
                Map.entry("unknown slot", linked(new PcieLink(3, 16), PcieLink.UNKNOWN)),
                Map.entry("unknown link", linked(PcieLink.UNKNOWN, BEST)));
        cases.forEach((name, gpu) -> assertThat(besideAFastOne(gpu)).as(name).isEmpty());
    }

    @Test
    void briefDipsAndGpusWithoutALoadedEqualRaiseNothing() {
        for (int i = 0; i < 3; i++) {
            assertThat(after(SlowGpus.MIN_SLOW_SAMPLES - 1, node("ws1", STUCK, FAST)))
                    .isEmpty();
            assertThat(after(1, node("ws1", gpu(2_398), FAST))).isEmpty();
        }
        assertThat(after(10, node("ws1", STUCK, idle(FAST)))).isEmpty();
    }

    @Test
    void findingOutlastsAPauseAndItsEqualsJobsButNotARepair() {
        besideAFastOne(STUCK);
        assertThat(after(SlowGpus.MAX_IDLE_SAMPLES, node("ws1", idle(STUCK), FAST)))
                .containsExactly(LOW_CLOCK);
        assertThat(after(10, node("ws1", STUCK, idle(FAST)))).containsExactly(LOW_CLOCK);
        assertThat(after(1, node("ws1", gpu(2_398), idle(FAST)))).isEmpty();
        besideAFastOne(STUCK);
        assertThat(after(SlowGpus.MAX_IDLE_SAMPLES + 1, node("ws1", idle(STUCK), FAST)))
                .isEmpty();
    }
}
