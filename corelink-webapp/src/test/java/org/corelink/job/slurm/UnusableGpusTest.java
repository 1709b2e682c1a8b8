package org.corelink.job.slurm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.job.QueueEngine;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.slurm.Closure;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnusableGpusTest {
    private static NodeView node(Reason ofSecondGpu, @Nullable String problem) {
        NodeView idle = Views.node("ws7", 0, 0);
        List<Gpu> gpus = idle.state().gpus();
        return Views.with(
                idle,
                List.of(
                        gpus.getFirst().withFree(true),
                        gpus.getLast().withFree(true).with(Availability.of(ofSecondGpu))),
                problem);
    }

    @ParameterizedTest
    @EnumSource(names = {"PROCESS", "UNLISTED_MEMORY", "DESKTOP", "FAULT", "UNUSABLE", "NO_DATA", "MAINTENANCE"})
    void onlyAJobWithThatGpuIsHeldBack(Reason reason) {
        NodeView node = node(reason, null);
        UnusableGpus unusable = new UnusableGpus(node);

        assertThat(unusable.describe(node.state().gpus()))
                .contains("GPU 1 on ws7 isn't available (" + reason.describe() + ")");
        assertThat(unusable.describe(node.state().gpus().subList(0, 1))).isEmpty();
        assertThat(unusable.countIfAnyUnusable()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB", "RECENT_USE", "UNLISTED_LOAD", "UNIDENTIFIED_JOB"})
    void itsOwnAllocationAndThePreviousJobDoNotCount(Reason reason) {
        NodeView node = node(reason, null);

        assertThat(new UnusableGpus(node).describe(node.state().gpus())).isEmpty();
        assertThat(new UnusableGpus(node).countIfAnyUnusable()).isZero();
    }

    @Test
    void aDriverUpdateAlsoStopsAJobWhoseGpusAreUnknown() {
        assertThat(new UnusableGpus(node(Reason.JOB, GpuSample.DRIVER_REPLACED)).describe(List.of()))
                .contains("ws7 needs a reboot after a driver update");
    }

    @Test
    void aDrainedNodeGetsNoHolders() {
        NodeView node = node(Reason.PROCESS, null);
        SlurmNode drained = new SlurmNode("ws7", QueueEngine.SLURM, new Closure("drained", ""));

        assertThat(new UnusableGpus(Views.telling(node, node.state().host().with(SlurmNode.SECTION, drained)))
                        .countIfAnyUnusable())
                .isZero();
    }
}
