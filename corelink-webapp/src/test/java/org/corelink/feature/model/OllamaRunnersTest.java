package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.feature.model.FakeModelHost.gpu;
import static org.corelink.feature.model.FakeModelHost.server;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One Ollama with the model "chat" in process 7, and "coder" in process 8. A poll takes a minute. */
class OllamaRunnersTest {
    private static final long SERVER = ProcessHandle.current().pid();

    private final FakeModelHost host = new FakeModelHost();
    private final ModelWatch watch = new ModelWatch(host);
    private final Map<String, String> loaded = new TreeMap<>();
    private Gpu[] gpus = {gpu(0, 7), gpu(1, 8, 9), gpu(2, 8)};
    private int minutes;

    @BeforeEach
    void start() {
        load("chat", 7, 100);
        load("coder", 8, 100);
    }

    private void load(String name, long pid, int onGpus) {
        host.servers.put(pid, server("ollama serve", 11_434, Optional.empty()));
        host.files.put(pid, "sha256-" + pid);
        host.answers.put(
                "/api/show{\"model\":\"%1$s\",\"name\":\"%1$s\"}".formatted(name),
                new Answer(200, "{\"modelfile\":\"# FROM %s\\nFROM /m/blobs/sha256-%d\\n\"}".formatted(name, pid)));
        loaded.put(name, "\"size\":104857600,\"size_vram\":" + (onGpus << 20) + ",\"expires_at\":\"T");
    }

    private void finishRequest(String name) {
        loaded.merge(name, "1", String::concat);
        host.compute(SERVER, 1);
    }

    /** The name, GPUs and minutes without requests of each model. */
    private List<String> poll(Integer... busy) throws InterruptedException {
        host.answers.put(
                "/api/ps",
                new Answer(
                        200,
                        loaded.entrySet().stream()
                                .map(model -> "{\"name\":\"" + model.getKey() + "\"," + model.getValue() + "\"}")
                                .collect(Collectors.joining(",", "{\"models\":[", "]}"))));
        return watch
                .look(List.of(gpus), Set.of(busy), Duration.ofMinutes(minutes++).toNanos())
                .stream()
                .map(model -> model.name() + " " + model.placement().gpus() + " "
                        + model.use().quietMinutes())
                .sorted()
                .toList();
    }

    @Test
    void eachModelHasItsOwnGpusAndRequests() throws InterruptedException {
        assertThat(poll()).containsExactly("chat [0] null", "coder [1, 2] null");
        finishRequest("chat");
        assertThat(poll()).containsExactly("chat [0] 0", "coder [1, 2] 1");
        assertThat(poll(1)).as("another program works").containsExactly("chat [0] 1", "coder [1, 2] 2");
        host.compute(8, 500);
        assertThat(poll(1, 2)).as("a long request").containsExactly("chat [0] 2", "coder [1, 2] 0");
    }

    @Test
    void withoutRunnersOnlyTheUnloadTimeTellsModelsApart() throws InterruptedException {
        host.files.clear();
        poll();
        host.compute(7, 500);
        assertThat(poll(0)).containsExactly("chat [0, 1, 2] null", "coder [0, 1, 2] null");
        host.compute(7, 500);
        finishRequest("chat");
        assertThat(poll(0)).containsExactly("chat [0, 1, 2] 0", "coder [0, 1, 2] 2");
    }

    @Test
    void modelThatWasJustLoadedIsInUse() throws InterruptedException {
        poll();
        load("new", 10, 100);
        gpus[0] = gpu(0, 7, 10);
        assertThat(poll()).contains("chat [0] 1", "new [0] 0");
    }

    @Test
    void firstModelOfAServerIsInUseIfItsRunnerHasJustStarted() throws InterruptedException {
        gpus = new Gpu[0];
        poll();
        host.ages.put(7L, Duration.ofSeconds(5));
        gpus = new Gpu[] {gpu(0, 7), gpu(1, 8)};
        assertThat(poll()).containsExactly("chat [0] 0", "coder [1] null");
    }

    @Test
    void withoutAProcessListOnlyTheExitOfItsRunnersMakesAServerIdle() throws InterruptedException {
        poll();
        gpus = new Gpu[] {new Gpu(0, "H100", PcieLink.UNKNOWN, new GpuReading(Map.of(), null, null))};
        poll();
        assertThat(watch.idleServers()).isEmpty();
        host.servers.clear();
        poll();
        assertThat(watch.idleServers()).hasSize(1);
    }

    @Test
    void modelOnTheCpuHasNoGpu() throws InterruptedException {
        load("slow", 10, 0);
        assertThat(poll()).contains("slow [] null");
    }

    @Test
    void quietServerIsAskedEveryFiveMinutes() throws InterruptedException {
        while (minutes <= 10) {
            poll();
        }
        assertThat(host.requested).filteredOn("/api/ps"::equals).hasSize(3);
        assertThat(host.requested).hasSize(3 + 2);
    }

    @Test
    void serverWithoutModelsKeepsItsUrlAndGetsNoRequests() throws InterruptedException {
        poll();
        assertThat(watch.idleServers()).isEmpty();
        gpus = new Gpu[] {gpu(0)};
        host.requested.clear();
        assertThat(poll()).isEmpty();
        assertThat(watch.idleServers())
                .extracting(idle -> idle.access().url())
                .containsExactly("http://10.0.0.7:11434/v1");
        assertThat(host.requested).isEmpty();
    }
}
