package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.feature.model.FakeModelHost.ROUTER;
import static org.corelink.feature.model.FakeModelHost.gpu;
import static org.corelink.feature.model.FakeModelHost.server;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.node.usage.ServedModel;
import org.junit.jupiter.api.Test;

/** The environment of these servers is unreadable, as for a CoreLink without root. */
class EndpointTest {
    private static final Answer PROPERTIES = new Answer(200, "{\"model_alias\":\"tiny\"}");
    private static final Answer LIST = new Answer(200, "{\"data\":[]}");
    private static final Answer LOCKED = new Answer(401, "");
    private static final Answer NOT_FOUND = new Answer(404, "");

    private final FakeModelHost host = new FakeModelHost();

    private ServedModel model(String command, Optional<ModelServer> router) throws InterruptedException {
        host.servers.put(7L, server(command, 5_800, router));
        return new ModelWatch(host).look(List.of(gpu(0, 7)), Set.of(), 0).getFirst();
    }

    private String url(String command) throws InterruptedException {
        return model(command, Optional.empty()).access().url();
    }

    @Test
    void serverHasAUrlOnlyWhereItResponds() throws InterruptedException {
        assertThat(url("llama-server")).isEmpty();
        host.answers.put("/props", NOT_FOUND);
        host.answers.put("/llm/props", PROPERTIES);
        assertThat(url("llama-server")).isEmpty();
        assertThat(url("llama-server --api-prefix /llm")).isEqualTo("http://10.0.0.7:5800/llm/v1");
    }

    @Test
    void tlsIsTriedIfHttpGetsNoResponse() throws InterruptedException {
        host.answers.put("https/props", PROPERTIES);
        assertThat(url("llama-server")).isEqualTo("https://10.0.0.7:5800/v1");
    }

    @Test
    void refusalDoesNotShowThatThereIsNoPrefix() throws InterruptedException {
        host.answers.put("/props", LOCKED);
        host.answers.put("/v1/models", NOT_FOUND);
        assertThat(url("llama-server -a tiny")).isEmpty();
        host.answers.put("/v1/models", LIST);
        assertThat(url("llama-server -a tiny")).isEqualTo("http://10.0.0.7:5800/v1");
    }

    @Test
    void prefixThatIsNoPlainPathGetsNoRequest() throws InterruptedException {
        assertThat(url("llama-server --api-prefix @other.example/")).isEmpty();
        assertThat(host.requested).isEmpty();
    }

    @Test
    void llamaSwapHasTheUrlAndTheName() throws InterruptedException {
        Optional<ModelServer> swap = Optional.of(server("llama-swap", ROUTER, Optional.empty()));
        host.answers.put("/props", PROPERTIES);
        assertThat(model("llama-server", swap).access().url()).isEmpty();
        host.answers.put("router/v1/models", LIST);
        host.answers.put("router/running", new Answer(200, """
            {"running":[{"model":"other","proxy":"http://localhost:58000"},{"model":"coder","proxy":"http://localhost:5800"}]}
            """));
        ServedModel model = model("llama-server", swap);
        assertThat(model.access().url()).isEqualTo("http://10.0.0.7:8080/v1");
        assertThat(model.access().needsKey()).isFalse();
        assertThat(model.name()).isEqualTo("coder");
        assertThat(model.isNameUsable()).isTrue();
    }

    @Test
    void llamaSwapAlsoRoutesToAContainerWhosePortItLists() throws InterruptedException {
        host.swaps.add(server("llama-swap", ROUTER, Optional.empty()));
        host.answers.put("/props", PROPERTIES);
        host.answers.put("router/v1/models", LIST);
        host.answers.put("router/running", new Answer(200, "{\"running\":[{\"model\":\"other\"}]}"));
        assertThat(url("llama-server")).isEqualTo("http://10.0.0.7:5800/v1");
        host.answers.put(
                "router/running",
                new Answer(200, "{\"running\":[{\"model\":\"coder\",\"proxy\":\"http://localhost:5800\"}]}"));
        assertThat(url("llama-server")).isEqualTo("http://10.0.0.7:8080/v1");
    }

    @Test
    void llamaSwapWithAKeyHidesTheName() throws InterruptedException {
        host.answers.put("/props", PROPERTIES);
        host.answers.put("router/v1/models", LOCKED);
        host.answers.put("router/running", LOCKED);
        ServedModel model = model("llama-server", Optional.of(server("llama-swap", ROUTER, Optional.empty())));
        assertThat(model.access().url()).isEqualTo("http://10.0.0.7:8080/v1");
        assertThat(model.access().needsKey()).isTrue();
        assertThat(model.isNameUsable()).isFalse();
    }

    @Test
    void vllmNeedsTheWholePathInRequests() throws InterruptedException {
        host.answers.put(
                "/metrics",
                new Answer(200, "vllm:num_requests_running{model_name=\"/hub/models--Qwen--Qwen3-32B/\"} 0"));
        ServedModel model = model("vllm serve", Optional.empty());
        assertThat(model.name()).isEqualTo("Qwen/Qwen3-32B");
        assertThat(model.isNameUsable()).isFalse();
    }
}
