package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three encrypted hosts with sshd and a shared home directory. Only carla has a home and a UID of her own on each. Nothing resolves their
 * names, as on many LANs.
 */
@RealPrograms({"smtp", "shells", "projects"})
@Prerequisites({"7349f959", "4a5e157f1"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OvernightSweepIT {
    private static final int JOBS = 60;
    private static final Set<Integer> IMPORT_ERRORS = Set.of(2, 31);
    private static final Set<Integer> CRASHES = Set.of(7, 19, 40, 52);

    /** Runs until the file "go" exists. A lock for each GPU shows whether two jobs had it at the same time. */
    private static final String TRAIN = """
        import fcntl, os, socket, sys, time
        name, ending = sys.argv[1:]
        place = socket.gethostname() + "-" + os.environ["CUDA_VISIBLE_DEVICES"]
        with open("starts", "a") as starts:
            starts.write(f"{name} {place}\\n")
        lock = os.open("lock-" + place, os.O_CREAT, 0o644)
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        if ending == "import":
            import missing_module
        while not os.path.exists("go") and not os.path.exists("go-" + name):
            time.sleep(0.5)
        time.sleep(1)
        if ending == "crash":
            raise RuntimeError("loss is NaN")
        """;

    private static RealLan lan;
    private static RealHost ws1;
    private static RealHost ws2;
    private static RealHost ws3;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1");
        ws2 = lan.boot("ws2");
        ws3 = lan.boot("ws3");
        List<RealHost> hosts = List.of(ws1, ws2, ws3);
        Lab.shareHomes(hosts);
        for (RealHost host : hosts) {
            host.startCoreLink();
            host.install("projects");
            host.run("mkdir -p /users; useradd -m -d /users/carla -s /bin/bash -G corelink-viewer -p x -u 300"
                    + hosts.indexOf(host) + " carla");
        }
        giveCarlaAKey(ws1);
        Lab.encrypt(hosts);
        Lab.collectEmail(ws1);
        for (RealHost host : List.of(ws1, ws2, ws3)) {
            await(() -> assertThat(host.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
            await(() -> assertThat(host.api("jobs").path("unlistedNodes")).isEmpty());
        }
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    private static void giveCarlaAKey(RealHost host) throws IOException {
        host.run("install -d -o carla -m 700 ~carla/.ssh; install -o carla -m 600 ~anna/.ssh/{config,id_ed25519}"
                + " ~carla/.ssh");
    }

    private static List<JsonNode> jobs(RealHost host, String search) throws IOException {
        return RealHost.JSON
                .readTree(host.runAs("anna", "corelink jobs --json " + search))
                .path("jobs")
                .valueStream()
                .toList();
    }

    private static List<String> field(List<JsonNode> jobs, String name) {
        return jobs.stream().map(job -> job.path(name).asText()).toList();
    }

    private static List<String> emails(String user) throws IOException {
        return Stream.of(ws1.run("cat mail").split("MESSAGE FOLLOWS", -1))
                .filter(mail -> mail.contains("To: " + user + "@"))
                .toList();
    }

    @Test
    @Order(1)
    void sixtyJobsRunOnceWhileTheirOwnerIsAway() throws IOException {
        ws1.runAs("anna", "mkdir -m 777 sweep; chmod 755 .; cd sweep; install -m 666 /dev/null starts");
        ws1.write("/home/anna/sweep/train.py", TRAIN);
        ws1.write(
                "/home/anna/sweep/plan",
                IntStream.rangeClosed(1, JOBS)
                        .mapToObj(i -> "job" + i + " "
                                + (IMPORT_ERRORS.contains(i) ? "import" : CRASHES.contains(i) ? "crash" : "ok") + "\n")
                        .collect(Collectors.joining()));
        try (SshSession anna = ws1.sshWithTerminal("anna")) {
            anna.type("cd sweep; umask 0; while read -r name ending; do corelink run -d --node any --name $name --"
                    + " python3 train.py $name $ending; done <plan >ids; echo submitted$?");
            await(Duration.ofMinutes(5), () -> assertThat(anna.output()).contains("submitted0"));
            assertThat(anna.output()).doesNotContain("corelink: ");
        }
        List<String> ids = ws1.run("cat /home/anna/sweep/ids").lines().toList();
        assertThat(ids).hasSize(JOBS).doesNotHaveDuplicates().allMatch(id -> id.matches("ws[123]/[0-9]+"));
        assertThat(ids.stream()
                        .collect(Collectors.groupingBy(id -> id.substring(0, 3), Collectors.counting()))
                        .values())
                .hasSize(3)
                .allMatch(count -> count >= 18);
        await(() -> assertThat(emails("anna"))
                .singleElement()
                .asString()
                .contains("job2 failed", "corelink logs " + ids.get(1)));

        String bens = ws2.runAs("ben", "cd ~anna/sweep; corelink run -d --name bens -- python3 train.py bens ok");
        await(() -> assertThat(jobs(ws3, bens))
                .singleElement()
                .satisfies(job -> assertThat(job.path("queuePosition").asInt()).isOne()));
        ws2.restartCoreLink();
        String cancelled = ids.reversed().stream()
                .filter(id -> id.startsWith("ws3/"))
                .findFirst()
                .orElseThrow();
        assertThat(ws1.tryAs("ben", "corelink kill " + cancelled))
                .isEqualTo(new RealHost.Result(
                        1,
                        "corelink: Can't kill " + cancelled
                                + ". It isn't yours. Users can kill their own jobs, and admins those of other"
                                + " people."));
        assertThat(ws1.runAs("anna", "corelink kill " + cancelled)).startsWith("Cancelled " + cancelled);

        await(() -> assertThat(jobs(ws2, "running node:ws2")).hasSize(StandInGpus.COUNT));
        long started = starts().size();
        ws2.run("touch /home/anna/sweep/go-"
                + field(jobs(ws2, "running node:ws2"), "name").getFirst());
        await(() -> assertThat(starts().stream().skip(started))
                .singleElement()
                .asString()
                .startsWith("bens ws2-"));

        ws1.run("touch /home/anna/sweep/go");
        RealHost.Result waited = ws3.tryAs("anna", "corelink wait $(cat sweep/ids)");
        assertThat(waited.exitCode()).isOne();
        assertThat(waited.output().lines().map(line -> line.split(" ", 2)[0])).containsExactlyElementsOf(ids);
        assertThat(ws1.runAs("ben", "corelink wait " + bens)).isEqualTo(bens + " (bens) finished: exit code 0");
        assertThat(starts().stream().map(line -> line.split(" ", 2)[0]))
                .doesNotHaveDuplicates()
                .hasSize(JOBS)
                .doesNotContain("job" + (ids.indexOf(cancelled) + 1));
        assertThat(starts().stream().map(line -> line.split(" ", 2)[1]).distinct())
                .hasSize(3 * StandInGpus.COUNT);

        List<String> failed = Stream.concat(IMPORT_ERRORS.stream(), CRASHES.stream())
                .map(i -> ids.get(i - 1))
                .toList();
        for (RealHost host : List.of(ws1, ws2, ws3)) {
            await(() -> assertThat(field(jobs(host, "failed"), "shortId")).containsExactlyInAnyOrderElementsOf(failed));
            for (String id : failed) {
                assertThat(host.runAs("anna", "corelink logs " + id))
                        .startsWith("Traceback")
                        .endsWith(IMPORT_ERRORS.contains(ids.indexOf(id) + 1) ? "'missing_module'" : "loss is NaN");
            }
        }
        assertThat(jobs(ws1, "user:anna finished -failed -stopped")).hasSize(JOBS - failed.size() - 1);
    }

    private static List<String> starts() throws IOException {
        return ws1.run("cat /home/anna/sweep/starts").lines().toList();
    }

    /** Carla's home isn't shared, so ws1 only knows what her commands there have told it. */
    @Test
    @Order(5)
    void sweepStaysOneTrueTableThroughAMoveAPauseAndAChangedRerun() throws IOException {
        String script = "printf '%s\\n' 'for last; do :; done; until [ -e /tmp/go-fit ]; do sleep 0.2; done'"
                + " '[ $last != 512 ] || { echo RuntimeError: CUDA out of memory.; exit 1; }' 'echo ran $*' >~/fit.sh";
        for (RealHost host : List.of(ws1, ws2, ws3)) {
            host.run("echo carla:" + RealHost.PASSWORD + " | chpasswd");
            host.runAs("carla", script);
        }
        List<String> ids = carlasLines(
                "corelink run -d -n 4 --node ws1,ws2 --name fit --param batch=256,512 --param 'tag=<b>a</b>,b c,=1+1'"
                        + " sh fit.sh {tag} {batch}");
        String whole = " sweep:" + ids.getFirst() + "+";
        try (Browser browser = new Browser()) {
            browser.signIn(ws1, "carla");
            browser.open(ws1, "/jobs?sweep=" + ids.getFirst());
            browser.awaitText("#sweep", "6 jobs", "2 running · 4 queued");

            assertThat(carlasLines("corelink rerun --yes queued args:256" + whole + " --node ws3"))
                    .hasSize(1);
            assertThat(carlasLines("corelink kill --yes queued" + whole)).hasSize(3);
            browser.awaitText("#sweep", "3 stopped · 3 running");
            assertThat(carlasLines("corelink rerun --yes cause:cancelled" + whole + " --node ws2"))
                    .hasSize(3);
            for (RealHost host : List.of(ws1, ws2, ws3)) {
                host.run("touch /tmp/go-fit");
            }
            browser.awaitText("#sweep", "3 succeeded · 3 failed", "batch=512 failed all 3 times: out of GPU memory");
            ws1.restartCoreLink();
            await(() ->
                    assertThat(carlasLines("corelink jobs -q failed" + whole)).hasSize(3));
            assertThat(carlasLines("corelink rerun --yes failed" + whole + " --args 16"))
                    .hasSize(3);
            carlasLines("corelink wait" + whole);

            browser.awaitText("#sweep", "6 jobs, 7 reruns", "6 succeeded");
            browser.screenshot("sweep-history");
            List<String> rows = carlasLines("corelink logs --all --tail 1" + whole + " | tr -s ' '");
            assertThat(rows)
                    .map(row -> row.split(" ", 2)[1])
                    .containsExactly(
                            "batch=256 tag=<b>a</b> succeeded ran <b>a</b> 256",
                            "batch=256 tag=b c succeeded ran b c 256",
                            "batch=256 tag==1+1 succeeded ran =1+1 256",
                            "batch=512 tag=<b>a</b> +16 succeeded ran <b>a</b> 512 16",
                            "batch=512 tag=b c +16 succeeded ran b c 512 16",
                            "batch=512 tag==1+1 +16 succeeded ran =1+1 512 16");
            assertThat(browser.texts("#rows .job-link"))
                    .isEqualTo(rows.stream().map(row -> row.split(" ", 2)[0]).toList());
            assertThat(String.join("|", browser.texts("#rows :is([data-name], mark)")))
                    .isEqualTo("256|<b>a</b>|256|b c|256|=1+1|512|<b>a</b>|+16|512|b c|+16|512|=1+1|+16");
            browser.click("#earlier");
            await(() -> assertThat(browser.texts("#rows tr.replaced")).hasSize(7));

            browser.signIn(ws3, "carla");
            browser.open(ws3, "/jobs?sweep=" + ids.getLast());
            browser.awaitText("#sweep-origin a", "ws1");
        }
        try (Browser browser = new Browser()) {
            browser.signIn(ws1, "admin");
            browser.open(ws1, "/jobs?sweep=" + ids.getFirst());
            browser.awaitText("#sweep", "6 succeeded");
            assertThat(browser.source()).doesNotContain("batch", "b c", "+16");
        }
    }

    private static List<String> carlasLines(String script) throws IOException {
        return ws1.runAs("carla", "{ " + script + "; } 2>>notes").lines().toList();
    }

    /** Runs late, because a summary waits two minutes for more jobs. The tests in between use other accounts. */
    @Test
    @Order(Integer.MAX_VALUE - 4)
    void sweepSendsItsFirstFailureAndOneSummaryForEachNode() throws IOException {
        long nodes = field(jobs(ws1, "user:anna failed"), "shortId").stream()
                .map(id -> id.substring(0, 3))
                .distinct()
                .count();
        assertThat(nodes).isPositive();
        await(
                Duration.ofMinutes(3),
                () -> assertThat(emails("anna").stream()
                                .filter(mail -> mail.contains("have ended:") && mail.contains(" failed")))
                        .hasSize((int) nodes));
        for (String node : List.of("ws1", "ws2", "ws3")) {
            assertThat(emails("anna").stream()
                            .filter(mail -> mail.contains("jobs on " + node) || mail.contains("ran on " + node)))
                    .hasSizeLessThanOrEqualTo(2);
        }
        assertThat(emails("anna")).hasSizeLessThanOrEqualTo(6);
    }

    /** Carla's clone on ws3 is out of date. */
    @Test
    @Order(2)
    void snapshotRunsOnNodesWithoutASharedDirectory() throws IOException {
        List<RealHost> hosts = List.of(ws1, ws2, ws3);
        for (RealHost host : hosts) {
            host.run("mkdir -p /srv/group; chown 3000 /srv/group");
            host.runAs("carla", SnapshotStory.CREATE_PROJECT);
            if (!host.equals(ws3)) {
                host.runAs("carla", SnapshotStory.UPDATE_PROJECT);
            }
        }
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        try {
            nodesWithTheirOwnCopiesAreExplained();
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
            gridRunsTheSubmittedCodeEverywhere(hosts);
        } finally {
            ws1.tryAs("carla", "corelink kill --yes mine");
        }
    }

    private static String carla(String script) throws IOException {
        return ws1.runAs("carla", "cd project; " + script);
    }

    private static void nodesWithTheirOwnCopiesAreExplained() throws IOException {
        String filler = carla("corelink run -d -n 4 sleep 1000");
        String queued = carla("corelink run -d sh train.sh 0");
        assertThat(carla("corelink rerun --yes queued --node any"))
                .contains("To use such copies, write --node ws1,ws", queued + " stays where it is")
                .endsWith("\n" + queued);
        assertThat(carla("corelink rerun --yes queued --node ws1,ws3"))
                .contains("ws3 is at commit", "add --snapshot")
                .containsPattern("\nws3/[0-9]+$");
        assertThat(carla("for i in 1 2; do corelink run -d --node ws1,ws2 sh train.sh 0; done"))
                .matches("ws2/[0-9]+\nws2/[0-9]+");
        assertThat(carla("echo >>model.sh; corelink run -d --node ws2 sh train.sh 0; git checkout -q model.sh"))
                .contains("ws2 has the same commit, but other uncommitted changes");
        assertThat(carla("cd /srv/group; corelink run -d --node ws1,ws2 true"))
                .contains("Skipping ws2. You can't write to /srv/group on ws2, because it belongs to UID 3000");
        assertThat(carla("touch data/extra; corelink run -d --snapshot --node ws1,ws2 cat data/extra"))
                .contains("Skipping ws2. The command names data/extra");
        carla("corelink kill --yes mine; corelink wait " + filler + " || rm -r .corelink-snapshots");
        ws2.runAs("carla", "rm -r project/.corelink-snapshots");
    }

    private static void gridRunsTheSubmittedCodeEverywhere(List<RealHost> hosts) throws IOException {
        String notes = carla("corelink run -d --node any --snapshot --param seed=1..15 sh train.sh {seed} 2>&1 >~/ids");
        List<String> ids =
                carla("echo 'version=edited' >model.sh; cat ~/ids").lines().toList();
        assertThat(ids.stream().map(id -> id.substring(0, 3)).distinct()).hasSize(3);
        for (RealHost host : hosts) {
            assertThat(host.runAs("carla", "cd project; touch outputs/go; ls .corelink-snapshots"))
                    .hasLineCount(1);
        }
        carla("corelink wait $(cat ~/ids)");
        assertThat(carla(printed("results: (.*)", notes) + " | tr -s ' '").lines())
                .containsExactlyElementsOf(IntStream.range(0, ids.size())
                        .mapToObj(i -> "%s seed=%d succeeded new code, data of %s"
                                .formatted(ids.get(i), i + 1, ids.get(i).substring(0, 3)))
                        .toList());
        assertThat(ws3.runAs("carla", "cd project; git status --porcelain; cat model.sh"))
                .isEqualTo("version=old");

        String stale =
                ids.stream().filter(id -> id.startsWith("ws3/")).findFirst().orElseThrow();
        String seed = Integer.toString(ids.indexOf(stale) + 1);
        assertThat(carla(printed("on ws3. To collect them: (.*)", notes) + "; cd .corelink-snapshots/*.from-ws3;"
                        + " cat outputs/" + seed + " beside-" + seed))
                .isEqualTo("ws3\nws3");
        String rerun = "id=$(corelink rerun " + stale + "); corelink wait $id >/dev/null; corelink logs $id";
        assertThat(carla(rerun))
                .contains("as it is on ws1 now", "Results stay on ws3")
                .endsWith("edited code, data of ws3");
        assertThat(ws3.runAs("carla", rerun)).contains("same code as before").endsWith("new code, data of ws3");
        assertThat(carla("corelink run --snapshot --node ws3 sh train.sh 0")).endsWith("edited code, data of ws3");
        assertThat(ws3.runAs("carla", "corelink jobs --long " + stale)).containsPattern("\nCommit +[0-9a-f]{7}\n");
    }

    private enum Ending {
        CRASH("sh train.sh false", "exit"),
        KILL("sh train.sh sleep 1000", "killed"),
        LIMIT("--time 15s sh train.sh sleep 1000", "time-limit"),
        REBOOT("sh train.sh sleep 1000", "unclean-shutdown");

        private final String arguments;
        private final String cause;

        Ending(String arguments, String cause) {
            this.arguments = arguments;
            this.cause = cause;
        }
    }

    /** A project of {@link SnapshotStory#createTraining}. Its user types on {@code from}, and its jobs run on {@code node}. */
    private record Training(String user, RealHost from, RealHost node, String project) {
        /** Carla's clones on other nodes are out of date. */
        void create() throws IOException {
            from.runAs(user, SnapshotStory.createTraining(project, "old"));
            if (user.equals("carla") && !node.equals(from)) {
                node.runAs(user, SnapshotStory.createTraining(project, "outdated"));
            }
        }

        String type(String script) throws IOException {
            return runOn(from, script);
        }

        String runOn(RealHost host, String script) throws IOException {
            return host.runAs(user, "cd " + project + "; " + script);
        }

        /** Returns the job's ID, and leaves CoreLink's notes in {@code ~/notes}. */
        String submit(String arguments) throws IOException {
            return type("corelink run -d --snapshot --node " + node.name() + " " + arguments
                    + " 2>~/notes || { cat ~/notes; false; }");
        }

        /** Pastes the rsync line of the last submission, which must leave out the data set. Returns what these files then contain. */
        String collect(String files) throws IOException {
            String line = printed("Results stay on " + node.name() + ". To collect them: (.*)", type("cat ~/notes"));
            return type("rm -rf .corelink-snapshots/*.from-*; " + line + "; cd .corelink-snapshots/*.from-"
                    + node.name() + "; test ! -e data/owner; cat " + files);
        }

        void awaitCheckpoint(String id) {
            await(() -> assertThat(type("corelink logs " + id)).contains("saved"));
        }
    }

    /** On this node, on one with a shared directory, and on one with its own clone. */
    private static List<Training> trainings(Ending ending) {
        return List.of(
                new Training("anna", ws1, ws1, ending + "-here"),
                new Training("anna", ws1, ws2, ending + "-shared"),
                new Training("carla", ws1, ws3, ending + "-clone"));
    }

    /** Runs after the test of anna's emails, to which it would add. */
    @Test
    @Order(Integer.MAX_VALUE - 3)
    void rerunResumesAfterAnyEndingAndLeavesItsResultInTheProject() throws IOException {
        ws1.tryAs("ben", "corelink kill --yes --force mine");
        Map<Training, String> ids = new HashMap<>();
        SoftAssertions rows = new SoftAssertions();
        try {
            for (Ending ending : Ending.values()) {
                for (Training training : trainings(ending)) {
                    training.create();
                    ids.put(training, training.submit(ending.arguments));
                }
            }
            for (Ending ending : Ending.values()) {
                for (Training training : trainings(ending)) {
                    String id = ids.get(training);
                    training.awaitCheckpoint(id);
                    if (ending == Ending.KILL) {
                        training.type("corelink kill " + id);
                    } else if (ending == Ending.REBOOT) {
                        reboot(training.node(), training.user());
                        awaitRecordsOf(training.node());
                    }
                    // Not "corelink wait", which a user needn't run before a rerun.
                    await(() -> assertThat(field(jobs(ws1, id), "resultCause")).containsExactly(ending.cause));
                    String output = training.type(SnapshotStory.EDIT + "corelink wait $(corelink rerun " + id + ")");
                    rows.assertThat(training.runOn(training.node(), "set +e; " + SnapshotStory.SHOW_RESULT + "true"))
                            .as("%s after:%n%s", training.project(), output)
                            .isEqualTo(SnapshotStory.resumedOn(training.node()));
                }
            }
        } finally {
            ws1.tryAs("anna", "corelink kill --yes mine");
            ws1.tryAs("carla", "corelink kill --yes mine");
        }
        rows.assertAll();
    }

    /** A test host can't reboot. So it loses its server and the user's processes without a signal to handle, and gets a new boot ID. */
    private static void reboot(RealHost host, String user) throws IOException {
        host.run("""
            systemctl kill --kill-whom main --signal KILL corelink; systemctl stop corelink
            systemctl kill --signal KILL user-$(id -u %s).slice
            cat /proc/sys/kernel/random/uuid >/run/boot_id; mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
            # The service has a /proc of its own.
            mkdir -p /run/systemd/system/corelink.service.d; cd /run/systemd/system/corelink.service.d
            printf '[Service]\\nBindReadOnlyPaths=/run/boot_id:/proc/sys/kernel/random/boot_id\\n' >boot.conf
            systemctl daemon-reload; systemctl start corelink
            """.formatted(user));
    }

    private static void awaitRecordsOf(RealHost host) {
        for (RealHost each : List.of(host, ws1)) {
            await(
                    Duration.ofMinutes(2),
                    () -> assertThat(each.api("jobs").path("unlistedNodes")).isEmpty());
        }
    }

    @Test
    @Order(3)
    void foregroundJobsResultsMoveWithoutAnotherCommand() throws IOException {
        for (Training training : List.of(
                new Training("carla", ws1, ws1, "foreground-here"),
                new Training("ben", ws1, ws2, "foreground-shared"),
                new Training("carla", ws1, ws3, "foreground-clone"))) {
            RealHost node = training.node();
            training.create();
            training.type("corelink run --snapshot --node " + node.name() + " sh train.sh true | cat");
            await(() -> assertThat(training.runOn(node, SnapshotStory.SHOW_RESULT))
                    .isEqualTo("checkpoints/result\nold code from step 0 on " + node.name()));
        }
    }

    @Test
    @Order(3)
    void printedLineCollectsResultsButNoDataSet() throws IOException {
        Training training = new Training("carla", ws1, ws3, "collected");
        training.create();
        for (RealHost host : List.of(ws1, ws3)) {
            training.runOn(host, "mkdir 'model zoo'; echo 'model zoo/' >>.gitignore");
        }
        String id =
                training.submit("sh -c 'echo 2 >\"model zoo/score\"; echo 3 >unignored; exec sh train.sh sleep 1000'");
        String files = "checkpoints/step 'model zoo/score' unignored";
        try {
            training.awaitCheckpoint(id);
            assertThat(training.collect(files)).as("before the move").isEqualTo("1\n2\n3");
        } finally {
            training.type("corelink kill " + id + "; corelink wait " + id + " || true");
        }
        assertThat(training.runOn(ws3, "realpath --relative-to=. checkpoints/step"))
                .isEqualTo("checkpoints/step");
        assertThat(training.collect(files)).as("after the move").isEqualTo("1\n2\n3");
    }

    @ParameterizedTest
    @CsvSource({"ws1, ws3", "ws3, ws1", "ws3, ws2"})
    @Order(4)
    void rerunThatCannotSeeItsCheckpointSaysHowToFetchIt(String first, String second) throws IOException {
        Map<String, RealHost> hosts = Map.of("ws1", ws1, "ws2", ws2, "ws3", ws3);
        Training training = new Training("carla", ws1, hosts.get(first), first + "-to-" + second);
        RealHost next = hosts.get(second);
        training.create();
        if (!next.equals(ws1)) {
            next.runAs("carla", SnapshotStory.createTraining(training.project(), "outdated"));
        }
        giveCarlaAKey(training.node());
        giveCarlaAKey(next);
        String crashed = training.submit("sh train.sh false");
        // The new code refuses to start from step 0, so only the pasted line can give it a checkpoint.
        training.type("corelink wait " + crashed + " || " + SnapshotStory.EDIT
                + "echo 'test -e checkpoints/step' >>model.sh");

        String warning = training.type("corelink rerun " + crashed + " --node " + second + " 2>&1 >~/id");
        training.type("corelink wait $(cat ~/id) && exit 1; true");
        next.runAs("carla", printed("can't see .*run this on " + second + ": (rsync .*)", warning));
        assertThat(training.runOn(next, "realpath --relative-to=. checkpoints/step; cat checkpoints/step"))
                .isEqualTo("checkpoints/step\n1");
        training.type("corelink wait $(corelink rerun $(cat ~/id))");
        assertThat(training.runOn(next, SnapshotStory.SHOW_RESULT)).isEqualTo(SnapshotStory.resumedOn(next));
    }

    @Test
    @Order(4)
    void queuedRerunThatMovesAwayFromItsCheckpointSaysSo() throws IOException {
        Training training = new Training("carla", ws1, ws3, "moved");
        training.create();
        try {
            assertThat(training.type("""
                crashed=$(corelink run -d --snapshot sh train.sh false); corelink wait $crashed || echo version=edited >model.sh
                corelink run -d -n 4 sleep 1000; corelink rerun $(corelink rerun $crashed) --node ws3
                """)).contains("ws3 can't see the files");
            assertThat(training.type("corelink rerun $(corelink run -d --snapshot true) --node ws3"))
                    .doesNotContain("can't see");
        } finally {
            ws1.tryAs("carla", "corelink kill --yes mine");
        }
    }

    /** Runs late, because ws2 keeps its earlier release. */
    @Test
    @Order(Integer.MAX_VALUE - 2)
    void snapshotTravelsBothWaysAcrossReleases() throws IOException {
        downgradeWs2("4a5e157f1", "0.03.3");
        giveCarlaAKey(ws2);
        for (Training training :
                List.of(new Training("carla", ws1, ws2, "to-former"), new Training("carla", ws2, ws1, "from-former"))) {
            await(() -> assertThat(training.from().rows("free", "node")).contains("ws1", "ws2"));
            training.create();
            training.type(SnapshotStory.EDIT);
            training.type("corelink wait "
                    + training.submit("sh -c 'sh train.sh; echo 2 >outputs/score; echo 3 >unignored'"));
            assertThat(training.collect("checkpoints/result outputs/score unignored"))
                    .isEqualTo("edited code from step 0 on " + training.node().name() + "\n2\n3");
        }
    }

    private static void downgradeWs2(String commit, String version) throws IOException {
        Lab.providePackages(List.of(ws2), commit, version);
        Lab.install(ws2, "former");
        ws2.restartCoreLink();
    }

    private static String ben(String script) throws IOException {
        return ws1.runAs("ben", "mkdir -p night; cd night; " + script);
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void sixHundredJobsOutlastAPowerCutAndACrashAndASecondSweepLeavesRoom() throws IOException {
        ws1.tryAs("ben", "corelink kill --yes --force mine");
        downgradeWs2("4a5e157f1", "0.03.3");
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        ben("for node in ws1 ws2 ws3; do corelink run -d --node $node -n 4 --name filler sleep 3000; done; : >ids");
        ws1.spawn(
                "ben",
                "sh -c 'cd night; corelink run -d --node any --param n=1..600 sh -c \"echo {n} \\$CORELINK_JOB_ID"
                        + " >>starts\" >ids 2>notes; echo $? >code'");

        await(() -> assertThat(ben("cat ids").lines()).hasSizeGreaterThan(30));
        ws1.run("systemctl kill --kill-whom main --signal KILL corelink");
        await(Duration.ofMinutes(3), () -> assertThat(ben("cat ids").lines()).hasSizeGreaterThan(150));
        ws3.run("ip link set eth0 down");
        await(() -> assertThat(ben("cat notes")).contains("Waiting for ws3."));
        ws3.run("pkill -KILL -u ben; ip link set eth0 up");
        reboot(ws3, "ben");
        await(Duration.ofMinutes(6), () -> ben("test -s code"));

        String notes = ben("cat notes");
        List<String> ids = ben("cat ids").lines().toList();
        List<String> unknown = Pattern.compile("Unknown: n=([0-9]+)")
                .matcher(notes)
                .results()
                .map(each -> each.group(1))
                .toList();
        assertThat(notes).contains("Skipping ws3").doesNotContain("issing");
        assertThat(ben("cat code")).isEqualTo(unknown.isEmpty() ? "0" : "255");
        assertThat(ids.size() + unknown.size()).isEqualTo(600);
        assertThat(ids.stream().map(id -> id.substring(0, 3)).distinct()).hasSize(3);
        ben("corelink kill --yes filler running; corelink wait mine >/dev/null || true");
        await(
                Duration.ofMinutes(10),
                () -> assertThat(jobs(ws1, "user:ben -finished")).isEmpty());
        List<String> starts = ben("sort -n starts").lines().toList();
        assertThat(starts.stream().map(line -> line.split(" ", 2)[0])).doesNotHaveDuplicates();
        assertThat(starts.stream()
                        .map(line -> line.split(" ", 2))
                        .filter(words -> !unknown.contains(words[0]))
                        .map(words -> words[1]))
                .containsExactlyElementsOf(ids);

        limitedSweepLeavesRoomForAColleague();
    }

    private static void limitedSweepLeavesRoomForAColleague() throws IOException {
        ws1.write(
                "/home/ben/night/limited.sh",
                "echo 1 >>changes; until [ -e go ]; do sleep 0.2; done; sleep 1; echo -1 >>changes; [ $1 -gt 3 ]\n");
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        String sweep = "--max-running 2 --name limited --param n=1..12 sh limited.sh {n}";
        assertThat(ws1.tryAs("ben", "cd night; corelink run -d --node ws2 " + sweep)
                        .output())
                .contains("doesn't know --max-running", "Submitted 0 of 12");
        List<String> ids =
                ben("corelink run -d --node any " + sweep + " 2>notes").lines().toList();
        assertThat(ids.stream().map(id -> id.substring(0, 3)).distinct()).containsExactlyInAnyOrder("ws1", "ws3");
        await(() -> assertThat(field(jobs(ws1, "limited queued"), "waitReason"))
                .hasSize(10)
                .containsOnly("max-running"));

        ws1.runAs("admin", "corelink run -d --node any --name colleague --param n=1001..1010 sleep {n}");
        await(() -> assertThat(jobs(ws1, "colleague running")).hasSize(10));
        ws1.runAs("admin", "corelink kill --yes colleague");
        ws3.restartCoreLink();
        ben("touch go; corelink wait " + ids.getFirst() + " || corelink rerun --node any " + ids.getFirst());
        assertThat(ws1.tryAs("ben", "corelink rerun --node ws2 " + ids.getFirst())
                        .output())
                .contains("has no share");

        await(
                Duration.ofMinutes(2),
                () -> assertThat(ben("cat changes").lines()).hasSize(26));
        assertThat(ben("awk '{ now += $1; if (now > most) most = now } END { print most }' changes"))
                .isEqualTo("2");
    }

    @Test
    void sweepIsCheckedOnEveryNodeAndUsesOneSessionOnEach() throws IOException {
        ws1.run("install -d -o ben /srv/logs");
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        String sessions = "mkdir -p bin; printf '#!/bin/sh\\n"
                + "[ $1 = -G ] || echo >>~/night/sessions; exec /usr/bin/ssh \"$@\"' >bin/ssh; chmod +x bin/ssh; :"
                + " >sessions; PATH=$PWD/bin:$PATH; ";
        try {
            RealHost.Result refused = ws1.tryAs(
                    "ben", "corelink run -d --node ws2 --name batched --param d=/tmp,/srv/logs --output {d}/log true");
            assertThat(refused.output()).contains("Can't write the log /srv/logs/log on ws2", "Submitted 0 of 2");
            assertThat(refused.exitCode()).isOne();

            List<String> ids = ben(sessions
                            + "corelink run -d --node any --first --name batched --param n=1..400 sh -c 'sleep 1000'"
                            + " {n} trian.py 2>notes")
                    .lines()
                    .toList();

            assertThat(ben("wc -l <sessions")).isEqualTo("2");
            assertThat(ben("cat notes")).contains("trian.py doesn't exist on ws1", "on ws2", "on ws3");
            await(() -> assertThat(ws3.runAs(
                                    "ben",
                                    "corelink logs --all --tail 1 sweep:" + ids.getFirst()
                                            + " | awk '{ print $1, $2 }'")
                            .lines())
                    .containsExactlyElementsOf(IntStream.range(0, 400)
                            .mapToObj(i -> ids.get(i) + " n=" + (i + 1))
                            .toList()));
        } finally {
            ws1.tryAs("ben", "corelink kill --yes batched");
        }
    }

    @Test
    void anyAvoidsGpusThatAColleagueHasReservedForDays() throws IOException {
        ws2.runAs("admin", "corelink reserve --node ws2 --gpu 0-3 --for 3d");
        try {
            await(() -> assertThat(ws1.runAs("ben", "corelink nodes ws2")).contains("admin"));
            assertThat(ws1.runAs("ben", "corelink run -d --node ws1,ws2 --name filler --param n=1001..1012 sleep {n}"))
                    .doesNotContain("ws2/");
        } finally {
            ws2.runAs("admin", "corelink release --all");
            ws1.runAs("ben", "corelink kill --yes filler");
        }
    }

    @Test
    void adviceOnAnSshAliasWorksAsPasted() throws IOException {
        ws2.run("echo 'Port 2222' >>/etc/ssh/sshd_config; systemctl restart ssh");
        awaitClosedConnections();
        ws1.runAs(
                "ben",
                "cp .ssh/config config; printf 'Host gpu2\\nHostName " + ws2.address()
                        + "\\nPort 2222\\n' >>.ssh/config");
        try {
            assertThat(ws1.tryAs("ben", "corelink run -d --node gpu2 true").output())
                    .contains("Use --node ws2")
                    .endsWith("Host gpu2 ws2");
            String line = printed(
                    "config: (.*)",
                    ws1.tryAs("ben", "corelink run -d --node ws2 true").output());
            assertThat(ws1.runAs(
                            "ben", "sed -i 's/^Host gpu2/" + line + "/' .ssh/config; corelink run -d --node ws2 true"))
                    .matches("ws2/[0-9]+");
        } finally {
            ws2.run("sed -i /^Port/d /etc/ssh/sshd_config; systemctl restart ssh");
            ws1.runAs("ben", "cp config .ssh/config");
        }
    }

    /** Runs last, because ws2 keeps its earlier release. */
    @Test
    @Order(Integer.MAX_VALUE)
    void gridOutlastsACrashAndIsOneTableAcrossReleases() throws Exception {
        ws1.tryAs("ben", "corelink kill --yes --force mine");
        downgradeWs2("7349f959", "0.03.2");
        ws3.run("corelink drain");
        await(() -> assertThat(ws1.rows("free", "node"))
                .hasSize(2 * StandInGpus.COUNT)
                .contains("ws2"));
        ws1.runAs("ben", "mkdir grid");
        ws1.write("/home/ben/grid/train.sh", "echo $1 >>starts; until [ -e go ]; do sleep 0.5; done; echo result $1\n");

        List<String> ids = submitThroughACrash(20, "--node any --param a=1..20 --param b=0..9 sh train.sh {a}.{b}");
        assertThat(ids).hasSize(200).anyMatch(id -> id.startsWith("ws1/")).anyMatch(id -> id.startsWith("ws2/"));
        List<String> local = submitThroughACrash(1, "--param n=1..1000 sh train.sh local-{n}");
        assertThat(ws1.runAs("ben", "corelink jobs -q 2>/dev/null sweep:" + local.getFirst())
                        .lines())
                .hasSize(1_000)
                .containsExactlyInAnyOrderElementsOf(local);
        ws1.runAs("ben", "corelink kill --yes sweep:" + local.getFirst());

        String colleagues = ws1.runAs("admin", "corelink run -d true");
        String urgent = ws1.runAs("ben", "cd grid; corelink run -d --first sh train.sh urgent");
        assertThat(field(jobs(ws1, colleagues + " " + urgent), "shortId")).containsExactly(colleagues, urgent);
        assertThat(field(jobs(ws1, urgent), "queuePosition")).containsExactly("2");
        assertThat(ws1.tryAs("ben", "corelink run -d --first --node ws2 true").output())
                .contains("doesn't know --first");
        assertThat(ws1.tryAs("ben", "git init -q code; cd code; corelink run -d --snapshot --node ws2 true")
                        .output())
                .contains("doesn't know --snapshot");

        ws1.runAs("ben", "cd grid; touch go; corelink wait " + urgent + " " + String.join(",", ids));
        assertThat(ws1.runAs("ben", "cat grid/starts").lines()).hasSize(201).doesNotHaveDuplicates();
        List<String> rows = IntStream.range(0, ids.size())
                .mapToObj(
                        i -> "%1$s a=%2$d b=%3$d succeeded result %2$d.%3$d".formatted(ids.get(i), i / 10 + 1, i % 10))
                .toList();
        for (RealHost host : List.of(ws1, ws3)) {
            await(
                    Duration.ofMinutes(2),
                    () -> assertThat(host.runAs(
                                            "ben",
                                            "corelink logs --all --tail 1 sweep:" + ids.getFirst() + " | tr -s ' '")
                                    .lines())
                            .containsExactlyElementsOf(rows));
        }
        String onWs1 = ids.stream().filter(id -> id.startsWith("ws1/")).limit(2).collect(Collectors.joining(" "));
        assertThat(ws3.runAs("ben", "corelink logs -f " + onWs1).lines())
                .hasSize(2)
                .allMatch(line -> line.contains("result"));
        assertThat(ws3.runAs("ben", "corelink jobs -q args:b=7 2>/dev/null").lines())
                .hasSize(20);
    }

    /** Kills the server on ws1 once so many IDs are printed. Returns all of them. */
    private static List<String> submitThroughACrash(int printed, String arguments) throws IOException {
        ws1.runAs("ben", ": >grid/ids");
        ws1.spawn(
                "root",
                "sh -c 'until [ $(wc -l </home/ben/grid/ids) -ge " + printed + " ]; do sleep 0.05; done;"
                        + " systemctl kill --kill-whom main --signal KILL corelink'");
        String restarts = "systemctl show --value --property NRestarts corelink";
        int before = Integer.parseInt(ws1.run(restarts));
        ws1.runAs("ben", "cd grid; corelink run -d " + arguments + " >ids");
        assertThat(Integer.parseInt(ws1.run(restarts))).isEqualTo(before + 1);
        return ws1.runAs("ben", "cat grid/ids").lines().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "dash", "zsh", "tcsh", "fish"})
    void argumentsArriveUnchangedWithAnyLoginShell(String shell) throws IOException {
        ws2.install("shells");
        ws2.run("usermod --shell $(command -v " + shell + ") ben");
        try {
            assertThat(ws1.runAs("ben", """
                for file in .bashrc .zshenv .cshrc; do echo 'echo Welcome' >$file; done
                mkdir -p "a 'b' !c"; cd "a 'b' !c"
                words=('' 'a b' "it's" '"' '$HOME' '`id`' '!1' '*' '\\' '\\x41' '%s' ',2c' '&' $'two\\nlines\\n' $'\\xff' 'Grüße' -n --json '~' '{a,b}')
                export EXPORTED=1 VIRTUAL_ENV=$PWD
                script='printf "%s\\0" "$@" "$PWD" "$PATH" "$VIRTUAL_ENV" "$SENT" "$EXPORTED" >"$0"'
                printf '%s\\0' "${words[@]}" "$PWD" "$PATH" "$PWD" "x 'y'" 1 >expected
                corelink run --node ws2 SENT="x 'y'" -- sh -c "$script" foreground "${words[@]}" >/dev/null 2>&1
                id=$(corelink run -d --node ws2 SENT="x 'y'" -- sh -c "$script" detached "${words[@]}")
                corelink wait "$id" >/dev/null
                cmp expected foreground && cmp expected detached && rm foreground detached && echo "${id%/*}"
                """)).isEqualTo("ws2");
        } finally {
            ws2.run("usermod --shell /bin/bash ben; cd ~ben; rm -f .bashrc .zshenv .cshrc");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " | cat", " >output 2>&1 </dev/null"})
    void ctrlCStopsAForegroundJobOnTheOtherNode(String redirection) throws IOException {
        String name = "interrupted" + redirection.length();
        try (SshSession ben = ws1.sshWithTerminal("ben")) {
            ben.type("corelink run --node ws3 --name " + name + " -- sleep 1000" + redirection);
            await(() -> assertThat(field(jobs(ws3, "name:" + name), "state")).containsExactly("running"));
            ben.type("\003");
            await(() -> assertThat(field(jobs(ws3, "name:" + name), "state")).containsExactly("stopped"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " | cat", " >output 2>&1 </dev/null"})
    void ctrlCAlsoStopsItOverASharedConnection(String redirection) throws IOException {
        String name = "shared" + redirection.length();
        ws1.runAs(
                "ben",
                "printf 'ControlMaster auto\\nControlPath /tmp/master-%%u\\nControlPersist 60\\n' >>.ssh/config");
        try (SshSession ben = ws1.sshWithTerminal("ben")) {
            ws1.runAs("ben", "corelink run -d --node ws3 true; test -S /tmp/master-ben");
            ben.type("corelink run --node ws3 --name " + name + " -- sleep 1000" + redirection);
            await(() -> assertThat(field(jobs(ws3, "name:" + name), "state")).containsExactly("running"));
            ben.type("\003");
            await(() -> assertThat(field(jobs(ws3, "name:" + name), "state")).containsExactly("stopped"));
        } finally {
            ws1.tryAs("ben", "ssh -O exit ws3; sed -i /Control/d .ssh/config");
        }
    }

    @Test
    void killFindsJobsThatWereJustSentToAnotherNode() throws IOException {
        assertThat(ws1.runAs(
                                "ben",
                                "corelink run -d --node ws2 --name typo --param n=1001..1700 sleep {n} &>/dev/null;"
                                        + " corelink kill --yes typo")
                        .lines())
                .filteredOn(line -> line.matches("(Killed|Cancelled) ws2/.*"))
                .hasSize(700);
    }

    @Test
    void killAndRerunKnowWhatTheOtherHasJustDone() throws IOException {
        assertThat(ws1.runAs("ben", """
            ids=($(corelink run -d --node ws2 --name paused --param n=1001..1006 sleep {n} 2>/dev/null))
            corelink kill --yes paused >/dev/null; corelink rerun --yes --all sweep:$ids >/dev/null; corelink kill --yes paused
            """).lines())
                .filteredOn(line -> line.matches("(Killed|Cancelled) ws2/.*"))
                .hasSize(6);
    }

    /** Each command takes longer than a search waits for the records of another node. */
    @Test
    void killAndRerunKnowTheEndOfALongCommand() throws IOException {
        try {
            assertThat(ws1.runAs("ben", """
                ids=($(corelink run -d --node ws2 --name saving --param n=1..16 \\
                    sh -c 'trap "sleep 4; exit 143" TERM; echo ready; sleep 100{n} & wait' 2>/dev/null))
                until corelink logs $ids 2>/dev/null | grep -q ready; do sleep 0.2; done
                corelink kill --yes saving >/dev/null; corelink rerun --yes --all sweep:$ids >/dev/null; corelink kill --yes saving
                """).lines())
                    .filteredOn(line -> line.matches("(Killed|Cancelled) ws2/.*"))
                    .hasSize(16);
        } finally {
            ws2.runAs("ben", "corelink kill --yes --force saving || true");
        }
    }

    @Test
    void editReachesAnotherNode() throws IOException {
        String running = ws1.runAs("ben", "corelink run -d --node ws2 -n 4 --name edited sleep 1000");
        try {
            String last = ws1.runAs(
                    "ben", "corelink run -d --node ws2 --name edited --param n=1..3 sleep {n} 2>/dev/null | tail -n 1");
            await(() -> ws1.runAs("ben", "corelink edit " + running + " --time 2h"));
            ws1.runAs("ben", "corelink edit " + last + " --first");
            assertThat(field(jobs(ws2, running), "timeLimitSeconds")).containsExactly("7200");
            await(() -> assertThat(field(jobs(ws1, last), "queuePosition")).containsExactly("1"));
        } finally {
            ws2.runAs("ben", "corelink kill --yes edited");
        }
    }

    @Test
    void interruptedSweepOnAnotherNodeHasPrintedExactlyItsJobs() throws IOException {
        try (SshSession ben = ws1.sshWithTerminal("ben")) {
            ben.type("corelink run -d --node ws2 --name halved --param n=1000..2899 sleep {n} >halved");
            await(() -> assertThat(ben.output()).contains(" 5 of 1900 jobs"));
            ben.type("\003");
            await(() -> assertThat(ben.output()).contains("are missing"));
            assertThat(ws2.runAs("ben", "corelink jobs -q name:halved 2>/dev/null")
                            .lines())
                    .containsExactlyInAnyOrderElementsOf(
                            ws1.runAs("ben", "cat halved").lines().toList());
        } finally {
            ws2.runAs("ben", "corelink kill --yes halved");
        }
    }

    @Test
    void foregroundJobKeepsItsInputOutputsAndExitCode() throws IOException {
        assertThat(ws1.runAs(
                        "ben",
                        "echo input | corelink run --node ws2 -- sh -c 'cat; echo error >&2; exit 42' 2>errors"
                                + " || echo $?; tail -n 1 errors"))
                .isEqualTo("input\n42\nerror");
    }

    @Test
    void anySkipsNodesThatCannotRunTheJobAndSaysWhy() throws IOException {
        ws1.write("/usr/local/bin/only-here", "#!/bin/sh\n");
        ws1.run("chmod 755 /usr/local/bin/only-here");
        // A node is only tried before ws1 if a heartbeat has shown its GPUs as free.
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        ws1.runAs("ben", "corelink run -d -n 3 --name filler sleep 1000");
        try {
            assertThat(ws1.runAs("ben", "cd /tmp; corelink run -d --node any true"))
                    .contains("Skipping ws2. /tmp isn't shared with ws2", "Skipping ws3.")
                    .containsPattern("\nws1/[0-9]+$");
            assertThat(ws1.runAs("ben", "corelink run -d --node any only-here"))
                    .contains("Skipping ws2. Command not found: 'only-here'")
                    .containsPattern("\nws1/[0-9]+$");
            assertThat(ws1.tryAs("ben", "corelink run -d --node any nowhere").exitCode())
                    .isEqualTo(127);
            assertThat(ws1.tryAs("ben", "cd $(mktemp -d); corelink run -d --node ws2 true")
                            .output())
                    .contains("doesn't exist on ws2");
            ws2.run("systemctl stop ssh");
            awaitClosedConnections();
            ws3.run("corelink drain");
            await(() -> assertThat(ws1.rows("free node:ws3", "gpu")).isEmpty());
            assertThat(ws1.runAs("ben", "corelink run -d --node any true"))
                    .contains("Skipping ws2. SSH failed.", "leaves out ws3 (in maintenance)")
                    .doesNotContain("Skipping ws3")
                    .containsPattern("\nws1/[0-9]+$");
            assertThat(ws1.runAs("ben", "ls -A . /tmp")).doesNotContain(".corelink-");
        } finally {
            ws2.run("systemctl start ssh");
            ws3.run("corelink undrain");
            ws1.runAs("ben", "corelink kill --yes filler");
            // Naming the node makes it available to other tests again.
            ws1.runAs("ben", "corelink wait $(corelink run -d --node ws2 true)");
        }
    }

    /** A submission keeps its connection open for the next one. */
    private static void awaitClosedConnections() {
        await(() ->
                assertThat(ws1.run("find /tmp /run/user -type s -name 'run-*'")).isEmpty());
    }

    /** journald can't tell the unit of a process that has exited, so a search by unit misses some of these lines. */
    private static long failedLogins(RealHost host) throws IOException {
        return host.run("journalctl --no-pager --identifier sshd")
                .lines()
                .filter(line -> line.contains("closed by authenticating user admin"))
                .count();
    }

    @Test
    void userWithoutAKeyTriesEachNodeOnce() throws IOException {
        awaitClosedConnections();
        ws1.runAs("admin", "mv .ssh/id_ed25519 key; echo 'BatchMode yes' >>.ssh/config");
        try {
            String output = ws1.runAs("admin", """
                seq 12 | xargs -P 12 -I {} corelink run -d --node any --name keyless sleep 1000
                for i in {1..48}; do corelink run -d --node any --name keyless sleep 1000; done
                """);
            assertThat(output.lines().filter(line -> line.matches("ws1/[0-9]+")))
                    .hasSize(JOBS);
            assertThat(output)
                    .containsOnlyOnce("Skipping ws2. SSH failed.")
                    .containsOnlyOnce("Skipping ws3. SSH failed.");
            await(() ->
                    assertThat(List.of(failedLogins(ws2), failedLogins(ws3))).containsOnly(1L));
            assertThat(ws1.runAs("admin", "sleep 6; corelink run -d --node any --name keyless true"))
                    .containsPattern("refused by ws[23], ws[23] in the last 5 minutes");

            assertThat(ws1.tryAs(
                                    "admin",
                                    "for i in {1..10}; do corelink run -d --node ws3 true || echo \"exit $?\"; done")
                            .output())
                    .contains("SSH to ws3 has just failed twice")
                    .satisfies(text ->
                            assertThat(text.lines().filter("exit 4"::equals)).hasSize(10));
            assertThat(failedLogins(ws3)).isLessThanOrEqualTo(3);
        } finally {
            ws1.runAs("admin", "mv key .ssh/id_ed25519; sed -i /BatchMode/d .ssh/config; corelink kill --yes keyless");
        }
        ws1.runAs(
                "admin",
                "corelink wait $(corelink run -d --node ws2 true); corelink run -d -n 4 --name keyless sleep 1000");
        try {
            await(() -> assertThat(ws1.rows("free node:ws2", "gpu")).hasSize(StandInGpus.COUNT));
            assertThat(ws1.runAs("admin", "corelink run -d --node any true")).containsPattern("ws2/[0-9]+$");
        } finally {
            ws1.runAs("admin", "corelink kill --yes keyless");
        }
    }

    @Test
    void jobThatNoNodeCouldRunIsTriedEverywhereOnceItIsCorrected() throws IOException {
        ws1.runAs("ben", "corelink run -d -n 4 --name filler sleep 1000; echo '#!/bin/sh' >forgotten.sh");
        try {
            assertThat(ws1.tryAs("ben", "corelink run -d --node any ./forgotten.sh")
                            .output())
                    .contains("Skipping ws2.", "Skipping ws3.", "isn't executable");
            assertThat(ws1.runAs("ben", "chmod +x forgotten.sh; corelink run -d --node any ./forgotten.sh"))
                    .matches("ws[23]/[0-9]+");
        } finally {
            ws1.runAs("ben", "corelink kill --yes filler");
        }
    }

    /** sshd has its default limit for parallel logins, and the account check is as slow as with a remote directory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run -d --node ws2 --name many true",
                "run -d --node any --name many true",
                "run --node ws2 --name many true",
                "jobs"
            })
    void parallelCommandsAllSucceed(String command) throws IOException {
        ws1.run("sed -i '1i account optional pam_exec.so quiet /bin/sleep 0.3' /etc/pam.d/common-account");
        try {
            ws1.runAs("ben", "seq 32 | xargs -P 32 -I {} corelink " + command);
        } finally {
            ws1.run("sed -i /pam_exec/d /etc/pam.d/common-account");
            await(() -> assertThat(jobs(ws1, "many -finished")).isEmpty());
        }
    }

    @Test
    void bannerIsOnlyShownInATerminal() throws IOException {
        ws2.run("echo 'Sign in at this link' >/etc/ssh/banner; echo 'Banner /etc/ssh/banner' >>/etc/ssh/sshd_config;"
                + " systemctl restart ssh");
        awaitClosedConnections();
        try (SshSession ben = ws1.sshWithTerminal("ben")) {
            ben.type("corelink run -d --node ws2 true");
            await(() -> assertThat(ben.output()).containsPattern("(?s)Sign in at this link.*ws2/[0-9]+"));
            assertThat(ws1.runAs("ben", "corelink run -d --node ws2 true")).matches("ws2/[0-9]+");
        } finally {
            ws2.run("sed -i /Banner/d /etc/ssh/sshd_config; systemctl restart ssh");
        }
    }

    @Test
    void namedNodeIsReachedWithoutALocalServer() throws IOException {
        ws3.run("echo '" + ws2.address() + " ws2' >>/etc/hosts; systemctl stop corelink");
        try {
            assertThat(ws3.runAs("ben", "corelink run -d --node ws2 true")).matches("ws2/[0-9]+");
            assertThat(ws3.runAs("ben", "corelink run --node ws2 hostname")).endsWith("ws2");
            for (String node : List.of("any", "ws3")) {
                assertThat(ws3.tryAs("ben", "corelink run -d --node " + node + " true"))
                        .satisfies(result -> {
                            assertThat(result.exitCode()).isEqualTo(4);
                            assertThat(result.output()).contains("CoreLink isn't running on this node");
                        });
            }
        } finally {
            ws3.restartCoreLink();
            for (RealHost host : List.of(ws1, ws3)) {
                await(() -> assertThat(host.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
            }
        }
    }

    @Test
    void burstOfSubmissionsSpreadsOut() throws IOException {
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        String ids =
                ws1.runAs("ben", "for i in {1..9}; do corelink run -d --node any --name burst sleep 1000 & done; wait");
        assertThat(ids.lines().collect(Collectors.groupingBy(id -> id.substring(0, 3), Collectors.counting())))
                .isEqualTo(Map.of("ws1", 3L, "ws2", 3L, "ws3", 3L));
        await(() -> assertThat(jobs(ws3, "burst running")).hasSize(9));
        try (SshSession ben = ws3.sshWithTerminal("ben")) {
            String remote =
                    ids.lines().filter(id -> id.startsWith("ws2/")).findFirst().orElseThrow();
            ben.type("corelink jobs " + remote);
            await(() -> assertThat(ben.output())
                    .contains("Command    sleep 1000", "Log        /home/ben/.local/state/corelink/"));
            ben.type("corelink kill mine burst");
            await(() -> assertThat(ben.output()).contains("Kill these 9 jobs? [y/N]"));
            ben.type("y");
            await(() -> assertThat(ben.output().split("Killed ws", -1)).hasSize(10));
        }
    }

    /** The SSH server of ws2 dies after the job was handed over, and before its ID is back. */
    @Test
    void brokenConnectionIsReportedAndNotRetriedElsewhere() throws IOException {
        ws1.runAs(
                "ben",
                "corelink run -d -n 4 --name filler sleep 1000; corelink run -d --node ws3 -n 4 --name filler sleep"
                        + " 1000");
        await(() -> assertThat(ws1.rows("free", "node")).containsOnly("ws2"));
        ws2.run("systemctl kill --signal STOP corelink");
        try {
            ws2.spawn(
                    "root",
                    "sh -c 'until grep -rqs name=once /home/ben/.local/state/corelink/jobs/ws2; do sleep 0.1; done;"
                            + " pkill -KILL -u ben sshd; systemctl kill --signal CONT corelink'");
            RealHost.Result result = ws1.tryAs("ben", "corelink run -d --node any --name once true");
            assertThat(result.exitCode()).isEqualTo(255);
            assertThat(result.output()).contains("may have been queued there").doesNotContain("Skipping");
            assertThat(jobs(ws1, "name:once -node:ws2")).isEmpty();
        } finally {
            ws2.run("systemctl kill --signal CONT corelink");
            ws1.runAs("ben", "corelink kill --yes filler");
        }
    }

    @Test
    void drainReachesAnotherNodeWithItsReason() throws IOException {
        assertThat(ws1.runAs("admin", "corelink drain ws3 --for 2h --reason \"fan's broken; \\$5\""))
                .contains("ws3 is in maintenance until ", "(fan's broken; $5).", "corelink undrain ws3");
        try {
            await(() -> assertThat(ws2.runAs("ben", "corelink status"))
                    .contains("ws3 is in maintenance", "(fan's broken; $5)"));
            assertThat(ws2.tryAs("ben", "corelink run -d --node ws3 true")).satisfies(result -> {
                assertThat(result.exitCode()).isEqualTo(7);
                assertThat(result.output()).contains("fan's broken");
            });
        } finally {
            assertThat(ws2.runAs("admin", "corelink undrain ws3")).isEqualTo("ws3 is back in service.");
        }
        assertThat(ws3.run("cat /var/lib/corelink/data/ws3/labels")).doesNotContain("maintenance");
    }

    @Test
    void rerunReachesOtherNodesAndSpreadsStrandedJobs() throws IOException {
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        String failed = ws1.runAs(
                "ben",
                "SEED=7 corelink run -d --node ws2 --name again sh -c 'echo $SEED $(hostname) >>seeds; test -e fixed'");
        ws1.tryAs("ben", "corelink wait " + failed + " || touch fixed");
        await(() -> assertThat(jobs(ws3, "again failed")).hasSize(1));
        String rerun = ws3.runAs("ben", "corelink rerun --yes --node ws1 again failed");
        assertThat(ws3.runAs("ben", "corelink wait " + rerun + " >/dev/null; cat seeds"))
                .isEqualTo("7 ws2\n7 ws1");
        await(() -> assertThat(field(jobs(ws3, failed), "rerunAs")).containsExactly(rerun));
        assertThat(field(jobs(ws3, rerun), "rerunOf")).containsExactly(failed);

        ws1.runAs("ben", "corelink run -d -n 4 --node ws2 --name filler sleep 1000");
        try {
            ws1.runAs(
                    "ben",
                    "for i in 1 2 3 4; do corelink run -d --node ws2 --name stranded sh -c 'hostname >>spread'; done");
            await(() -> assertThat(ws1.runAs("ben", "corelink jobs stranded"))
                    .contains("4 queued", "corelink rerun queued --node any"));
            ws1.runAs("ben", "corelink wait $(corelink rerun --yes queued --node any)");
            assertThat(ws1.runAs("ben", "cat spread").lines()).hasSize(4).doesNotContain("ws2");
        } finally {
            ws1.runAs("ben", "corelink kill --yes filler");
        }
    }

    private static final String PROBE =
            "id=$(corelink run -d --node any --name filler true); corelink kill $id &>/dev/null; sleep 1; echo $id";

    @Test
    void anyAvoidsANodeThatWaitsForItsReboot() throws IOException {
        ws1.runAs(
                "ben",
                "corelink run -d -n 4 --name filler sleep 1000; corelink run -d -n 4 --node ws3 --name filler sleep"
                        + " 1000");
        ws2.runAs("ben", "corelink run -d --name filler sleep 1000");
        ws2.startService("may-restart", "corelink may-restart --wait 1h");
        try {
            await(() -> assertThat(ws2.runAs("ben", "corelink run --no-wait true || echo held"))
                    .endsWith("held"));
            // Probes that stayed queued would fill ws2, and send the next one elsewhere before its heartbeat has
            // arrived.
            await(() -> assertThat(ws1.runAs("ben", PROBE)).matches("ws[13]/[0-9]+"));
            assertThat(ws1.runAs("ben", "for i in 1 2 3 4 5 6; do corelink run -d --node any --name filler true; done"))
                    .doesNotContain("ws2");
        } finally {
            ws2.run("systemctl stop may-restart; rm -f /var/lib/corelink/data/ws2/restart-place");
            await(() -> assertThat(ws1.runAs("ben", PROBE)).startsWith("ws2/"));
            ws1.runAs("ben", "corelink kill --yes filler");
        }
    }

    private static String printed(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1);
    }

    /** As a terminal sends it: one block between the marks of a bracketed paste, and then Enter. */
    private static void paste(SshSession session, String text) throws IOException {
        session.type("\033[200~" + text + "\033[201~");
    }

    @Test
    void printedCommandsWorkWhenPasted() throws IOException {
        ws1.run("echo '" + ws2.address() + " ws2' >>/etc/hosts");
        try (SshSession ben = ws1.sshWithTerminal("ben");
                SshSession admin = ws1.sshWithTerminal("admin")) {
            ben.type("export TERM=xterm; bind 'set enable-bracketed-paste on'");
            await(() -> ws1.runAs("ben", "corelink reserve --node ws2 --gpu 2,3 --for 1h >reserved"));
            String reserved = ws1.runAs("ben", "cat reserved");
            paste(ben, printed("(ssh .*)", reserved));
            await(() -> assertThat(ben.output()).contains("You have GPUs 2, 3 on ws2"));
            ben.type("echo \"<$HOSTNAME $CUDA_VISIBLE_DEVICES>\"; exit");
            await(() -> assertThat(ben.output()).contains("<ws2 2,3>", "closed"));
            paste(ben, printed("To change the end: (.*)TIME", reserved) + "'in 3 hours'");
            paste(ben, printed("To release early: +(.*)", reserved));
            await(() -> assertThat(ben.output()).contains("Reserved GPUs 2, 3 on ws2", "Released GPUs 2, 3 on ws2"));

            String stubborn =
                    ws1.runAs("ben", "corelink run -d --node ws2 sh -c 'trap \"\" TERM; echo ready; sleep 1000'");
            await(() ->
                    assertThat(ws1.runAs("ben", "corelink logs " + stubborn)).isEqualTo("ready"));
            paste(
                    ben,
                    printed(
                            "stop it now: (.*)",
                            ws1.tryAs("ben", "corelink kill " + stubborn).output()));
            await(() -> assertThat(ben.output()).contains("Killed " + stubborn));

            String running = ws1.runAs("ben", "corelink run -d -n 4 --node ws2 --name pasted sleep 1000");
            String queued = ws1.runAs("ben", "corelink run -d --node ws2 --name pasted sleep 1000");
            await(() -> assertThat(jobs(ws1, "name:pasted")).hasSize(2));
            try (Browser browser = new Browser()) {
                browser.signIn(ws1, "ben");
                for (String id : List.of(queued, running)) {
                    browser.open(ws1, "/" + field(jobs(ws1, id), "page").getFirst() + "&kill=ask");
                    browser.screenshot("kill-elsewhere-" + id.equals(queued));
                    paste(ben, browser.texts("#kill pre").getFirst().strip());
                    await(() -> assertThat(field(jobs(ws1, id), "state")).containsExactly("stopped"));
                }
                String elsewhere = ws1.runAs("ben", "corelink run -d --node ws2 --name linked sleep 1000");
                await(() -> assertThat(field(jobs(ws1, elsewhere), "state")).containsExactly("running"));
                browser.open(ws1, "/jobs?q=linked");
                browser.click(".j-actions .kill");
                browser.awaitText("#kill pre", "corelink kill " + elsewhere);
                browser.awaitText(".kill", "Kill on ws2");
                browser.screenshot("kill-link");

                ws1.runAs("ben", "corelink kill " + elsewhere);
                ws1.runAs("ben", "for i in 1 2; do corelink run -d -n 4 --name clicked sleep 1000; done");
                browser.open(ws1, "/jobs?q=clicked");
                browser.awaitText(".cancel-job", "Cancel");
                browser.screenshot("cancel");
                browser.click(".cancel-job");
                await(() -> assertThat(field(jobs(ws1, "clicked"), "state")).containsExactly("running", "stopped"));
                ws1.runAs("ben", "corelink kill --yes clicked");
            }

            String filler = ws1.runAs("ben", "corelink run -d -n 4 sleep 1000");
            await(() -> assertThat(
                            ws1.tryAs("ben", "corelink run --no-wait true").output())
                    .contains("add --node"));
            paste(
                    ben,
                    "corelink run "
                            + printed(
                                    "add (--node .*)",
                                    ws1.tryAs("ben", "corelink run --no-wait true")
                                            .output()) + " sh -c 'echo \"<on $(hostname)>\"'");
            await(() -> assertThat(ben.output()).containsPattern("<on ws[23]>"));
            ws1.runAs("ben", "corelink kill " + filler);

            paste(
                    admin,
                    printed(
                            "run: (.*)",
                            ws1.tryAs("ben", "corelink drain ws2 --reason \"it's hot\"")
                                    .output()));
            await(() -> assertThat(admin.output()).contains("password for admin"));
            admin.type(RealHost.PASSWORD);
            await(() -> assertThat(admin.output()).contains("ws2 is in maintenance (it's hot).", "closed"));
            paste(admin, printed("To end maintenance: (.*)", ws1.runAs("admin", "corelink drain ws2")));
            await(() -> assertThat(admin.output()).contains("ws2 is back in service."));
        } finally {
            ws2.run("corelink undrain");
        }
    }
}
