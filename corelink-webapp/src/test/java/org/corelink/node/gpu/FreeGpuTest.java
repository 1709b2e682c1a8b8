package org.corelink.node.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FreeGpuTest {
    private static final List<GpuProcess> DESKTOP =
            List.of(new GpuProcess(1, GpuProcess.Type.GRAPHICS, 90, Owner.UNKNOWN));
    private static final List<GpuProcess> TRAINING =
            List.of(new GpuProcess(2, GpuProcess.Type.COMPUTE, 900, Owner.UNKNOWN));

    private static Gpu gpu(int percent, int usedMiB, @Nullable List<GpuProcess> processes) {
        Map<GpuMetric, Integer> values =
                Map.of(GpuMetric.UTILIZATION, percent, GpuMetric.MEMORY_USED, usedMiB, GpuMetric.MEMORY_TOTAL, 24_000);
        return new Gpu(0, "L4", PcieLink.UNKNOWN, new GpuReading(values, null, processes));
    }

    private static boolean isFree(Gpu gpu) {
        return FreeGpu.isFree(gpu);
    }

    @Test
    void gpuWithoutComputeProcessIsFree() {
        assertThat(isFree(gpu(4, 500, DESKTOP))).isTrue();
        assertThat(isFree(gpu(4, 900, TRAINING))).isFalse();
        assertThat(isFree(gpu(5, 0, List.of()))).isFalse();
    }

    /** Drivers list the compositor of Wayland as computing and drawing, and simulators too. */
    @Test
    void desktopIsNoComputation() {
        assertThat(isFree(gpu(4, 900, both(600, "gnome-shell")))).isTrue();
        assertThat(isFree(gpu(4, 900, both(600, "sim.py")))).isFalse();
        assertThat(isFree(gpu(4, 900, both(600, null)))).isFalse();
        assertThat(isFree(gpu(4, 5_000, both(null, "gnome-shell")))).isFalse();
    }

    private static List<GpuProcess> both(@Nullable Integer memoryMiB, @Nullable String program) {
        return List.of(new GpuProcess(
                3, GpuProcess.Type.COMPUTE_AND_GRAPHICS, memoryMiB, Owner.ofProgram(null, program, null)));
    }

    /** With MIG, and in some virtual machines. */
    @Test
    void othersDecideWhereUtilisationIsUnknown() {
        Map<GpuMetric, Integer> memory = Map.of(GpuMetric.MEMORY_USED, 400, GpuMetric.MEMORY_TOTAL, 24_000);
        assertThat(isFree(new Gpu(0, "A100", PcieLink.UNKNOWN, new GpuReading(memory, null, List.of()))))
                .isTrue();
        assertThat(isFree(new Gpu(0, "A100", PcieLink.UNKNOWN, new GpuReading(memory, null, null))))
                .isTrue();
        Gpu training = new Gpu(0, "A100", PcieLink.UNKNOWN, new GpuReading(memory, null, TRAINING));
        assertThat(isFree(training)).isFalse();
        assertThat(FreeGpu.isIdle(training)).as("nobody knows").isFalse();
    }

    @Test
    void memoryDecidesWhereProcessesAreUnknown() {
        assertThat(isFree(gpu(0, 1_023, null))).isTrue();
        assertThat(isFree(gpu(0, 1_024, null))).isFalse();
    }

    private static Gpu idle(int usedMiB, int totalMiB, GpuProcess... processes) {
        return gpu(0, usedMiB, List.of(processes)).with(GpuMetric.MEMORY_TOTAL, totalMiB);
    }

    private static GpuProcess drawing(@Nullable Integer memoryMiB) {
        return new GpuProcess(1, GpuProcess.Type.GRAPHICS, memoryMiB, Owner.UNKNOWN);
    }

    private static List<Reason> reasons(Gpu gpu) {
        return FreeGpu.availability(gpu, Availability.FREE).reasons();
    }

    @Test
    void harmlessProcessDoesNotExplainTheMemoryOfOthers() {
        assertThat(reasons(idle(7_700, 8_192, drawing(null))))
                .as("WSL lists only Xwayland")
                .containsExactly(Reason.UNLISTED_MEMORY);
        assertThat(reasons(idle(5_000, 24_000, drawing(90)))).containsExactly(Reason.UNLISTED_MEMORY);
        assertThat(reasons(idle(5_000, 24_000, both(600, "gnome-shell").getFirst())))
                .containsExactly(Reason.UNLISTED_MEMORY);
        assertThat(reasons(idle(2_300, 24_000, drawing(1_200), drawing(700)))).isEmpty();
    }

    @Test
    void unlistedMemoryCountsOnLargeAndSmallGpus() {
        assertThat(reasons(idle(6_000, 143_000))).containsExactly(Reason.UNLISTED_MEMORY);
        assertThat(reasons(idle(400, 2_048))).containsExactly(Reason.UNLISTED_MEMORY);
        assertThat(reasons(idle(875, 81_920)))
                .as("old drivers count what they reserve")
                .isEmpty();
    }

    @Test
    void remoteDesktopIsNoJobButARendererIs() {
        assertThat(reasons(idle(450, 4_096, both(410, "sunshine").getFirst()))).isEmpty();
        assertThat(reasons(idle(950, 2_048, both(900, "blender").getFirst()))).containsExactly(Reason.PROCESS);
        assertThat(reasons(idle(20_100, 24_000, drawing(20_000)))).containsExactly(Reason.DESKTOP);
    }

    @Test
    void emptyListAloneIsNoEvidence() {
        GpuReading noMemory = new GpuReading(Map.of(GpuMetric.UTILIZATION, 0), null, List.of());
        assertThat(reasons(new Gpu(0, "L4", PcieLink.UNKNOWN, noMemory))).containsExactly(Reason.NO_DATA);
    }

    @Test
    void pageCacheInTheMemoryOfAGraceGpuIsNoUse() {
        assertThat(reasons(idle(20_000, 97_000).with(GpuMetric.NUMA_NODE, 1))).isEmpty();
        assertThat(reasons(gpu(0, 20_000, TRAINING).with(GpuMetric.NUMA_NODE, 1)))
                .containsExactly(Reason.PROCESS);
        assertThat(reasons(gpu(0, 0, null).with(GpuMetric.NUMA_NODE, 1))).containsExactly(Reason.NO_DATA);
    }

    @Test
    void sleepingGpuIsFreeWithoutItsMemoryUsage() {
        GpuReading asleep = new GpuReading(Map.of(GpuMetric.UTILIZATION, 0, GpuMetric.ASLEEP, 1), null, List.of());
        assertThat(reasons(new Gpu(0, "RTX 4060 Laptop", PcieLink.UNKNOWN, asleep)))
                .isEmpty();
    }

    @Test
    void stuckLoadIsAFaultAndNoUse() {
        assertThat(reasons(gpu(100, 400, DESKTOP))).containsExactly(Reason.DESKTOP);
        assertThat(reasons(gpu(100, 400, DESKTOP).with(GpuMetric.STUCK_SECONDS, 120)))
                .containsExactly(Reason.FAULT);
    }

    @Test
    void loadThatTurnsOutToBeStuckWasNoUse() {
        FreeGpu watch = new FreeGpu();
        assertThat(freeAt(watch, 100, 0)).isFalse();
        Gpu stuck = gpu(100, 400, DESKTOP).with(GpuMetric.STUCK_SECONDS, 60);
        assertThat(reasons(watch.mark(List.of(stuck), 1).getFirst())).containsExactly(Reason.FAULT);
    }

    @Test
    void reasonOfANewerReleaseIsNotFree() {
        assertThat(isFree(gpu(0, 0, List.of()).with(new Availability(1 << 20)))).isFalse();
    }

    @Test
    void unknownIsNotFree() {
        assertThat(isFree(new Gpu(0, "L4", PcieLink.UNKNOWN, GpuReading.UNKNOWN)))
                .isFalse();
        GpuReading noMemory = new GpuReading(Map.of(GpuMetric.UTILIZATION, 0), null, null);
        assertThat(isFree(new Gpu(0, "L4", PcieLink.UNKNOWN, noMemory))).isFalse();
    }

    @Test
    void idleGpuHasAProcessThatDoesNotUseIt() {
        assertThat(FreeGpu.isIdle(gpu(0, 900, TRAINING))).isTrue();
        assertThat(FreeGpu.isIdle(gpu(50, 900, TRAINING))).isFalse();
        assertThat(FreeGpu.isIdle(gpu(0, 0, List.of()))).isFalse();
    }

    @Test
    void usedGpuIsFreeAfterAQuietMinute() {
        FreeGpu watch = new FreeGpu();
        assertThat(freeAt(watch, 0, 0))
                .as("nothing is known of the time before")
                .isTrue();
        assertThat(freeAt(watch, 80, 10)).isFalse();
        assertThat(freeAt(watch, 0, 69)).isFalse();
        assertThat(freeAt(watch, 0, 70)).isTrue();
    }

    @Test
    void gpuThatNoNewProgramCanUseIsNotFree() {
        List<Gpu> marked = new FreeGpu().mark(List.of(gpu(0, 0, List.of()).withFree(false)), 0);
        assertThat(marked.getFirst().reported()).isEqualTo(Availability.of(Reason.NO_DATA));
    }

    private static boolean freeAt(FreeGpu watch, int percent, long seconds) {
        return isFree(watch.mark(List.of(gpu(percent, 0, List.of())), TimeUnit.SECONDS.toNanos(seconds))
                .getFirst());
    }

    @Test
    void decisionOfTheNodeCountsMoreThanItsNewestReading() {
        assertThat(isFree(gpu(0, 0, List.of()).withFree(false))).isFalse();
    }

    private static @Nullable Integer idleSeconds(FreeGpu watch, Gpu gpu, int second) {
        return watch.mark(List.of(gpu), Duration.ofSeconds(second).toNanos())
                .getFirst()
                .reading()
                .value(GpuMetric.IDLE_SECONDS);
    }

    @Test
    void idleTimeCountsWholeMinutesSinceTheLastLoad() {
        FreeGpu watch = new FreeGpu();
        Gpu held = gpu(0, 9_000, TRAINING);
        assertThat(idleSeconds(watch, held, 0)).isNull();
        assertThat(idleSeconds(watch, held, 59)).isNull();
        assertThat(idleSeconds(watch, held, 179)).isEqualTo(120);
        assertThat(idleSeconds(watch, gpu(80, 9_000, TRAINING), 180)).isNull();
        assertThat(idleSeconds(watch, held, 190)).isNull();
        assertThat(idleSeconds(watch, held, 250)).isEqualTo(60);
        assertThat(idleSeconds(watch, gpu(0, 0, List.of()), 900)).as("free").isNull();
    }
}
