package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;
import static org.corelink.testing.Eventually.eventually;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.corelink.node.linux.RunningProcess;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code run -d} and the commands for its jobs, on a node with one stand-in GPU. The accounts have no role. */
@NeedsRoot
@NeedsPrograms("gcc")
class DetachedRunIT {
    @TempDir
    private static Path folder;

    private static GpuHost host;
    private static QueueHost node;

    @BeforeAll
    static void start() throws Exception {
        node = new QueueHost(folder);
        host = node.host;
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @AfterEach
    void killAllJobs() throws Exception {
        node.killAllJobs();
    }

    @Test
    void jobHasTheUsersEnvironmentAndAPrivateLog() throws Exception {
        String output = node.as(ANNA, """
            export name=mine count=7 node=here; umask 0
            id=$(corelink run -d --name 'lr 3e-4' -- bash -c 'echo "$name $count $node $CUDA_VISIBLE_DEVICES $(umask) $1"; echo error >&2
                ls /proc/$$/fd; trap -p INT; exit 3' bash 'a  b' 7>/dev/null)
            corelink logs -f "$id" 2>/dev/null; corelink logs --tail 1 "$id"; stat -c %a "$(corelink logs --json "$id" | cut -d '"' -f 8)"; corelink wait "$id"
            """);

        assertThat(output)
                .startsWith("mine 7 here 0 0000 a  b\nerror\n0\n1\n2\n2\n600\n")
                .endsWith(" (lr 3e-4) failed: exit code 3\n3");
    }

    @Test
    @NeedsPrograms("git")
    void snapshotsJobLeavesPixisEnvironmentAlone() throws Exception {
        assertThat(node.as(ANNA, """
            git init -q pixi-project; cd pixi-project; echo .pixi >.gitignore; mkdir -p .pixi/envs/default
            corelink logs -f "$(corelink run -d --snapshot printenv PIXI_NO_INSTALL 2>/dev/null)" 2>/dev/null
            """)).isEqualTo("true\n0");
    }

    @Test
    void waitExitsWithTheCodeOfTheFirstJobThatFailed() throws Exception {
        List<String> ids = List.of(
                node.submit(ANNA, "true"), node.submit(ANNA, "sh -c 'kill -SEGV $$'"), node.submit(ANNA, "false"));

        assertThat(node.as(ANNA, "corelink wait " + String.join(" ", ids)))
                .containsSubsequence("exit code 0", "SIGSEGV", "exit code 1")
                .endsWith("\n139");
        assertThat(node.as(ANNA, "corelink wait --json " + ids.getLast() + "," + ids.get(1))
                        .lines())
                .hasSize(3)
                .last()
                .isEqualTo("1");
        assertThat(node.as(ANNA, "corelink wait " + ids.getFirst())).endsWith("\n0");
    }

    @Test
    void runIsAllocatedWhileNoProcessUsesItsGpuAndHasItsEnd() throws Exception {
        String id = node.submit(ANNA, "--for 8h sh -c 'echo $$ >pid; exec sleep 1000' 2>/dev/null");
        eventually(() -> assertThat(node.as("0", "corelink jobs --json allocated"))
                .contains(id, "\"state\":\"running\"", "\"gpusUnused\":true"));
        Instant end = Instant.parse(node.field(id, "end"));
        assertThat(end).isCloseTo(Instant.now().plus(8, ChronoUnit.HOURS), within(5, ChronoUnit.MINUTES));
        assertThat(node.as("0", "corelink jobs running")).contains("1 running").doesNotContain("Ended");
        assertThat(node.as("0", "corelink jobs not allocated")).doesNotContain("running");

        try {
            host.setProcess(
                    Long.parseLong(
                            Files.readString(folder.resolve(ANNA + "/pid")).strip()),
                    0);
            eventually(() -> assertThat(node.field(id, "gpusUnused")).isEqualTo("false"));
            assertThat(node.as("0", "corelink jobs allocated")).startsWith("No jobs");
            assertThat(node.field(id, "end")).isEqualTo(end.toString());
        } finally {
            host.setProcess(0);
        }
        eventually(() -> assertThat(node.field(id, "gpusUnused")).isEqualTo("true"));

        node.as(ANNA, "corelink kill " + id);
        eventually(() -> assertThat(Instant.parse(node.field(id, "end"))).isBefore(Instant.now()));
        assertThat(node.as("0", "corelink jobs --json " + id)).doesNotContain("gpusUnused");
        assertThat(node.as("0", "corelink jobs --json " + node.hold(ANNA))).doesNotContain("\"end\"");
    }

    @Test
    void hintForASearchIsOnStandardError() throws Exception {
        assertThat(node.as("0", "corelink jobs model 2>/dev/null")).isEqualTo("No jobs match this search.\n0");
        assertThat(node.as("0", "corelink jobs model >/dev/null")).startsWith("corelink: \"model\" isn't a job state");
    }

    @Test
    void manyShortJobsAllGetTheirResults() throws Exception {
        assertThat(node.as(
                        ANNA,
                        "corelink wait $(for i in {1..60}; do corelink run -d true; done) | grep -c 'finished:"
                                + " exit code 0'"))
                .isEqualTo("60\n0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run -d --output /etc/log touch ran     | 1   | Can't write the log /etc/log: Permission denied
        run -d --output . touch ran            | 1   | isn't a regular file
        run -d --output no/such/log touch ran  | 1   | No such file or directory
        run -d --output $'a\\nb' touch ran     | 2   | printable characters
        run -d --name $(printf %041d) touch ran| 2   | 1 to 40 printable
        run -d --name '' touch ran             | 2   | --name needs a value
        run --output log touch ran             | 2   | need -d
        run -d                                 | 2   | -d needs a command
        run -d -n 2 touch ran                  | 6   | has 1 GPU, not 2
        run -d no-such-command                 | 127 | Command not found
        kill 99999                             | 2   | has no job 99999
        wait 99999                             | 2   | has no job 99999
        logs 99999                             | 2   | has no job 99999
        kill                                   | 2   | Name the jobs
        kill ""                                | 2   | Name the jobs
        kill --yes mine not idle               | 2   | isn't a job state
        wait model                             | 2   | isn't a job state
        kill other/1                           | 1   | Without a CoreLink role
        """)
    void refusalHasItsReasonAndStartsNothing(String command, int code, String reason) throws Exception {
        assertThat(node.as(BEN, "rm -rf .local; corelink " + command))
                .contains(reason)
                .endsWith("\n" + code);
        assertThat(node.as(BEN, "find . -name ran -o -name '*.log'")).isEqualTo("\n0");
    }

    @Test
    void otherUsersJobsAreRefusedAndAudited() throws Exception {
        String running = node.hold(ANNA);
        String queued = node.submit(ANNA, "true");
        String own = node.submit(BEN, "true");

        assertThat(node.as(BEN, "corelink kill " + own + " " + running))
                .contains("It isn't yours")
                .endsWith("\n1");
        assertThat(node.as(BEN, "corelink cancel " + queued))
                .contains("It isn't yours")
                .endsWith("\n1");
        assertThat(node.as(BEN, "corelink logs " + running))
                .contains("another user's job")
                .endsWith("\n1");
        assertThat(node.as("0", "corelink jobs")).contains("1 running · 2 queued");
        assertThat(node.as(BEN, "corelink kill queued </dev/null"))
                .contains("1 queued", "Add --yes")
                .endsWith("\n2");
        assertThat(node.as(BEN, "corelink kill --yes queued")).isEqualTo("Cancelled " + own + " (true).\n0");
        assertThat(node.as(BEN, "corelink wait " + own)).endsWith("cancelled\n125");
        assertThat(node.as(BEN, "corelink logs " + own)).endsWith("was cancelled while it was queued.\n0");
        assertThat(node.as("0", "cat " + host.data() + "/data/*/audit.log"))
                .containsPattern("kill-job .*user=\"" + BEN + "\".*refused: forbidden")
                .containsPattern("kill-job .*result=\"cancelled\" job=\"" + own);
    }

    @Test
    void killStopsWhatTheJobHasLeftInTheBackgroundEvenIfItIsSuspended() throws Exception {
        String id = node.submit(
                ANNA, "bash -c 'trap \"exit 0\" TERM; (setsid sleep 1001 & echo $! >orphan); kill -STOP $$'");
        eventually(() -> assertThat(node.as("0", "corelink jobs " + id)).contains("suspended"));

        assertThat(node.as(ANNA, "corelink kill " + id)).isEqualTo("Killed " + id + " (bash).\n0");
        assertThat(RunningProcess.find(Long.parseLong(
                        Files.readString(folder.resolve(ANNA + "/orphan")).strip())))
                .isEmpty();
        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("stopped: killed through CoreLink\n125");
    }

    @Test
    void usersTakeTurnsInTheStoredOrderAndResultsOutlastTheServer() throws Exception {
        Path order = Files.createFile(folder.resolve("order"));
        Files.setPosixFilePermissions(order, PosixFilePermissions.fromString("rw-rw-rw-"));
        String first = node.submit(ANNA, "sh -c 'until [ -e stop ]; do sleep 0.1; done; exit 9'");
        eventually(() -> assertThat(node.field(first, "state")).isEqualTo("running"));
        List<String> ids = new ArrayList<>();
        for (String name : List.of("a1", "a2", "a3", "b1", "b2")) {
            ids.add(node.submit(name.startsWith("a") ? ANNA : BEN, "sh -c 'echo " + name + " >>" + order + "'"));
        }
        assertThat(node.field(ids.get(3), "queuePosition")).isEqualTo("1");

        host.killConsole();
        node.as(ANNA, "touch stop; while pgrep -f '^sh -c until'; do sleep 0.1; done");
        host.startConsole();

        assertThat(node.as("0", "corelink wait " + String.join(" ", ids))).endsWith("\n0");
        assertThat(Files.readAllLines(order)).containsExactly("b1", "a1", "b2", "a2", "a3");
        assertThat(node.as(ANNA, "corelink wait " + first)).endsWith("failed: exit code 9\n9");
    }

    @Test
    void suspendedCommandBlocksNobodyAndKeepsItsJob() throws Exception {
        String running = node.hold(ANNA);
        String pid = node.as(BEN, "corelink run --name paused -- touch resumed &>/dev/null & echo $!")
                .lines()
                .findFirst()
                .orElseThrow();
        eventually(() -> assertThat(node.as("0", "corelink jobs paused")).contains("queued #1"));
        node.as(BEN, "kill -STOP " + pid);
        String next = node.submit(BEN, "true");

        assertThat(node.as("0", "corelink kill " + running + " && corelink wait " + next))
                .endsWith("\n0");
        assertThat(node.as(BEN, "kill -CONT " + pid + "; until [[ -e resumed ]]; do sleep 0.1; done"))
                .isEqualTo("\n0");
    }

    @Test
    void oneUsersSilentConnectionsDelayNobodyElse() throws Exception {
        Process silent = new ProcessBuilder(host.in(List.of(
                        "setpriv",
                        "--reuid",
                        ANNA,
                        "--regid",
                        ANNA,
                        "--clear-groups",
                        "bash",
                        "-c",
                        "ulimit -n 4000; for i in {1..3000}; do exec {fd}<>/dev/tcp/127.0.0.1/27104;"
                                + " done; echo connected; exec sleep 100")))
                .start();
        try {
            assertThat(silent.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("connected");
            assertThat(node.as(BEN, "corelink wait $(corelink run -d true)")).endsWith("exit code 0\n0");
        } finally {
            silent.destroyForcibly().waitFor();
        }
        eventually(() -> assertThat(node.as(ANNA, "corelink kill 99999")).contains("has no job"));
    }

    @Test
    void completionOffersOwnJobs() throws Exception {
        String id = node.hold("0");

        assertThat(node.as(
                                "0",
                                "source <(corelink completion); COMP_WORDS=(corelink kill ''); COMP_CWORD=2;"
                                        + " _complete_corelink; echo \"${COMPREPLY[@]}\"")
                        .split("\\s", -1))
                .contains(id);
    }
}
