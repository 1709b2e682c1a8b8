package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.ChosenGpuSource.Opening;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.LoggedXids;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsPrograms;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls real functions: those of the stand-in for NVML. */
@Timeout(300)
@NeedsPrograms("gcc")
class NvmlGpuSourceTest {
    private static final GpuSurroundings NOTHING_ELSE = GpuSurroundings.unknown();

    @TempDir
    Path folder;

    FakeNvml nvml;
    FakeNode node;

    @BeforeEach
    void build() throws IOException {
        nvml = FakeNvml.in(folder);
        node = FakeNode.dataCentre(3);
        nvml.show(node);
    }

    @Test
    void aNodeWithoutTheLibrarySaysSo() {
        assertThat(NvmlGpuSource.of(
                                List.of(Path.of("libnvidia-ml-absent.so.1")),
                                NOTHING_ELSE,
                                PendingResets.inMemory(),
                                false)
                        .open()
                        .get())
                .isEqualTo(new Opening.Missing("libnvidia-ml.so.1 can't be loaded"));
    }

    @Test
    void aFileThatIsNoLibraryIsNotLoaded() throws IOException {
        Path text = Files.writeString(folder.resolve("text.so"), "not a library");
        assertThat(NvmlGpuSource.of(List.of(text), NOTHING_ELSE, PendingResets.inMemory(), false)
                        .open()
                        .get())
                .isInstanceOf(Opening.Missing.class);
    }

    @Test
    void aLibraryThatIsAnotherOneIsNotUsed() {
        assertThat(NvmlGpuSource.of(List.of(Path.of("libc.so.6")), NOTHING_ELSE, PendingResets.inMemory(), false)
                        .open()
                        .get())
                .isInstanceOf(Opening.Missing.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        9   | NVML: Driver Not Loaded
        18  | NVML: Driver/library version mismatch
        4   | NVML: Insufficient Permissions
        999 | NVML: Unknown Error
        27  | NVML: System is not in ready state
        """)
    void aDriverThatDoesNotRunIsToldInItsOwnWords(int code, String problem) throws IOException {
        nvml.show(node.set("init", "!" + code));
        assertThat(open().sample()).isEqualTo(GpuSample.none(problem));
    }

    @Test
    void aDriverThatComesLaterIsFound() throws IOException {
        nvml.show(node.set("init", "!9"));
        GpuSource source = open();
        source.sample();
        nvml.show(node.set("init", "0"));
        assertThat(eventually(
                        source, sample -> sample.gpus().size() == 3, NvmlGpuSource.SAMPLES_PER_OPENING_IN_TROUBLE))
                .isTrue();
    }

    @Test
    void aReloadedDriverIsOpenedAnewAtOnce() throws IOException {
        GpuSource source = open();
        assertThat(source.sample().problem()).isNull();
        nvml.show(node.set("session", "2").set(0, "temperature", 33).set("driver", "580.1"));
        GpuSample sample = source.sample();
        assertThat(sample.problem()).isNull();
        assertThat(sample.gpus().getFirst().reading().temperatureCelsius()).isEqualTo(33);
        assertThat(sample.gpus().getFirst().inventory().identity().driver()).isEqualTo("580.1");
    }

    @Test
    void aCardThatIsPluggedInIsFoundInTime() throws IOException {
        GpuSource source = open();
        assertThat(source.sample().gpus()).hasSize(3);
        nvml.show(FakeNode.dataCentre(5));
        assertThat(eventually(source, sample -> sample.gpus().size() == 5, NvmlGpuSource.SAMPLES_PER_OPENING))
                .isTrue();
        nvml.show(FakeNode.dataCentre(2));
        assertThat(eventually(source, sample -> sample.gpus().size() == 2, NvmlGpuSource.SAMPLES_PER_OPENING))
                .isTrue();
    }

    @Test
    void freeMemoryLeavesOutWhatTheDriverReserves() throws IOException {
        nvml.show(node.set(0, "memory.total", 49_152L << 20)
                .set(0, "memory.reserved", 500L << 20)
                .set(0, "memory.used", 1L << 20));
        assertThat(open().sample().gpus().getFirst().reading().memoryFreeMiB()).isEqualTo(48_651);
    }

    @Test
    void activityIsOptInAndItsErrorsAreNoFault() throws IOException {
        node.set(0, "gpm", 1).set(0, "gpm.2", 87.6).set(0, "gpm.5", 41.2).set(0, "gpm.10", "!999");
        nvml.show(node.set(1, "gpm", "!999").set(2, "gpm", 0).set(2, "gpm.2", 50));
        assertThat(open().sample().gpus().getFirst().reading().value(GpuMetric.SM_ACTIVITY))
                .isNull();
        GpuSource source = nvml.open(NOTHING_ELSE, true);
        // The stand-in fails after a few samples that aren't freed.
        for (int percent = 1; percent <= 5; percent++) {
            int expected = percent;
            nvml.show(node.set(0, "gpm.5", percent + 0.2));
            Eventually.eventually(
                    () -> assertThat(source.sample().gpus().getFirst().reading().value(GpuMetric.TENSOR_ACTIVITY))
                            .isEqualTo(expected));
        }
        List<Gpu> gpus = source.sample().gpus();
        assertThat(gpus)
                .extracting(gpu -> gpu.reading().value(GpuMetric.SM_ACTIVITY))
                .containsExactly(88, null, null);
        assertThat(gpus)
                .allMatch(gpu -> gpu.condition().isWorking() && gpu.reading().value(GpuMetric.DRAM_ACTIVITY) == null);
    }

    @Test
    void aNodeWithoutGpusSaysSo() throws IOException {
        nvml.show(new FakeNode());
        assertThat(open().sample()).isEqualTo(GpuSample.none("the driver reports no GPUs"));
    }

    @Test
    void oneLostGpuHidesNoOther() throws IOException {
        nvml.show(node.set(1, "handle", "!15"));
        GpuSample sample = open().sample();
        assertThat(sample.gpus()).extracting(Gpu::index).containsExactly(0, 1, 2);
        assertThat(sample.gpus())
                .extracting(gpu -> gpu.condition().state())
                .containsExactly(GpuCondition.State.WORKING, GpuCondition.State.LOST, GpuCondition.State.WORKING);
        assertThat(sample.problem()).isEqualTo("GPU 1: GPU is lost");
    }

    @Test
    void aCardThatHasLostAllReadingsIsBroken() throws IOException {
        GpuSource source = open();
        source.sample();
        for (String key : node.keys(1)) {
            if (!List.of("bus", "name", "uuid").contains(key)) {
                node.remove(1, key);
            }
        }
        nvml.show(node);
        Gpu gpu = source.sample().gpus().get(1);
        assertThat(gpu.condition())
                .isEqualTo(new GpuCondition(GpuCondition.State.UNKNOWN, "the driver gives no readings"));
        assertThat(gpu.reading().hasMainMetrics()).isFalse();
        assertThat(gpu.model()).isEqualTo("H100 80GB HBM3");
    }

    @Test
    void aCallThatHangsDelaysNobodyButItsOwnThreadAndGoesOnAfterwards() throws Exception {
        GpuSource source = open();
        source.sample();
        nvml.show(node.set("hang", "1.temperature"));
        CompletableFuture<GpuSample> sample = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> sample.complete(source.sample()));
        assertThatThrownBy(() -> sample.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        nvml.show(node.set("hang", "nothing"));
        assertThat(sample.get(60, TimeUnit.SECONDS).gpus()).hasSize(3);
    }

    @Test
    void adviceOfTheDriverIsReadUnlessThereIsNone() throws IOException {
        nvml.show(node.set(1, "recovery", 2).set(0, "recovery", 0));
        List<Gpu> gpus = open().sample().gpus();
        assertThat(gpus)
                .extracting(gpu -> gpu.reading().value(GpuMetric.RECOVERY_ACTION))
                .startsWith(null, 2);
    }

    /** The driver is older than 565, and the error older than this console. A reset sets the number of errors to 0. */
    @Test
    void memoryErrorNeedsAResetUntilItsNumberIsZero() throws IOException {
        String log = "NVRM: Xid (PCI:0000:%s:00): 48, pid=1\n";
        PendingResets failed =
                new PendingResets("boot", "", _ -> {}, () -> new LoggedXids(log.formatted("18") + log.formatted("20")));
        nvml.show(node.set(0, "ecc.volatile.uncorrected", 1).set(1, "ecc.volatile.uncorrected", 1));
        assertThat(nvml.open(NOTHING_ELSE, failed, false).sample().gpus())
                .extracting(gpu -> gpu.reading().value(GpuMetric.RECOVERY_ACTION))
                .containsExactly(null, 1, null);
    }

    @Test
    void faultOutlivesTheServerUnlessTheDriverGivesItsOwnAdvice() throws IOException {
        StringBuilder file = new StringBuilder();
        Supplier<GpuSource> start = () -> nvml.open(
                NOTHING_ELSE,
                new PendingResets(
                        "boot",
                        file.toString(),
                        text -> file.replace(0, file.length(), text),
                        () -> new LoggedXids("")),
                false);
        GpuSource first = start.get();
        first.sample();
        nvml.show(node.set(0, "xid", 31).set(1, "xid", 119).set(2, "xid", 119).set(2, "recovery", 0));
        first.sample();
        assertThat(start.get().sample().gpus())
                .extracting(gpu -> gpu.reading().value(GpuMetric.RECOVERY_ACTION))
                .containsExactly(null, 1, null);
        nvml.show(node.set(1, "energy", 0));
        assertThat(start.get().sample().gpus().get(1).reading().value(GpuMetric.RECOVERY_ACTION))
                .isNull();
    }

    /** Drivers since 610 advise further actions. */
    @Test
    void newAdviceOfTheDriverIsNeverIgnored() throws IOException {
        nvml.show(node.set(0, "recovery", 7).set(1, "recovery", 8).set(2, "recovery", 5));
        List<Gpu> gpus = open().sample().gpus();
        assertThat(gpus.get(0).reading().value(GpuMetric.RECOVERY_ACTION))
                .as("a restart of the node")
                .isEqualTo(2);
        assertThat(gpus.get(1).condition().reason()).isEqualTo("the driver advises action 8");
        assertThat(gpus.get(2).condition())
                .isEqualTo(new GpuCondition(GpuCondition.State.ERROR, "the driver advises to recover the IMEX domain"));
    }

    @Test
    void theNewestErrorNumberIsKept() throws IOException {
        GpuSource source = open();
        assertThat(xid(source)).isNull();
        nvml.show(node.set(1, "xid", 79));
        source.sample();
        assertThat(xid(source)).isEqualTo(79);
        nvml.show(node.set(1, "xid", 48));
        source.sample();
        assertThat(xid(source)).isEqualTo(48);
        assertThat(source.sample().gpus().get(0).reading().value(GpuMetric.XID)).isNull();
    }

    @Test
    void anErrorNumberStaysWhileAnotherCardIsLostAndWhenTheLibraryIsOpenedAnew() throws IOException {
        GpuSource source = open();
        source.sample();
        nvml.show(node.set(1, "xid", 95).set(2, "handle", "!15"));
        for (int i = 0; i < 3 * NvmlGpuSource.SAMPLES_PER_OPENING_IN_TROUBLE; i++) {
            source.sample();
        }
        assertThat(xid(source)).isEqualTo(95);
        nvml.show(node.set(1, "xid", 154));
        source.sample();
        assertThat(xid(source)).as("what to do after an error hides no error").isEqualTo(95);
        nvml.show(node.set(1, "handle", "!15"));
        assertThat(xid(source)).as("of a card that is lost since").isEqualTo(95);
    }

    @Test
    void aLostCardTakesNoOthersPlaceWhenTheDriverNumbersThemAnew() throws IOException {
        for (int i = 0; i < 3; i++) {
            node.set(i, "name", "NVIDIA Card " + i);
        }
        GpuSource source = open();
        nvml.show(node);
        assertThat(source.sample().gpus()).extracting(Gpu::model).containsExactly("Card 0", "Card 1", "Card 2");
        // The one in the middle is lost, and last from now on.
        for (String key : node.keys(2)) {
            node.set(1, key, node.value(2, key));
        }
        nvml.show(node.set(2, "handle", "!15").set("session", "2"));
        assertThat(source.sample().gpus())
                .extracting(Gpu::model, gpu -> gpu.condition().state())
                .containsExactly(
                        tuple("Card 0", GpuCondition.State.WORKING),
                        tuple("Card 2", GpuCondition.State.WORKING),
                        tuple("Card 1", GpuCondition.State.LOST));
    }

    @Test
    void aCardWhoseMemoryCannotBeRepairedNeedsALookAndKeepsItsReadings() throws IOException {
        nvml.show(node.set(1, "remapped.failed", 1));
        GpuSample sample = open().sample();
        assertThat(sample.problem()).isEqualTo("GPU 1: " + GpuCondition.REMAPPING_FAILED);
        assertThat(sample.gpus().get(1).reading().temperatureCelsius()).isEqualTo(51);
    }

    @Test
    void aCardThatWaitsForARemappingWorks() throws IOException {
        nvml.show(node.set(1, "remapped.pending", 1));
        GpuSample sample = open().sample();
        assertThat(sample.problem()).isNull();
        assertThat(sample.gpus().get(1).condition())
                .isEqualTo(new GpuCondition(GpuCondition.State.WORKING, GpuCondition.REMAPPING_PENDING));
    }

    @Test
    void longerEntriesOfProcessesAreRead() throws IOException {
        node.set(0, "process.1", "4001 C 1048576").set(0, "process.2", "4002 C 2097152");
        Gpu gpu = FakeNvml.like("LONG", folder.resolve("long"))
                .show(node)
                .open(NOTHING_ELSE)
                .sample()
                .gpus()
                .getFirst();
        assertThat(gpu.reading().processes())
                .extracting(GpuProcess::pid, GpuProcess::memoryMiB)
                .containsExactly(tuple(4_000L, 2_048), tuple(4_001L, 1), tuple(4_002L, 2));
    }

    @Test
    void temperaturesComeFromNewFunctionsWhereTheOldOnesAreGone() throws IOException {
        GpuReading reading = FakeNvml.like("NEW", folder.resolve("new"))
                .show(node)
                .open(NOTHING_ELSE)
                .sample()
                .gpus()
                .getFirst()
                .reading();
        assertThat(reading.temperatureCelsius()).isEqualTo(50);
        assertThat(reading.value(GpuMetric.SLOWDOWN_TEMPERATURE)).isEqualTo(92);
        assertThat(reading.value(GpuMetric.SHUTDOWN_TEMPERATURE)).isEqualTo(95);
    }

    private static @Nullable Integer xid(GpuSource source) {
        return source.sample().gpus().get(1).reading().value(GpuMetric.XID);
    }

    @Test
    void linksToOtherGpusAreListed() throws IOException {
        nvml.show(node.set(0, "nvlink.0", 1).set(0, "nvlink.1", 0).set(0, "nvlink.17", 1));
        GpuSample sample = open().sample();
        assertThat(sample.gpus().get(0).inventory().nvLinks())
                .containsExactly(new NvLink(0, true), new NvLink(1, false), new NvLink(17, true));
        assertThat(sample.gpus().get(1).inventory().nvLinks()).isEmpty();
    }

    @Test
    void oldDriverLacksOnlyItsUnknownValues() throws IOException {
        FakeNvml old = FakeNvml.like("OLD", folder.resolve("old")).show(node.set(0, "process.1", "9 G -1"));
        Gpu gpu = old.open(NOTHING_ELSE).sample().gpus().getFirst();
        assertThat(gpu.condition()).isEqualTo(GpuCondition.WORKING);
        assertThat(gpu.inventory().mig().enabled()).isNull();
        assertThat(gpu.inventory().identity().busId()).isEqualTo("00000000:10:00.0");
        assertThat(gpu.reading().value(GpuMetric.REMAPPED_ROWS_CORRECTED)).isNull();
        assertThat(gpu.reading().memoryTotalMiB()).isEqualTo(81_559);
        // That structure counts what the driver keeps for itself as used.
        assertThat(gpu.reading().memoryUsedMiB()).isEqualTo((int) ((3_141_592_653L + 526_057_472L) >> 20));
        assertThat(gpu.reading().processes())
                .extracting(GpuProcess::pid, GpuProcess::type, GpuProcess::memoryMiB)
                .containsExactly(
                        tuple(9L, GpuProcess.Type.GRAPHICS, null), tuple(4_000L, GpuProcess.Type.COMPUTE, 2_048));
    }

    @Test
    void moreProcessesThanAreKeptAreCut() throws IOException {
        for (int i = 0; i < 700; i++) {
            node.set(0, "process." + i, (10_000 - i) + " C 1048576");
        }
        nvml.show(node);
        assertThat(open().sample().gpus().getFirst().reading().processes())
                .hasSize(GpuProcess.MAX_PROCESSES)
                .extracting(GpuProcess::pid)
                .isSorted()
                .startsWith(9_301L);
    }

    @Test
    void memoryThatLinuxManagesHasANumaNode() throws IOException {
        nvml.show(node.set(0, "numa", 1).set(1, "numa", -1).set(2, "numa", "!2"));
        GpuSample sample = open().sample();
        assertThat(sample.gpus())
                .extracting(gpu -> gpu.reading().isMemoryManagedByKernel())
                .containsExactly(true, false, false);
        assertThat(sample.problem()).isNull();
    }

    @Test
    void processesAreUnknownWithoutTheComputeList() throws IOException {
        nvml.show(node.set(0, "processes.C", "!4").set(1, "processes.C", "!999").set(2, "processes.G", "!4"));
        List<Gpu> gpus = open().sample().gpus();
        assertThat(gpus.get(0).reading().processes()).isNull();
        assertThat(gpus.get(1).reading().processes()).isNull();
        assertThat(gpus.get(2).reading().processes()).hasSize(1);
    }

    @Test
    void desktopInAContainerDoesNotProveThatThereIsNoJob() throws IOException {
        GpuSurroundings container = new GpuSurroundings(
                NOTHING_ELSE.pcie(), NOTHING_ELSE.owners(), false, NOTHING_ELSE.cards(), NOTHING_ELSE.isReleased());
        List<Gpu> gpus = nvml.show(node.set(0, "process.0", "7 G 1048576"))
                .open(container)
                .sample()
                .gpus();
        assertThat(gpus.get(0).reading().processes()).isNull();
        assertThat(gpus.get(1).reading().processes()).hasSize(1);
    }

    private GpuSource open() {
        return nvml.open(NOTHING_ELSE);
    }

    private interface Expected {
        boolean holds(GpuSample sample);
    }

    private static boolean eventually(GpuSource source, Expected expected, int samples) {
        for (int i = 0; i < samples; i++) {
            if (expected.holds(source.sample())) {
                return true;
            }
        }
        return false;
    }
}
