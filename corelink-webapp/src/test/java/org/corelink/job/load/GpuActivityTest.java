package org.corelink.job.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GpuActivityTest {
    private static final List<Long> WORKERS = List.of(1L, 2L);

    private static GpuProcess process(long pid, GpuProcess.Type type, String program) {
        return new GpuProcess(pid, type, 100, Owner.ofProgram("anna", program, 0L));
    }

    private static Gpu gpu(int index, int utilization, GpuProcess... processes) {
        GpuReading reading = new GpuReading(Map.of(GpuMetric.UTILIZATION, utilization), null, List.of(processes));
        return new Gpu(index, "H100", PcieLink.UNKNOWN, reading);
    }

    private static NodeState node(Gpu... gpus) {
        return NodeState.starting("0").with(List.of(gpus), null);
    }

    private static JobActivity activity(NodeState... states) {
        GpuActivity activity = new GpuActivity();
        List.of(states).forEach(state -> activity.add(state, WORKERS));
        return activity.drain(states[0], 9, WORKERS);
    }

    @Test
    void readingsAreAveragedForEachOfTheJobsGpus() {
        GpuProcess first = process(2, GpuProcess.Type.COMPUTE, "train.py");
        GpuProcess second = process(1, GpuProcess.Type.COMPUTE, "train.py");
        GpuProcess desktop = process(7, GpuProcess.Type.GRAPHICS, "Xorg");
        assertThat(activity(
                        node(gpu(0, 100, first, desktop), gpu(1, 20, second), gpu(2, 100)),
                        node(gpu(0, 0, first, desktop), gpu(1, 0, second), gpu(2, 100))))
                .isEqualTo(new JobActivity(9, List.of(2L, 1L), 0.3, 0.5, Double.NaN));
    }

    @Test
    void theUtilizationOfASharedGpuIsNotTheJobs() {
        Gpu shared = gpu(
                0,
                20,
                process(1, GpuProcess.Type.COMPUTE, "train.py"),
                process(7, GpuProcess.Type.COMPUTE, "other.py"));
        assertThat(activity(node(shared)).utilization()).isNaN();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ollama", "VLLM::EngineCore", "llama-server", "tritonserver", "sglang.launch_server"})
    void modelServersWaitByDesign(String program) {
        assertThat(activity(node(gpu(0, 20, process(1, GpuProcess.Type.COMPUTE, program))))
                        .utilization())
                .isNaN();
    }
}
