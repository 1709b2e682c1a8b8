package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsMachinePids;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A viewer runs the scripts in {@code user-scripts} against real releases and this build, and gets the same output and exit codes. Those releases
 * would take a sandbox's PID namespace for a container's.
 */
@NeedsRoot
@NeedsMachinePids
@NeedsPrograms({"gcc", "curl", "jq", "git"})
@Prerequisites({"a50f5de9", "6a7261e4", "7349f959", "4a5e157f1"})
class UserScriptsIT {
    private static final String OLDER = "a50f5de9";
    private static final String LATEST = "6a7261e4";
    private static final String NEWEST = "7349f959";
    private static final String V0033 = "4a5e157f1";
    private static final String USER = AdministratorAccount.NAME;
    private static final String TOKEN = "0123456789abcdef".repeat(4);

    private static final Scripts JOB_SCRIPTS = new Scripts(List.of(OLDER, LATEST, "before-upgrade"), "after-upgrade");
    private static final Scripts SNAPSHOT_SCRIPTS = new Scripts(List.of(V0033, V0033 + "-leave"), V0033 + "-use");

    private static final String FOREGROUND_TRY = "sweep after a foreground try:";

    /** This sentence for people now mentions the traceback. */
    private static final String REWORDED = "recipe pipe with JSON: lines.0.jobs.0.detail ";

    /** This step names two jobs, which was a usage error. It now prints both logs. */
    private static final String SEVERAL_LOGS = "log of a rerun:";

    private static List<String> older;
    private static Facts latest;
    private static Facts newest;
    private static Facts current;
    private static Changes before;
    private static Changes after;
    private static Facts from0033;
    private static Facts backTo0033;

    /** What the scripts got from a build, and then from this build with that one's data. */
    private record Facts(List<String> own, List<String> upgraded) {}

    /** What the script for 0.03.2 got, and the order in which jobs started. */
    private record Changes(List<String> facts, String turns) {}

    private record Scripts(List<String> first, String afterSwitch) {}

    @BeforeAll
    static void runScripts(@TempDir Path directory) throws Exception {
        try (var _ = AdministratorAccount.create()) {
            shell("cp -r src/test/resources/user-scripts \"$0\"", directory);
            Path image = AssembledImage.copyForEverybody(directory);
            Path olderImage = copy(OLDER, directory);
            Path latestImage = copy(LATEST, directory);
            Path newestImage = copy(NEWEST, directory);
            Path image0033 = copy(V0033, directory);
            // Each node has a network and a home of its own, and mostly waits.
            try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
                Future<Facts> upgrade = threads.submit(
                        () -> runAndSwitch(directory.resolve("from"), image0033, image, SNAPSHOT_SCRIPTS));
                Future<Facts> downgrade = threads.submit(
                        () -> runAndSwitch(directory.resolve("back"), image, image0033, SNAPSHOT_SCRIPTS));
                Future<Facts> fromLatest =
                        threads.submit(() -> runAndSwitch(directory.resolve(LATEST), latestImage, image, JOB_SCRIPTS));
                Future<Facts> fromNewest =
                        threads.submit(() -> runAndSwitch(directory.resolve(NEWEST), newestImage, image, JOB_SCRIPTS));
                Future<Facts> restart =
                        threads.submit(() -> runAndSwitch(directory.resolve("current"), image, image, JOB_SCRIPTS));
                Future<List<String>> withOlder = threads.submit(() -> {
                    try (Node node = new Node(directory.resolve(OLDER), olderImage)) {
                        return node.run(OLDER);
                    }
                });
                Future<Changes> withNewest = threads.submit(() -> runChanges(directory.resolve("before"), newestImage));
                Future<Changes> withCurrent = threads.submit(() -> runChanges(directory.resolve("after"), image));
                from0033 = upgrade.get();
                backTo0033 = downgrade.get();
                latest = fromLatest.get();
                newest = fromNewest.get();
                current = restart.get();
                older = withOlder.get();
                before = withNewest.get();
                after = withCurrent.get();
            }
        }
    }

    /** Each of these was a wrong result with 0.03.3. New fields don't count. */
    @Test
    void onlyTheListedResultsHaveChangedSince0033() {
        assertThat(from0033.own)
                .contains("wait for a sweep: exit code 1", "file of an earlier job on another branch: prints 1");
        assertThat(from0033.own)
                .filteredOn(fact -> !backTo0033.own.contains(fact))
                .map(fact -> fact.substring(0, fact.indexOf(':')))
                .containsOnly(
                        "table of reruns",
                        "table of a shared log",
                        "upload in a trap",
                        "new ignored file in the project");
        assertThat(String.join("\n", backTo0033.own))
                .contains(
                        "seed=1 +--batch 16 succeeded",
                        "n=1 succeeded result 1",
                        "upload in a trap: exit code 0",
                        "new ignored file in the project: prints 1");
    }

    @Test
    void sweepsAndSnapshotsGoOnAfterAnUpgradeAndADowngrade() {
        assertThat(List.of(from0033.upgraded, backTo0033.upgraded))
                .allSatisfy(facts -> assertThat(facts)
                        .containsExactly(
                                "queued snapshots: exit code 0",
                                "queued snapshots: prints ",
                                "their table: exit code 0",
                                "their table: prints  n=1 succeeded queued kept-1 |  n=2 succeeded queued kept-2",
                                "reruns of snapshots: exit code 0",
                                "reruns of snapshots: prints ",
                                "their results: exit code 0",
                                "their results: prints first crashed-1 | fixed crashed-1 | first crashed-2 |"
                                        + " fixed crashed-2 | queued kept-1 | queued kept-2"));
    }

    /** This also covers 0.03.0, because the later release stands where they differ. */
    @Test
    void scriptsGetWhatTheLatestReleaseGave() {
        List<String> exceptions = List.of(FOREGROUND_TRY, REWORDED, SEVERAL_LOGS);
        assertThat(latest.own)
                .contains(
                        "API search oom: prints zoom",
                        "wait for a name: exit code 0",
                        "sweep after a fixed try: exit code 0",
                        "wait after a timeout: exit code 1");
        assertKept(step(latest.own, "sweep after a fixed try:"), older);
        assertKept(
                latest.own.stream()
                        .filter(fact -> exceptions.stream().noneMatch(fact::startsWith))
                        .toList(),
                current.own);
    }

    @Test
    void recordsAndJobFilesOfTheLatestReleaseWorkLikeNewOnes() {
        assertThat(latest.upgraded).contains("its new log: prints training large on GPU 0 with /kept");
        assertKept(latest.upgraded, current.upgraded);
    }

    @Test
    void scriptsAndDataOf0032GiveTheSameResults() {
        assertKept(
                newest.own.stream()
                        .filter(fact -> !fact.startsWith(SEVERAL_LOGS))
                        .toList(),
                current.own);
        assertKept(newest.upgraded, current.upgraded);
    }

    /** Each of these was an error or a wrong result with 0.03.2, except for the variables of {@code --share}. */
    @Test
    void onlyTheListedResultsHaveChangedSince0032() {
        assertThat(after.facts).hasSameSizeAs(before.facts);
        assertThat(after.facts)
                .filteredOn(fact -> !before.facts.contains(fact))
                .map(fact -> fact.replaceAll("\\S+/([0-9]+)", "$1"))
                .containsExactly(
                        "allocation of a shared job: prints false true",
                        "two logs: exit code 0",
                        "two logs: prints 1 echo {lr} {} | 2 sh unset unset",
                        "later reservation of a busy GPU: exit code 0",
                        "end tomorrow: exit code 0",
                        "next trial after a kill: exit code 1",
                        "job that cannot move keeps its ID: exit code 0",
                        "days and hours: exit code 0",
                        "days and hours: prints limited");
    }

    /** The manual of 0.03.2 already promised the new order. */
    @Test
    void suspendedRunNoLongerUsesUpItsUsersTurn() {
        assertThat(before.turns.lines()).containsExactly("sweep", "sweep", "single");
        assertThat(after.turns.lines()).containsExactly("single", "sweep", "sweep");
    }

    /** The result of 0.03.1 was wrong. */
    @Test
    void foregroundTryDoesNotFailTheNextSweep() {
        assertKept(step(older, FOREGROUND_TRY), current.own);
    }

    private static List<String> step(List<String> facts, String name) {
        return facts.stream().filter(fact -> fact.startsWith(name)).toList();
    }

    private static void assertKept(List<String> expected, List<String> actual) {
        assertThat(expected).isNotEmpty();
        for (String fact : expected) {
            assertThat(step(actual, fact.substring(0, fact.indexOf(':') + 1))).contains(fact);
        }
    }

    private static Facts runAndSwitch(Path directory, Path from, Path to, Scripts scripts) throws Exception {
        try (Node node = new Node(directory, from)) {
            List<String> own = node.run(scripts.first.toArray(String[]::new));
            node.host.restartWith(to);
            node.image = to;
            return new Facts(own, node.run(scripts.afterSwitch));
        }
    }

    private static Changes runChanges(Path directory, Path image) throws Exception {
        try (Node node = new Node(directory, image)) {
            return new Changes(node.run(NEWEST), node.startOrderBehindSuspendedRun());
        }
    }

    private static Path copy(String release, Path directory) throws Exception {
        Path parent = Files.createDirectory(directory.resolve("image-" + release));
        return AssembledImage.copyForEverybody(parent, Artifacts.applicationOf(release));
    }

    private static void shell(String script, Path path) throws IOException, InterruptedException {
        assertThat(Shell.run("bash", "-ec", script, path.toString())).endsWith("\n0");
    }

    private static final class Node implements AutoCloseable {
        private final Path home;
        private final GpuHost host;
        private Path image;

        Node(Path directory, Path image) throws IOException, InterruptedException {
            this.image = image;
            home = directory.resolve("home");
            shell("install -d -o " + USER + " \"$0\"", home);
            host = new GpuHost(directory, 1, image);
            shell(
                    "cd \"$0\"/data/*; umask 077; echo " + TOKEN + " >api-tokens; echo 'viewer: user:*' >roles",
                    host.data());
        }

        List<String> run(String... scripts) throws IOException, InterruptedException {
            eventually(() -> assertThat(asUser("corelink nodes")).contains("H200"));
            List<String> facts = new ArrayList<>();
            for (String script : scripts) {
                assertThat(asUser("bash ../../user-scripts/" + script + ".sh >facts"))
                        .as("%s with %s", script, image)
                        .endsWith("\n0");
                facts.addAll(Files.readAllLines(home.resolve("facts")));
            }
            return facts;
        }

        /** Root has the GPU and a sweep. The user has a suspended command, and then a job that could start. */
        String startOrderBehindSuspendedRun() throws IOException, InterruptedException {
            Path rootHome = Files.createDirectory(home.resolveSibling("root"));
            asUser("touch turns");
            as("root", rootHome, """
                source ../../user-scripts/facts.sh
                hold turn-gate
                await turn-gate running
                for _ in 1 2; do corelink run -d --name turn-sweep -- sh -c 'echo sweep >>../home/turns'; done
                """);
            assertThat(asUser("""
                source ../../user-scripts/facts.sh
                corelink run --name suspended true &>/dev/null &
                echo $! >suspended
                await suspended queued
                kill -STOP $!
                timeout 60 sh -c 'until corelink jobs queued | grep -q "not responding"; do sleep 0.2; done' || exit
                corelink run -d --name turn-single -- sh -c 'echo single >>turns'
                """)).endsWith("\n0");
            as("root", rootHome, "source ../../user-scripts/facts.sh; wait_and_release turn-gate turn-sweep");
            asUser("timeout 60 corelink wait turn-single; kill -KILL $(<suspended)");
            return Files.readString(home.resolve("turns"));
        }

        private String asUser(String command) throws IOException, InterruptedException {
            return as(USER, home, command);
        }

        private String as(String user, Path directory, String command) throws IOException, InterruptedException {
            return Shell.run(new ProcessBuilder(host.in(List.of(
                            "setpriv",
                            "--reuid",
                            user,
                            "--regid",
                            user,
                            "--clear-groups",
                            "env",
                            "--default-signal",
                            "-i",
                            "HOME=" + directory,
                            "TOKEN=" + TOKEN,
                            "PATH=" + image + "/bin:/usr/bin:/bin",
                            "bash",
                            "-c",
                            command)))
                    .directory(directory.toFile()));
        }

        @Override
        public void close() {
            host.close();
        }
    }
}
