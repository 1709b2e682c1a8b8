package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many jobs of {@code corelink run} on two encrypted nodes that lose a tenth of their packets. One server restarts meanwhile. */
@NeedsRoot
class JobRecordsTrialIT {
    private static final int JOBS = Integer.getInteger("corelink.trial.jobs", 400);
    private static final int GPUS = 16;

    /** Running and queued on each node. */
    private static final int AT_ONCE = 24;

    /** Takes its length, its exit code, and a file for the time of its end. */
    private static final String SCRIPT = "sleep $1; echo ${EPOCHREALTIME/[.,]/} >$3; exit $2";

    @TempDir
    private Path folder;

    @Test
    void bothNodesListEveryJobWithItsResult() throws Exception {
        try (LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            List<ServedNode> nodes = List.of(alpha, beta);
            startCluster(alpha, beta);
            Instant begin = Instant.now();
            Instant stopped = begin;
            Instant restarted = begin;
            List<Semaphore> slots = List.of(new Semaphore(AT_ONCE), new Semaphore(AT_ONCE));
            List<Process> commands = new ArrayList<>();
            try {
                Random random = new Random(86);
                for (int job = 0; job < JOBS; job++) {
                    Semaphore slot = slots.get(job % 2);
                    slot.acquire();
                    commands.add(submit(nodes.get(job % 2), job, random.nextInt(81) / 10.0));
                    var _ = commands.getLast().onExit().thenRun(slot::release);
                    if (job == JOBS / 2) {
                        awaitSubmissions(alpha, job);
                        stopped = Instant.now();
                        alpha.restart();
                        restarted = Instant.now();
                    }
                }
                for (int job = 0; job < JOBS; job++) {
                    assertThat(commands.get(job).waitFor()).as("job %d", job).isEqualTo(exitCode(job));
                }
            } finally {
                commands.forEach(Process::destroyForcibly);
            }
            Instant done = Instant.now();

            eventually(() -> assertThat(jobs(beta, "finished")).hasSize(JOBS).isEqualTo(jobs(alpha, "finished")));
            Duration delay = Duration.between(done, Instant.now());
            Map<String, Integer> results = check(jobs(beta, "finished"), stopped, restarted);
            System.out.printf(
                    "%d jobs in %d s, equal on both nodes %d s later; the restart took %d s: %s%n",
                    JOBS,
                    Duration.between(begin, done).toSeconds(),
                    delay.toSeconds(),
                    Duration.between(stopped, restarted).toSeconds(),
                    results);
        }
    }

    private void startCluster(ServedNode alpha, ServedNode beta) throws Exception {
        GpuHost.installDriver(folder, GPUS);
        alpha.run(0, "", "--seal", "--gossip", "sealed");
        PastedLine.join(alpha, beta);
        beta.run(0, "", "--seal", "--gossip", "sealed");
        for (ServedNode node : List.of(alpha, beta)) {
            assertThat(Shell.run(on(
                            node,
                            "iptables",
                            "-A",
                            "INPUT",
                            "-p",
                            "udp",
                            "-m",
                            "statistic",
                            "--mode",
                            "random",
                            "--probability",
                            "0.1",
                            "-j",
                            "DROP")))
                    .endsWith("0");
            node.setVariable("LD_LIBRARY_PATH", folder.toString());
            node.serve();
        }
        alpha.await("both nodes", online -> online.size() == 2);
    }

    /** A command that starts while its server is down is refused, so the restart waits for those that are still starting. */
    private static void awaitSubmissions(ServedNode alpha, int lastJob) {
        List<String> names = IntStream.rangeClosed(0, lastJob / 2)
                .mapToObj(job -> 2 * job + ".sh")
                .toList();
        eventually(() -> assertThat(jobs(alpha, ""))
                .extracting(job -> job.get("name").asText())
                .containsAll(names));
    }

    private static int exitCode(int job) {
        return job / 2 % 10 == 0 ? 1 + job % 7 : 0;
    }

    private Process submit(ServedNode node, int job, double seconds) throws IOException {
        Path script = Files.writeString(folder.resolve(job + ".sh"), SCRIPT);
        return new ProcessBuilder(on(
                        node,
                        AssembledImage.FOLDER.resolve("bin/corelink").toString(),
                        "run",
                        "--",
                        "bash",
                        script.toString(),
                        Double.toString(seconds),
                        Integer.toString(exitCode(job)),
                        script + ".end"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static List<String> on(ServedNode node, String... command) {
        return Stream.concat(LanOfNodes.on(node.name()).stream(), Stream.of(command))
                .toList();
    }

    private static List<JsonNode> jobs(ServedNode node, String search) throws IOException {
        return new ObjectMapper()
                .readTree(node.api("jobs?period=24h&q=" + search))
                .path("jobs")
                .valueStream()
                .toList();
    }

    /** Returns how many jobs each node has with each result. */
    private Map<String, Integer> check(List<JsonNode> jobs, Instant stopped, Instant restarted) throws IOException {
        assertThat(jobs).extracting(job -> job.get("name").asText()).doesNotHaveDuplicates();
        assertThat(jobs).extracting(job -> job.get("shortId").asText()).doesNotHaveDuplicates();
        Map<String, Integer> results = new TreeMap<>();
        for (JsonNode job : jobs) {
            String name = job.get("name").asText();
            int expected = exitCode(Integer.parseInt(name.replace(".sh", "")));
            boolean isKnown = job.get("resultKnown").asBoolean();
            if (isKnown) {
                assertThat(job.get("exitCode").asInt()).as(name).isEqualTo(expected);
                assertThat(job.get("state").asText()).as(name).isEqualTo(expected == 0 ? "finished" : "failed");
            } else {
                long micros = Long.parseLong(
                        Files.readString(folder.resolve(name + ".end")).strip());
                assertThat(Instant.ofEpochMilli(micros / 1_000))
                        .as("the end of %s, whose result is unknown", name)
                        .isBetween(stopped, restarted);
                assertThat(job.get("shortId").asText()).startsWith("alpha/");
            }
            results.merge(
                    job.at("/nodes/0/host").asText() + " "
                            + (isKnown ? job.get("state").asText() : "unknown"),
                    1,
                    Integer::sum);
        }
        return results;
    }
}
