package org.corelink.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.smi.FakeNvidiaSmi;
import org.corelink.node.gpu.smi.NvidiaSmiGpuSource;
import org.corelink.node.gpu.smi.NvidiaSmiProcess;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real threads and, where said, real processes. */
@Timeout(300)
class NodeSamplerTest {
    private static final SamplerTiming QUICK =
            new SamplerTiming(Duration.ofMillis(100), Duration.ofMillis(100), Duration.ofMillis(500));
    private static final Duration DRIVER_LIMIT = Duration.ofSeconds(60);
    private static final Duration SOON = Duration.ofSeconds(60);

    private final BlockingQueue<NodeState> published = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    @Test
    void aChangeOfTheNodeIsTold() throws Exception {
        FixedGpus gpus = FixedGpus.idle(2);
        try (NodeSampler sampler = sampler(gpus)) {
            sampler.start();
            awaitState(state -> state.gpus().size() == 2);
            gpus.set(FixedGpus.idle(3).sample());
            awaitState(state -> state.gpus().size() == 3);
        }
    }

    @Test
    void aHungDriverDelaysNoStateAndIsKilledOnClose() throws Exception {
        FakeNvidiaSmi nvidiaSmi = FakeNvidiaSmi.in(folder);
        NodeSampler sampler = sampler(source(nvidiaSmi));
        sampler.start();
        awaitState(state -> state.gpus().size() == 2);
        nvidiaSmi.set("mode", "hang");
        while (!nvidiaSmi.hangs()) {
            // States keep coming meanwhile.
            assertThat(published.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isNotNull();
        }
        int calls = nvidiaSmi.calls().size();
        published.clear();
        for (int i = 0; i < 3; i++) {
            assertThat(published.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isNotNull();
        }
        assertThat(nvidiaSmi.calls())
                .as("no second child beside the one that hangs")
                .hasSize(calls);
        ProcessHandle child = nvidiaSmi.newestProcess();
        assertClosesBeforeTheDriverAnswers(sampler);
        if (child != null) {
            assertThat(child.onExit().get(60, TimeUnit.SECONDS).isAlive()).isFalse();
        }
    }

    @Test
    void aSourceThatIgnoresEverythingDoesNotHoldUpClosing() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        CompletableFuture<Thread> stuck = new CompletableFuture<>();
        NodeSampler sampler = sampler(() -> {
            stuck.complete(Thread.currentThread());
            while (end.getCount() > 0) {
                Thread.onSpinWait();
            }
            return FixedGpus.none("too late").sample();
        });
        try {
            sampler.start();
            awaitState(state -> state.linkMbit() == 1_000);
            assertClosesBeforeTheDriverAnswers(sampler);
        } finally {
            end.countDown();
        }
        assertThat(stuck.get(60, TimeUnit.SECONDS).join(SOON)).isTrue();
    }

    @Test
    void closingEndsEveryThreadAndMayBeRepeated() throws Exception {
        NodeSampler sampler = sampler(FixedGpus.idle(1));
        sampler.start();
        awaitState(state -> state.gpus().size() == 1);
        List<Thread> running = threads("corelink-sampler", "corelink-gpu", "corelink-link");
        assertThat(running).hasSize(3);
        sampler.close();
        for (Thread thread : running) {
            // An executor has ended a moment before its thread has.
            assertThat(thread.join(SOON)).isTrue();
        }
        sampler.close();
    }

    @Test
    void aSamplerThatWasNeverStartedCloses() {
        NodeSampler sampler = sampler(FixedGpus.idle(1));
        assertClosesBeforeTheDriverAnswers(sampler);
    }

    @Test
    void aListenerThatThrowsIsCalledAgain() throws Exception {
        NodeSampler sampler = new NodeSampler("0.02.0", QUICK, sources(FixedGpus.idle(1)), state -> {
            published.add(state);
            throw new IllegalStateException("planted");
        });
        try (sampler) {
            sampler.start();
            awaitState(_ -> true);
            awaitState(_ -> true);
        }
    }

    @Test
    void timesOutOfBoundsAreRefused() {
        Duration second = Duration.ofSeconds(1);
        assertThatThrownBy(() -> new SamplerTiming(Duration.ofMillis(99), second, second))
                .hasMessageContaining("interval");
        assertThatThrownBy(() -> new SamplerTiming(second.plusMillis(1), second, second))
                .hasMessageContaining("idle interval");
        assertThatThrownBy(() -> new SamplerTiming(second, second, second.minusMillis(1)))
                .hasMessageContaining("refresh");
    }

    private NodeSampler sampler(GpuSource gpus) {
        return new NodeSampler("0.02.0", QUICK, sources(gpus), published::add);
    }

    private static NodeSources sources(GpuSource gpus) {
        return new NodeSources(
                gpus,
                () -> List.of(new NetworkLink("eth0", 1_000, 0, Duplex.FULL)),
                Optional::empty,
                () -> SystemReading.UNKNOWN,
                Map::of,
                Map::of,
                () -> MachineReading.UNKNOWN,
                UnaryOperator.identity(),
                () -> true);
    }

    private GpuSource source(FakeNvidiaSmi nvidiaSmi) throws IOException {
        return new NvidiaSmiGpuSource(
                new NvidiaSmiProcess(nvidiaSmi.executable(), DRIVER_LIMIT), GpuSurroundings.unknown());
    }

    private void awaitState(Predicate<NodeState> expected) throws InterruptedException {
        long deadline = System.nanoTime() + SOON.toNanos();
        NodeState state = published.poll(SOON.toNanos(), TimeUnit.NANOSECONDS);
        while (state != null && !expected.test(state)) {
            state = published.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        assertThat(state).as("a state as expected").isNotNull();
    }

    private static List<Thread> threads(String... names) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> List.of(names).contains(thread.getName()))
                .toList();
    }

    private static void assertClosesBeforeTheDriverAnswers(NodeSampler sampler) {
        long start = System.nanoTime();
        sampler.close();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(DRIVER_LIMIT.dividedBy(2));
    }
}
