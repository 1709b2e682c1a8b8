package org.corelink.node.gpu.nvml;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.linux.ProcFiles;

/**
 * Completes the GPU of a Jetson. Its driver, nvgpu, reports utilization and temperature only in {@code /sys}, and returns an empty process
 * list even while the GPU is busy.
 *
 * @param sys {@code /sys} outside tests
 */
public record JetsonReadings(GpuSource source, Path sys) implements GpuSource {
    private static final String MODEL_SUFFIX = "(nvgpu)";

    /** The name and the parent of the device differ between chips and JetPack releases. */
    private static final List<String> PARENTS = List.of("devices/platform/bus@0", "devices/platform", "devices");

    private static final String DEVICES = "{gpu.0,*.gpu,*.ga10b,*.gv11b,*.gp10b}";
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}");
    private static final double PER_MILLE_PER_PERCENT = 10;
    private static final double MILLIDEGREES = 1_000;

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        return sample.with(sample.gpus().stream()
                .map(gpu ->
                        gpu.model().endsWith(MODEL_SUFFIX) && gpu.condition().isWorking() ? complete(gpu) : gpu)
                .toList());
    }

    private Gpu complete(Gpu gpu) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.putAll(gpu.reading().values());
        NvmlReadings.put(values, GpuMetric.UTILIZATION, firstNumber(loadFiles(), PER_MILLE_PER_PERCENT));
        NvmlReadings.put(values, GpuMetric.TEMPERATURE, firstNumber(temperatureFiles(), MILLIDEGREES));
        List<GpuProcess> processes = gpu.reading().processes();
        return gpu.with(new GpuReading(
                values, gpu.reading().throttleReasons(), List.of().equals(processes) ? null : processes));
    }

    private Stream<Path> loadFiles() {
        return PARENTS.stream()
                .flatMap(parent -> ProcFiles.list(sys.resolve(parent), DEVICES).stream())
                .map(device -> device.resolve("load"));
    }

    /** The zone is called {@code gpu-thermal}, or {@code GPU-therm} before JetPack 6. */
    private Stream<Path> temperatureFiles() {
        return Stream.of("class/thermal", "devices/virtual/thermal")
                .flatMap(parent -> ProcFiles.list(sys.resolve(parent), "thermal_zone*").stream())
                .filter(zone -> ProcFiles.read(zone.resolve("type"))
                        .toLowerCase(Locale.ROOT)
                        .startsWith("gpu-therm"))
                .map(zone -> zone.resolve("temp"));
    }

    private static OptionalDouble firstNumber(Stream<Path> files, double unit) {
        return files.map(file -> ProcFiles.read(file).strip())
                .filter(text -> NUMBER.matcher(text).matches())
                .mapToDouble(text -> Integer.parseInt(text) / unit)
                .findFirst();
    }
}
