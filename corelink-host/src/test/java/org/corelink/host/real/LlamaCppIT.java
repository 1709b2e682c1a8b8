package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real llama.cpp servers with a generated model. They compute on the CPU, and are listed on the stand-in GPUs. */
@RealPrograms({"llama-cpp"})
class LlamaCppIT {
    private static final String SERVER = "llama-server --threads 1 --ctx-size 256 ";
    private static final String TINY = SERVER + "--model /srv/models/tiny.gguf ";

    private static RealLan lan;
    private static RealHost host;
    private static ModelChecks models;

    private final List<Long> servers = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        models = new ModelChecks(host);
        host.install("llama-cpp");
        host.write("/srv/models/tiny.gguf", TinyGguf.llama().bytes());
        host.run("""
            echo '%s llm.example' >>/etc/hosts
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=llm -addext subjectAltName=DNS:localhost,DNS:llm.example \\
                -keyout /srv/tls.key -out /srv/tls.crt
            chown anna /srv/tls.key
            """.formatted(host.address()));
        host.startCoreLink();
    }

    @AfterEach
    void stopServers() throws IOException {
        for (long pid : servers) {
            host.run("kill " + pid);
        }
        host.gpus().clear(0);
        await(() -> assertThat(models.all()).isEmpty());
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    private long spawn(String command) throws IOException {
        servers.add(host.spawn("anna", command));
        return servers.getLast();
    }

    private void serve(String command) throws IOException {
        host.gpus().addProcess(0, spawn(command));
    }

    @Test
    void everyUrlWorksWhateverTheSettings() throws IOException {
        String ip = host.address();
        serve(TINY);
        serve(TINY + "--alias prefix --host 0.0.0.0 --port 8085 --api-prefix /llm");
        serve(TINY + "--alias twice --port 8080 --host 0.0.0.0 --port 8086 --host 127.0.0.2");
        serve("env LLAMA_ARG_PORT=8087 LLAMA_ARG_HOST=" + ip + " LLAMA_ARG_API_PREFIX=/a/b LLAMA_API_KEY="
                + ModelChecks.KEY + " LLAMA_ARG_ALIAS=variables,second " + TINY);
        serve("env LLAMA_ARG_SSL_KEY_FILE=/srv/tls.key LLAMA_ARG_SSL_CERT_FILE=/srv/tls.crt LLAMA_ARG_PORT=1 " + TINY
                + "--alias tls --host 0.0.0.0 --port 8088");
        serve(TINY + "--alias socket --host /tmp/llama.sock");
        await(() -> assertThat(models.rows())
                .containsExactly(
                        "prefix [0] http://" + ip + ":8085/llm/v1",
                        "socket [0] n/a",
                        "tiny [0] http://localhost:8080/v1",
                        "tls [0] https://llm.example:8088/v1",
                        "twice [0] http://127.0.0.2:8086/v1",
                        "variables [0] http://" + ip + ":8087/a/b/v1"));
        assertThat(models.named("prefix").path("remark").asText()).isEqualTo("Exposed to the network with no API key.");
        models.assertEveryUrlWorks();
    }

    @Test
    void modelOfARouterHasTheUrlOfTheRouter() throws IOException {
        long router = spawn(
                SERVER + "--models-dir /srv/models --port 8200 --api-prefix /router --api-key " + ModelChecks.KEY);
        await(() -> host.run("""
            curl -sSf --oauth2-bearer %s localhost:8200/router/v1/completions --data '{"model":"tiny","prompt":"a","max_tokens":1}'
            """.formatted(ModelChecks.KEY)));
        host.gpus().addProcess(0, Long.parseLong(host.run("pgrep --newest --parent " + router)));
        await(() -> assertThat(models.rows()).containsExactly("tiny [0] http://localhost:8200/router/v1"));
        models.assertEveryUrlWorks();
    }

    @Test
    void tokensAreCountedInASeriesThatHasNoProcessId() throws IOException {
        serve(TINY + "--metrics --port 8300 --api-prefix /llm");
        await(() -> assertThat(models.rows()).containsExactly("tiny [0] http://localhost:8300/llm/v1"));
        models.complete(models.named("tiny"));
        await(() -> assertThat(host.get("/api/v1/models/metrics"))
                .containsPattern("corelink_model_generated_tokens_total\\{.*server=\"8300\"} 4.0"));
    }
}
