package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.SharedMemory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JetsonReadingsTest {
    @TempDir
    private Path sys;

    private GpuReading read(String model) {
        Gpu listed = Gpu.of(
                GpuInventory.of(0, model, PcieLink.UNKNOWN), new GpuReading(Map.of(), null, List.of()), List.of());
        GpuSample sample = new JetsonReadings(() -> GpuSample.of(List.of(listed)), sys).sample();
        return SharedMemory.fill(sample.gpus().getFirst(), 32_000, 9_000).reading();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(sys.resolve(file).getParent());
        Files.writeString(sys.resolve(file), text + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "devices/platform/bus@0/17000000.gpu, gpu-thermal",
        "devices/platform/17000000.ga10b, GPU-therm",
        "devices/gpu.0, GPU-therm"
    })
    void loadAndTemperatureComeFromSysfs(String device, String zone) throws IOException {
        write(device + "/load", "987");
        write("class/thermal/thermal_zone0/type", "cpu-thermal");
        write("class/thermal/thermal_zone0/temp", "70000");
        write("class/thermal/thermal_zone1/type", zone);
        write("class/thermal/thermal_zone1/temp", "54250");
        GpuReading reading = read("Orin (nvgpu)");
        assertThat(reading.utilizationPercent()).isEqualTo(99);
        assertThat(reading.temperatureCelsius()).isEqualTo(54);
        assertThat(read("GB10").utilizationPercent()).isNull();
    }

    /** The sensor reads -256 °C while the GPU is powered down. */
    @Test
    void valuesThatCannotBeReadStayUnknown() throws IOException {
        write("devices/gpu.0/load", "");
        write("class/thermal/thermal_zone1/type", "GPU-therm");
        write("class/thermal/thermal_zone1/temp", "-256000");
        GpuReading reading = read("Orin (nvgpu)");
        assertThat(reading.utilizationPercent()).isNull();
        assertThat(reading.temperatureCelsius()).isNull();
        assertThat(reading.processes()).isNull();
        assertThat(reading.memoryUsedMiB()).isNull();
    }
}
