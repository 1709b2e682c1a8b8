package org.corelink.node.gpu.smi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.FakeSysfs;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs real processes: the stand-in for nvidia-smi. */
@Timeout(300)
class NvidiaSmiGpuSourceTest {
    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(700);

    @TempDir
    Path folder;

    FakeNvidiaSmi nvidiaSmi;

    @BeforeEach
    void install() throws IOException {
        nvidiaSmi = FakeNvidiaSmi.in(folder.resolve("bin"));
    }

    @Test
    void theGpusOfTheNodeAreListed() throws IOException {
        nvidiaSmi.set("count", "3");
        nvidiaSmi.set("1.utilization.gpu", "97");
        GpuSample sample = source(AMPLE).sample();
        assertThat(sample.problem()).isNull();
        assertThat(sample.gpus()).extracting(Gpu::model).containsOnly("GeForce RTX 4090");
        assertThat(sample.gpus())
                .extracting(gpu -> gpu.reading().utilizationPercent())
                .containsExactly(0, 97, 0);
        assertThat(nvidiaSmi.calls())
                .extracting(call -> call.replaceFirst("=.*", ""))
                .containsExactly("--query-gpu", "--query-compute-apps");
    }

    @Test
    void columnsThatItsVersionDoesNotKnowAreLeftOut() throws IOException {
        nvidiaSmi.set("unknown", "utilization.encoder clocks_event_reasons.active");
        NvidiaSmiGpuSource source = source(AMPLE);
        assertThat(source.sample().gpus().getFirst().reading().temperatureCelsius())
                .isEqualTo(35);
        int calls = nvidiaSmi.calls().size();
        assertThat(source.sample().problem()).isNull();
        assertThat(nvidiaSmi.calls()).as("asked for no more").hasSize(calls + 2);
    }

    @Test
    void aChangeShowsInTheNextSample() throws IOException {
        NvidiaSmiGpuSource source = source(AMPLE);
        assertThat(source.sample().gpus()).hasSize(2);
        nvidiaSmi.set("count", "1");
        nvidiaSmi.set("temperature.gpu", "81");
        assertThat(source.sample().gpus())
                .extracting(gpu -> gpu.reading().temperatureCelsius())
                .containsExactly(81);
    }

    @Test
    void theBottleneckComesFromTheKernelAndElseFromTheDriver() throws IOException {
        FakeSysfs sysfs = new FakeSysfs(folder).add("0000:01:00.0", "8.0 GT/s PCIe", "8");
        GpuSample sample = new NvidiaSmiGpuSource(
                        new NvidiaSmiProcess(nvidiaSmi.executable(), AMPLE),
                        GpuSurroundings.of(new SysfsPcie(sysfs.devices(), "nvidia"), pid -> Owner.UNKNOWN))
                .sample();
        assertThat(sample.gpus()).extracting(gpu -> gpu.bottleneck().toLimit()).containsExactly("3.0 x 8", "4.0 x 16");
    }

    @Test
    void aHungChildThatIgnoresSigtermIsKilledWithItsOwnChildren() throws Exception {
        nvidiaSmi.set("mode", "hang");
        NvidiaSmiGpuSource source = source(SHORT);
        // On a busy host, a child may be killed before it ignores signals and has a child of its own.
        eventually(() -> {
            long start = System.nanoTime();
            GpuSample sample = source.sample();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SHORT);
            assertThat(sample).isEqualTo(GpuSample.none("nvidia-smi timed out after 0.7 s"));
            assertThat(nvidiaSmi.hangs()).isTrue();
        });
        assertNewestProcessEnds();
        assertEnds(nvidiaSmi.newestChild());
    }

    @Test
    void afterAHangTheNextSampleIsGood() throws IOException {
        nvidiaSmi.set("mode", "hang");
        nvidiaSmi.show(FakeNode.dataCentre(2));
        NvidiaSmiGpuSource source = source(SHORT);
        assertThat(source.sample().gpus()).isEmpty();
        nvidiaSmi.set("mode", "ok");
        eventually(() -> assertThat(source.sample().gpus()).hasSize(2));
    }

    @Test
    void orphanOfAKilledChildBlocksNothing() throws IOException {
        nvidiaSmi.set("mode", "orphan 60");
        NvidiaSmiGpuSource source = source(SHORT);
        assertThat(source.sample().problem()).isEqualTo("nvidia-smi timed out after 0.7 s");
        nvidiaSmi.set("mode", "exit 6 No devices were found");
        eventually(() -> assertThat(source.sample().problem()).isEqualTo(GpuSample.NO_GPU));
    }

    @Test
    void anInterruptKillsTheChildAndReturnsAtOnce() throws Exception {
        nvidiaSmi.set("mode", "hang");
        NvidiaSmiGpuSource source = source(AMPLE);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Thread sampler = Thread.ofPlatform().start(() -> {
            source.sample();
            interrupted.complete(Thread.currentThread().isInterrupted());
        });
        while (!nvidiaSmi.hangs()) {
            Thread.onSpinWait();
        }
        sampler.interrupt();
        assertThat(interrupted.get(60, TimeUnit.SECONDS)).isTrue();
        assertNewestProcessEnds();
    }

    @Test
    void aHundredMegabytesOfOutputAreCutOffAndSaid() throws Exception {
        nvidiaSmi.set("mode", "huge");
        assertThat(source(AMPLE).sample()).isEqualTo(GpuSample.none("nvidia-smi printed more than 8388608 bytes"));
        assertNewestProcessEnds();
    }

    @Test
    void garbageIsReadAsFarAsItGoes() throws IOException {
        nvidiaSmi.set("mode", "garbage");
        GpuSample sample = source(AMPLE).sample();
        assertThat(sample.gpus()).isEmpty();
        assertThat(PrintableText.isPrintable(String.valueOf(sample.problem()), 200))
                .isTrue();
    }

    @Test
    void anErrorExitIsToldInItsOwnWords() throws IOException {
        nvidiaSmi.set("mode", "exit 9 NVIDIA-SMI has failed because it couldn't communicate with the NVIDIA driver.");
        assertThat(source(AMPLE).sample())
                .isEqualTo(GpuSample.none("nvidia-smi exited with code 9: NVIDIA-SMI has failed because it couldn't"
                        + " communicate with the NVIDIA driver."));
        nvidiaSmi.set("mode", "stderr 127 libnvidia-ml.so.1: cannot open shared object file");
        assertThat(source(AMPLE).sample().problem())
                .isEqualTo("nvidia-smi exited with code 127: libnvidia-ml.so.1: cannot open shared object file");
    }

    @Test
    void aNodeWithoutTheProgramSaysSo() {
        GpuSample sample = new NvidiaSmiGpuSource(
                        new NvidiaSmiProcess(folder.resolve("bin/absent"), AMPLE), nothingElse())
                .sample();
        assertThat(sample).isEqualTo(GpuSample.none("nvidia-smi is not installed"));
    }

    @Test
    void aFileThatIsNoProgramIsSaid() throws IOException {
        Path notExecutable = Files.writeString(folder.resolve("notes.txt"), "nothing to run");
        GpuSample sample = new NvidiaSmiGpuSource(new NvidiaSmiProcess(notExecutable, AMPLE), nothingElse()).sample();
        assertThat(sample).isEqualTo(GpuSample.none("can't run nvidia-smi: permission denied"));
    }

    @Test
    void oneLostGpuHidesNoOther() throws IOException {
        nvidiaSmi.set("count", "3");
        for (String field :
                List.of("utilization.gpu", "memory.used", "memory.total", "temperature.gpu", "power.draw")) {
            nvidiaSmi.set("1." + field, "GPU is lost");
        }
        for (String field : List.of("power.limit", "fan.speed", "clocks.sm", "clocks.mem")) {
            nvidiaSmi.set("1." + field, "GPU is lost");
        }
        GpuSample sample = source(AMPLE).sample();
        assertThat(sample.gpus()).hasSize(3);
        assertThat(sample.gpus().get(1).reading().values()).isEmpty();
        assertThat(sample.gpus().get(2).reading().values()).isNotEmpty();
        assertThat(sample.problem()).isEqualTo("GPU 1: GPU is lost");
    }

    private NvidiaSmiGpuSource source(Duration timeout) {
        return new NvidiaSmiGpuSource(new NvidiaSmiProcess(nvidiaSmi.executable(), timeout), nothingElse());
    }

    private static GpuSurroundings nothingElse() {
        return GpuSurroundings.unknown();
    }

    private void assertNewestProcessEnds() throws Exception {
        assertEnds(nvidiaSmi.newestProcess());
    }

    private static void assertEnds(@Nullable ProcessHandle process) throws Exception {
        if (process != null) {
            assertThat(process.onExit().get(60, TimeUnit.SECONDS).isAlive()).isFalse();
        }
    }
}
