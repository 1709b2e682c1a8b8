package org.corelink.feature.alert.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.owner.PersonalMessages;
import org.corelink.feature.alert.owner.PersonalMessages.Personal;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.model.SampleModels;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory of a model server is only worth a reminder if nobody has used the server for a day. */
class ForgottenServerTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");

    /** A server of anna on two GPUs, each with a process. */
    private static NodeView node(int quietMinutes) {
        return node(quietMinutes, SampleModels.LLAMA.access());
    }

    private static NodeView node(int quietMinutes, Access access) {
        ServedModel sample = SampleModels.used(new Use(false, 0, 0, 0, quietMinutes, null));
        ServedModel model = new ServedModel(
                sample.name(),
                sample.engine(),
                access,
                new Placement(List.of(0, 1), 43_008, 0, 4_711, List.of(4_712L, 4_713L)),
                sample.use());
        List<Gpu> gpus = IntStream.of(0, 1)
                .mapToObj(index -> new Gpu(
                        index,
                        "H100",
                        PcieLink.UNKNOWN,
                        new GpuReading(
                                Map.of(
                                        GpuMetric.UTILIZATION, 0,
                                        GpuMetric.MEMORY_USED, 21_504,
                                        GpuMetric.MEMORY_TOTAL, 81_559),
                                null,
                                List.of(new GpuProcess(
                                        4_712 + index,
                                        GpuProcess.Type.COMPUTE,
                                        21_504,
                                        Owner.ofProgram("anna", "ollama", null))))))
                .toList();
        return SampleModels.on(Views.with(Views.named("ws7", Views.node("ws7", 0, 0)), gpus, null), model);
    }

    private static List<Integer> heldGpus(NodeView node) {
        return node.log()
                .current()
                .filter(problem -> problem.kind() == ProblemKind.HELD)
                .map(Problem::gpu)
                .toList();
    }

    @Test
    void gpuOfAServerThatWasUsedTodayIsNotHeld() {
        assertThat(heldGpus(node(23 * 60))).isEmpty();
        assertThat(heldGpus(node(24 * 60))).containsExactly(0, 1);
    }

    @ParameterizedTest
    @CsvSource({
        "NETWORK, 10.0.0.7, 11434, ''",
        "NETWORK, 10.0.0.7, 11500, 'OLLAMA_HOST=localhost:11500 '",
        "NODE, 172.17.0.1, 11434, 'OLLAMA_HOST=172.17.0.1:11434 '"
    })
    void userOfAForgottenServerGetsOneMessageWithTheCommand(Reach reach, String host, int port, String variable) {
        NodeView node = node(3 * 24 * 60, new Access(reach, port, false, false, host, ""));
        ClusterView view = Views.view(1, node);
        List<Alert> alerts = IntStream.of(0, 1)
                .mapToObj(gpu -> new Alert(
                        new AlertSubject(BuiltInRules.HELD, node.id(), gpu),
                        "ws7",
                        "GPU is idle",
                        START,
                        Phase.ACTIVE,
                        Duration.ZERO,
                        null))
                .toList();
        assertThat(new PersonalMessages(view, List.of(), List.of(), List.of(), _ -> false)
                        .all(alerts, _ -> true, Instant.EPOCH))
                .extracting(Personal::user, Personal::text)
                .containsExactly(tuple(
                        "anna",
                        "Your llama3.3:70b (Ollama) is holding 42.0 GB on GPUs 0, 1 of ws7, but hasn't had a request"
                                + " in over a day. If you no longer need it, run this on ws7:\n"
                                + variable + "ollama stop llama3.3:70b"));
    }
}
