package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The GPUs that {@code scontrol} lists for a job are reserved, and {@code --run} doesn't get them. The jobs leave their GPUs idle. */
@RealPrograms({"slurm"})
class SlurmIT {
    private static final String SLEEP = " sleep 600";
    private static final String SCRIPT = " --wrap 'sleep 600'";
    private static final String SET_TITLE =
            " /usr/bin/python3 -c 'import setproctitle, time; setproctitle.setproctitle(\"x\"); time.sleep(600)'";

    private static final Pattern INDEXES = Pattern.compile(" GRES=\\S*IDX:([-,0-9]+)");

    private static RealLan lan;
    private static RealHost host;
    private static Slurm slurm;
    private static AllocationChecks checks;
    private static List<Object> settings = List.of(true, "");

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        host.startCoreLink();
        slurm = Slurm.start(host, true);
        checks = new AllocationChecks(host);
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @AfterEach
    void cancelJobs() throws IOException {
        slurm.cancelAll();
    }

    private static void configure(boolean constrainDevices, String setting) throws IOException {
        if (!settings.equals(List.of(constrainDevices, setting))) {
            slurm.restart(constrainDevices, setting);
            settings = List.of(constrainDevices, setting);
        }
    }

    /** Runs srun or salloc, and returns once a step of it runs. */
    private static void start(String user, String command) throws IOException {
        String steps = "squeue --steps --noheader --format=%i";
        List<String> before = host.run(steps).lines().toList();
        host.spawn(user, command);
        await(() -> assertThat(host.run(steps).lines()).anyMatch(step -> !before.contains(step)));
    }

    /** Compares with the controller, which must list this many GPUs as held. */
    private static void assertMatchesSlurm(int expectedGpus) throws IOException {
        List<String> expected = new ArrayList<>();
        List<Integer> held = new ArrayList<>();
        for (String line : host.run("squeue --noheader --array --states=R,S --format='%A %i %u'")
                .lines()
                .toList()) {
            String[] job = line.split(" ", -1);
            Matcher indexes =
                    INDEXES.matcher(host.run("scontrol -d -o show job " + job[0] + " | grep '^JobId=" + job[0] + " '"));
            if (indexes.find()) {
                List<Integer> gpus = expand(indexes.group(1));
                held.addAll(gpus);
                expected.add(job[2] + " job " + job[1] + " "
                        + gpus.stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]")));
            }
        }
        assertThat(held.stream().distinct()).hasSize(expectedGpus);
        checks.assertHeld(held);
        await(() -> assertThat(checks.reservations()).containsExactlyInAnyOrderElementsOf(expected));
    }

    private static List<Integer> expand(String ranges) {
        List<Integer> all = new ArrayList<>();
        for (String range : ranges.split(",", -1)) {
            String[] ends = range.split("-", -1);
            IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                    .forEach(all::add);
        }
        return all;
    }

    @ParameterizedTest(name = "ConstrainDevices={0}")
    @ValueSource(booleans = {true, false})
    void jobsHoldTheirGpusWhateverTheirEnvironmentSays(boolean constrainDevices) throws IOException {
        configure(constrainDevices, "");
        start("anna", "srun -n2 --gpus=2 --gpu-bind=single:1" + SLEEP);
        start("ben", "srun -n2 --gpus-per-task=1" + SLEEP);
        assertMatchesSlurm(4);
        slurm.cancelAll();

        start("anna", "srun -n2 --gpus-per-task=1 --gpu-bind=none" + SLEEP);
        start("ben", "srun --gres=gpu:1" + SET_TITLE);
        start("ben", "srun" + SLEEP);
        assertMatchesSlurm(3);
        slurm.cancelAll();

        slurm.sbatch("ben", "--gres=gpu:1 --wrap 'exec env -i /bin/sleep 600'");
        start("anna", "salloc --gres=gpu:2 srun --gres=gpu:1" + SLEEP);
        assertMatchesSlurm(3);
    }

    @ParameterizedTest(name = "ConstrainDevices={0}")
    @ValueSource(booleans = {true, false})
    void runStaysOnTheGpusOfItsAllocation(boolean constrainDevices) throws IOException {
        configure(constrainDevices, "");
        slurm.sbatch("ben", "--gres=gpu:2" + SCRIPT);
        host.write("/home/anna/pack", """
            #!/bin/bash
            show='echo $0 $CUDA_VISIBLE_DEVICES; until [ -e release ]; do sleep 0.2; done'
            export CUDA_VISIBLE_DEVICES=0
            corelink run -n 2 -- corelink run -n 2 -- sh -c 'echo both $CUDA_VISIBLE_DEVICES'
            corelink run -n 3 -- true; echo three $?
            first=$(corelink run -d --node any -- sh -c "$show" detached)
            second=$(corelink run -d -- sh -c "$show" detached)
            corelink run --no-wait -- true; echo full $?
            corelink run -- sh -c 'echo waited $CUDA_VISIBLE_DEVICES' &
            corelink kill $second >/dev/null; wait; touch release
            corelink wait $first >/dev/null; echo result $?
            corelink logs $first; corelink logs $second
            """);

        String output = host.runAs(
                "anna",
                "rm -f release; sbatch --quiet --wait --gres=gpu:2 --output=packed pack; grep -v ^corelink: packed");

        List<String> gpus = constrainDevices ? List.of("0", "1") : List.of("2", "3");
        assertThat(output.lines())
                .containsExactly(
                        "both " + String.join(",", gpus),
                        "three 6",
                        "full 7",
                        "waited " + gpus.getLast(),
                        "result 0",
                        "detached " + gpus.getFirst(),
                        "detached " + gpus.getLast());
    }

    @Test
    void runKnowsWhetherItIsInAnAllocation() throws IOException {
        String step = "corelink run -- sh -c 'echo step=$SLURM_STEP_ID' 2>&1";
        assertThat(host.runAs("anna", "salloc --quiet --gres=gpu:1 " + step)).isEqualTo("step=0");
        String meet =
                "corelink run -- sh -c 'touch met$CUDA_VISIBLE_DEVICES$SLURM_STEP_ID; until [ $(ls met* | wc -l) = 2"
                        + " ]; do sleep 0.2; done'";
        host.write("/home/anna/pair", meet + " & " + meet + "; wait $!");
        host.runAs("anna", "timeout 60 salloc --quiet --gres=gpu:2 --cpus-per-task=4 bash pair");
        assertThat(host.runAs("anna", "SLURM_JOB_ID=99999 " + step))
                .contains("Slurm manages the GPUs on gpu1")
                .endsWith("step=");
        for (String options : List.of("", "-d")) {
            assertThat(host.tryAs("anna", "CUDA_VISIBLE_DEVICES=0 srun corelink run " + options + " -- true")
                            .exitCode())
                    .isEqualTo(6);
        }
        assertThat(host.runAs("anna", "corelink reserve 1 --for 1h; corelink release"))
                .contains("doesn't know about this reservation");
    }

    @Test
    void aDrainedNodeHasNoFreeGpus() throws IOException {
        host.run("scontrol update NodeName=gpu1 State=DRAIN Reason=repair");
        try {
            checks.assertNoneFree();
            assertThat(host.tryAs("anna", "corelink run --no-wait -- true").output())
                    .contains("Slurm: node is drained");
            assertThat(host.tryAs("anna", "corelink reserve 1 --for 1h").exitCode())
                    .isNotZero();
        } finally {
            host.run("scontrol update NodeName=gpu1 State=RESUME");
        }
        checks.assertHeld(List.of());
    }

    @Test
    void aBatchJobHoldsItsGpusUntilItEnds() throws IOException {
        String job = slurm.sbatch("anna", "--gres=gpu:2 --time=30" + SCRIPT);
        assertMatchesSlurm(2);
        assertThat(host.get("/api/v1/reservations")).contains("job " + job, "\"slurm\":true");
        assertThat(host.rows("reserved=anna", "gpu")).containsExactly("0", "1");
        slurm.cancelAll();
        assertMatchesSlurm(0);
    }

    /** None of these jobs has a process on a GPU, so only Slurm knows their results. */
    @Test
    void jobsHaveSlurmsNamesAndResults() throws IOException {
        configure(true, "");
        String wait = " --gres=gpu:1 --wrap 'until [ -e /tmp/go ]; do sleep 0.2; done; ";
        slurm.sbatch("anna", "-J 'ok | 1'" + wait + "exit 0'");
        slurm.sbatch("anna", "-J error" + wait + "exit 3'");
        slurm.sbatch("anna", "-J crash" + wait + "kill -SEGV $$'");
        String cancelled = slurm.sbatch("anna", "-J unwanted --gres=gpu:1" + SCRIPT);
        assertMatchesSlurm(4);
        host.run("touch /tmp/go; scancel " + cancelled);
        await(() -> assertThat(host.api("jobs")
                        .get("jobs")
                        .valueStream()
                        .map(job -> String.join(
                                " ",
                                job.path("name").asText(),
                                job.path("state").asText(),
                                job.path("resultSource").asText(),
                                job.path("detail").asText())))
                .anyMatch(job -> job.matches("ok \\| 1 finished slurm .*"))
                .anyMatch(job -> job.matches("error failed slurm .*exit code 3.*"))
                .anyMatch(job -> job.matches("crash failed slurm .*SIGSEGV.*"))
                .anyMatch(job -> job.matches("unwanted stopped slurm .*cancel.*")));
    }

    @Test
    void arraysShardsAndSuspendedJobs() throws IOException {
        configure(true, "");
        String array = slurm.sbatch("anna", "--array=1-2 --gres=gpu:1 --export=NONE" + SCRIPT);
        await(() -> assertThat(host.run("squeue --noheader --states=R").lines()).hasSize(2));
        slurm.sbatch("ben", "--gres=shard:1" + SCRIPT);
        host.run("scontrol suspend " + array + "_1");
        assertMatchesSlurm(3);
    }

    @Test
    void forgingJobsAndExternSteps() throws IOException {
        configure(true, "PrologFlags=Contain");
        host.runAs("anna", "salloc --no-shell --gres=gpu:2");
        slurm.sbatch(
                "ben",
                "--gres=gpu:1 -J 'x UserId=root(0) Nodes=gpu1 CPU_IDs=0 Mem=0 GRES=' --wrap"
                        + " 'exec env SLURM_JOB_GPUS=3 /bin/sleep 600'");
        assertMatchesSlurm(3);
    }

    @Test
    void jobsWithoutProcessesOrCgroups() throws IOException {
        configure(false, "ProctrackType=proctrack/linuxproc\nTaskPlugin=task/none");
        start("ben", "srun --gres=gpu:1" + SLEEP);
        host.runAs("anna", "salloc --no-shell --gres=gpu:2");
        assertMatchesSlurm(3);
    }

    @Test
    void aRaisedTimeLimitKeepsTheGpusReserved() throws IOException {
        configure(true, "");
        String job = slurm.sbatch("anna", "--gres=gpu:4 --time=1" + SCRIPT);
        Instant firstEnd = Instant.now().plusSeconds(60);
        await(() -> assertThat(checks.reservations()).hasSize(1));
        host.run("scontrol update job=" + job + " TimeLimit=60");
        await(Duration.ofMinutes(3), () -> {
            JsonNode end = host.api("reservations").at("/reservations/0/until");
            assertThat(Instant.parse(end.asText())).isAfter(firstEnd.plus(Duration.ofMinutes(50)));
            assertThat(Instant.now()).isAfter(firstEnd);
        });
        assertMatchesSlurm(4);
    }

    @Test
    void withoutTheControllerOnlyBatchJobsAreIdentified() throws IOException {
        configure(true, "");
        String batch = slurm.sbatch("anna", "--gres=gpu:1" + SCRIPT);
        slurm.sbatch("anna", SCRIPT);
        start("ben", "srun --gres=gpu:1" + SLEEP);
        host.run("systemctl stop slurmctld");
        try {
            host.restartCoreLink();
            checks.assertNoneFree();
            await(() -> assertThat(checks.reservations()).contains("anna job " + batch + " [0]"));
            assertThat(checks.logLines("Can't identify the GPUs of Slurm job")).isOne();
        } finally {
            host.run("systemctl start slurmctld");
        }
        await(() -> assertMatchesSlurm(2));
    }

    @Test
    void gpusOfJobsAreNotFreeOnANodeThatHidesItsUsers() throws IOException {
        configure(true, "");
        slurm.sbatch("anna", "--gres=gpu:3" + SCRIPT);
        host.run("echo 'people = no' >>/etc/corelink.conf");
        try {
            host.restartCoreLink();
            await(() -> assertThat(host.rows("free", "gpu")).containsExactly("3"));
        } finally {
            host.run("sed -i '/^people = no/d' /etc/corelink.conf");
            host.restartCoreLink();
        }
    }

    @Test
    void aServerWithoutRootUsesWhatItMaySee() throws Exception {
        configure(true, "PrivateData=jobs");
        try (AutoCloseable _ = checks.serveWithoutRoot()) {
            start("anna", "srun" + SLEEP);
            start("ben", "srun --gres=gpu:1" + SLEEP);
            await(() -> assertThat(checks.runWithoutRoot(3).output()).endsWith("got 1,2,3"));
            start("anna", "srun --gres=gpu:1" + SLEEP);
            assertThat(checks.runWithoutRoot(1).exitCode()).isEqualTo(AllocationChecks.NOT_ENOUGH_FREE);
            await(() -> assertThat(host.journal("unprivileged")).contains("Can't identify the GPUs of Slurm job"));
        }
    }
}
