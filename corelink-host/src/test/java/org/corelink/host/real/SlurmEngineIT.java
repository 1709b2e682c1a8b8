package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.host.real.RealHost.Result;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CoreLink's commands with {@code queue = slurm}, on one host without an accounting database. */
@RealPrograms("slurm")
class SlurmEngineIT {
    private static RealLan lan;
    private static RealHost host;
    private static Slurm slurm;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        host.installCoreLink();
        slurm = Slurm.start(host, true);
        slurm.setQueue("slurm");
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @AfterEach
    void cancelJobs() throws IOException {
        slurm.cancelAll();
    }

    private static String anna(String script) throws IOException {
        return host.runAs("anna", script);
    }

    private static Result tryAnna(String script) throws IOException {
        return host.tryAs("anna", script);
    }

    private static JsonNode job(String id) throws IOException {
        return RealHost.JSON
                .readTree(anna("corelink jobs --json " + id))
                .path("jobs")
                .path(0);
    }

    private static String occupyAll() throws IOException {
        return slurm.sbatch("ben", "--gres=gpu:4 --wrap 'sleep 600'");
    }

    @Test
    void detachedJobKeepsItsSettingsLogAndCauseThroughARerun() throws IOException {
        host.write("/home/anna/job.sh", """
            printf '[%s]' "$@" "$TOKEN" "$LR" "$(umask)" "$(ulimit -n)" "${SLURM_NTASKS-no tasks}" "$CORELINK_JOB_ID"
            echo; echo 'RuntimeError: CUDA out of memory. Tried to allocate 2.00 GiB'; exit 3
            """);
        String id = anna(
                "export TOKEN=secret; umask 027; ulimit -Sn 500; corelink run -d -n 2 --output 'a %j.log' LR=1 -- sh"
                        + " job.sh 'a  b' '$x' ''");

        assertThat(id).matches("slurm/[0-9]+");
        assertThat(tryAnna("corelink wait " + id))
                .isEqualTo(new Result(3, id + " (job.sh) failed: exit code 3 (out of GPU memory)"));
        assertThat(job(id).at("/nodes/0/gpus")).hasSize(2);
        String again = anna("corelink rerun " + id);
        assertThat(tryAnna("corelink wait " + again).exitCode()).isEqualTo(3);

        assertThat(anna("corelink logs " + again))
                .contains(Stream.of(id, again)
                        .map(each -> "[a  b][$x][][secret][1][0027][500][no tasks][" + each + "]")
                        .toList());
        assertThat(anna("stat -c %a 'a %j.log'")).isEqualTo("600");
        assertThat(job(id).path("rerunAs").asText()).isEqualTo(again);
        assertThat(job(again).path("rerunOf").asText()).isEqualTo(id);
        assertThat(host.tryAs("ben", "corelink logs " + id).output()).contains("another user's job");
    }

    @Test
    void foregroundJobHasItsInputAndExitCode() throws IOException {
        Result result = tryAnna(
                "echo text | corelink run -n 2 A='b c' -- sh -c 'cat; echo $A $CUDA_VISIBLE_DEVICES $CORELINK_JOB_ID;"
                        + " exit 5' 2>/dev/null");

        assertThat(result.exitCode()).isEqualTo(5);
        assertThat(result.output()).matches("text\nb c 0,1 slurm/[0-9]+");
        occupyAll();
        assertThat(tryAnna("corelink run --no-wait -- true").exitCode()).isEqualTo(7);
    }

    @Test
    void waitingJobsAreListedMovedAndCancelled() throws IOException {
        String holder = occupyAll();
        String id = anna("corelink run -d --name later -- true");
        String plain = "slurm/" + anna("sbatch --parsable --hold --gpus=2 -J 'x|1' --wrap true");

        await(() -> assertThat(anna("corelink jobs --long mine queued"))
                .containsPattern(id + " +queued #1 +anna +later .* Slurm's reason: Resources")
                .containsPattern(plain + " +queued #2 +anna +x\\|1 +slurm +2 .* JobHeldUser"));
        await(() -> assertThat(host.api("jobs?q=queued").findValuesAsText("shortId"))
                .containsExactly(id, plain));
        assertThat(anna("corelink logs " + id)).endsWith("is still queued.");
        assertThat(host.tryAs("ben", "corelink kill " + id).exitCode()).isOne();
        assertThat(anna("corelink rerun " + id + " --node any")).startsWith("corelink: Cancelled " + id);
        assertThat(tryAnna("corelink wait " + id)).isEqualTo(new Result(125, id + " (later) stopped: cancelled"));
        assertThat(anna("corelink kill --yes mine queued 2>/dev/null").lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("Cancelled slurm/"));
        String array = "slurm/" + anna("sbatch --parsable --gres=gpu:1 --array=1-3 --wrap true");
        assertThat(anna("corelink kill " + array + "_2")).startsWith("Cancelled " + array + "_2");
        assertThat(anna("corelink kill " + array)).contains("Cancelled " + array + "_1", "Cancelled " + array + "_3");
        assertThat(host.run("squeue --noheader --format=%i")).isEqualTo(holder);
    }

    @Test
    void killedJobsGetTimeToSaveUnlessForced() throws IOException {
        String saving =
                anna("corelink run -d -- sh -c 'trap \"sleep 0.5; echo saved; exit\" TERM; echo up; sleep 600 & wait'");
        String deaf = anna("corelink run -d -- sh -c 'trap \"\" TERM; echo up; sleep 600'");
        await(() -> assertThat(anna("corelink logs " + saving + "; corelink logs " + deaf))
                .isEqualTo("up\nup"));

        assertThat(anna("corelink kill " + saving + "; corelink kill --force " + deaf)
                        .lines())
                .allMatch(line -> line.startsWith("Killed slurm/"));

        assertThat(anna("corelink logs " + saving)).contains("saved");
        assertThat(List.of(job(saving), job(deaf)))
                .allMatch(job -> job.path("state").asText().equals("stopped"));
    }

    /** The output of a job that succeeds. */
    private static String output(String run, boolean isDetached, String arguments) throws IOException {
        return anna(
                isDetached
                        ? "id=$(" + run + " -d " + arguments + "); corelink wait $id >/dev/null; corelink logs $id"
                        : run + " " + arguments);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAScriptsOwnStepsHaveRanks(boolean isDetached) throws IOException {
        host.write("/home/anna/ranks.sh", """
            #SBATCH --time=5
            #SBATCH --gres=gpu:2
            echo "alone[$SLURM_PROCID$SLURM_LOCALID$SLURM_NODEID$SLURM_NTASKS$SLURM_STEP_ID]"
            timeout 30 srun -n 2 sh -c 'echo rank $SLURM_PROCID of $SLURM_NTASKS on $CUDA_VISIBLE_DEVICES'
            """);

        assertThat(output("corelink run", isDetached, "-n 2 SBATCH_CPUS_PER_GPU=1 sh ranks.sh"))
                .contains("alone[]", "rank 0 of 2 on 0,1", "rank 1 of 2 on 0,1")
                .containsOnlyOnce("#SBATCH lines");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestsReachSlurm(boolean isDetached) throws IOException {
        String run = "SBATCH_TIMELIMIT=9 SBATCH_CPUS_PER_GPU=3 SBATCH_SIGNAL=B:USR1@10 corelink run";
        String show = " sh -c 'squeue -h -j $SLURM_JOB_ID -o \"[%l %C]\"'";

        assertThat(output(run, isDetached, "--export none" + show)).contains("[9:00 3]");
        assertThat(tryAnna("SBATCH_OUTPUT=out corelink run " + (isDetached ? "-d" : "") + " true && echo accepted")
                        .output())
                .contains("Warning: SBATCH_OUTPUT")
                .endsWith("accepted");
        assertThat(output(run, isDetached, "SBATCH_TIMELIMIT=5" + show)).contains("[5:00 3]");
        assertThat(output(run, isDetached, "--time 8h" + show)).contains("[8:00:00 3]");
    }

    @Test
    void snapshotReachesSlurmAndARerunTakesANewOne() throws IOException {
        anna(SnapshotStory.CREATE_PROJECT);
        assertThat(anna("""
            cd project; id=$(corelink run -d --snapshot --node localhost,localhost sh train.sh 1 2>/dev/null)
            echo version=edited >model.sh; touch outputs/go; corelink wait $id >/dev/null; corelink logs $id
            id=$(corelink rerun $id 2>/dev/null); corelink wait $id >/dev/null; corelink logs $id
            corelink run --snapshot pwd 2>/dev/null
            """)).matches("old code.*\nedited code.*\n/home/anna/project/.corelink-snapshots/.*");
        assertThat(anna(SnapshotStory.CRASH_AND_RESUME)).isEqualTo(SnapshotStory.resumedOn(host));
        anna("cd training; rm -r checkpoints; corelink run --snapshot sh train.sh");
        await(() ->
                assertThat(anna("cd training; " + SnapshotStory.SHOW_RESULT)).contains("from step 0"));
    }

    @Test
    void rerunsTakeChangesWhileQueuedAndAfterTheEnd() throws IOException {
        host.write("/home/anna/show.sh", "echo $A $* $CUDA_VISIBLE_DEVICES $(squeue -h -j $SLURM_JOB_ID -o %l)\n");
        String holder = occupyAll();
        String id =
                anna("corelink rerun $(corelink run -d sh show.sh) --env A=1 --time 2h --gpus 2 --args x 2>/dev/null");
        assertThat(anna("scontrol write batch_script " + id.replace("slurm/", "")
                        + " - | sed '1,/end of job/d; /end of job/d' | base64 -d | tr '\\0' '\\n'"))
                .as("the job for a node of 0.03.1")
                .contains("\ngpus=2")
                .doesNotContain("\ntime=");
        host.run("scancel " + holder);

        assertThat(anna("corelink wait " + id + "; corelink logs " + id)).endsWith("1 x 0,1 2:00:00");
        String again = anna("corelink rerun " + id + " --env A=2 --args y");
        assertThat(anna("corelink wait " + again + "; corelink logs " + again)).endsWith("2 x y 0,1 2:00:00");
    }

    @Test
    void sweepStaysOneTableThroughRerunsBeforeAndAfterItsStart() throws IOException {
        host.write("/home/anna/fit.sh", "echo got $*; [ $1$2 != 3 ]\n");
        String holder = occupyAll();
        List<String> ids = anna("corelink run -d --param n=1..3 sh fit.sh {n} 2>/dev/null")
                .lines()
                .toList();
        String other = anna("corelink run -d --param n=4 sh fit.sh {n} 2>/dev/null");
        String whole = " sweep:" + ids.getFirst() + "+";
        String moved = anna("corelink rerun " + ids.get(1) + " " + other + " --args x 2>/dev/null | head -n 1");
        host.run("scancel " + holder);
        assertThat(host.tryAs("anna", "corelink wait" + whole).exitCode()).isOne();

        String fixed = anna("corelink rerun --yes failed" + whole + " --args y 2>/dev/null");
        anna("corelink wait" + whole);

        assertThat(anna("corelink logs --all --tail 1 sweep:" + fixed + "+ | tr -s ' '")
                        .lines())
                .containsExactly(
                        ids.getFirst() + " n=1 succeeded got 1",
                        moved + " n=2 +x succeeded got 2 x",
                        fixed + " n=3 +y succeeded got 3 y");
    }

    @Test
    void aLoopIsOneSweepBeforeAndAfterItsStart() throws IOException {
        String holder = occupyAll();
        String ids = anna("for i in 1 2 3; do corelink run -d -- echo $i; done | xargs");
        List<String> pending =
                RealHost.JSON.readTree(anna("corelink jobs --json " + ids)).findValuesAsText("sweep");
        host.run("scancel " + holder);
        anna("corelink wait " + ids);

        assertThat(pending).hasSize(3).containsOnly(pending.getFirst()).doesNotContain("", "null");
        assertThat(RealHost.JSON.readTree(anna("corelink jobs --json " + ids)).findValuesAsText("sweep"))
                .isEqualTo(pending);
    }

    @Test
    void foregroundJobsAreKilledByNameOrIdBeforeTheyUseAGpu() throws IOException {
        for (String name : List.of("loading", "parsing")) {
            host.spawn("anna", "corelink run --name " + name + " -- sleep 600");
        }
        await(() -> assertThat(host.rows("free", "node")).hasSize(2));
        await(() -> assertThat(anna("corelink jobs -q mine running 2>/dev/null").lines())
                .hasSize(2));

        assertThat(anna("corelink kill --yes name=loading")).containsPattern("Killed slurm/[0-9]+ \\(loading\\)");
        assertThat(anna("corelink kill $(corelink jobs -q parsing)"))
                .containsPattern("Killed slurm/[0-9]+ \\(parsing\\)");

        // Without a process, the node only notices the end when it next asks the controller, in 15 seconds.
        await(() -> assertThat(host.rows("free", "node")).hasSize(4));
        anna("salloc --no-shell --gres=gpu:1 --job-name empty");
        await(() -> assertThat(host.rows("free", "node")).hasSize(3));
        assertThat(anna("corelink kill $(squeue --noheader --name empty --format slurm/%i)"))
                .startsWith("Killed slurm/");
    }

    @Test
    void forcedKillsLeaveNothingWithoutCgroups() throws IOException {
        slurm.restart(false, "ProctrackType=proctrack/linuxproc", "TaskPlugin=task/none", "KillWait=300");
        try {
            String deaf = "'(trap \"\" TERM; exec sleep 70%d) & wait'";
            String detached = anna("corelink run -d -- sh -c 'trap \"\" TERM; setsid -f sleep 701; env -i sleep 702'");
            String plain = slurm.sbatch("anna", "--gres=gpu:1 --wrap " + deaf.formatted(3));
            host.spawn("anna", "corelink run --name deaf -- sh -c " + deaf.formatted(4));
            String left = "pgrep -afx 'sleep 70.' || true";
            await(() -> assertThat(host.run(left).lines()).hasSize(4));

            assertThat(anna("corelink kill --force " + detached + " slurm/" + plain
                                    + " $(corelink jobs -q deaf 2>/dev/null)")
                            .lines())
                    .hasSize(3)
                    .allMatch(line -> line.startsWith("Killed slurm/"));
            await(Duration.ofSeconds(15), () -> assertThat(host.run(left)).isEmpty());

            // Killing this many processes takes long enough for a script that isn't stopped to go on.
            String crowd = " bash -c 'for i in {1..300}; do sleep 705 & done; sleep 706 & wait -n; : >went-on'";
            host.spawn("anna", "corelink run --name crowd --" + crowd);
            host.spawn("anna", "srun --gres=gpu:1 --job-name crowd" + crowd);
            anna("corelink run -d --name crowd --" + crowd);
            await(() -> assertThat(host.run("pgrep -cfx 'sleep 706'")).isEqualTo("3"));

            assertThat(anna("corelink kill --force $(squeue --noheader --name crowd --format slurm/%i)")
                            .lines())
                    .hasSize(3)
                    .allMatch(line -> line.startsWith("Killed slurm/"));
            await(Duration.ofSeconds(15), () -> assertThat(host.run(left)).isEmpty());
            assertThat(anna("ls")).doesNotContain("went-on");
        } finally {
            slurm.cancelAll();
            slurm.restart(true);
        }
    }

    @Test
    void aMissingServerDelaysNoJobAndLosesNoRerun() throws IOException {
        String holder = occupyAll();
        String quick = anna("corelink run -d -- true");
        String slow =
                anna("corelink run -d --name missed -- sh -c 'until [ -e back ]; do sleep 1; done; echo late; exit 3'");
        try {
            host.run("systemctl stop corelink; scancel " + holder);
            await(
                    Duration.ofSeconds(25),
                    () -> assertThat(host.run("squeue -h -t all -o %T -j " + quick.replace("slurm/", "")))
                            .isEqualTo("COMPLETED"));
        } finally {
            host.restartCoreLink();
        }
        await(() -> assertThat(host.rows("free", "node")).hasSize(3));
        assertThat(tryAnna("touch back; corelink wait " + slow).exitCode()).isEqualTo(3);

        await(() ->
                assertThat(anna("corelink jobs -q failed missed 2>/dev/null")).isEqualTo(slow));
        assertThat(anna("corelink logs " + slow)).endsWith("late");
        assertThat(anna("corelink rerun --yes failed missed 2>/dev/null")).startsWith("slurm/");
    }

    @Test
    void aJobThatSlurmCannotStartStaysListed() throws IOException {
        slurm.restart(true, "Prolog=/bin/false", "MinJobAge=20");
        try {
            String id = anna("corelink run -d --name doomed -- true");
            await(() -> assertThat(anna("corelink jobs --long mine"))
                    .containsPattern(id + " +failed .*couldn't be started"));
            String cancelled = anna("corelink run -d --name unwanted -- true");
            assertThat(host.run("squeue --noheader --format=%y --jobs " + cancelled.replace("slurm/", "")))
                    .as("the nice value without slurm-turns")
                    .isEqualTo("0");
            anna("corelink kill " + cancelled);

            await(
                    Duration.ofMinutes(3),
                    () -> assertThat(host.run("squeue --noheader --states=all")).isEmpty());

            assertThat(anna("corelink jobs --long mine"))
                    .containsPattern(id + " .*doomed .*couldn't be started")
                    .doesNotContain("unwanted");
        } finally {
            host.run("scontrol update NodeName=ALL State=RESUME || true");
            slurm.restart(true);
        }
    }

    @Test
    void aMissingDirectoryFailsTheJob() throws IOException {
        String holder = occupyAll();
        String id = anna("mkdir gone; cd gone; corelink run -d -- touch /tmp/ran; rmdir ../gone");
        host.run("scancel " + holder);

        assertThat(tryAnna("corelink wait " + id).exitCode()).isOne();
        assertThat(anna("[ ! -e /tmp/ran ] && corelink logs " + id)).contains("Can't enter the job's directory");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        corelink run -d --no-wait true                  | 2 | can't be used with --no-wait
        corelink run --for 1h true                      | 2 | SBATCH_TIMELIMIT
        corelink run -d --search gpu=1 true             | 2 | Slurm chooses the GPUs
        corelink run -d cat <(echo)                     | 2 | open files
        SBATCH_ARRAY_INX=1-3 corelink run -d true       | 2 | SBATCH_ARRAY_INX
        corelink run -d --node any --search a100 true   | 6 | that can match
        corelink run -d --export merge true             | 2 | --export merge can't be used
        corelink run --node any -n 5 true               | 6 | 5 GPUs
        SBATCH_PARTITION=none corelink run -d true      | 4 | Invalid partition name
        SBATCH_PARTITION=none corelink run true         | 4 | Invalid partition name
        SBATCH_ARRAY_INX=1-3 corelink run true          | 2 | SBATCH_ARRAY_INX
        corelink run -d SBATCH_TIME=5 true              | 2 | SBATCH_TIME can't
        corelink run SBATCH_GRES=gpu:2 true             | 2 | use -n
        SBATCH_TIMELIMIT=8h corelink run -d true        | 2 | --time 8h
        corelink run SBATCH_TIMELIMIT=8h true           | 2 | --time 8h
        corelink run -d SBATCH_MEM_PER_NODE=lots true   | 2 | Invalid --mem
        corelink run SBATCH_MEM_PER_NODE=lots true      | 2 | Invalid --mem
        corelink run -d --share 2 true                  | 2 | --share
        corelink reserve 2 --for 90m                    | 1 | salloc --gres=gpu:2 --time=90
        corelink wait slurm/99999                       | 2 | doesn't list job 99999
        corelink kill slurm/99999                       | 2 | doesn't list job 99999
        """)
    void refusalsGiveTheReasonAndLeaveNothing(String command, int code, String reason) throws IOException {
        String files = "find .local -type f 2>/dev/null | sort; squeue --noheader";
        String before = anna(files);

        Result result = tryAnna(command);

        assertThat(result.output()).contains(reason);
        assertThat(result.exitCode()).isEqualTo(code);
        assertThat(anna(files)).isEqualTo(before);
    }

    @Test
    void controllerOutagesAreReportedAndOutlasted() throws IOException {
        String holder = occupyAll();
        String id = anna("corelink run -d -- true");
        host.spawn("anna", "sh -c 'corelink wait " + id + "; echo $? >waited'");
        await(() -> host.run("pgrep -f 'sleep [0-9.]+$' -u anna"));
        host.run("pkill -STOP slurmctld");
        try {
            Result unknown = tryAnna("corelink run -d --name unknown -- true");
            assertThat(unknown.output()).contains("may have been submitted");
            assertThat(unknown.exitCode()).isEqualTo(255);
            host.run("pkill -CONT slurmctld; systemctl stop slurmctld");

            for (String command :
                    List.of("run -d -- touch fallback", "run -- touch fallback", "kill 1", "wait mine", "kill " + id)) {
                Result result = tryAnna("corelink " + command);
                assertThat(result.output()).as(command).contains("controller");
                assertThat(result.exitCode()).as(command).isEqualTo(4);
            }
            assertThat(anna("corelink jobs")).contains("Slurm's queue can't be read");
        } finally {
            host.run("pkill -CONT slurmctld || true; systemctl start slurmctld");
        }
        await(() -> host.run("scancel " + holder));
        await(() -> assertThat(anna("[ ! -e fallback ] && cat waited")).isEqualTo("0"));
    }

    @Test
    void resultsOutlastSlurmsMemoryAndTheServer() throws IOException {
        slurm.restart(true, "MinJobAge=2");
        try {
            String recorded = anna("corelink run -d -- sh -c 'exit 3'");
            assertThat(tryAnna("corelink wait " + recorded).exitCode()).isEqualTo(3);
            String holder = occupyAll();
            String cancelled = anna("corelink run -d -- true");
            String unrecorded = anna("corelink run -d -- sh -c 'echo alone; exit 9'");
            host.run("scancel " + cancelled.replace("slurm/", "") + "; systemctl stop corelink; scancel " + holder);
            await(
                    Duration.ofMinutes(4),
                    () -> assertThat(host.run("squeue --noheader --states=all")).isEmpty());
            host.restartCoreLink();

            assertThat(tryAnna("corelink wait " + recorded).exitCode()).isEqualTo(3);
            assertThat(tryAnna("corelink wait " + cancelled))
                    .isEqualTo(new Result(125, cancelled + " ended: result unknown"));
            assertThat(tryAnna("corelink wait " + unrecorded + " " + recorded).exitCode())
                    .isEqualTo(9);
            assertThat(anna("corelink jobs -q failed").lines()).containsOnlyOnce(recorded, unrecorded);
            assertThat(anna("corelink logs " + unrecorded))
                    .contains("hasn't recorded this job")
                    .endsWith("alone");
            assertThat(tryAnna("corelink wait $(corelink rerun " + unrecorded + ")")
                            .exitCode())
                    .isEqualTo(9);
        } finally {
            slurm.restart(true);
        }
    }

    @Test
    void privateJobsStayPrivate() throws IOException {
        slurm.restart(true, "PrivateData=jobs");
        try {
            occupyAll();
            String id = anna("corelink run -d --name confidential -- true");

            assertThat(anna("corelink jobs queued")).contains("confidential");
            assertThat(host.tryAs("ben", "corelink jobs --all; corelink jobs " + id + "; corelink wait " + id)
                                    .output()
                            + host.api("jobs"))
                    .contains("doesn't list job")
                    .doesNotContain("confidential");
        } finally {
            slurm.cancelAll();
            slurm.restart(true);
        }
    }

    @Test
    void changingTheSettingLosesNoQueuedJob() throws IOException {
        String holder = occupyAll();
        String inSlurm = anna("corelink run -d -- sh -c 'echo slurm >>switched'");
        slurm.setQueue("builtin");
        String submit = "corelink run -d -- sh -c 'echo %s >>switched' 2>/dev/null";
        String stays = anna(submit.formatted("builtin"));
        String moves = anna(submit.formatted("moved"));
        assertThat(anna("corelink jobs -q mine queued 2>/dev/null").lines())
                .containsExactlyInAnyOrder(inSlurm, stays, moves);
        assertThat(host.tryAs("root", "corelink check").output()).contains("Add 'queue = slurm'");

        slurm.setQueue("slurm");
        assertThat(tryAnna("SBATCH_PARTITION=none corelink rerun " + moves).exitCode())
                .isEqualTo(4);
        assertThat(job(moves).path("state").asText()).isEqualTo("queued");
        String moved = anna("corelink rerun " + moves + " 2>/dev/null");
        host.run("scancel " + holder);

        assertThat(moved).startsWith("slurm/");
        anna("corelink wait " + String.join(" ", inSlurm, stays, moved));
        assertThat(anna("cat switched").lines()).containsExactlyInAnyOrder("slurm", "builtin", "moved");
    }
}
