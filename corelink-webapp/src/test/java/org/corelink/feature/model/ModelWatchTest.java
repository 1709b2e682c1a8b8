package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.corelink.feature.model.FakeModelHost.ROUTER;
import static org.corelink.feature.model.FakeModelHost.gpu;
import static org.corelink.feature.model.FakeModelHost.server;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Use;
import org.junit.jupiter.api.Test;

class ModelWatchTest {
    private static final long SERVER = ProcessHandle.current().pid();
    private static final String IDLE =
            "vllm:num_requests_running{model_name=\"qwen3\"} 0\nvllm:generation_tokens_total ";

    private final FakeModelHost host = new FakeModelHost();
    private final Map<String, Answer> answers = host.answers;
    private final Map<Long, ModelServer> servers = host.servers;
    private final List<Long> searched = host.searched;
    private final List<String> requested = host.requested;
    private final ModelWatch watch = new ModelWatch(host);
    private long minutes;

    private List<ServedModel> look(Gpu... gpus) throws InterruptedException {
        return look(Set.of(), gpus);
    }

    private List<ServedModel> look(Set<Integer> busy, Gpu... gpus) throws InterruptedException {
        return watch.look(List.of(gpus), busy, Duration.ofMinutes(minutes++).toNanos());
    }

    private Use use(Set<Integer> busy) throws InterruptedException {
        return look(busy, gpu(0, 7)).getFirst().use();
    }

    private void start(long pid, String command) {
        servers.put(pid, server(command, 8_000, Optional.empty()));
    }

    private void answer(String path, String file) {
        answers.put(path, new Answer(200, EngineApiTest.recorded(file)));
    }

    private static Gpu drawing(int watts, Gpu gpu) {
        return new Gpu(
                gpu.index(),
                "H100",
                PcieLink.UNKNOWN,
                new GpuReading(
                        Map.of(GpuMetric.POWER, watts), null, gpu.reading().processes()));
    }

    @Test
    void serverOnTwoGpusIsOneModel() throws InterruptedException {
        start(7, "vllm serve qwen");
        start(8, "vllm serve qwen");
        answers.put("/metrics", new Answer(200, EngineApiTest.recorded("vllm-0.12-metrics.txt")));
        assertThat(look(gpu(0, 7), gpu(1, 8, 9), gpu(2))).singleElement().satisfies(model -> {
            assertThat(model.name()).isEqualTo("qwen3-32b");
            assertThat(model.engine()).isEqualTo(Engine.VLLM);
            assertThat(model.placement().gpus()).containsExactly(0, 1);
            assertThat(model.placement().memoryMiB()).isEqualTo(2_000);
            assertThat(model.placement().server()).isEqualTo(SERVER);
            assertThat(model.placement().workers()).containsExactly(7L, 8L);
        });
    }

    @Test
    void silentServerHasTheNameOfItsCommandLine() throws InterruptedException {
        start(7, "llama-server -m /models/gemma.gguf");
        assertThat(look(gpu(0, 7))).singleElement().satisfies(model -> {
            assertThat(model.name()).isEqualTo("gemma");
            assertThat(model.access().needsKey()).isNull();
            assertThat(model.use()).isEqualTo(new Use(false, null, null, null, null, null));
        });
    }

    @Test
    void countedTokensAreUse() throws InterruptedException {
        start(7, "vllm serve qwen");
        String idle = "vllm:num_requests_running 0\nvllm:num_requests_waiting 0\nvllm:generation_tokens_total ";
        answers.put("/metrics", new Answer(200, idle + 6_000));
        assertThat(use(Set.of())).isEqualTo(new Use(false, 0, 0, null, null, null, 6_000L));
        // Another program on the GPU is no request.
        assertThat(use(Set.of(0))).isEqualTo(new Use(false, 0, 0, 0, 1, null, 6_000L));
        answers.put("/metrics", new Answer(200, idle + 12_000));
        assertThat(use(Set.of())).isEqualTo(new Use(false, 0, 0, 100, 0, null, 12_000L));
        answers.put("/metrics", new Answer(200, idle + 10));
        assertThat(use(Set.of()).tokensPerSecond())
                .as("the server has restarted")
                .isNull();
    }

    @Test
    void workOfTheGpuOrTheProcessIsUseIfTheServerCountsNothing() throws InterruptedException {
        start(7, "llama-server -m /models/gemma.gguf");
        use(Set.of());
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(1);
        assertThat(use(Set.of(1)).quietMinutes()).isEqualTo(2);
        assertThat(use(Set.of(0)).quietMinutes()).isEqualTo(0);
        host.compute(7, 10);
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(1);
        host.compute(7, 30);
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(0);
    }

    @Test
    void workOfAnotherProgramOnTheGpuIsNoUse() throws InterruptedException {
        start(7, "llama-server -m /models/gemma.gguf");
        look(gpu(0, 7, 9));
        assertThat(look(Set.of(0), gpu(0, 7, 9)).getFirst().use().quietMinutes())
                .isEqualTo(1);
    }

    @Test
    void useOfSglangIsUnknownWhileASharedGpuWorks() throws InterruptedException {
        start(7, "sglang serve glm");
        look(gpu(0, 7, 9));
        assertThat(look(gpu(0, 7, 9)).getFirst().use().quietMinutes()).isEqualTo(1);
        assertThat(look(Set.of(0), gpu(0, 7, 9)).getFirst().use().quietMinutes())
                .isNull();
        assertThat(look(gpu(0, 7, 9)).getFirst().use().quietMinutes()).isEqualTo(1);
    }

    @Test
    void workOfLmStudioBelongsToNoneOfItsModels() throws InterruptedException {
        start(7, "llmster");
        answer("/api/v1/models", "lm-studio-0.4-models.json");
        look(gpu(0, 7));
        host.compute(7, 100);
        assertThat(look(gpu(0, 7)))
                .extracting(
                        model -> model.use().quietMinutes(),
                        model -> model.placement().sharedBy())
                .containsExactly(tuple(null, 2), tuple(null, 2));
    }

    @Test
    void newTimeAtWhichOllamaUnloadsTheModelIsUse() throws InterruptedException {
        start(7, "ollama serve");
        String loaded = EngineApiTest.recorded("ollama-0.1.38-ps.json");
        answers.put("/api/ps", new Answer(200, loaded));
        use(Set.of());
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(1);
        answers.put("/api/ps", new Answer(200, loaded.replace("14:38", "14:41")));
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(0);
    }

    @Test
    void serverThatHangsKeepsItsNameAndItsTimeWithoutRequests() throws InterruptedException {
        start(7, "vllm serve /models/local");
        answers.put("/metrics", new Answer(200, IDLE + 500));
        use(Set.of());
        answers.clear();
        assertThat(look(gpu(0, 7)))
                .extracting(ServedModel::name, ServedModel::use)
                .containsExactly(tuple("qwen3", new Use(false, null, null, null, 1, null)));
        // The driver lists no processes for a moment.
        look(gpu(0));
        answers.put("/metrics", new Answer(200, IDLE + 500));
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(3);
    }

    @Test
    void embeddingsAreUseAlthoughTheyGenerateNoToken() throws InterruptedException {
        start(7, "vllm serve bge");
        answers.put("/metrics", new Answer(200, IDLE + "0\nvllm:prompt_tokens_total 10"));
        use(Set.of());
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(1);
        answers.put("/metrics", new Answer(200, IDLE + "0\nvllm:prompt_tokens_total 20"));
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(0);
    }

    @Test
    void processorTimeOfSglangIsNoUse() throws InterruptedException {
        start(7, "sglang serve glm");
        use(Set.of());
        host.compute(7, 6_000);
        assertThat(use(Set.of()).quietMinutes()).isEqualTo(1);
    }

    /** Between the recordings, the server made 111 steps for 2 requests, and its counter of tokens stayed 0. */
    @Test
    void llamaCppHasASpeedBeforeItsRequestsEnd() throws InterruptedException {
        start(7, "llama-server");
        answer("/props", "llama-cpp-b9222/props.json");
        answer("/metrics", "llama-cpp-b9222/metrics-1.txt");
        watch.look(List.of(gpu(0, 7)), Set.of(), 0);
        answer("/metrics", "llama-cpp-b9222/metrics-2.txt");
        assertThat(watch.look(
                                List.of(gpu(0, 7)),
                                Set.of(),
                                Duration.ofSeconds(2).toNanos())
                        .getFirst()
                        .use())
                .isEqualTo(new Use(false, 2, 1, 111, 0, null, 0L));
    }

    @Test
    void refusedRequestIsRepeatedAfterAnHour() throws InterruptedException {
        start(7, "llama-server -m gemma.gguf --api-prefix=");
        answers.put("/props", new Answer(401, ""));
        while (minutes < 60) {
            assertThat(look(gpu(0, 7)).getFirst().access().needsKey()).isTrue();
        }
        assertThat(requested).hasSize(1);
        look(gpu(0, 7));
        assertThat(requested).hasSize(2);
    }

    @Test
    void routerDecidesWhetherItsServersNeedAKey() throws InterruptedException {
        servers.put(
                7L,
                server(
                        "llama-server --alias tiny",
                        8_000,
                        Optional.of(server("llama-server", ROUTER, Optional.empty()))));
        answer("/props", "llama-cpp-b9222/props.json");
        assertThat(look(gpu(0, 7)).getFirst().access().needsKey()).isNull();
        answers.put("router/props", new Answer(401, ""));
        assertThat(look(gpu(0, 7)).getFirst().access().needsKey()).isTrue();
    }

    @Test
    void eachModelOfOllamaHasItsOwnMemory() throws InterruptedException {
        start(7, "ollama serve");
        answer("/api/ps", "ollama-2026-ps.json");
        assertThat(look(gpu(0, 7)))
                .extracting(model -> model.placement().memoryMiB())
                .containsExactly(29_564, 44);
    }

    /** The server has a GPU with 200 W, and half of a GPU with 200 W: 5 Wh in a minute. */
    @Test
    void energyOfTokensIncludesTheTimeWithoutRequestsOfTheLastDay() throws InterruptedException {
        start(7, "vllm serve qwen");
        Gpu[] gpus = {drawing(200, gpu(0, 7)), drawing(200, gpu(1, 7, 9))};
        answers.put("/metrics", new Answer(200, IDLE + 0));
        assertThat(look(gpus).getFirst().use().wattHours()).isNull();
        answers.put("/metrics", new Answer(200, IDLE + 10_000));
        assertThat(look(gpus).getFirst().use().wattHours()).isEqualTo(500);
        assertThat(look(gpus).getFirst().use().wattHours()).isEqualTo(1_000);
        minutes = 24 * 60;
        assertThat(look(gpus).getFirst().use().wattHours()).isNull();
    }

    /** A server that does not listen yet is searched again after a minute. */
    @Test
    void otherProgramsAreNotAsked() throws InterruptedException {
        assertThat(look(gpu(0, 7), gpu(1, 7))).isEmpty();
        assertThat(searched).containsExactly(7L);
        look(gpu(0, 7));
        assertThat(searched).containsExactly(7L, 7L);
    }
}
