package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Real Ollama with generated models. The tests build on each other. */
@RealPrograms({"ollama"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OllamaIT {
    private static RealLan lan;
    private static RealHost host;
    private static ModelChecks models;
    private static Ollama ollama;
    private static String url;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        models = new ModelChecks(host);
        ollama = Ollama.start(host, "start", "0.0.0.0:11500");
        ollama.load("chat:1b", 0);
        ollama.load("coder:1b", 1);
        url = "http://" + host.address() + ":11500/v1";
        host.startCoreLink();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    /** The stand-in reports both GPUs as 90% utilized all the time. */
    @Test
    @Order(1)
    void eachModelHasItsOwnGpuAndActivityAndAUrlThatWorks() throws IOException {
        await(() -> assertThat(models.rows()).containsExactly("chat:1b [0] " + url, "coder:1b [1] " + url));
        ollama.generate("chat:1b");
        await(() -> assertThat(models.named("chat:1b").path("use").asText()).isEqualTo("in use"));
        assertThat(models.named("coder:1b").path("use").asText()).isNotEqualTo("in use");
        assertThat(models.named("coder:1b").path("remark").asText())
                .isEqualTo("Exposed to the network with no API key.");
        models.assertEveryUrlWorks();
    }

    @Test
    @Order(2)
    void serversOnSingleAddressesHaveThese() throws IOException {
        String name = "hf.co/example-lab/Tiny-Coder-480B-A35B-Instruct-1M-Long-Context-GGUF:UD-Q4_K_XL";
        host.run("ip link add docker0 type bridge; ip address add 172.17.0.1/16 dev docker0; ip link set docker0 up");
        Ollama.start(host, "serve", "172.17.0.1:11434").load("bridge:1b", 2);
        Ollama.start(host, "serve", "127.0.0.1:11434").load(name, 3);
        await(() -> assertThat(models.rows())
                .contains("bridge:1b [2] http://172.17.0.1:11434/v1", name + " [3] http://localhost:11434/v1"));
        JsonNode bridge = models.named("bridge:1b");
        assertThat(bridge.path("use").asText())
                .as("a request has just loaded it")
                .isEqualTo("in use");
        assertThat(bridge.has("remark")).isFalse();
        models.assertEveryUrlWorks();
    }

    @Test
    @Order(3)
    void serverStaysListedAfterItHasUnloadedAllModels() throws IOException {
        ollama.command("stop chat:1b");
        ollama.command("stop coder:1b");
        host.gpus().clear(0);
        host.gpus().clear(1);
        await(() -> assertThat(host.api("models").at("/idleServers/0/address").asText())
                .isEqualTo(url));
        assertThat(host.run("corelink models")).containsPattern("no model on a GPU .* " + url);
        assertThat(models.page()).contains("No model on a GPU", url);
        assertThat(host.run("curl -sSf " + url + "/models")).contains("chat:1b");
    }
}
