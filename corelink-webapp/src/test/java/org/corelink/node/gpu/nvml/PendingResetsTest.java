package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.Xid;
import org.corelink.node.gpu.source.LoggedXids;
import org.junit.jupiter.api.Test;

class PendingResetsTest {
    private String boot = "boot-1";
    private String file = "";
    private String log = "";
    private int writes;
    private PendingResets resets = start();

    private PendingResets start() {
        return new PendingResets(
                boot,
                file,
                text -> {
                    file = text;
                    writes++;
                },
                () -> new LoggedXids(log));
    }

    private static Gpu gpu(Map<GpuMetric, Integer> values) {
        GpuInventory plain = GpuInventory.of(0, "A100", PcieLink.UNKNOWN);
        GpuInventory inventory = new GpuInventory(
                0,
                plain.model(),
                new GpuIdentity("00000000:41:00.0", null, null, null, null, null),
                plain.memoryMiB(),
                plain.powerLimits(),
                plain.pcie(),
                plain.mig(),
                plain.computeMode(),
                plain.nvLinks());
        return new Gpu(inventory, new GpuReading(values, null, List.of()), GpuCondition.WORKING);
    }

    private static Gpu withEnergy(int wattHours) {
        return gpu(Map.of(GpuMetric.ENERGY, wattHours));
    }

    private void logXid(int xid) {
        log += "<4>[%d.0] NVRM: Xid (PCI:0000:41:00): %d, pid=7\n".formatted(log.length(), xid);
    }

    private boolean needsResetAfterRestart(Gpu gpu) {
        resets = start();
        return resets.update(gpu, false);
    }

    @Test
    void exactlyTheXidsThatNeedAResetAreFoundInTheLog() {
        IntStream.range(1, 200).forEach(xid -> {
            file = "";
            log = "";
            logXid(xid);
            assertThat(needsResetAfterRestart(withEnergy(500)))
                    .as("XID %d", xid)
                    .isEqualTo(Xid.actionOf(xid) == Xid.Action.RESET);
        });
    }

    @Test
    void faultSurvivesRestartsWithoutTheLogUntilAReboot() {
        assertThat(resets.update(gpu(Map.of()), true)).isTrue();
        assertThat(needsResetAfterRestart(gpu(Map.of()))).isTrue();
        assertThat(needsResetAfterRestart(withEnergy(900))).isTrue();
        boot = "boot-2";
        assertThat(needsResetAfterRestart(withEnergy(901))).isFalse();
    }

    @Test
    void resetEndsAFaultThatIsStillInTheLogButNotTheNextOne() {
        logXid(119);
        assertThat(needsResetAfterRestart(withEnergy(500))).isTrue();
        assertThat(needsResetAfterRestart(withEnergy(0))).isFalse();
        assertThat(needsResetAfterRestart(withEnergy(700))).isFalse();
        logXid(119);
        assertThat(needsResetAfterRestart(withEnergy(800))).isTrue();
    }

    @Test
    void resetIsNoticedIfTheGpuHungWithItsFault() {
        resets.update(withEnergy(500), false);
        logXid(120);
        resets.update(gpu(Map.of()), true);
        assertThat(needsResetAfterRestart(gpu(Map.of()))).isTrue();
        assertThat(needsResetAfterRestart(withEnergy(1))).isFalse();
        assertThat(needsResetAfterRestart(withEnergy(600))).isFalse();
    }

    @Test
    void resetIsNoticedIfTheFaultCameRightAfterTheBoot() {
        resets.update(withEnergy(0), true);
        IntStream.range(1, 1_000).forEach(wattHours -> resets.update(withEnergy(wattHours), false));
        assertThat(writes).isLessThan(15);
        assertThat(needsResetAfterRestart(withEnergy(20))).isFalse();
    }

    @Test
    void eccCounterOrDriverReloadEndsAFaultWithoutAnEnergyCounter() {
        resets.update(gpu(Map.of(GpuMetric.UNCORRECTED_ERRORS, 2)), true);
        assertThat(needsResetAfterRestart(gpu(Map.of(GpuMetric.UNCORRECTED_ERRORS, 0))))
                .isFalse();
        logXid(62);
        assertThat(needsResetAfterRestart(gpu(Map.of(GpuMetric.UNCORRECTED_ERRORS, 0))))
                .isTrue();
        log += "<4>[999.0] NVRM: loading NVIDIA UNIX x86_64 Kernel Module  535.216.01\n";
        assertThat(needsResetAfterRestart(gpu(Map.of()))).isFalse();
    }

    @Test
    void healthyGpuAndDamagedFileRaiseAndStoreNothing() {
        file = "boot-1 0000:41:00.0 true 0 99999999999999999999 0\n\0\0";
        assertThat(needsResetAfterRestart(withEnergy(500))).isFalse();
        assertThat(resets.update(withEnergy(0), false)).isFalse();
        assertThat(writes).isZero();
    }
}
