package org.corelink.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.smi.FakeNvidiaSmi;
import org.corelink.node.gpu.smi.NvidiaSmiGpuSource;
import org.corelink.node.gpu.smi.NvidiaSmiProcess;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.link.KernelLinkSource;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.system.OwnProcess;
import org.corelink.node.system.ProcSystem;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sampler in real time beside a driver that keeps its reader in the kernel: a child that survives SIGKILL. */
@Timeout(600)
@NeedsPrograms("gcc")
class StuckDriverIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final BlockingQueue<NodeState> published = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    @Test
    void oneChildIsStuckItsValuesAgeAndAllElseGoesOnUntilItIsBack() throws Exception {
        FakeNvidiaSmi nvidiaSmi = FakeNvidiaSmi.in(folder).withUnkillable();
        nvidiaSmi.show(FakeNode.dataCentre(2));
        try (NodeSampler sampler =
                new NodeSampler("0.02.0", SamplerTiming.DEFAULT, sources(nvidiaSmi), published::add)) {
            sampler.start();
            await(StuckDriverIT::isLive);
            nvidiaSmi.set("mode", "unkillable 25");
            NodeState aged = await(state -> state.gpus().size() == 2 && !isLive(state));
            assertThat(aged.gpus()).extracting(gpu -> gpu.model()).containsOnly("H100 80GB HBM3");
            assertThat(aged.gpuProblem()).isEqualTo("a previous nvidia-smi is hung and can't be killed");
            int calls = nvidiaSmi.calls().size();
            long uptime = Objects.requireNonNull(aged.uptimeSeconds());
            NodeState later = await(state -> Objects.requireNonNull(state.uptimeSeconds()) >= uptime + 5);
            assertThat(later.value(NodeMetric.PROCESS_CPU)).isNotNull();
            assertThat(nvidiaSmi.calls()).as("children beside the stuck one").hasSize(calls);
            assertThat(threads("corelink-nvidia-smi")).isEqualTo(1);
            assertThat(Objects.requireNonNull(nvidiaSmi.newestProcess()).isAlive())
                    .isTrue();
            nvidiaSmi.set("mode", "ok");
            assertThat(await(StuckDriverIT::isLive).gpuProblem()).isNull();
        }
    }

    private static boolean isLive(NodeState state) {
        return state.gpus().size() == 2
                && state.gpus().stream().noneMatch(gpu -> gpu.reading().equals(GpuReading.UNKNOWN));
    }

    private static long threads(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains(name))
                .count();
    }

    private static NodeSources sources(FakeNvidiaSmi nvidiaSmi) {
        return new NodeSources(
                new NvidiaSmiGpuSource(
                        new NvidiaSmiProcess(nvidiaSmi.executable(), Duration.ofSeconds(2)), GpuSurroundings.unknown()),
                KernelLinkSource.ofThisHost(List::of),
                Optional::empty,
                ProcSystem.ofThisHost(),
                OwnProcess.ofThisProcess(),
                Map::of,
                () -> MachineReading.UNKNOWN,
                UnaryOperator.identity(),
                () -> true);
    }

    private NodeState await(Predicate<NodeState> expected) throws InterruptedException {
        long deadline = System.nanoTime() + SOON.toNanos();
        NodeState state = published.poll(SOON.toNanos(), TimeUnit.NANOSECONDS);
        while (state != null && !expected.test(state)) {
            state = published.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        return Objects.requireNonNull(state, "no state as expected within " + SOON);
    }
}
