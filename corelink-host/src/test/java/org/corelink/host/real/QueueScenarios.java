package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * What a lab can rely on with either queue. It has three hosts with two GPUs and their own homes, where anna and ben have a clone of a project.
 * Each scenario leaves the lab idle.
 */
final class QueueScenarios {
    static final Duration TIMEOUT = Duration.ofSeconds(150);
    static final String TRAIN = " -- python3 train.py ";

    private final List<RealHost> hosts;
    private final RealHost ws1;
    private final RealHost ws2;
    private final RealHost ws3;

    QueueScenarios(List<RealHost> hosts) {
        this.hosts = hosts;
        ws1 = hosts.getFirst();
        ws2 = hosts.get(1);
        ws3 = hosts.getLast();
    }

    Stream<DynamicTest> table() {
        return Stream.of(
                dynamicTest("a job avoids a notebook's GPU", this::avoidsNotebook),
                dynamicTest("a job waits for a faulty GPU, and counts as queued", this::waitsForFaultyGpu),
                dynamicTest("a job waits after a driver update", this::waitsAfterDriverUpdate),
                dynamicTest("a snapshot travels, and its reruns resume", this::snapshotTravels),
                dynamicTest("Docker and tmux get the job's GPUs", this::serversGetOwnGpus),
                dynamicTest("a job has all cores, and only its own limit", this::hasCoresAndNoLimit),
                dynamicTest("a training outlasts an outage, and its node gets no jobs", this::outlastsOutage));
    }

    /** Runs a script as anna in her project on ws1, and returns its standard output. */
    String anna(String script) throws IOException {
        return ws1.runAs("anna", "cd project; { " + script + "\n} 2>~/errors || { cat ~/errors; exit 1; }");
    }

    /** Waits for a job's success, and returns its last line. */
    String resultOf(String id) throws IOException {
        return anna("timeout 180 corelink wait " + id + " >&2 && corelink logs --tail 1 " + id);
    }

    long startNotebook(RealHost host, int gpu) throws IOException {
        long pid = host.spawn("ben", "sleep 3000");
        host.gpus().addProcess(gpu, pid);
        await(() -> assertThat(ws1.rows("ben", "node,gpu")).contains(host.name() + "," + gpu));
        return pid;
    }

    void stopNotebook(RealHost host, int gpu, long pid) throws IOException {
        host.run("kill " + pid);
        host.gpus().clear(gpu);
    }

    private void avoidsNotebook() throws IOException {
        long notebook = startNotebook(ws1, 0);
        try {
            assertThat(anna("timeout 120 corelink run" + TRAIN + "attached")).isEqualTo("attached on ws1:1 attempt 1");
            await(
                    TIMEOUT,
                    () -> assertThat(ws1.run("squeue --noheader 2>/dev/null || true"))
                            .isEmpty());
            String id = anna("corelink run -d --time 5m" + TRAIN + "detached");
            assertThat(resultOf(id)).isEqualTo("detached on ws1:1 attempt 1");
            assertThat(anna("corelink logs " + id).lines()).hasSize(1);
            assertThat(anna("corelink jobs --long")).doesNotContain("corelink-hold", "requeued");
        } finally {
            stopNotebook(ws1, 0, notebook);
            anna("rm -rf checkpoints");
        }
    }

    private void waitsForFaultyGpu() throws IOException {
        ws2.gpus().set("1.recovery", 1);
        try {
            await(() -> assertThat(ws1.run("corelink status || true")).contains("reset"));
            String cancelled = anna("corelink run -d -n 2 --node ws2" + TRAIN + "cancelled");
            String id = anna("corelink run -d -n 2 --node ws2" + TRAIN + "patient");
            awaitQueued(id, "GPU 1 on ws2|faulty");
            assertThat(anna("corelink kill " + cancelled)).contains("Cancelled");
            ws2.gpus().remove("1.recovery");
            assertThat(resultOf(id)).startsWith("patient on ws2:0,1");
            assertThat(ws2.run("cat /home/anna/starts")).doesNotContain("cancelled");
        } finally {
            ws2.gpus().remove("1.recovery");
        }
    }

    private void awaitQueued(String id, String reason) {
        await(TIMEOUT, () -> {
            assertThat(anna("corelink jobs -q mine queued").lines()).contains(id);
            assertThat(anna("corelink jobs " + id)).containsPattern(reason);
        });
    }

    private void waitsAfterDriverUpdate() throws IOException {
        ws1.gpus().updateDriver();
        String id;
        try {
            id = anna("corelink run -d" + TRAIN + "updated");
            awaitQueued(id, "driver update|faulty");
            await(() -> assertThat(ws1.run("corelink may-restart")).contains("may reboot now"));
        } finally {
            // A test host can't reboot.
            ws1.gpus().finishUpdate();
            ws1.run("rm -f /var/lib/corelink/data/ws1/restart*");
            ws1.restartCoreLink();
        }
        assertThat(resultOf(id)).startsWith("updated on ws1");
        awaitIdle();
    }

    void awaitIdle() {
        await(TIMEOUT, () -> assertThat(ws1.rows("free", "node")).hasSize(2 * hosts.size()));
        await(() -> assertThat(ws1.api("jobs").path("unlistedNodes")).isEmpty());
    }

    void hold(boolean holds) throws IOException {
        for (RealHost host : hosts) {
            host.runAs("anna", holds ? "touch hold; rm -f starts" : "rm -f hold");
        }
    }

    /** What anna's jobs have noted since {@link #hold}. */
    List<String> starts() throws IOException {
        StringBuilder all = new StringBuilder();
        for (RealHost host : hosts) {
            all.append(host.run("cat /home/anna/starts 2>/dev/null || true")).append('\n');
        }
        return all.toString().lines().filter(line -> !line.isEmpty()).toList();
    }

    private void snapshotTravels() throws IOException {
        awaitIdle();
        ws3.runAs("anna", "mv project moved");
        hold(true);
        try {
            String first = anna("echo \"# $RANDOM\" >>train.py; corelink run -d --node any --snapshot --param n=1..4"
                            + " ATTEMPTS=2"
                            + TRAIN + "part{n}")
                    .lines()
                    .findFirst()
                    .orElseThrow();
            assertThat(ws1.run("cat /home/anna/errors")).contains("Skipping ws3", "Results stay on ws2");
            await(TIMEOUT, () -> assertThat(starts()).hasSize(4));
            hold(false);
            String sweep = " sweep:" + first + "+";
            await(
                    TIMEOUT,
                    () -> assertThat(anna("corelink jobs -q failed" + sweep).lines())
                            .hasSize(4));
            ws3.runAs("anna", "mv moved project");

            anna("echo '# fixed' >>train.py; timeout 180 corelink wait $(corelink rerun --yes failed" + sweep + ")");

            List<String> table =
                    anna("corelink logs --all --tail 1" + sweep).lines().toList();
            assertThat(table)
                    .hasSize(4)
                    .allMatch(row -> row.matches("\\S+ +n=(.) +succeeded +part\\1 on .* attempt 2"));
            String limits = anna("corelink jobs --json" + sweep);
            assertThat(RealHost.JSON.readTree(limits).findValues("timeLimitSeconds").stream()
                            .filter(JsonNode::isNumber))
                    .hasSize(first.startsWith("slurm/") ? 8 : 0);
            for (RealHost host : List.of(ws1, ws2)) {
                await(() -> assertThat(host.runAs("anna", "cat project/checkpoints/part*"))
                        .isEqualTo("22"));
            }
        } finally {
            hold(false);
            for (RealHost host : hosts) {
                host.runAs("anna", "[ ! -e moved ] || mv moved project; rm -rf project/checkpoints");
            }
        }
    }

    private void serversGetOwnGpus() throws IOException {
        awaitIdle();
        anna("touch ~/hold-first; rm -f ~/starts; tmux new -d -s outside sleep 600");
        try {
            String first = anna("corelink run -d" + TRAIN + "first");
            await(() -> assertThat(anna("cat ~/starts")).startsWith("first on ws1:0"));
            assertThat(anna("corelink run -- printenv CORELINK_GPU_UUIDS"))
                    .isEqualTo(ws1.gpus().uuid(1));
            assertThat(resultOf(anna("corelink run -d -- printenv CORELINK_GPU_UUIDS")))
                    .isEqualTo(ws1.gpus().uuid(1));
            anna("corelink run -- tmux new -d python3 train.py window");
            await(() -> assertThat(anna("cat ~/starts")).contains("window on ws1:1"));
            anna("rm ~/hold-first; corelink wait " + first);
        } finally {
            anna("rm -f ~/hold-first; tmux kill-server");
        }
    }

    private void hasCoresAndNoLimit() throws IOException {
        String id = anna("corelink run -d -- nproc");
        assertThat(resultOf(id)).isEqualTo(ws1.run("nproc"));
        assertThat(anna("corelink jobs --long " + id)).contains("Started").doesNotContain("Time limit");
        String lifted = anna("corelink run -d --time none --param n=1 -- echo {n}");
        assertThat(anna("corelink wait " + lifted + "; corelink jobs --long " + lifted))
                .contains("Started")
                .doesNotContain("Time limit");
    }

    private void outlastsOutage() throws IOException {
        awaitIdle();
        ws3.runAs("anna", "touch hold-cut; rm -f starts");
        String id = anna("corelink run -d --node ws3" + TRAIN + "cut");
        await(() -> ws3.run("grep cut /home/anna/starts"));
        await(() -> assertThat(anna("corelink jobs --long running")).contains("ws3:"));
        ws3.run("ip link set eth0 down");
        try {
            await(TIMEOUT, () -> assertThat(anna("corelink jobs -q unknown")).contains(id));
            await(
                    TIMEOUT,
                    () -> assertThat(ws1.run("sinfo -h -n ws3 -o %T 2>/dev/null || echo '*'"))
                            .endsWith("*"));
            anna("timeout 120 corelink wait $(corelink run -d --node any --snapshot --param n=1..6 SECONDS_LEFT=3"
                    + TRAIN + "other{n})");
            ws3.run("ip link set eth0 up");
            await(TIMEOUT, () -> assertThat(anna("corelink jobs -q running")).contains(id));
        } finally {
            ws3.run("ip link set eth0 up; rm /home/anna/hold-cut");
        }
        assertThat(resultOf(id)).startsWith("cut on ws3");
        awaitIdle();
    }
}
