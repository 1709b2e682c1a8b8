package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.corelink.host.release.Shell;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;

/** Runs the jobs of {@code endings/trees.txt} side by side, each in its own directory, and ends them all in one way. */
final class ProcessTrees {
    /** A job that takes longer has waited for the end of its two minutes. */
    static final Duration PROMPT = Duration.ofSeconds(50);

    private static final Path FILES = Path.of("src/test/resources/endings").toAbsolutePath();
    private static final String UNKNOWN_RESULT = "\"resultKnown\":false";
    private static final Duration STARTUP = Duration.ofMinutes(3);

    enum Way {
        /** The server decides, and the owner's command sends the signals. */
        OWNER_KILLS,
        /** The same while the driver lists no process. */
        OWNER_KILLS_WITHOUT_GPUS,
        /** The server sends the signals, as for the web UI. */
        ADMIN_KILLS,
        TIME_LIMIT,
        /** The job's own watcher decides, and sends the signals. */
        TIME_LIMIT_WITHOUT_SERVER;

        boolean hasDriver() {
            return this != OWNER_KILLS_WITHOUT_GPUS && this != TIME_LIMIT_WITHOUT_SERVER;
        }

        boolean isLimit() {
            return this == TIME_LIMIT || this == TIME_LIMIT_WITHOUT_SERVER;
        }
    }

    record Tree(String name, Set<String> traits, String command) {
        boolean is(String trait) {
            return traits.contains(trait);
        }

        String cause(Way way) {
            if (way == Way.TIME_LIMIT_WITHOUT_SERVER && is("detaches")) {
                return "unknown";
            }
            return way.isLimit() ? "time-limit" : "killed";
        }

        boolean suits(Way way) {
            return way.hasDriver() || !is("driver");
        }

        int ranks() {
            return is("ranks=2") ? 2 : 1;
        }
    }

    /** @param cause the job's {@code resultCause}; empty if it isn't over */
    record Outcome(boolean isOver, boolean isSaved, boolean isUploaded, int laterStarts, String cause) {}

    private record Job(Tree tree, Path directory, String id) {
        /** The GPU and process ID of each training so far. */
        List<String[]> starts() throws IOException {
            Path file = directory.resolve("started");
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            return lines.stream().map(line -> line.split(" ", -1)).toList();
        }

        /** Without its supervisor, which stays until it has reached the server. */
        List<LinuxProcess> processes() {
            return ProcessTable.OF_HOST.scan().stream()
                    .filter(process -> !process.name().startsWith("corelink"))
                    .filter(process -> process.workingDirectory().equals(Optional.of(directory)))
                    .toList();
        }

        boolean isOver() {
            return processes().isEmpty();
        }
    }

    private final QueueHost node;
    private final Path home;
    private final String options;

    /** @param options for {@code run} */
    ProcessTrees(QueueHost node, Path folder, String options) {
        this.node = node;
        this.home = folder.resolve(ANNA);
        this.options = options;
    }

    static List<Tree> all() throws IOException {
        return Files.readAllLines(FILES.resolve("trees.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" *+\\| ", 3))
                .map(parts -> new Tree(parts[0], Set.of(parts[1].split(" ", -1)), parts[2]))
                .toList();
    }

    static void assertEndedWell(Map<Tree, Outcome> outcomes, Way way) {
        SoftAssertions.assertSoftly(softly -> outcomes.forEach((tree, outcome) -> softly.assertThat(outcome)
                .as("%s, %s", tree.name, way)
                .isEqualTo(new Outcome(
                        true,
                        tree.is("saves"),
                        tree.is("uploads"),
                        tree.is("restarts") ? outcome.laterStarts : 0,
                        tree.cause(way)))));
    }

    /**
     * @param limit the time limit, within which all jobs must have started
     * @param timeout how long they have to exit
     */
    Map<Tree, Outcome> end(List<Tree> trees, Way way, Duration limit, Duration timeout) throws Exception {
        node.host.setIdle(List.of());
        List<Job> jobs = new ArrayList<>();
        for (Tree tree : trees) {
            jobs.add(submit(tree, way.isLimit() ? "--time " + limit.toSeconds() + "s" : ""));
        }
        for (Job job : jobs) {
            eventually(
                    STARTUP,
                    () -> assertThat(job.starts()).as(job.tree.name).hasSizeGreaterThanOrEqualTo(job.tree.ranks()));
        }
        if (way != Way.OWNER_KILLS_WITHOUT_GPUS) {
            putOnGpus(jobs);
        }
        Duration patience = way.isLimit() ? limit.plus(timeout) : timeout;
        Callable<Set<Job>> ending = () -> {
            beginEnding(jobs, way);
            return awaitExits(jobs, patience);
        };
        Set<Job> over = way.hasDriver() ? listStartsDuring(jobs, ending, STARTUP.plus(patience)) : ending.call();
        node.host.setIdle(List.of());
        if (way == Way.TIME_LIMIT_WITHOUT_SERVER) {
            node.host.startConsole();
        }
        Map<Tree, Outcome> outcomes = new LinkedHashMap<>();
        for (Job job : jobs) {
            outcomes.put(job.tree, outcome(job, over.contains(job)));
        }
        // An earlier release can't kill all that it has left running.
        jobs.stream()
                .flatMap(job -> job.processes().stream())
                .forEach(process -> ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly));
        node.killAllJobs();
        return outcomes;
    }

    private Job submit(Tree tree, String limit) throws Exception {
        Path directory = Files.createTempDirectory(home, "tree");
        assertThat(Shell.run("sh", "-c", "cp \"$0\"/* \"$1\" && chown -R $2 \"$1\"", FILES + "", directory + "", ANNA))
                .isEqualTo("\n0");
        String output = node.as(
                ANNA,
                "cd %s; SHELL=/bin/sh OMP_NUM_THREADS=1 corelink run -d %s %s %s 2>/dev/null"
                        .formatted(directory, options, limit, tree.command));
        assertThat(output).as(tree.name).matches("\\S+/[0-9]+\n0");
        return new Job(tree, directory, output.lines().findFirst().orElseThrow());
    }

    private void putOnGpus(List<Job> jobs) throws Exception {
        listStarts(jobs);
        eventually(() -> assertThat(node.as("0", "corelink jobs --json running").split("\"gpuMemoryBytes\":[1-9]", -1))
                .hasSize(jobs.size() + 1));
    }

    /** Only the trees that need it have their later trainings listed, so the others show that their scripts are recognized. */
    private void listStarts(List<Job> jobs) throws Exception {
        List<String> values = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Job job : jobs) {
            List<String[]> starts = job.starts();
            for (String[] start : job.tree.is("driver") ? starts : starts.subList(0, job.tree.ranks())) {
                int position = counts.merge(start[0], 1, Integer::sum) - 1;
                values.add("%s.process.%d %s C %d".formatted(start[0], position, start[1], 1L << 30));
            }
        }
        node.host.setIdle(values);
    }

    /** A real driver also lists new processes while the kill waits, which can take longer than they run. */
    private Set<Job> listStartsDuring(List<Job> jobs, Callable<Set<Job>> ending, Duration patience) throws Exception {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Set<Job>> result = thread.submit(ending);
            eventually(patience, () -> {
                listStarts(jobs);
                assertThat(result).isDone();
            });
            return result.get();
        }
    }

    private void beginEnding(List<Job> jobs, Way way) throws Exception {
        String kill = "corelink kill " + jobs.stream().map(Job::id).collect(Collectors.joining(" "));
        switch (way) {
            case OWNER_KILLS -> killAs(ANNA, kill);
            case OWNER_KILLS_WITHOUT_GPUS -> node.as(ANNA, kill);
            case ADMIN_KILLS -> killAsAdmin(kill);
            case TIME_LIMIT -> {}
            case TIME_LIMIT_WITHOUT_SERVER -> node.host.killConsole();
        }
    }

    private void killAsAdmin(String kill) throws Exception {
        try (var _ = AdministratorAccount.create()) {
            String name = AdministratorAccount.NAME;
            String grant = "cd " + node.host.data() + "/data/* && umask 077 && echo 'admin: user:" + name + "' >roles";
            assertThat(node.as("0", grant)).isEqualTo("\n0");
            String uid = Shell.run("id", "-u", name).lines().findFirst().orElseThrow();
            Files.createDirectories(home.resolveSibling(uid));
            eventually(() -> assertThat(killAs(uid, kill)).doesNotContain("It isn't yours"));
        }
    }

    /** Also kills the jobs of their own that the command names. */
    private String killAs(String user, String kill) throws Exception {
        String output = node.as(user, kill);
        for (MatchResult advice : Pattern.compile("To kill it too: (.*)")
                .matcher(output)
                .results()
                .toList()) {
            node.as(user, advice.group(1));
        }
        return output;
    }

    private Set<Job> awaitExits(List<Job> jobs, Duration timeout) {
        try {
            eventually(
                    timeout,
                    () -> assertThat(jobs.stream().allMatch(Job::isOver)).isTrue());
            // A second look could find the programs with which the last supervisor reads its log.
            return Set.copyOf(jobs);
        } catch (AssertionError e) {
            // The outcomes say which ones are left.
            return jobs.stream().filter(Job::isOver).collect(Collectors.toSet());
        }
    }

    private Outcome outcome(Job job, boolean isOver) throws Exception {
        List<String[]> starts = job.starts();
        boolean isSaved = starts.stream()
                .limit(job.tree.ranks())
                .allMatch(start -> Files.exists(job.directory.resolve("saved-" + start[1])));
        if (isOver) {
            eventually(() -> assertThat(node.as("0", "corelink jobs --json " + job.id))
                    .as(job.tree.name)
                    .containsAnyOf("resultCause", UNKNOWN_RESULT));
        }
        boolean isUploaded = Files.exists(job.directory.resolve("uploaded"));
        return new Outcome(isOver, isSaved, isUploaded, starts.size() - job.tree.ranks(), isOver ? cause(job) : "");
    }

    private String cause(Job job) throws Exception {
        boolean isUnknown = node.as("0", "corelink jobs --json " + job.id).contains(UNKNOWN_RESULT);
        return isUnknown ? "unknown" : node.field(job.id, "resultCause");
    }
}
