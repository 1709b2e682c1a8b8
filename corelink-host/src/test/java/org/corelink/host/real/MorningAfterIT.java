package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that fail in many ways on two hosts: Ben's in the afternoon, and then Anna's sweep. */
@RealPrograms({"smtp", "hydra"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MorningAfterIT {
    private static final int JOBS = 60;
    private static final String BAD_GPU = "ws2:3";

    private static final String TRAIN = """
        import os, socket, sys, time
        from stand_in import use
        name, ending = sys.argv[1:]
        gpu = os.environ["CUDA_VISIBLE_DEVICES"]
        with open("starts", "a") as starts:
            starts.write(f"{name} {socket.gethostname()}:{gpu}\\n")
        if (socket.gethostname(), gpu) == ("ws2", "3"):
            raise RuntimeError("CUDA error: unknown error")
        if ending == "import":
            import missing_module
        use(gpu)
        # Each of the first three jobs is a sweep of its own, which wait leaves out once it's over.
        while not name.startswith("job") and not os.path.exists("submitted"):
            time.sleep(0.2)
        time.sleep(8 if name.startswith("job") else 20)
        if ending == "memory":
            raise RuntimeError("CUDA out of memory. Tried to allocate 2.00 GiB")
        if ending == "nan":
            raise ValueError("loss is NaN")
        sys.exit(3 if ending == "crash" else 0)
        """;

    private static final String SUBMIT = """
        cd sweep; export PYTHONPATH=/opt/jobs PATH=/mnt/hydra/conda-forge/bin:$PATH
        corelink run -d --name picky --search gpu=1 -- sh -c 'sleep 5; CUDA_VISIBLE_DEVICES=0 python train.py picky ok'
        corelink run -d --name board --search gpu=0 -- sh -c 'tensorboard --logdir . --host 127.0.0.1 & python train.py board crash'
        corelink run -d --name tee -- sh -c 'python train.py tee crash 2>&1 | tee train.log'
        while read -r name ending; do corelink run -d --node any --name $name -- python train.py $name $ending </dev/null; done <plan
        touch submitted
        """;

    private static final String THESIS = """
        import os, sys, time
        if sys.argv[1] == "--import": __import__(sys.argv[2])
        seed = int(sys.argv[2])
        if seed in (1, 2, 3, 4, 6) and not os.path.exists("mended"): raise RuntimeError("CUDA out of memory. Tried to allocate 2.00 GiB")
        if seed in (5, 7): raise ValueError("loss is NaN")
        time.sleep(3000)
        """;

    /** The tries are as far apart as an edit takes, or come in pairs. Prints the ID of the other project's job. */
    private static final String AFTERNOON = """
        export PATH=/mnt/hydra/conda-forge/bin:$PATH; cd thesis
        try() { for module; do ! corelink wait $(corelink run -d python train.py --import $module); done; }
        {
            corelink run -d --name long python train.py --seed 0
            try wandb; sleep 31; try einops timm; sleep 31; try peft trl; sleep 31
            for seed in {1..18}; do corelink run -d --node ws$((seed % 2 + 1)) python train.py --seed $seed; done
        } &>submissions
        cd ../paper; corelink run -d python train.py --seed 0
        """;

    private static RealLan lan;
    private static RealHost ws1;
    private static RealHost ws2;

    private static String ending(int job) {
        return job % 10 == 3 ? "memory" : job % 20 == 7 ? "import" : job % 25 == 11 ? "nan" : "ok";
    }

    private static Map<String, String> results(RealHost host) throws IOException {
        return RealHost.JSON
                .readTree(host.runAs("anna", "corelink jobs --json mine"))
                .path("jobs")
                .valueStream()
                .collect(Collectors.toMap(
                        job -> job.path("name").asText(),
                        job -> Stream.of("state", "exitCode", "failureCause", "exceptionType", "crashedExitCode")
                                .filter(job::has)
                                .map(field -> job.path(field).asText())
                                .collect(Collectors.joining(" "))));
    }

    private static Map<String, String> expected(List<String> lost) {
        Map<String, String> results =
                new HashMap<>(Map.of("picky", "finished 0", "board", "failed 3", "tee", "finished 0 3"));
        for (int job = 4; job <= JOBS; job++) {
            results.put(
                    "job" + job,
                    switch (ending(job)) {
                        case "memory" -> "failed 1 gpu-out-of-memory";
                        case "import" -> "failed 1 missing-module";
                        case "nan" -> "failed 1 exception ValueError";
                        default -> "finished 0";
                    });
        }
        lost.forEach(name -> results.put(name, "failed 1 exception RuntimeError"));
        return results;
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1");
        ws2 = lan.boot("ws2");
        List<RealHost> hosts = List.of(ws1, ws2);
        Lab.shareHomes(hosts);
        for (RealHost host : hosts) {
            GpuFeeder.start(host, StandInGpus.COUNT, "hydra");
            host.startCoreLink();
        }
        Lab.encrypt(hosts);
        Lab.collectEmail(ws1);
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(2 * StandInGpus.COUNT));
        await(() -> assertThat(ws1.api("jobs").path("unlistedNodes")).isEmpty());
        ws1.runAs("anna", "mkdir sweep");
        ws1.write("/home/anna/sweep/train.py", TRAIN);
        ws1.write(
                "/home/anna/sweep/plan",
                IntStream.rangeClosed(4, JOBS)
                        .mapToObj(job -> "job" + job + " " + ending(job) + "\n")
                        .collect(Collectors.joining()));
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    /** An ordinary afternoon, in which no guess may work against the user. */
    @Test
    @Order(1)
    void nothingIsPausedAndOnlyTheSweepIsCancelledAndRerun() throws IOException {
        List<RealHost> hosts = List.of(ws1, ws2);
        ws1.runAs("ben", "mkdir thesis paper");
        ws1.write("/home/ben/thesis/train.py", THESIS);
        ws1.write("/home/ben/paper/train.py", THESIS);

        String other = ws1.runAs("ben", AFTERNOON);
        for (RealHost host : hosts) {
            await(() -> assertThat(host.runAs("ben", "corelink jobs --long"))
                    .contains("8 running · 5 queued · 12 finished")
                    .doesNotContain("pause"));
            assertThat(ids(host, "sweep:ws2/1")).hasSize(18);
        }
        assertThat(jobsTab(ws1)).contains("5 out of GPU memory", "2 ValueError");
        assertThat(ws1.runAs("ben", "corelink jobs --long queued")).contains("--seed 18");

        for (RealHost host : hosts) {
            cancelSweep(host);
        }
        await(() -> assertThat(ids(ws1, "queued")).containsExactly(other));

        List<String> outOfMemory = ids(ws1, "cause:out-of-GPU-memory");
        List<String> reruns = ws1.runAs("ben", "touch thesis/mended; corelink rerun --yes --json cause:oom 2>/dev/null")
                .lines()
                .toList();
        assertThat(reruns)
                .hasSize(5)
                .map(line -> RealHost.JSON.readTree(line).path("rerunOf").asText())
                .hasSameElementsAs(outOfMemory);
        String rerun = RealHost.JSON.readTree(reruns.getFirst()).path("shortId").asText();
        await(() -> assertThat(ids(ws1, "sweep:" + rerun)).hasSize(5));
    }

    private static String curl(RealHost host, String path, String options) throws IOException {
        return host.runAs("ben", "curl -sSkL -b jar -c jar " + options + " 'https://localhost/" + path + "'");
    }

    private static String jobsTab(RealHost host) throws IOException {
        host.runAs("ben", "rm -f jar");
        curl(host, "", "");
        curl(host, "j_security_check", "-d 'j_username=ben&j_password=" + RealHost.PASSWORD + "'");
        return curl(host, "jobs", "--fail");
    }

    private static List<String> ids(RealHost host, String search) throws IOException {
        return host.runAs("ben", "corelink jobs -q " + search + " 2>/dev/null")
                .lines()
                .toList();
    }

    /** Sends the form of the sweep's button. */
    private static void cancelSweep(RealHost host) throws IOException {
        String page = jobsTab(host);
        assertThat(Pattern.compile("jobs\\?sweep=[^\"&]+")
                        .matcher(page)
                        .results()
                        .map(MatchResult::group)
                        .distinct())
                .hasSize(1);
        String form = Stream.of(page.split("</?form", -1))
                .filter(text -> text.contains("name=\"sweep\" value=\"true\""))
                .findFirst()
                .orElseThrow();
        curl(
                host,
                "kill-job",
                Pattern.compile("name=\"(\\w+)\" value=\"([^\"]*)\"")
                        .matcher(form)
                        .results()
                        .map(field -> "-d " + field.group(1) + "=" + field.group(2))
                        .collect(Collectors.joining(" ")));
    }

    /** Sixty jobs with known results. One GPU fails everything. */
    @Test
    @Order(2)
    void everyStateAndCauseIsRightOnBothNodes() throws IOException {
        ws1.tryAs("ben", "corelink kill --yes mine");
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(2 * StandInGpus.COUNT));
        ws1.runAs("anna", SUBMIT);
        RealHost.Result waited = ws2.tryAs("anna", "timeout 600 corelink wait mine");

        assertThat(waited.output().lines())
                .hasSize(JOBS)
                .anyMatch(line -> line.endsWith("(tee) finished, but train.py exited with 3"));
        assertThat(waited.exitCode()).as("that of the first failure").isEqualTo(3);
        List<String> lost = ws1.run("cat /home/anna/sweep/starts")
                .lines()
                .filter(line -> line.endsWith(BAD_GPU))
                .map(line -> line.split(" ", 2)[0])
                .toList();
        assertThat(lost).hasSizeBetween(3, 4);
        for (RealHost host : List.of(ws1, ws2)) {
            await(() -> assertThat(results(host)).isEqualTo(expected(lost)));
            assertThat(host.runAs("anna", "corelink jobs --long name=picky"))
                    .contains("It used GPU 0, which it wasn't given", "GPU 3 on ws2 gets none of your");
        }
        assertThat(ws1.runAs("anna", "corelink jobs --long $(corelink jobs -q name=board)"))
                .contains("It has left tensorboard (PID ", "Another job of anna used GPU 0");
        assertThat(ws1.runAs("anna", "corelink logs $(corelink jobs -q name=picky)"))
                .contains("don't set CUDA_VISIBLE_DEVICES");
        assertThat(ws1.tryAs("root", "grep -rl 'unknown error' /var/lib/corelink")
                        .output())
                .as("the other node's logs")
                .isEmpty();
        String unlucky = "$(corelink jobs -q name=" + lost.getFirst() + ")";
        assertThat(ws2.runAs("anna", "corelink jobs --long " + unlucky))
                .contains("  | RuntimeError: CUDA error: unknown error");
        assertThat(ws2.runAs("ben", "corelink jobs --long %1$s; corelink jobs --json %1$s".formatted(unlucky))
                        + ws2.api("jobs"))
                .contains("(RuntimeError)")
                .doesNotContain("unknown error");
        assertThat(ws2.run("grep -rl 'unknown error' /var/lib/corelink")).contains("job-records");
        await(
                Duration.ofMinutes(4),
                () -> assertThat(emailsToAnna())
                        .contains(
                                "GPU 3 on ws2 is paused",
                                "picky is using a GPU",
                                "jobs on ws1 have ended",
                                "jobs on ws2 have ended",
                                "out of GPU memory,",
                                "1 finished with a crash"));
        assertThat(ws1.run("cat mail").replaceAll("\\R ", " ")).doesNotContain("Tried to allocate");
    }

    private static String emailsToAnna() throws IOException {
        return Stream.of(ws1.run("cat mail").replaceAll("\\R ", " ").split("MESSAGE FOLLOWS", -1))
                .filter(email -> email.contains("To: anna@"))
                .collect(Collectors.joining());
    }
}
