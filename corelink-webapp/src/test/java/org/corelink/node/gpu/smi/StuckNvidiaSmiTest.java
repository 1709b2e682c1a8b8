package org.corelink.node.gpu.smi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs real processes that do not end, or leave something behind. */
@Timeout(300)
class StuckNvidiaSmiTest {
    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final int SAMPLES = 5;
    private static final Duration SHORT = Duration.ofMillis(700);
    private static final String TOO_LATE = "nvidia-smi timed out after 0.7 s";
    private static final String STUCK = "a previous nvidia-smi is hung and can't be killed";

    @TempDir
    Path folder;

    FakeNvidiaSmi nvidiaSmi;

    @BeforeEach
    void install() throws IOException {
        nvidiaSmi = FakeNvidiaSmi.in(folder.resolve("bin"));
        nvidiaSmi.show(FakeNode.dataCentre(2));
    }

    @Test
    @NeedsPrograms("gcc")
    void aChildThatSurvivesSigkillIsTheOnlyOneAndAfterItsEndAllIsWell() throws Exception {
        nvidiaSmi.withUnkillable().set("mode", "unkillable 600");
        NvidiaSmiGpuSource source = source(SHORT);
        awaitTooLate(source);
        // On a busy host, a child may be killed before it can survive that.
        eventually(() -> assertThat(source.sample()).isEqualTo(GpuSample.none(STUCK)));
        int calls = nvidiaSmi.calls().size();
        ProcessHandle child = nvidiaSmi.newestProcess();
        assertThat(child).isNotNull();
        nvidiaSmi.set("mode", "ok");
        assertThat(source.sample()).isEqualTo(GpuSample.none(STUCK));
        assertThat(source.sample()).isEqualTo(GpuSample.none(STUCK));
        assertThat(child.isAlive()).as("killed and alive").isTrue();
        assertThat(nvidiaSmi.calls()).hasSize(calls);
        release(child);
        assertThat(source.sample().problem()).isNotEqualTo(STUCK);
        assertThat(nvidiaSmi.calls()).hasSizeGreaterThan(calls);
    }

    /** On a busy host, a child may be killed before it runs. */
    private void awaitTooLate(NvidiaSmiGpuSource source) {
        eventually(() -> {
            assertThat(source.sample()).isEqualTo(GpuSample.none(TOO_LATE));
            assertThat(nvidiaSmi.calls()).isNotEmpty();
        });
    }

    /** Ends the process that keeps the child from ending. */
    private static void release(ProcessHandle child) throws IOException {
        String status = Files.readString(Path.of("/proc", Long.toString(child.pid()), "status"));
        long tracer = Long.parseLong(status.replaceFirst("(?s).*TracerPid:\\s+(\\d+).*", "$1"));
        ProcessHandle.of(tracer).ifPresent(ProcessHandle::destroyForcibly);
        child.onExit().join();
    }

    @Test
    void aStoppedChildIsKilled() throws Exception {
        nvidiaSmi.set("mode", "stopped");
        awaitTooLate(source(SHORT));
        assertNewestProcessEnds();
    }

    @Test
    void aChildThatClosesItsOutputsAndStaysIsKilled() throws Exception {
        nvidiaSmi.set("mode", "closed");
        awaitTooLate(source(SHORT));
        assertNewestProcessEnds();
    }

    @Test
    void anAnswerCountsThoughSomethingLeftBehindKeepsTheOutputOpen() throws Exception {
        nvidiaSmi.set("mode", "leave 30");
        NvidiaSmiGpuSource source = source(AMPLE);
        long before = ourThreads();
        for (int i = 0; i < SAMPLES; i++) {
            GpuSample sample = source.sample();
            assertThat(sample.problem()).isNull();
            assertThat(sample.gpus()).hasSize(2);
        }
        while (ourThreads() > before) {
            Thread.onSpinWait();
        }
    }

    private static long ourThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("corelink-nvidia-smi"))
                .count();
    }

    private NvidiaSmiGpuSource source(Duration timeout) {
        return new NvidiaSmiGpuSource(new NvidiaSmiProcess(nvidiaSmi.executable(), timeout), GpuSurroundings.unknown());
    }

    private void assertNewestProcessEnds() throws Exception {
        ProcessHandle process = nvidiaSmi.newestProcess();
        if (process != null) {
            assertThat(process.onExit().get(60, TimeUnit.SECONDS).isAlive()).isFalse();
        }
    }
}
