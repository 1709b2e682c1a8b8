package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.GpuFeeder.SCRIPTS;
import static org.corelink.host.real.GpuFeeder.bin;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real launchers, each with every ending. A job must be listed exactly once from its start, under the name of the user's script. */
@RealPrograms({"pytorch", "ray", "jupyter"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LaunchersIT {
    private static final int GPUS = 16;
    private static final Duration NCCL_TIMEOUT = Duration.ofMinutes(10);

    private static final String SUCCEEDED = "running, finished (exit code 0)";
    private static final String FAILED = "running, failed (exit code 1)";
    private static final String STOPPED = "running, stopped \\((exit code|signal) [0-9]+\\)";

    private static final String STALLED = "running, stalled, (running, )?";
    private static final AtomicInteger PORT = new AtomicInteger(29_500);
    private static final Map<Launcher, Instant> HUNG_SINCE = new EnumMap<>(Launcher.class);

    private static RealLan lan;
    private static RealHost host;
    private static JobLog log;

    enum Launcher {
        TORCHRUN(
                "pytorch",
                "distributed.py",
                "torchrun --standalone --nproc-per-node 2 --max-restarts $RESTARTS",
                "8,9"),
        ACCELERATE(
                "pytorch",
                "distributed.py",
                "accelerate launch --multi_gpu --num_processes 2 --main_process_port $PORT --max_restarts $RESTARTS",
                "10,11"),
        LIGHTNING("pytorch", "lightning_fit.py", "python", "12,13"),
        RAY("ray", "ray_actors.py", "python", "14,15");

        private final String program;
        private final String script;
        private final String command;

        /** A hang can only be detected on GPUs that no other job uses. */
        private final String ownGpus;

        Launcher(String program, String script, String command, String ownGpus) {
            this.program = program;
            this.script = script;
            this.command = command;
            this.ownGpus = ownGpus;
        }

        String job(String ending) {
            return name().toLowerCase(Locale.ROOT) + "_" + ending + ".py";
        }
    }

    /** The jobs that will hang start first, because they take minutes to be reported. */
    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        GpuFeeder.start(host, GPUS, "pytorch");
        host.startCoreLink();
        log = new JobLog(host);
        for (Launcher launcher : Launcher.values()) {
            start(launcher, "hang", launcher.ownGpus);
        }
        for (Launcher launcher : Launcher.values()) {
            log.await(launcher.job("hang"), job -> job.get("gpus").size() == 2);
            trigger(launcher.job("hang"));
            HUNG_SINCE.put(launcher, Instant.now());
        }
    }

    @AfterAll
    static void stop() throws IOException {
        log.close();
        lan.close();
    }

    /**
     * Starts a command of anna in its own process group and cgroup, and returns its process ID. Like that of a login session, the cgroup
     * outlives the command. JobLifeTest covers an OOM kill whose cgroup is gone.
     */
    private static long spawn(String program, String memory, String command) throws IOException {
        return host.spawn(
                "root",
                "systemd-run --quiet --scope --uid=anna --gid=anna -p MemoryMax=" + memory
                        + " sh -c 'setsid -f sleep infinity; exec \"$@\"' sh"
                        + " env --default-signal --chdir=/home/anna HOME=/home/anna PATH=" + bin(program)
                        + ":/usr/bin:/bin PYTHONPATH=" + SCRIPTS + " OMP_NUM_THREADS=1 RAY_USAGE_STATS_ENABLED=0"
                        + " RAY_worker_register_timeout_seconds=600 RAY_raylet_start_wait_time_s=600"
                        + " RAY_agent_register_timeout_ms=600000 " + command);
    }

    private static long start(Launcher launcher, String ending, String gpus) throws IOException {
        String name = launcher.job(ending);
        GpuFeeder.copy(host, launcher.script, name);
        String command = launcher.command
                .replace("$PORT", Integer.toString(PORT.incrementAndGet()))
                .replace("$RESTARTS", ending.equals("restart") || ending.equals("kill") ? "1" : "0");
        return spawn(
                launcher.program,
                "1500M",
                "TEST_GPUS=%s TEST_ENDING=%s TEST_TRIGGER=/home/anna/%s.due %s %s/%s"
                        .formatted(gpus, ending, name, command, SCRIPTS, name));
    }

    private static void trigger(String name) throws IOException {
        host.runAs("anna", "touch " + name + ".due");
    }

    /** Runs the suggested command on the host itself. */
    private static void kill(JsonNode job) throws IOException {
        assertThat(job.get("killCommands")).hasSize(1);
        String command = job.get("killCommands").get(0).asText();
        assertThat(command).startsWith("ssh gpu1 ");
        String output = host.tryAs("anna", command.replace("ssh gpu1", "eval")).output();
        // Ranks that catch SIGTERM can deadlock while they shut down.
        int advice = output.indexOf("corelink kill --force");
        if (advice >= 0) {
            host.runAs("anna", output.substring(advice));
        }
    }

    private static String run(Launcher launcher, String ending, String gpus) throws IOException {
        String name = launcher.job(ending);
        long pid = start(launcher, ending, gpus);
        JsonNode job = log.await(name, each -> each.get("gpus").size() == gpus.split(",", -1).length);
        switch (ending) {
            case "ctrl_c" -> host.run("kill -INT -- -" + pid);
            case "kill" -> kill(job);
            default -> trigger(name);
        }
        String life = log.awaitEnd(name);
        await(() -> assertThat(host.run("ps -u anna -o args")).doesNotContain(name));
        return life;
    }

    /** Runs all endings at the same time. The values are regular expressions. */
    private static void assertEndings(Launcher launcher, Map<String, String> expected) throws Exception {
        Map<String, Future<String>> lives = new TreeMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (String ending : expected.keySet()) {
                int first = lives.size() % 4 * 2;
                String gpus = first + "," + (first + 1);
                lives.put(ending, threads.submit(() -> report(launcher.job(ending), run(launcher, ending, gpus))));
            }
        }
        for (Map.Entry<String, Future<String>> life : lives.entrySet()) {
            assertThat(life.getValue().get()).as(life.getKey()).matches(expected.get(life.getKey()));
        }
    }

    private static String report(String name, String life) {
        System.out.printf("%-30s %s%n", name, life);
        return life;
    }

    private static String exactly(String text) {
        return "\\Q" + text + "\\E";
    }

    private static Map<String, String> torchEndings() {
        return Map.of(
                "success", exactly(SUCCEEDED),
                "error", exactly(FAILED),
                "ctrl_c", STOPPED,
                "kill", STOPPED,
                "out_of_memory", exactly(FAILED + ", OOM killer"),
                "restart", exactly(SUCCEEDED + ", restarted"));
    }

    @Test
    @Order(1)
    void torchrun() throws Exception {
        assertEndings(Launcher.TORCHRUN, torchEndings());
    }

    @Test
    @Order(2)
    void lightning() throws Exception {
        // After a rank has failed, rank 0 either fails too or kills itself.
        String failed = "running, failed \\((exit code 1|signal 9)\\)";
        // After Ctrl-C, each rank exits with code 1, unless rank 0 kills it first. Only that signal shows that the job
        // was stopped.
        String interrupted = STOPPED + "|" + exactly(FAILED);
        assertEndings(
                Launcher.LIGHTNING,
                Map.of(
                        "success",
                        exactly(SUCCEEDED),
                        "error",
                        failed,
                        "ctrl_c",
                        interrupted,
                        "out_of_memory",
                        failed + ", OOM killer"));
    }

    @Test
    @Order(3)
    void ray() throws Exception {
        assertEndings(
                Launcher.RAY,
                Map.of(
                        "success", exactly(SUCCEEDED),
                        "error", exactly(FAILED),
                        "out_of_memory", exactly(FAILED + ", OOM killer"),
                        "restart", exactly(SUCCEEDED)));
    }

    /** On SIGTERM, Ray's driver exits with code 1 or aborts, and Lightning on one GPU exits with 0. */
    @ParameterizedTest
    @CsvSource({"RAY, '2,3'", "LIGHTNING, 4"})
    @Order(3)
    void killedJobIsStoppedWhateverItsExitCode(Launcher launcher, String gpus) throws IOException {
        assertThat(report(launcher.job("kill"), run(launcher, "kill", gpus))).matches(STOPPED);
    }

    /** The kernel reports exits, but not the signals that a process handles. The shell has no other result either. */
    @Test
    @Order(3)
    void handledCtrlCLeavesTheExitCode() throws IOException {
        assertThat(report(Launcher.RAY.job("ctrl_c"), run(Launcher.RAY, "ctrl_c", "0,1")))
                .isEqualTo(FAILED);
    }

    private static void jupyter(String action, String notebook, String argument) throws IOException {
        host.runAs(
                "anna",
                "%s/python %s/jupyter_user.py %s %s '%s'"
                        .formatted(bin("jupyter"), SCRIPTS, action, notebook, argument));
    }

    private static JsonNode openOnGpu(String notebook) throws IOException {
        jupyter("execute", notebook, "import stand_in; stand_in.use(1)");
        return log.awaitState(notebook, "running");
    }

    /** A kernel outlives an error or an interrupt in a cell, and so does its job. */
    @Test
    @Order(4)
    void jupyter() throws IOException {
        GpuFeeder.copy(host, "jupyter_user.py", "jupyter_user.py");
        spawn("jupyter", "1G", "jupyter server --ip=127.0.0.1 --IdentityProvider.token=test");
        await(Duration.ofMinutes(5), () -> host.run("curl -sf http://127.0.0.1:8888/api"));
        jupyter("create", "Untitled.ipynb", "");
        jupyter("rename", "Untitled.ipynb", "draft.ipynb");
        openOnGpu("draft.ipynb");
        jupyter("rename", "draft.ipynb", "fit.ipynb");
        log.awaitState("fit.ipynb", "running");
        jupyter("execute", "fit.ipynb", "import time; time.sleep(600)");
        jupyter("interrupt", "fit.ipynb", "");
        jupyter("execute", "fit.ipynb", "1 / 0");
        kill(openOnGpu("kill.ipynb"));
        openOnGpu("restart.ipynb");
        jupyter("restart", "restart.ipynb", "");
        openOnGpu("memory.ipynb");
        jupyter("execute", "memory.ipynb", "stand_in.exhaust_memory()");
        assertThat(report("memory.ipynb", log.awaitEnd("memory.ipynb"))).isEqualTo("running, failed, OOM killer");
        assertThat(report("fit.ipynb", log.states("fit.ipynb"))).isEqualTo("running");
        // Jupyter kills a kernel that takes more than a few seconds to shut down.
        String shutDown = exactly(SUCCEEDED) + "|" + STOPPED;
        jupyter("shutdown", "fit.ipynb", "");
        assertThat(report("fit.ipynb", log.awaitEnd("fit.ipynb"))).matches(shutDown);
        assertThat(report("kill.ipynb", log.awaitEnd("kill.ipynb"))).matches(STOPPED);
        assertThat(report("restart.ipynb", log.awaitEnd("restart.ipynb"))).matches(shutDown);
    }

    @Test
    @Order(5)
    void accelerate() throws Exception {
        assertEndings(Launcher.ACCELERATE, torchEndings());
    }

    /** The workers succeed, but the command doesn't. */
    @Test
    @Order(6)
    void runCommandDecidesTheResult() throws IOException {
        host.write(SCRIPTS + "/step.py", """
            import os, sys, time, stand_in
            stand_in.use(int(sys.argv[1]))
            while not os.path.exists("step.py.due"):
                time.sleep(1)
            """);
        spawn(
                "jupyter",
                "1G",
                "corelink run -n 2 -- bash -c 'for gpu in ${CUDA_VISIBLE_DEVICES/,/ }; do python " + SCRIPTS
                        + "/step.py $gpu & done; wait; exit 3'");
        log.await("step.py", job -> job.get("gpus").size() == 2);
        trigger("step.py");
        assertThat(report("step.py", log.awaitEnd("step.py"))).isEqualTo("running, failed (exit code 3)");
    }

    @Test
    @Order(7)
    void hungRankIsReportedBeforeNcclGivesUpAndStaysReported() throws IOException {
        for (Launcher launcher : Launcher.values()) {
            JsonNode job = log.awaitState(launcher.job("hang"), "stalled");
            Duration delay =
                    Duration.between(HUNG_SINCE.get(launcher), log.firstListed(launcher.job("hang"), "stalled"));
            report(launcher.job("hang"), "stalled after " + delay.toSeconds() + " s");
            assertThat(delay).isLessThan(NCCL_TIMEOUT);
            assertThat(launcher.ownGpus).endsWith("," + job.at("/suspects/0/index"));
        }
        host.restartCoreLink();
        for (Launcher launcher : Launcher.values()) {
            String name = launcher.job("hang");
            // Only a job that has been seen since the restart has a utilization.
            await(() -> assertThat(host.api("runs").get("runs"))
                    .anyMatch(job -> job.get("program").asText().equals(name) && job.has("utilizationPercent")));
            kill(log.await(name, job -> !job.get("killCommands").isEmpty()));
        }
        for (Launcher launcher : Launcher.values()) {
            String name = launcher.job("hang");
            assertThat(report(name, log.awaitEnd(name))).matches(STALLED + "stopped.*");
        }
    }
}
