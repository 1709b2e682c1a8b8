package org.corelink.node.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.PcieLink.PciePath;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.node.gpu.smi.FakeNvidiaSmi;
import org.corelink.node.gpu.smi.NvidiaSmiGpuSource;
import org.corelink.node.gpu.smi.NvidiaSmiProcess;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The same node, seen through the fake NVML and through a process that prints what nvidia-smi would. */
@Timeout(600)
@NeedsPrograms("gcc")
class BothSourcesTest {
    private static final PciePath PATH =
            new PciePath(List.of(new PcieLink(5, 16), new PcieLink(4, 16), new PcieLink(5, 16), new PcieLink(5, 4)));
    private static final AtomicReference<Set<String>> CARDS = new AtomicReference<>(Set.of());
    private static final Set<String> RELEASED = ConcurrentHashMap.newKeySet();
    private static final GpuSurroundings SURROUNDINGS = surroundings(true);

    private static final Set<GpuMetric> IN_NO_TABLE = EnumSet.of(
            GpuMetric.XID,
            GpuMetric.XID_COUNT,
            GpuMetric.SLOWDOWN_TEMPERATURE,
            GpuMetric.SHUTDOWN_TEMPERATURE,
            GpuMetric.REMAPPED_ROWS_CORRECTED,
            GpuMetric.REMAPPED_ROWS_UNCORRECTED,
            GpuMetric.ENERGY,
            GpuMetric.PCIE_SENT,
            GpuMetric.PCIE_RECEIVED);

    @TempDir
    Path folder;

    FakeNvml nvml;
    FakeNvidiaSmi nvidiaSmi;

    @BeforeEach
    void install() throws IOException {
        CARDS.set(Set.of());
        RELEASED.clear();
        nvml = FakeNvml.in(folder.resolve("nvml"));
        nvidiaSmi = FakeNvidiaSmi.in(folder.resolve("smi"));
    }

    /** A node and what the test is called. */
    record Scene(String name, FakeNode node) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static GpuSurroundings surroundings(boolean allProcessesVisible) {
        return new GpuSurroundings(
                busId -> busId.contains(":10:") ? PATH : new PciePath(List.of()),
                pid -> pid == 4_000 ? new Owner("ada", "python train.py", "0123456789ab") : Owner.UNKNOWN,
                allProcessesVisible,
                CARDS::get,
                RELEASED::contains);
    }

    static Stream<Scene> scenes() {
        return Stream.of(
                new Scene("no GPU", new FakeNode()),
                new Scene("one GeForce", FakeNode.geForce()),
                new Scene("eight data-centre cards", FakeNode.dataCentre(8)),
                new Scene("sixteen data-centre cards", FakeNode.dataCentre(16)),
                new Scene(
                        "all values of one are lost",
                        FakeNode.dataCentre(3)
                                .setAll(1, "!15")
                                .set(1, "bus", "00000000:18:00.0")
                                .remove(1, "handle")),
                new Scene("one waits for a reset", reset()),
                new Scene("a broken fan sensor", FakeNode.geForce().set(0, "fan", "!999")),
                new Scene("a broken power sensor", FakeNode.dataCentre(2).set(1, "power", "!999")),
                new Scene("MIG", mig()),
                new Scene("processes of all kinds", processes()),
                new Scene("frost", FakeNode.geForce().set(0, "temperature", -7)),
                new Scene("every reason to be slow", FakeNode.geForce().set(0, "throttle", 0x1ff)),
                new Scene("nothing slows it", FakeNode.geForce().set(0, "throttle", 0)),
                new Scene("a small board", bare()),
                new Scene("a Jetson", new FakeNode().set("count", 1).set(0, "name", "Orin (nvgpu)")),
                new Scene(
                        "half a watt",
                        FakeNode.geForce()
                                .set(0, "power", 287_499)
                                .set(0, "power.limit", 150_496)
                                .set(0, "power.lowest", 99_497)),
                new Scene(
                        "retired pages",
                        FakeNode.dataCentre(1).set(0, "retired.single", 3).set(0, "retired.double", 0)));
    }

    private static FakeNode reset() {
        FakeNode node = FakeNode.dataCentre(2);
        for (String key : new TreeSet<>(node.keys(0))) {
            if (!List.of("bus", "name", "uuid", "serial", "vbios").contains(key)) {
                node.set(0, key, "!16");
            }
        }
        return node;
    }

    private static FakeNode bare() {
        FakeNode node = new FakeNode().set("count", 1);
        return node.set(0, "name", "NVIDIA GB10")
                .set(0, "bus", "0000000F:01:00.0")
                .set(0, "temperature", 44);
    }

    private static FakeNode mig() {
        FakeNode node =
                FakeNode.dataCentre(2).set(1, "mig", 1).remove(1, "util.gpu").remove(1, "util.memory");
        node.set(1, "mig.0.instance", 1).set(1, "mig.0.compute", 0).set(1, "mig.0.processors", 42);
        node.set(1, "mig.0.memory.total", 42_142_269_440L).set(1, "mig.0.memory.used", 19_922_944L);
        node.set(1, "mig.3.instance", 5).set(1, "mig.3.compute", 1).set(1, "mig.3.processors", 14);
        return node.set(1, "mig.3.memory.total", 10_468_982_784L).set(1, "mig.3.memory.used", 0);
    }

    private static FakeNode processes() {
        FakeNode node = FakeNode.dataCentre(1);
        node.set(0, "process.1", "77 G 1048577")
                .set(0, "process.2", "900000 CG 0")
                .set(0, "process.3", "8 CM -1");
        return node.set("process.8", "a & b").set("process.77", "Xorg");
    }

    @ParameterizedTest
    @MethodSource("scenes")
    void tellTheSame(Scene scene) throws IOException {
        show(scene.node);
        assertThat(comparable(nvml().sample())).isEqualTo(comparable(nvidiaSmi().sample()));
    }

    @Test
    void tellTheSameWhateverIsMissingOrBroken() throws IOException {
        GpuSource nvmlSource = nvml();
        GpuSource nvidiaSmiSource = nvidiaSmi();
        for (int seed = 0; seed < 60; seed++) {
            show(damaged(new Random(seed)));
            CARDS.set(Set.of("card " + seed));
            assertThat(comparable(nvmlSource.sample()))
                    .as("seed %d", seed)
                    .isEqualTo(comparable(nvidiaSmiSource.sample()));
        }
    }

    private static FakeNode damaged(Random random) {
        FakeNode node = FakeNode.dataCentre(2);
        double share = random.nextDouble();
        for (String key : new TreeSet<>(node.keys(1))) {
            boolean isText =
                    List.of("bus", "name", "uuid", "serial", "vbios").contains(key) || key.startsWith("process");
            if (!isText && random.nextDouble() < share) {
                switch (random.nextInt(4)) {
                    case 0 -> node.remove(1, key);
                    case 1 -> node.set(1, key, "!999");
                    case 2 -> node.set(1, key, 4_000_000_000L);
                    default -> node.set(1, key, "!4");
                }
            }
        }
        return node;
    }

    @Test
    void aCardThatGetsLostKeepsItsNameAndPlace() throws IOException {
        FakeNode node = FakeNode.dataCentre(3);
        GpuSource nvmlSource = nvml();
        GpuSource nvidiaSmiSource = nvidiaSmi();
        for (UnaryOperator<FakeNode> change : List.<UnaryOperator<FakeNode>>of(
                whole -> whole, broken -> broken.set(1, "handle", "!15"), mended -> mended.remove(1, "handle"))) {
            show(change.apply(node));
            assertThat(comparable(nvmlSource.sample())).isEqualTo(comparable(nvidiaSmiSource.sample()));
        }
        show(node.set(1, "handle", "!15"));
        GpuSample sample = nvmlSource.sample();
        assertThat(sample.problem()).isEqualTo("GPU 1: GPU is lost");
        assertThat(sample.gpus()).hasSize(3);
        assertThat(sample.gpus().get(1).condition())
                .isEqualTo(new GpuCondition(GpuCondition.State.LOST, "GPU is lost"));
        assertThat(sample.gpus().get(1).model()).isEqualTo("H100 80GB HBM3");
        assertThat(sample.gpus().get(1).reading()).isEqualTo(GpuReading.UNKNOWN);
        assertThat(sample.gpus().get(2).reading().temperatureCelsius()).isEqualTo(52);
    }

    @Test
    void cardsThatAreListedNoMoreAreMissedAndThoseThatComeAreFoundAtOnce() throws IOException {
        List<GpuSource> sources = List.of(nvml(), nvidiaSmi());
        assertThat(problems(sources, 4)).containsOnly("null");
        assertThat(problems(sources, 2)).containsOnly("2 GPUs missing: H100 80GB HBM3 at 00000000:20:00.0");
        assertThat(problems(sources, 3)).containsOnly("GPU missing: H100 80GB HBM3 at 00000000:28:00.0");
        assertThat(problems(sources, 4)).containsOnly("null");
        assertThat(problems(sources, 5)).containsOnly("null");
    }

    @Test
    void cardsThatAreReleasedOnPurposeAreNotMissed() throws IOException {
        List<GpuSource> sources = List.of(nvml(), nvidiaSmi());
        assertThat(problems(sources, 3)).containsOnly("null");
        RELEASED.add("00000000:20:00.0");
        assertThat(problems(sources, 2)).containsOnly("null");
        RELEASED.clear();
        assertThat(problems(sources, 2)).containsOnly("null");
    }

    /** What the sources call wrong with a node of so many cards, all of which they must list. */
    private List<String> problems(List<GpuSource> sources, int cards) throws IOException {
        show(FakeNode.dataCentre(cards));
        CARDS.set(IntStream.range(0, cards).mapToObj(i -> "card " + i).collect(Collectors.toSet()));
        List<GpuSample> samples = sources.stream().map(GpuSource::sample).toList();
        assertThat(samples).allSatisfy(sample -> assertThat(sample.gpus()).hasSize(cards));
        return samples.stream().map(sample -> String.valueOf(sample.problem())).toList();
    }

    @Test
    void everyValueArrives() throws IOException {
        show(FakeNode.dataCentre(1)
                .set(0, "fan", 61)
                .set(0, "retired.single", 1)
                .set(0, "retired.double", 2));
        Gpu gpu = nvml().sample().gpus().getFirst();
        List<GpuMetric> missing = Stream.of(GpuMetric.values())
                .filter(metric -> gpu.reading().value(metric) == null)
                .toList();
        assertThat(missing)
                .containsExactly(
                        GpuMetric.XID,
                        GpuMetric.HOST_MEMORY_USED,
                        GpuMetric.XID_COUNT,
                        GpuMetric.RECOVERY_ACTION,
                        GpuMetric.UNLISTED_PROCESSES,
                        GpuMetric.NUMA_NODE,
                        GpuMetric.STUCK_SECONDS,
                        GpuMetric.ASLEEP,
                        GpuMetric.CUDA_OBSTACLE,
                        GpuMetric.EXPECTED_LANES,
                        GpuMetric.EXPECTED_NVLINKS,
                        GpuMetric.SM_ACTIVITY,
                        GpuMetric.TENSOR_ACTIVITY,
                        GpuMetric.DRAM_ACTIVITY,
                        GpuMetric.IDLE_SECONDS);
        assertThat(gpu.inventory().pcie())
                .isEqualTo(new PcieLinks(
                        new PcieLink(5, 16), new PcieLink(5, 16), new PcieLink(4, 16), new PcieLink(5, 4)));
        assertThat(gpu.inventory().identity())
                .isEqualTo(new GpuIdentity(
                        "00000000:10:00.0",
                        "GPU-0a1b2c3d-0000-4000-8000-000000000000",
                        "1650923000",
                        "96.00.74.00.00",
                        "550.54.15",
                        "12.4"));
        assertThat(gpu.inventory().powerLimits()).isEqualTo(new PowerLimits(700, 200, 700));
        assertThat(gpu.inventory().memoryMiB()).isEqualTo(81_559);
        assertThat(gpu.inventory().computeMode()).isEqualTo(ComputeMode.DEFAULT);
        assertThat(gpu.reading().throttleReasons()).containsExactly(ThrottleReason.POWER_CAP);
        assertThat(gpu.reading().processes())
                .containsExactly(new GpuProcess(
                        4_000, GpuProcess.Type.COMPUTE, 2_048, new Owner("ada", "python train.py", "0123456789ab")));
    }

    @Test
    void noProcessesInAContainerAreUnknownAndThoseReportedAreShown() throws IOException {
        show(FakeNode.dataCentre(2).remove(1, "process.0"));
        GpuSurroundings container = surroundings(false);
        for (GpuSource source : List.of(nvml.open(container), nvidiaSmi(container))) {
            List<Gpu> gpus = source.sample().gpus();
            assertThat(gpus.get(0).reading().processes()).hasSize(1);
            assertThat(gpus.get(1).reading().processes()).isNull();
        }
        assertThat(nvml().sample().gpus().get(1).reading().processes()).isEmpty();
    }

    @Test
    void aDeviceThatNeverHadReadingsIsNoFault() throws IOException {
        show(new FakeNode().set("count", 2).set(0, "name", "Orin (nvgpu)").set(1, "name", "Some NPU"));
        for (GpuSource source : List.of(nvml(), nvidiaSmi())) {
            GpuSample sample = source.sample();
            assertThat(sample.gpus())
                    .extracting(Gpu::condition)
                    .containsExactly(GpuCondition.WORKING, GpuCondition.UNKNOWN_DEVICE);
            assertThat(sample.problem()).isNull();
            assertThat(FreeGpu.isFree(sample.gpus().get(1))).isFalse();
        }
    }

    @Test
    void migGpuWithoutTheMonitorCapabilitySaysSo() throws IOException {
        FakeNode node = FakeNode.dataCentre(3).set(0, "mig", 1).set(2, "mig", 1);
        show(node.set(0, "memory.total", "!4").set(1, "memory.total", "!4").set(2, "memory.total", "!3"));
        assertThat(nvml().sample().gpus())
                .extracting(Gpu::condition)
                .containsExactly(GpuCondition.MIG_DENIED, GpuCondition.WORKING, GpuCondition.WORKING);
        show(node.remove(2, "memory.total"));
        assertThat(nvidiaSmi().sample().gpus())
                .extracting(Gpu::condition)
                .containsExactly(GpuCondition.MIG_DENIED, GpuCondition.WORKING, GpuCondition.WORKING);
    }

    private void show(FakeNode node) throws IOException {
        nvml.show(node);
        nvidiaSmi.show(node);
    }

    private GpuSource nvml() {
        return nvml.open(SURROUNDINGS);
    }

    private GpuSource nvidiaSmi() {
        return nvidiaSmi(SURROUNDINGS);
    }

    private GpuSource nvidiaSmi(GpuSurroundings surroundings) {
        return new NvidiaSmiGpuSource(
                new NvidiaSmiProcess(nvidiaSmi.executable(), Duration.ofSeconds(30)), surroundings);
    }

    /** Without the values that the tables of nvidia-smi lack. */
    private static GpuSample comparable(GpuSample sample) {
        return new GpuSample(
                sample.gpus().stream().map(BothSourcesTest::comparable).toList(), sample.problem());
    }

    private static Gpu comparable(Gpu gpu) {
        GpuInventory of = gpu.inventory();
        GpuIdentity identity = of.identity();
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.putAll(gpu.reading().values());
        // Metrics that only NVML has, and those of later releases.
        values.keySet()
                .removeIf(metric ->
                        IN_NO_TABLE.contains(metric) || metric.payloadKey() > GpuMetric.HOST_MEMORY_USED.payloadKey());
        List<GpuProcess> processes = gpu.reading().processes();
        return new Gpu(
                new GpuInventory(
                        of.index(),
                        of.model(),
                        new GpuIdentity(
                                identity.busId(),
                                identity.uuid(),
                                identity.serial(),
                                identity.vbios(),
                                identity.driver(),
                                null),
                        of.memoryMiB(),
                        of.powerLimits(),
                        of.pcie(),
                        new MigPartition(of.mig().enabled(), List.of()),
                        of.computeMode(),
                        null),
                new GpuReading(
                        values, gpu.reading().throttleReasons(), processes == null ? List.of() : computing(processes)),
                gpu.condition());
    }

    private static List<GpuProcess> computing(List<GpuProcess> processes) {
        return processes.stream()
                .filter(process -> process.type() != GpuProcess.Type.GRAPHICS)
                .map(process ->
                        new GpuProcess(process.pid(), GpuProcess.Type.COMPUTE, process.memoryMiB(), process.owner()))
                .toList();
    }
}
