package org.corelink.node.gpu.amd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two idle cards, and a program of ROCm on the first one. */
class AmdProcessesTest {
    private static final String FIRST = "0000:06:00.0";
    private static final String SECOND = "0000:0a:00.0";
    private static final long PROGRAM = 4_321;

    @TempDir
    private Path folder;

    private FakeAmdHost host;

    @BeforeEach
    void create() throws IOException {
        host = new FakeAmdHost(folder).addRadeon(1).addRadeon(2).compute(PROGRAM, 6, 12L << 30);
        for (String slot : List.of(FIRST, SECOND)) {
            host.set(slot, "gpu_busy_percent", "0").set(slot, "mem_info_vram_used", "20000000");
        }
    }

    private List<List<Long>> programs() {
        return host.open().sample().gpus().stream()
                .map(gpu -> Objects.requireNonNull(gpu.reading().processes()).stream()
                        .map(GpuProcess::pid)
                        .toList())
                .toList();
    }

    /** ROCm opens all GPUs, and the workers of a training inherit these files. */
    @Test
    void programIsOnTheGpusOnWhichItHasQueues() throws IOException {
        for (long pid : List.of(PROGRAM, 4_322L)) {
            host.openGpu(pid, 128, FIRST, 12 << 20).openGpu(pid, 129, SECOND, 12);
        }
        assertThat(programs()).containsExactly(List.of(PROGRAM), List.of());
        assertThat(FreeGpu.isFree(host.open().sample().gpus().getLast())).isTrue();
    }

    /** It decodes videos there, for example. */
    @Test
    void programOfRocmUsesAGpuAlsoThroughTheDriver() throws IOException {
        host.draw(PROGRAM, SECOND, 65_536);
        assertThat(programs()).containsExactly(List.of(PROGRAM), List.of(PROGRAM));
    }

    @Test
    void queuesOfFurtherContextsCount() throws IOException {
        Path queue = Files.createDirectories(host.computing(PROGRAM, "context_1/queues/7"));
        Files.writeString(queue.resolve("gpuid"), "10000\n");
        assertThat(programs()).containsExactly(List.of(PROGRAM), List.of(PROGRAM));
    }

    /** Kernels before the folder of queues, and one that refuses to say which GPU it is. */
    @Test
    void withoutReadableQueuesTheProgramsAreUnknownAndNoGpuIsFree() throws IOException {
        Files.writeString(host.computing(PROGRAM, "queues/0/gpuid"), "");
        assertUnknown();
        Files.delete(host.computing(PROGRAM, "queues/0/gpuid"));
        Files.delete(host.computing(PROGRAM, "queues/0"));
        assertThat(programs()).as("no queue").containsExactly(List.of(), List.of());
        Files.delete(host.computing(PROGRAM, "queues"));
        assertUnknown();
    }

    /** Recent kernels keep the partition number in the highest bits of the location, older ones in the lowest. */
    @ParameterizedTest
    @ValueSource(ints = {28, 0})
    void processOnPartitionsBelongsToTheirCard(int shift) {
        host.partition(77, 21, "location_id " + (10 << 8 | 1 << shift));
        host.partition(77, 22, "location_id " + (10 << 8 | 7 << shift));
        assertThat(programs()).containsExactly(List.of(PROGRAM), List.of(77L));
        assertThat(host.open().sample().gpus().getLast().reading().processes())
                .extracting(GpuProcess::memoryMiB)
                .containsExactly(2_048);
        String first = "00000000:06:00.0";
        String second = "00000000:0A:00.0";
        assertThat(new KfdTopology(folder.resolve("sys/class/kfd/kfd")).busIds(Set.of(first, second)))
                .as("the numbers of HIP")
                .containsExactly(first, second, second, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"location_id 30464", "location_id 2560\ndomain 1", "simd_count 192", ""})
    void processThatMatchesNoCardCouldBeOnAny(String properties) {
        host.partition(77, 21, properties);
        assertUnknown();
    }

    @Test
    void missingProcessListIsNotAnEmptyOne() throws IOException {
        Path list = folder.resolve("sys/class/kfd/kfd/proc");
        Files.move(list, list.resolveSibling("hidden"));
        assertUnknown();
    }

    private void assertUnknown() {
        assertThat(host.open().sample().gpus())
                .hasSize(2)
                .allSatisfy(gpu -> assertThat(gpu.reading().processes()).isNull())
                .noneMatch(FreeGpu::isFree);
    }

    /** The kernel's list has the process ids of the host. In a container, these belong to other processes. */
    @Test
    void inAContainerTheUserOfAProgramIsUnknown() throws IOException {
        host.openGpu(17, 128, FIRST, 12 << 20).openGpu(17, 129, SECOND, 12);
        List<Gpu> gpus = host.open(false).sample().gpus();
        assertThat(gpus.getFirst().reading().processes())
                .extracting(process -> process.pid() + " " + process.owner().user())
                .containsExactly(PROGRAM + " null");
        assertThat(gpus.getLast().reading().processes()).isNull();
    }
}
