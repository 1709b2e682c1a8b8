package org.corelink.node.gpu.amd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmdGpuSourceTest {
    private static final String FIRST = "0000:06:00.0";

    @TempDir
    private Path folder;

    private FakeAmdHost host;

    @BeforeEach
    void create() throws IOException {
        host = new FakeAmdHost(folder).addRadeon(1);
    }

    private Gpu first() {
        return host.open().sample().gpus().getFirst();
    }

    private static List<String> processes(Gpu gpu) {
        return Objects.requireNonNull(gpu.reading().processes()).stream()
                .map(process -> process.pid() + " " + process.type() + " " + process.memoryMiB())
                .toList();
    }

    @Test
    void inventorySaysWhatTheCardIs() {
        GpuInventory card = first().inventory();
        assertThat(card.model()).isEqualTo("AMD Radeon RX 7900 XTX");
        assertThat(card.identity())
                .isEqualTo(new GpuIdentity(
                        "00000000:06:00.0",
                        "GPU-43cc1b0a2f1e7d55",
                        null,
                        "113-D7020100-102",
                        "amdgpu 6.12.48-amd64",
                        null));
        assertThat(card.memoryMiB()).isEqualTo(24_560);
        assertThat(card.powerLimits()).isEqualTo(new PowerLimits(339, 305, 390));
        assertThat(card.pcie())
                .as("of the slot, not of the switch on the card")
                .isEqualTo(
                        new PcieLinks(new PcieLink(1, 8), new PcieLink(4, 16), new PcieLink(4, 8), new PcieLink(4, 8)));
    }

    @Test
    void readingHasAllValuesOfTheKernel() {
        assertThat(first().reading().values())
                .isEqualTo(Map.ofEntries(
                        Map.entry(GpuMetric.UTILIZATION, 97),
                        Map.entry(GpuMetric.MEMORY_UTILIZATION, 41),
                        Map.entry(GpuMetric.MEMORY_USED, 12_288),
                        Map.entry(GpuMetric.MEMORY_TOTAL, 24_560),
                        Map.entry(GpuMetric.TEMPERATURE, 61),
                        Map.entry(GpuMetric.SLOWDOWN_TEMPERATURE, 100),
                        Map.entry(GpuMetric.SHUTDOWN_TEMPERATURE, 105),
                        Map.entry(GpuMetric.POWER, 338),
                        Map.entry(GpuMetric.POWER_LIMIT, 339),
                        Map.entry(GpuMetric.FAN, 50),
                        Map.entry(GpuMetric.SM_CLOCK, 2_371),
                        Map.entry(GpuMetric.MEMORY_CLOCK, 1_249)));
    }

    @Test
    void instinctHasNoEdgeSensorButCountsErrors() throws IOException {
        host.remove(FIRST, "hwmon/hwmon4/temp1_input", "hwmon/hwmon4/fan1_input");
        host.set(FIRST, "product_name", "Instinct MI210").set(FIRST, "ras/umc_err_count", "ue: 1\nce: 27");
        Gpu gpu = first();
        assertThat(gpu.model()).isEqualTo("AMD Instinct MI210");
        assertThat(gpu.reading().values())
                .containsEntry(GpuMetric.TEMPERATURE, 84)
                .containsEntry(GpuMetric.SLOWDOWN_TEMPERATURE, 110)
                .containsEntry(GpuMetric.CORRECTED_ERRORS, 27)
                .containsEntry(GpuMetric.UNCORRECTED_ERRORS, 1)
                .doesNotContainKey(GpuMetric.FAN);
    }

    @Test
    void modelThatTheHostDoesNotKnowHasANameOrItsNumber() {
        host.set(FIRST, "uevent", "PCI_ID=1002:7550\nPCI_SLOT_NAME=" + FIRST).set(FIRST, "revision", "0xc3");
        assertThat(first().model()).isEqualTo("AMD Radeon RX 9070");
        host.set(FIRST, "uevent", "PCI_ID=1002:75ff\nPCI_SLOT_NAME=" + FIRST);
        assertThat(first().model()).isEqualTo("AMD GPU 75FF");
    }

    @Test
    void limitsOfTheFirmwareAreReasonsOnlyWhileTheCardWorks() throws IOException {
        assertThat(first().reading().throttleReasons()).isEmpty();
        host.limits(FIRST, 1L << 36 | 1).set(FIRST, "hwmon/hwmon4/temp2_input", "108000");
        assertThat(first().reading().throttleReasons())
                .containsExactly(ThrottleReason.POWER_CAP, ThrottleReason.SOFTWARE_THERMAL);
        host.set(FIRST, "gpu_busy_percent", "0");
        assertThat(first().reading().throttleReasons()).containsExactly(ThrottleReason.IDLE);
        host.set(FIRST, "gpu_busy_percent", "50").remove(FIRST, "gpu_metrics");
        assertThat(first().reading().throttleReasons()).isNull();
    }

    /** The limits are 100 °C at the edge, 110 °C at the hotspot, and 339 W. */
    @ParameterizedTest
    @CsvSource({
        "36, 48, 63, 140,",
        "36, 98, 63, 140,",
        "36, 70, 109, 140, SOFTWARE_THERMAL",
        "35, 70, 109, 140,",
        "35, 99, 100, 140, SOFTWARE_THERMAL",
        "34, 48, 63, 140,",
        "38, 48, 63, 140,",
        "38, 80, 104, 140, SOFTWARE_THERMAL",
        "44, 48, 63, 140, HARDWARE_THERMAL",
        "0, 48, 63, 140,",
        "16, 48, 63, 140,",
        "0, 48, 63, 335, POWER_CAP"
    })
    void flagCountsOnlyIfTheReadingsAgree(int bit, int edge, int hotspot, int watts, ThrottleReason expected)
            throws IOException {
        host.limits(FIRST, 1L << bit)
                .set(FIRST, "hwmon/hwmon4/temp1_input", edge + "000")
                .set(FIRST, "hwmon/hwmon4/temp2_input", hotspot + "000")
                .set(FIRST, "hwmon/hwmon4/power1_average", watts + "000000");
        assertThat(first().reading().throttleReasons()).isEqualTo(expected == null ? Set.of() : Set.of(expected));
    }

    @Test
    void heatFlagCountsIfNoSensorCanContradictIt() throws IOException {
        host.limits(FIRST, 1L << 36).remove(FIRST, "hwmon/hwmon4/temp1_crit", "hwmon/hwmon4/temp2_crit");
        assertThat(first().reading().throttleReasons()).containsExactly(ThrottleReason.SOFTWARE_THERMAL);
    }

    @Test
    void programsBelongToTheGpusThatTheyUse() throws IOException {
        host.addRadeon(2).compute(4_711, 6, 9L << 30).draw(1_200, FIRST, 65_536);
        List<Gpu> gpus = host.open().sample().gpus();
        assertThat(processes(gpus.getFirst())).containsExactly("1200 COMPUTE_AND_GRAPHICS 64", "4711 COMPUTE 9216");
        assertThat(gpus.getFirst().reading().processes())
                .extracting(process -> process.owner().user())
                .containsOnly("lisa");
        assertThat(processes(gpus.getLast())).isEmpty();
        assertThat(FreeGpu.isFree(gpus.getFirst())).isFalse();
    }

    @Test
    void gpuIsFreeBesideADesktopButNotBesideAProgramOfVulkan() throws IOException {
        host.set(FIRST, "gpu_busy_percent", "1").draw(1_200, FIRST, 65_536);
        assertThat(FreeGpu.isFree(first()))
                .as("the desktop does not explain the memory in use")
                .isFalse();
        host.set(FIRST, "mem_info_vram_used", "200000000");
        assertThat(FreeGpu.isFree(first())).isTrue();
        host.draw(1_300, FIRST, 20_000_000);
        assertThat(FreeGpu.isFree(first())).isFalse();
    }

    @Test
    void programThatStartsIsFoundByItsMemory() throws IOException {
        host.set(FIRST, "mem_info_vram_used", "65536");
        AmdGpuSource source = host.open();
        assertThat(processes(source.sample().gpus().getFirst())).isEmpty();
        host.draw(1_300, FIRST, 20_000_000);
        assertThat(processes(source.sample().gpus().getFirst())).isEmpty();
        host.set(FIRST, "mem_info_vram_used", "20480065536");
        source.sample();
        assertThat(processes(source.sample().gpus().getFirst())).containsExactly("1300 COMPUTE_AND_GRAPHICS 19531");
    }

    @Test
    void memoryDecidesWhereOtherUsersAreHidden() throws IOException {
        host.hideFiles().set(FIRST, "gpu_busy_percent", "0");
        assertThat(first().reading().processes()).isNull();
        assertThat(FreeGpu.isFree(first())).isFalse();
        host.set(FIRST, "mem_info_vram_used", "12345678");
        assertThat(FreeGpu.isFree(first())).isTrue();
    }

    @Test
    void sleepingCardIsFreeAndIsNotWoken() {
        host.set(FIRST, "power/runtime_status", "suspended").set(FIRST, "mem_info_vram_used", "12345678");
        Gpu gpu = first();
        assertThat(gpu.condition()).isEqualTo(GpuCondition.WORKING);
        assertThat(gpu.reading().values())
                .isEqualTo(Map.of(
                        GpuMetric.ASLEEP,
                        1,
                        GpuMetric.UTILIZATION,
                        0,
                        GpuMetric.MEMORY_USED,
                        12,
                        GpuMetric.MEMORY_TOTAL,
                        24_560));
        assertThat(FreeGpu.isFree(gpu)).isTrue();
    }

    @Test
    void cardThatFailedToWakeIsNotAsleep() throws IOException {
        host.set(FIRST, "power/runtime_status", "error").remove(FIRST, "gpu_busy_percent", "hwmon");
        assertThat(first().condition().isWorking()).isFalse();
        assertThat(first().reading().utilizationPercent()).isNull();
    }

    @Test
    void idleCardIsReadLessOftenSoThatItFallsAsleep() {
        AmdGpuSource source = host.open();
        host.set(FIRST, "gpu_busy_percent", "0");
        source.sample();
        assertThat(temperatureAfter(source, 9, 50)).isEqualTo(61);
        assertThat(temperatureAfter(source, 1, 51)).isEqualTo(51);
        host.compute(4_711, 6, 1 << 20);
        assertThat(temperatureAfter(source, 1, 52)).as("a program has started").isEqualTo(52);
    }

    private int temperatureAfter(AmdGpuSource source, int seconds, int celsius) {
        host.after(seconds);
        host.set(FIRST, "hwmon/hwmon4/temp1_input", celsius + "000");
        return source.sample().gpus().getFirst().reading().value(GpuMetric.TEMPERATURE);
    }

    @Test
    void gpuOfTheProcessorUsesTheMemoryOfTheHost() throws IOException {
        host.addRadeon(2).integrate(FIRST);
        List<Gpu> gpus = host.open().sample().gpus();
        assertThat(gpus).extracting(Gpu::model).containsExactly("AMD Radeon RX 7900 XTX", "AMD Radeon 890M Graphics");
        assertThat(gpus.getLast().reading().isMemoryShared()).isTrue();
        assertThat(gpus.getLast().reading().memoryTotalMiB()).isEqualTo(24_560 + 32_000);
        assertThat(gpus.getLast().reading().memoryUsedMiB()).isEqualTo(12_288 + 1_000);
    }

    @Test
    void cardWithoutReadingsIsBroken() throws IOException {
        AmdGpuSource source = host.addRadeon(2).open();
        source.sample();
        for (String name : List.of("gpu_busy_percent", "hwmon/hwmon4/temp1_input", "hwmon/hwmon4/freq1_input")) {
            host.set(FIRST, name, "");
        }
        host.remove(FIRST, "hwmon/hwmon4/power1_average");
        assertThat(source.sample().problem()).isEqualTo("GPU 0: the driver gives no readings");
    }

    @Test
    void missingCardChangesNoNumber() throws IOException {
        AmdGpuSource source = host.addRadeon(2).open();
        source.sample();
        host.set(FIRST, "vendor", "0x1af4")
                .remove(FIRST, "hwmon")
                .remove(FIRST, "mem_info_vram_total", "mem_info_vram_used");
        GpuSample sample = source.sample();
        assertThat(sample.gpus()).extracting(Gpu::index).containsExactly(1);
        assertThat(sample.problem()).isEqualTo("GPU missing: AMD Radeon RX 7900 XTX at 00000000:06:00.0");
    }

    @Test
    void displayOfAServerIsNoGpu() throws IOException {
        host.remove(FIRST, "hwmon", "gpu_busy_percent", "mem_info_vram_total", "mem_info_vram_used");
        assertThat(host.open().sample()).isEqualTo(GpuSample.none(GpuSample.NO_DEVICE));
        assertThat(new FakeAmdHost(folder.resolve("empty")).open().sample().problem())
                .isEqualTo(GpuSample.NO_DEVICE);
    }

    @Test
    void damagedFilesAreUnknown() throws IOException {
        for (String name : Set.of("gpu_busy_percent", "mem_info_vram_total", "unique_id", "hwmon/hwmon4/fan1_max")) {
            host.set(FIRST, name, "\u0000 none");
        }
        Gpu gpu = first();
        assertThat(gpu.condition().isWorking()).isTrue();
        assertThat(gpu.inventory().identity().uuid()).isNull();
        assertThat(gpu.reading().values())
                .doesNotContainKeys(GpuMetric.UTILIZATION, GpuMetric.MEMORY_TOTAL, GpuMetric.FAN);
    }
}
