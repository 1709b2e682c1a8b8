package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.linux.ProcessTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GpuUseTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final NodeView USED = Views.node("ws4", 0, 97);
    private static final NodeView FREE = free();

    @TempDir
    Path data;

    private static NodeView free() {
        NodeView node = Views.node("ws4", 0, 0);
        return Views.saying(
                node,
                node.state()
                        .with(
                                node.state().gpus().stream()
                                        .map(gpu -> gpu.withFree(true))
                                        .toList(),
                                null));
    }

    private static Instant after(long minutes) {
        return START.plus(Duration.ofMinutes(minutes));
    }

    private static void look(GpuUse use, NodeView node, int from, int to) {
        for (int minute = from; minute <= to; minute++) {
            use.look(node, after(minute));
        }
    }

    @Test
    void timeBeforeTheFirstLookCountsAsUse() {
        GpuUse use = new GpuUse(data);
        assertThat(use.last()).isEmpty();
        look(use, FREE, 0, 60);
        assertThat(use.last()).contains(START);
    }

    @Test
    void useIsRememberedAcrossAShortRestart() {
        GpuUse use = new GpuUse(data);
        look(use, USED, 0, 10);
        look(use, FREE, 11, 60);
        assertThat(use.last()).contains(after(10));
        GpuUse next = new GpuUse(data);
        look(next, FREE, 63, 70);
        assertThat(next.last()).contains(after(10));
    }

    @Test
    void timeWithoutConsoleCountsAsUse() {
        look(new GpuUse(data), FREE, 0, 60);
        GpuUse next = new GpuUse(data);
        look(next, FREE, 70, 80);
        assertThat(next.last()).contains(after(70));
    }

    @Test
    void unreadableGpusAreUsedWhileAJobRunsOrProcessesAreHidden() throws IOException {
        NodeView lost = Views.with(
                FREE,
                List.of(FREE.state().gpus().getFirst().withoutReading().with(GpuCondition.ofFault(GpuCondition.LOST))),
                "GPU 0: GPU is lost");
        GpuUse use = new GpuUse(data);
        look(use, lost, 0, 60);
        assertThat(use.last()).as("the fault itself is no use").contains(START);

        List<NodeView> unreadable = List.of(lost, Views.with(FREE, List.of(), GpuSample.DRIVER_REPLACED));
        assertThat(unreadable)
                .allSatisfy(node -> assertThat(hostUse(node, false)).startsWith("UNKNOWN"));
        Files.createSymbolicLink(
                Files.createDirectories(data.resolve("proc/1/fd")).resolve("0"), Path.of("/dev/null"));
        assertThat(unreadable)
                .allSatisfy(node -> assertThat(hostUse(node, false)).isEmpty());
        assertThat(unreadable)
                .allSatisfy(node -> assertThat(hostUse(node, true)).startsWith("JOB"));
        Files.createSymbolicLink(data.resolve("proc/1/fd/3"), Path.of("/dev/nvidia-uvm"));
        assertThat(unreadable)
                .allSatisfy(node -> assertThat(hostUse(node, false)).startsWith("JOB"));
        assertThat(List.of(FREE, Views.with(FREE, List.of(), GpuSample.NO_DEVICE)))
                .allSatisfy(node -> assertThat(hostUse(node, true)).isEmpty());
    }

    private String hostUse(NodeView node, boolean hasJob) {
        UnreadableGpus gpus = new UnreadableGpus(new GpuOpeners(ProcessTable.under(data), List.of()), () -> hasJob);
        gpus.update(node);
        return FakeHost.text(gpus.poll());
    }
}
