package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestNetwork;
import org.corelink.testing.FreePorts;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Two sites, each with an agent, and one VictoriaMetrics. Files and commands are read from the manual; only addresses differ. */
@NeedsRoot
@Prerequisites("vmagent")
class VictoriaMetricsIT {
    private static final Path PROGRAMS =
            Path.of("target/victoria-metrics/usr/bin").toAbsolutePath();
    private static final Path MANUAL = Path.of("../src/site/markdown/network.md");
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void totalsAreThoseOfTheConsoles() throws Exception {
        try (TestAccount account = MadeUpAccounts.add("corelink-vm");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = neighbour("alpha", network, account);
                Neighbour beta = neighbour("beta", network, account);
                Neighbour gamma = neighbour("gamma", network, account)) {
            // A cluster of its own.
            gamma.set("CORELINK_GOSSIP_PORT", "47300");
            for (Neighbour node : List.of(alpha, beta, gamma)) {
                node.start();
            }
            MetricsQueries metrics = new MetricsQueries(FreePorts.pair());
            start(folder, documented("victoria-metrics "), metrics.port());
            agent("berlin", metrics.port(), alpha, beta);
            agent("munich", metrics.port(), gamma);
            metrics.await("count(corelink_node_up{site=\"berlin\"} == 1) == 2 and on () count(up) == 3");
            int berlin = summary(beta, "gpuCount");
            int munich = summary(gamma, "gpuCount");
            assertThat(berlin).isGreaterThan(munich);
            assertThat(metrics.value(MetricsQueries.panel("GPUs", "berlin"))).isEqualTo(berlin);
            assertThat(metrics.value(MetricsQueries.panel("GPUs", ".*"))).isEqualTo(berlin + munich);
            assertThat(metrics.value(MetricsQueries.panel("Nodes online", ".*")))
                    .isEqualTo(3);
            assertThat(metrics.value(MetricsQueries.panel("Power", ".*")))
                    .isEqualTo(summary(beta, "powerWatts") + summary(gamma, "powerWatts"));
            for (String query : MetricsQueries.all()) {
                metrics.query(query);
            }
            assertThat(metrics.value("count(corelink_gpu_working{site=\"berlin\"})"))
                    .as("series, although two consoles report them")
                    .isEqualTo(berlin);
            metrics.await("min(count_over_time(up[1m])) >= 4");
            assertThat(metrics.value("max(count_over_time(corelink_gpu_working{site=\"berlin\"}[1m]))"))
                    .as("samples per minute")
                    .isBetween(3, 5);
            alpha.kill();
            metrics.await("(" + MetricsQueries.panel("Nodes online", "berlin") + ") == 1");
            assertThat(metrics.value(MetricsQueries.panel("GPUs", "berlin"))).isEqualTo(summary(beta, "gpuCount"));
        }
    }

    /** The indented block with this start. */
    private static String documented(String start) throws IOException {
        return Stream.of(Files.readString(MANUAL).split("\n\n", -1))
                .filter(block -> block.startsWith("    " + start))
                .findFirst()
                .orElseThrow()
                .stripTrailing()
                .stripIndent();
    }

    private Neighbour neighbour(String name, TestNetwork network, TestAccount account) throws IOException {
        Neighbour neighbour = new Neighbour(name, network.addHost(name), folder, account);
        neighbour.host().plugIn();
        Path tokens =
                Files.createDirectories(folder.resolve(name).resolve("data")).resolve("api-tokens");
        Files.writeString(tokens, TOKEN);
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        return neighbour;
    }

    private static int summary(Neighbour node, String field) throws IOException, InterruptedException {
        return new JsonMapper()
                .readTree(node.asks("api/v1/summary").body())
                .get(field)
                .asInt();
    }

    /** Starts the agent of a site as documented, in a folder with its three files. */
    private void agent(String site, int store, Neighbour... consoles) throws IOException {
        Path files = Files.createDirectory(folder.resolve(site));
        String targets = String.join(
                "', '",
                Stream.of(consoles)
                        .map(console -> console.host().address() + ":8443")
                        .toList());
        Files.writeString(
                files.resolve("site.yml"),
                documented("global:").replace("gpu1.berlin.example:8443', 'gpu2.berlin.example:8443", targets));
        Files.writeString(files.resolve("corelink-token"), TOKEN + "\n");
        for (Neighbour console : consoles) {
            Files.writeString(
                    files.resolve("corelink-ca.pem"),
                    Files.readString(folder.resolve(console.name()).resolve("node.crt")),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        start(
                files,
                documented("vmagent ")
                        .replace("https://metrics.example", "http://127.0.0.1:" + store)
                        .replace("berlin", site),
                FreePorts.pair());
    }

    private void start(Path directory, String command, int port) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        "bash", "-c", "exec " + command + " -httpListenAddr=127.0.0.1:" + port)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        builder.environment().put("PATH", PROGRAMS + ":" + System.getenv("PATH"));
        started.add(builder.start());
    }
}
