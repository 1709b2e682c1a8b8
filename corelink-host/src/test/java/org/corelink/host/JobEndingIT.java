package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;
import static org.corelink.testing.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.linux.RunningProcess;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How jobs end, and what their scripts get and leave behind. */
@NeedsRoot
@NeedsPrograms({"gcc", "tmux"})
class JobEndingIT extends SharedQueueHost {
    /** Like PyTorch, it fails when its data loader dies. It prints while it saves. */
    static final String TRAIN = """
        $| = 1;
        fork or sleep 1000, exit;
        $SIG{CHLD} = sub { die "the loader has died" };
        $SIG{TERM} = sub { $stop = 1 };
        open PID, ">pid" and print PID "$$\\n" and close PID;
        sleep 1 until $stop;
        sleep 2;
        print "saved\\n";
        """;

    /** A second SIGTERM interrupts its save. It removes the file "pid" when that begins. */
    private static final String ONCE = """
        $SIG{TERM} = sub { $stop = 1 };
        open PID, ">pid" and print PID "$$\\n" and close PID;
        sleep 1 until $stop;
        $SIG{TERM} = "DEFAULT";
        unlink "pid";
        sleep 18;
        print "saved\\n";
        """;

    @Override
    int gpus() {
        return 2;
    }

    @BeforeEach
    void writeScript() throws Exception {
        node.host.setProcess(1);
        node.as(ANNA, "rm -f pid");
        Files.writeString(folder.resolve(ANNA + "/train.pl"), TRAIN);
    }

    private long awaitPid() throws Exception {
        Path file = folder.resolve(ANNA + "/pid");
        eventually(() -> assertThat(file).content().endsWith("\n"));
        return Long.parseLong(Files.readString(file).strip());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "perl train.pl",
                "bash -c 'perl train.pl | tee out; echo next'",
                "timeout 1h perl train.pl",
                "perl -e '$SIG{TERM} = sub { $stop = 1 }; $stop or system qw(perl train.pl) for 1, 2'"
            })
    void killLetsATrainingSaveAndThenStopsItsHelpers(String command) throws Exception {
        String id = node.submit(ANNA, "--search gpu=0 " + command);
        node.host.setProcess(awaitPid(), 0);
        eventually(() -> assertThat(node.field(id, "gpuMemoryBytes")).matches("[1-9][0-9]+"));

        assertThat(node.as(ANNA, "corelink kill %1$s; timeout 50 corelink wait %1$s; corelink logs %1$s".formatted(id)))
                .contains("killed through CoreLink")
                .endsWith("\nsaved\n0");
        assertThat(node.as(
                        ANNA, "grep -lsz ^HOME=$HOME /dev/null $(pgrep '^(perl|tee)$' | sed 's,.*,/proc/&/environ,')"))
                .doesNotContain("/proc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"corelink kill $id", "corelink wait $id"})
    void secondKillOrTimeLimitLetsATrainingFinishItsSave(String second) throws Exception {
        Files.writeString(folder.resolve(ANNA + "/once.pl"), ONCE);
        String id = node.submit(ANNA, (second.contains("wait") ? "--time 15s " : "") + "perl once.pl");
        awaitPid();

        assertThat(node.as(
                        ANNA, "id=" + id + "; corelink kill $id; " + second + "; corelink wait $id; corelink logs $id"))
                .endsWith("\nsaved\n0");
        assertThat(node.field(id, "resultCause")).contains("killed");
    }

    @Test
    void secondKillSaysThatItSentNothingAndHowToSendAnother() throws Exception {
        Files.writeString(folder.resolve(ANNA + "/twice.pl"), """
            $SIG{TERM} = sub { $signals++ };
            open PID, ">pid" and print PID "$$\\n" and close PID;
            sleep 1 until $signals == 2;
            print "saved\\n";
            """);
        String id = node.submit(ANNA, "perl twice.pl");
        awaitPid();

        String output = node.as(ANNA, "for i in 1 2; do corelink kill " + id + " & done; wait");

        assertThat(output).containsOnlyOnce("Sent nothing to " + id + ", because it got SIGTERM ");
        assertThat(node.as(ANNA, output.replaceFirst("(?s).*To send one anyway: ([^\n]+).*", "$1")))
                .startsWith("Killed " + id);
        assertThat(node.as(ANNA, "corelink logs " + id)).isEqualTo("saved\n0");
    }

    @Test
    void jobThatWasStartedByHandIsKilledWhileItsGpuCantBeRead() throws Exception {
        node.as(ANNA, "setsid -f perl train.pl >log 2>&1");
        node.host.setProcess(awaitPid(), 0);
        eventually(() -> assertThat(node.as("0", "corelink jobs -q running")).matches("\\S+\n0"));
        String id = node.as("0", "corelink jobs -q running").lines().findFirst().orElseThrow();
        node.host.setIdle(List.of("0.processes !15"));
        eventually(() -> assertThat(node.as("0", "corelink nodes gpu=0")).doesNotContain("perl"));

        node.as(ANNA, "corelink kill " + id);

        eventually(() -> assertThat(folder.resolve(ANNA + "/log")).hasContent("saved"));
        node.host.setIdle(List.of());
    }

    @Test
    void killLeavesLaterCommandsOfAnInteractiveShellAloneAndSaysHowToCloseIt() throws Exception {
        assumeFalse(node.as(ANNA, "echo $BASH_VERSION").startsWith("4."), "at its prompt, Bash 4 exits on SIGTERM");
        String tmux = "tmux -S socket ";
        node.as(ANNA, "SHELL=/bin/bash " + tmux + "new -d 'corelink run --name typed bash'");
        eventually(() -> assertThat(node.as("0", "corelink jobs typed")).contains("1 running"));
        node.as(ANNA, tmux + "send-keys 'echo $$ >pid' Enter");
        awaitPid();

        String advice = node.as(ANNA, "corelink kill --yes typed").replaceFirst("(?s).*To close it: ([^\n]+).*", "$1");
        node.as(ANNA, tmux + "send-keys 'sleep 4; echo $? >code' Enter");

        eventually(() -> assertThat(folder.resolve(ANNA + "/code")).hasContent("0"));
        assertThat(node.as(ANNA, advice)).startsWith("Killed ");
    }

    @Test
    void leftoverWithItsOwnTitleKeepsItsGpuAndIsShown() throws Exception {
        String id = node.submit(ANNA, "-n 2 perl -e '$0 = q(engine); fork or system(qq(echo $$ >pid)), sleep 1000'");
        long pid = awaitPid();

        eventually(() -> assertThat(node.as("0", "corelink jobs running"))
                .contains("Its command has exited, but engine is still"));
        assertThat(node.as(BEN, "corelink run --no-wait true")).endsWith("\n7");
        node.as(ANNA, "corelink kill " + id);
        eventually(() -> assertThat(RunningProcess.find(pid)).isEmpty());
    }

    @Test
    void apptainerGetsTheGpusUnlessTheScriptDividesThem() throws Exception {
        String print = "printenv APPTAINERENV_CUDA_VISIBLE_DEVICES SINGULARITYENV_CUDA_VISIBLE_DEVICES";
        assertThat(node.as(ANNA, "corelink run -n 2 " + print + " 2>/dev/null")).isEqualTo("0,1\n0,1\n0");
        assertThat(node.as(ANNA, "corelink run -n 2 sh -c 'CUDA_VISIBLE_DEVICES=1 " + print + "' 2>/dev/null"))
                .isEqualTo("\n1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -d ./job    | #!/bin/sh\\n#SBATCH -t 5\\n#SBATCH -a 0-2\\n | 1
        bash job    | # notes\\r\\n\\r\\n#SBATCH --gres=gpu:2\\r\\n  | 1
        -d bash job | cat <<END\\n#SBATCH -t 5\\nEND\\n            | 0
        -d bash job | ##SBATCH -t 5\\n                           | 0
        """)
    void sbatchLinesGetOneWarning(String command, String script, int warnings) throws Exception {
        assertThat(node.as(
                        ANNA,
                        "printf '" + script + "' >job; chmod +x job; corelink run " + command
                                + " 2>&1 | grep -c SBATCH"))
                .startsWith(warnings + "\n");
    }

    @Test
    void outputOfARunningJobIsShownAndNotStored() throws Exception {
        String id = node.submit(
                ANNA,
                "--name talker sh -c 'echo loss $((6 * 7)); until [ -e more ]; do sleep 0.2; done; echo epoch $((1 +"
                        + " 1)); sleep 1000'");
        eventually(() -> assertThat(node.as("0", "corelink jobs --long " + id)).contains("  | loss 42"));
        node.as(ANNA, "touch more");

        eventually(() -> assertThat(node.as("0", "corelink jobs --long " + id)).contains("  | epoch 2"));
        assertThat(node.as(ANNA, "corelink logs --tail 1 talker")).isEqualTo("epoch 2\n0");
        assertThat(node.as(BEN, "corelink logs talker")).endsWith("\n2");
        assertThat(node.as("0", "grep -r 'loss 42' " + node.host.data())).isEqualTo("\n1");
    }

    @Test
    void successThatEndsWithATracebackMentionsIt() throws Exception {
        String id = node.submit(
                ANNA,
                "--name agent printf 'Traceback (most recent call last):\\n  File \"t.py\", line 1\\nKeyError: 1\\n'");

        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("finished: exit code 0\n0");
        assertThat(node.as("0", "corelink jobs agent")).contains("its log ends with an error (KeyError)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void timeLimitLetsATrainingSaveWithAndWithoutTheServer(boolean hasServer) throws Exception {
        String id = node.submit(
                ANNA,
                "--time 20s --search gpu=0 --output limit" + hasServer
                        + " bash -c 'timeout 1h perl train.pl | tee out; echo next'");
        node.host.setProcess(awaitPid(), 0);
        assertThat(node.as("0", "corelink jobs " + id)).contains("Time left: under a minute.");
        if (!hasServer) {
            node.host.killConsole();
        }
        try {
            assertThat(node.as(
                            ANNA,
                            "timeout 60 sh -c 'until grep -q saved $0; do sleep 0.5; done; cat $0' limit" + hasServer))
                    .contains("reached its time limit")
                    .endsWith("\nsaved\n0");
        } finally {
            if (!hasServer) {
                node.host.startConsole();
            }
        }

        eventually(() -> assertThat(node.field(id, "state") + " " + node.field(id, "resultCause"))
                .isEqualTo("stopped time-limit"));
        assertThat(node.as("0", "corelink jobs failed")).contains("corelink jobs cause:time-limit");
        assertThat(node.as("0", "corelink jobs -q cause:time-limit").lines()).contains(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "TERM", "STOP"})
    void timeLimitSendsNoSecondSignalIfTheServerFailsDuringTheSave(String signal) throws Exception {
        Files.writeString(folder.resolve(ANNA + "/once.pl"), ONCE);
        String id = node.submit(ANNA, "--time 10s perl once.pl");
        long pid = awaitPid();
        eventually(() -> assertThat(folder.resolve(ANNA + "/pid")).doesNotExist());

        signalServerAndAwaitExit(signal, pid);

        eventually(() -> assertThat(node.field(id, "resultCause")).isEqualTo("time-limit"));
        assertThat(node.as(ANNA, "corelink logs " + id)).endsWith("\nsaved\n0");
    }

    @Test
    void timeLimitSendsNoSignalAfterAKillIfTheServerFailsDuringTheSave() throws Exception {
        Files.writeString(folder.resolve(ANNA + "/once.pl"), ONCE);
        String id = node.submit(ANNA, "--time 12s perl once.pl");
        long pid = awaitPid();
        node.as(ANNA, "setsid -f corelink kill " + id + " >/dev/null 2>&1");
        // Only the limit's kill has --json. It waits for the result once the server has responded.
        eventually(() -> assertThat(node.as(ANNA, "pgrep -u $UID -f 'waiting-since=[0-9]+ --json'"))
                .endsWith("\n0"));

        signalServerAndAwaitExit("KILL", pid);

        eventually(() -> assertThat(node.field(id, "resultCause")).isEqualTo("killed"));
        assertThat(node.as(ANNA, "corelink logs " + id)).endsWith("\nsaved\n0");
    }

    private void signalServerAndAwaitExit(String signal, long pid) throws Exception {
        try {
            assertThat(node.as("0", "kill -s " + signal + " " + node.host.serverPid()))
                    .isEqualTo("\n0");
            eventually(() -> assertThat(RunningProcess.find(pid)).isEmpty());
        } finally {
            node.host.killConsole();
            node.host.startConsole();
        }
    }

    @Test
    void timeLimitWorksInTheForegroundAndBackgroundAndSparesAShortJob() throws Exception {
        assertThat(node.as(ANNA, "corelink run --time 1s sleep 100; echo code $?"))
                .contains("time limit", "code 143");
        assertThat(node.as(ANNA, "corelink wait $(corelink run -d --time 1s setsid -f sleep 100)"))
                .contains("stopped: reached its time limit");
        assertThat(node.as(ANNA, "corelink run --time 1h perl -e 'print wait' 2>/dev/null | cat"))
                .isEqualTo("-1\n0");
        assertThat(node.as(ANNA, "corelink kill --json $(corelink run -d --time 1h sleep 100)"))
                .doesNotContain("time-limit");
        eventually(
                () -> assertThat(node.as(ANNA, "pgrep -u $UID corelink-limit")).isEqualTo("\n1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run --time 1:30 true       | several ways
        run -d --time= true        | needs a value
        run --share 2 true         | needs -d
        run -d -n 2 --share 2 true | one GPU
        rerun 1 --env A            | NAME=value
        rerun failed --time 90     | several ways
        """)
    void invalidOptionsAreRefused(String arguments, String cause) throws Exception {
        assertThat(node.as(ANNA, "corelink " + arguments)).contains(cause).endsWith("\n2");
    }

    @Test
    void rerunWithAChangeLeavesTheOriginalAsItWas() throws Exception {
        String id = node.submit(
                ANNA,
                "--name changed --search gpu=1 A=1 perl -le 'print join q(|), @ENV{A, B, CUDA_VISIBLE_DEVICES}, @ARGV'"
                        + " x");
        String rerun =
                "corelink wait " + id + " >/dev/null; corelink logs -f $(corelink rerun %s 2>/dev/null) 2>/dev/null";

        assertThat(node.as(
                        ANNA,
                        "corelink wait " + id
                                + "; echo n | script -qec 'corelink rerun changed --share 2 --args -b 8' /dev/null"))
                .contains("Rerun this job with --share 2 --args -b 8?");
        assertThat(node.as(
                        ANNA,
                        rerun.formatted(id + " -n 2 --search '' --env A=2 --env 'B=$x y' --args --port 1 '' --yes")))
                .isEqualTo("2|$x y|0,1|x|--port|1||--yes\n0");
        assertThat(node.as(ANNA, rerun.formatted(id))).isEqualTo("1||1|x\n0");
        assertThat(node.as(ANNA, "corelink rerun " + id + " --args --json")).contains("--json follows --args");
        assertThat(node.as(ANNA, "corelink rerun --yes changed -n 2"))
                .contains("None of your jobs", "--gpus 2")
                .endsWith("\n1");
        assertThat(node.as(ANNA, "id=$(corelink run -d sh -c false); corelink wait $id; corelink rerun $id --args x"))
                .contains("would ignore further arguments")
                .endsWith("\n2");
    }
}
