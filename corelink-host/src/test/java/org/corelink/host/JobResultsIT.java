package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;
import static org.corelink.testing.Eventually.eventually;
import static org.corelink.testing.Eventually.showingOnFailure;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say about jobs that go wrong, on a node with two GPUs. */
@NeedsRoot
@NeedsPrograms("gcc")
class JobResultsIT {
    private static final String TRACEBACK =
            "printf 'Traceback (most recent call last):\\\\n  File \\\"t.py\\\", line 1\\\\n%s\\\\n'";

    @TempDir
    private static Path folder;

    private static QueueHost node;

    @BeforeAll
    static void start() throws Exception {
        node = new QueueHost(folder, 2);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void cleanUp() throws Exception {
        node.host.setProcess(1);
        node.killAllJobs();
    }

    private static long pidIn(String user, String file) throws Exception {
        Path path = folder.resolve(user).resolve(file);
        eventually(() -> assertThat(path).content().endsWith("\n"));
        return Long.parseLong(Files.readString(path).strip());
    }

    @Test
    void failureIsReportedAndFreesItsGpusAlthoughAProcessStays() throws Exception {
        String id = node.submit(ANNA, "-n 2 sh -c 'sleep 1000 & echo $! >leftover; exit 3'");
        long leftover = pidIn(ANNA, "leftover");
        try {
            assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("failed: exit code 3\n3");
            assertThat(node.as("0", "corelink jobs --long " + id)).contains("sleep (PID " + leftover + ")");
            assertThat(node.as(BEN, "timeout 60 corelink run -n 2 true")).endsWith("\n0");
        } finally {
            node.as(ANNA, "kill " + leftover);
        }
    }

    @Test
    void causeComesFromTheJobsOwnPartOfTheLog() throws Exception {
        String script = "--output shared.log sh -c \"" + TRACEBACK + " 'KeyError: <b>hunter2'; seq 9000; exit 1\"";
        String id = node.submit(ANNA, script);
        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("failed: exit code 1 (KeyError)\n1");
        assertThat(node.as("0", "corelink jobs --long " + id)).contains("  | KeyError: <b>hunter2");
        assertThat(node.field(id, "failureCause") + " " + node.field(id, "exceptionType"))
                .isEqualTo("exception KeyError");
        assertThat(node.as(ANNA, "corelink wait " + node.submit(ANNA, "--output shared.log false")))
                .endsWith("failed: exit code 1\n1");
    }

    @Test
    void anotherUsersServerDoesNotGetTheLog() throws Exception {
        String start = "LD_LIBRARY_PATH=" + folder + " corelink serve --interface lo --port 9443 --gossip-port 47999"
                + " --data $HOME/data </dev/null >server.log 2>&1 & echo $! >server";
        node.as(ANNA, start);
        try {
            eventually(() ->
                    assertThat(node.as(ANNA, "corelink status --port 9443")).contains("2 of 2 free"));
            String job = "--port 9443 sh -c \"" + TRACEBACK + " 'KeyError: hunter2'; exit 1\"";
            assertThat(node.as(ANNA, "corelink wait --port 9443 " + node.submit(ANNA, job)))
                    .endsWith("failed: exit code 1 (KeyError)\n1");

            String id = node.as(BEN, "corelink run -d " + job + " 2>/dev/null")
                    .lines()
                    .findFirst()
                    .orElseThrow();
            eventually(() -> assertThat(node.as(ANNA, "corelink jobs --json --port 9443 " + id))
                    .contains("\"state\":\"failed\"")
                    .doesNotContain("KeyError"));
        } finally {
            node.as(ANNA, "kill -9 $(cat server)");
        }
    }

    @Test
    void waitIncludesEarlierResultsOfTheSameSweepOnly() throws Exception {
        String failed = node.submit(BEN, "--name sweep-a sh -c 'exit 5'");
        eventually(() -> assertThat(node.field(failed, "state")).isEqualTo("failed"));
        assertThat(node.as(BEN, "corelink run -d --name sweep-b sleep 3 >/dev/null; corelink wait name:sweep"))
                .contains("(sweep-a) failed", "(sweep-b) finished")
                .endsWith("\n5");
        assertThat(node.as(BEN, "corelink run -d --name sweep-c sleep 3 >/dev/null; corelink wait name:sweep"))
                .doesNotContain("sweep-a")
                .endsWith("\n0");
    }

    @Test
    void tailCountsAProgressBarAsItsLastStateAlsoWhenItFollows() throws Exception {
        String id = node.submit(
                ANNA,
                "sh -c 'echo first; seq -f \"step %g\" 30000 | tr \"\\n"
                        + "\" \"\\r"
                        + "\"; printf \"\\n"
                        + "crlf\\r"
                        + "\\n"
                        + "\"; echo >drawn; until [ -e go ]; do sleep 0.2; done; echo last'");
        eventually(() -> assertThat(folder.resolve(ANNA + "/drawn")).exists());

        assertThat(node.as(ANNA, "corelink logs --tail 3 " + id)).isEqualTo("first\nstep 30000\ncrlf\n0");
        assertThat(node.as(ANNA, "corelink logs --tail 0 " + id)).isEqualTo("\n0");
        assertThat(node.as(ANNA, "corelink logs -f --tail 2 " + id + " | { read -r line; echo $line; touch go; cat; }"))
                .isEqualTo("step 30000\ncrlf\nlast\n0");
    }

    @Test
    void jobKnowsItsIdAndNotThatOfItsSubmitter() throws Exception {
        String id = node.submit(ANNA, "sh -c 'echo $CORELINK_JOB_ID; corelink run printenv CORELINK_JOB_ID'");
        int number = Integer.parseInt(id.substring(id.indexOf('/') + 1));
        assertThat(node.as(ANNA, "corelink logs -f " + id + " 2>/dev/null"))
                .isEqualTo(id + "\n" + id.replace("/" + number, "/" + (number + 1)) + "\n0");
    }

    @Test
    void strangerOnAGivenGpuIsShownAndNotKilled() throws Exception {
        String id = node.submit(ANNA, "--search gpu=1 sleep 1000");
        node.as(BEN, "setsid -f sh -c 'echo $$ >stranger; exec sleep 1000' >/dev/null 2>&1");
        long stranger = pidIn(BEN, "stranger");
        try {
            node.host.setProcess(stranger, 1);

            eventually(() -> assertThat(node.as("0", "corelink jobs running"))
                    .contains(
                            "Another job of " + BEN + " used GPU 1",
                            "wasn't given and which a job of " + ANNA + " had",
                            "2 running"));
            assertThat(node.as(ANNA, "corelink logs " + id)).contains("Another job of " + BEN);
            eventually(() -> assertThat(node.as("0", "corelink status")).contains("which it wasn't given"));
        } finally {
            node.as(BEN, "kill " + stranger);
        }
    }

    @Test
    void gpuThatFailsEveryJobImmediatelyGetsThreeUntilItsPauseIsEnded() throws Exception {
        // Failures of other tests must not count.
        node.as(ANNA, "corelink run -n 2 true");
        String holder = node.submit(BEN, "-n 2 sleep 1000");
        node.as(
                ANNA,
                "for i in {1..8}; do corelink run -d --name bad sh -c '[ $CUDA_VISIBLE_DEVICES = 0 ] || exit 9; sleep"
                        + " 1000'; done");
        node.as(BEN, "corelink kill " + holder);

        eventually(() -> assertThat(node.as("0", "corelink jobs queued"))
                .contains("GPU 1 is paused for " + ANNA + "'s jobs.", "4 queued"));
        assertThat(node.as(BEN, "corelink wait $(corelink run -d true)")).endsWith("\n0");
        assertThat(node.as("0", "corelink jobs -q failed name=bad | wc -l")).isEqualTo("3\n0");
        node.as(ANNA, "corelink run --search gpu=1 -- true");
        showingOnFailure(
                () -> node.as("0", "corelink jobs --json"),
                () -> eventually(
                        () -> assertThat(node.as("0", "corelink jobs queued")).contains("paused", "1 queued")));
        node.as(ANNA, "corelink kill --yes queued; corelink run --search gpu=1 -- true");
    }

    @Test
    void loadThatSticksAfterAKillDoesNotStopTheQueue() throws Exception {
        String id = node.submit(ANNA, "-n 2 sh -c 'echo $$ >busy; exec sleep 1000'");
        node.host.setProcess(pidIn(ANNA, "busy"), List.of("util.gpu 100", "util.memory 0"), 0, 1);
        eventually(() -> assertThat(node.field(id, "utilizationPercent")).isEqualTo("100"));
        String next = node.submit(BEN, "-n 2 true");
        node.host.setIdle(List.of("0.util.gpu 100", "1.util.gpu 100", "0.util.memory 0", "1.util.memory 0"));
        node.as(ANNA, "corelink kill " + id);

        assertThat(node.as(BEN, "timeout 40 corelink wait " + next)).endsWith("\n0");
    }

    @Test
    void serverRestartsOnAFullDiskAndKnowsWhoHasTheGpus(@TempDir Path other) throws Exception {
        Path data = other.resolve("data");
        try (QueueHost full = new QueueHost(other, 1)) {
            full.host.stopConsole();
            assertThat(Shell.run("mount", "-t", "tmpfs", "-o", "size=4m,mode=700", "tmpfs", data.toString()))
                    .endsWith("\n0");
            full.host.startConsole();
            full.as(ANNA, "corelink run true");
            full.as("0", "cat /dev/zero >../data/fill");
            String holder = full.hold(ANNA);
            String next = full.submit(BEN, "true");
            full.host.stopConsole();
            full.as("0", "cat /dev/zero >>../data/fill");
            full.host.startConsole();

            assertThat(full.as(BEN, "corelink run --no-wait true")).endsWith("\n7");
            assertThat(full.field(next, "state"))
                    .as(full.as("0", "corelink jobs --json"))
                    .isEqualTo("queued");
            full.as(ANNA, "corelink kill " + holder);
            assertThat(full.as(BEN, "corelink wait " + next)).endsWith("\n0");
        } finally {
            Shell.run("umount", "--lazy", data.toString());
        }
    }

    @Test
    void waitLeavesOutAForegroundJobThatHasJustFailed() throws Exception {
        assertThat(node.as(
                        BEN,
                        "corelink run --name front-a sh -c 'exit 3' 2>/dev/null; corelink run -d --name"
                                + " front-b sleep 3 >/dev/null; corelink wait name:front"))
                .matches("\\S+ \\(front-b\\) finished: exit code 0\n0");
    }

    @Test
    void waitIncludesAForegroundJobThatIsStillRunning() throws Exception {
        assertThat(node.as(
                        BEN,
                        "corelink run --name beside sh -c 'touch up; sleep 3; exit 3' & until [ -e up ]; do"
                                + " sleep 0.1; done; corelink wait name:beside"))
                .endsWith("(beside) failed: exit code 3\n3");
    }

    @Test
    void waitLeavesOutWhatAnEarlierWaitHasGivenTheSameUserAlsoAfterARestart() throws Exception {
        String given = node.submit(BEN, "--name part-a sh -c 'exit 5'");
        String unseen = node.submit(BEN, "--name part-b sh -c 'exit 6'");
        node.submit(BEN, "--name part-c sh -c 'until [ -e last ]; do sleep 0.1; done'");
        assertThat(node.as(BEN, "corelink wait " + given)).endsWith("\n5");
        assertThat(node.as("0", "corelink wait " + unseen)).endsWith("\n6");
        node.host.killConsole();
        node.host.startConsole();
        eventually(() -> assertThat(node.as("0", "corelink jobs name:part-c")).contains("1 running"));
        assertThat(node.as(
                        BEN,
                        "set -o pipefail; corelink wait name:part | { read -r line; echo $line; touch last; cat; }"))
                .contains("(part-b) failed", "(part-c) finished")
                .doesNotContain("part-a")
                .endsWith("\n6");
        assertThat(node.as(BEN, "corelink wait " + given)).endsWith("\n5");
    }

    @Test
    void waitingForOneJobOfAnUnfinishedSweepHidesNoOtherFailure() throws Exception {
        String failed = node.submit(BEN, "--name missed-a sh -c 'exit 5'");
        // The last job exits once wait pauses, and so has found it.
        node.as(
                BEN,
                "mkdir -p hooks; echo 'touch ~/missed-go; exec /bin/sleep \"$@\"' >hooks/sleep; chmod +x hooks/sleep");
        eventually(() -> assertThat(node.field(failed, "state")).isEqualTo("failed"));
        assertThat(node.as(
                        BEN,
                        "b=$(corelink run -d --name missed-b true); corelink run -d --name missed-c"
                                + " sh -c 'until [ -e missed-go ]; do sleep 0.1; done';"
                                + " corelink wait $b >/dev/null; PATH=$HOME/hooks:$PATH corelink wait name:missed"))
                .contains("(missed-a) failed")
                .doesNotContain("missed-b")
                .endsWith("\n5");
    }
}
