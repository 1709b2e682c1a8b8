package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.LinkComparison;
import org.corelink.node.gpu.source.ProcessClassifier;
import org.corelink.shared.EnumWords;
import org.corelink.testing.NeedsPrograms;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Healthy and broken machines, from the driver's values to the status, jobs and alerts. */
@NeedsPrograms("gcc")
class MachineStatesTest {
    @TempDir
    static Path folder;

    private static FakeNvml nvml;

    @BeforeAll
    static void build() throws IOException {
        nvml = FakeNvml.in(folder);
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/machine-states.csv", delimiter = '|')
    void statusJobsAndAlerts(
            String state,
            String source,
            String gpus,
            String settings,
            @Nullable String processes,
            String status,
            int jobs,
            @Nullable ProblemKind alert)
            throws IOException {
        List<String> values = List.of(gpus.split(",", -1));
        int count = Integer.parseInt(values.getFirst());
        FakeNode machine = idle(count, values);
        apply(machine, count, settings);
        addProcesses(machine, count - 1, processes == null ? List.of() : List.of(processes.split(", ", -1)));
        GpuSample sample = new ProcessClassifier(
                        new LinkComparison(nvml.show(machine).open(GpuSurroundings.unknown())), folder, List.of())
                .sample();

        NodeView reported = Views.with(Views.node("ws7"), new FreeGpu().mark(sample.gpus(), 0), sample.problem());
        NodeView node = Views.withOthers(ClusterView.EMPTY, List.of(reported), Instant.EPOCH)
                .nodes()
                .getFirst();
        Gpu last = node.state().gpus().getLast();
        assertThat(node.availability(last).reason().map(EnumWords::of).orElse("free"))
                .as("%s (%s)", state, source)
                .isEqualTo(status);
        assertThat(last.reading().jobs()).hasSize(jobs);
        assertThat(node.log().current().map(Problem::kind).distinct())
                .containsExactlyElementsOf(Stream.ofNullable(alert).toList());
    }

    private static FakeNode idle(int count, List<String> values) {
        FakeNode machine = FakeNode.dataCentre(count);
        for (int gpu = 0; gpu < count; gpu++) {
            machine.set(gpu, "name", values.get(1))
                    .set(gpu, "memory.total", bytes(values.get(2)))
                    .set(gpu, "memory.reserved", bytes(values.get(3)));
            machine.set(gpu, "pstate", values.get(4))
                    .set(gpu, "power", milliwatts(values.get(5)))
                    .set(gpu, "power.limit", milliwatts(values.get(6)));
            machine.set(gpu, "memory.used", 0)
                    .set(gpu, "util.gpu", 0)
                    .set(gpu, "throttle", 0)
                    .remove(gpu, "process.0");
        }
        return machine;
    }

    private static void apply(FakeNode machine, int count, String settings) {
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            if (parts[0].equals("driver")) {
                machine.set(parts[0], parts[1]);
            } else if (parts[0].startsWith("all.")) {
                IntStream.range(0, count)
                        .forEach(gpu -> machine.set(gpu, parts[0].substring("all.".length()), parts[1]));
            } else {
                machine.set(count - 1, parts[0], parts[0].equals("memory.used") ? bytes(parts[1]) : parts[1]);
            }
        }
    }

    private static void addProcesses(FakeNode machine, int gpu, List<String> processes) {
        for (int i = 0; i < processes.size(); i++) {
            String[] parts = processes.get(i).split(" ", 3);
            machine.set(gpu, "process." + i, (100 + i) + " " + parts[0] + " " + bytes(parts[1]))
                    .set("process." + (100 + i), parts[2]);
        }
    }

    private static String bytes(String mib) {
        return Long.toString(Long.parseLong(mib) << 20);
    }

    private static String milliwatts(String watts) {
        return watts.isEmpty() ? "!3" : watts + "000";
    }
}
