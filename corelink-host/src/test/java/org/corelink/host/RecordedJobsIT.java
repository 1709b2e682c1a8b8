package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.host.compatibility.CommandFacts;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A job in each state has the JSON fields and values that releases gave it, in commands and in the API, and searches that match nothing
 * have the same results. {@code record-release} runs this class against a release, and keeps the file that it writes.
 */
@NeedsRoot
@NeedsPrograms({"gcc", "curl"})
class RecordedJobsIT {
    private static final String FILE = "jobs.txt";
    private static final Path RELEASES = Path.of("src/test/resources/compatibility");
    private static final int REFUSED = 2;
    private static final String TOKEN = "0123456789abcdef".repeat(4);

    /** JSON fields whose values are the same in every run. */
    private static final Set<String> STABLE_FIELDS = Set.of(
            "state",
            "period",
            "user",
            "userGuessed",
            "name",
            "program",
            "command",
            "gpuCount",
            "suspended",
            "restarts",
            "queuePosition",
            "queuedCommands",
            "exitCode",
            "exitSignal",
            "resultKnown",
            "resultCause",
            "resultSource");

    private static final List<String> EMPTY_SEARCHES = List.of(
            "no-such-name",
            "'model'",
            "name:none",
            "job:none",
            "user:none",
            "node:none",
            "id:999",
            "999",
            "stalled",
            "state:unknown",
            "util>99",
            "gpus>8",
            "vram>200",
            "runtime>2h",
            "waited>2h",
            "type:a100",
            "llama3:70b",
            "-u none",
            "-t PD",
            "failed -mine user:none",
            "model",
            "hot");

    private static final List<String> WORKING = List.of("util.gpu 90", "util.memory 40", "power 500000", "throttle 0");

    /** GPUs that wait for each other have full utilization, and draw little power. */
    private static final List<String> WAITING =
            List.of("util.gpu 100", "util.memory 0", "power 90000", "power.limit 700000");

    /** A job that was seen working takes a minute to become unknown. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The server alone sees a kubelet whose pod has GPU 3. Without cgroups, a pod runs as long as it has a log directory. */
    private static final String WITH_POD = """
        pod=11111111-2222-3333-4444-555555555555
        for directory in /var/lib /var/log /sys/fs/cgroup; do mount -t tmpfs tmpfs $directory; done
        mkdir -p /var/lib/kubelet/device-plugins /var/log/pods/training_bert-0_$pod
        echo '{"Data":{"PodDeviceEntries":[{"PodUID":"'$pod'","ResourceName":"nvidia.com/gpu","DeviceIDs":{"0":["GPU-3"]}}]}}' \\
            >/var/lib/kubelet/device-plugins/kubelet_internal_checkpoint
        exec "$@"
        """;

    private final Set<String> facts = new TreeSet<>();
    private final List<ProcessHandle> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    private GpuHost host;

    private record Result(int exitCode, String output) {}

    @Test
    void jsonAndSearchesAreKept() throws Exception {
        try (GpuHost started = new GpuHost(directory, 4)) {
            host = started;
            run("umask 077; for node in data/data/*; do echo " + TOKEN + " >$node/api-tokens; done");
            try {
                recordResults();
                recordSearches();
                recordActiveJobs();
                recordOtherStates();
            } finally {
                processes.forEach(ProcessHandle::destroyForcibly);
            }
        }
        Files.write(Files.createDirectories(Path.of("target/compatibility")).resolve(FILE), facts);
        List<Path> recordings;
        try (Stream<Path> releases = Files.list(RELEASES)) {
            recordings = releases.map(release -> release.resolve(FILE))
                    .filter(Files::exists)
                    .toList();
        }
        assertThat(recordings).isNotEmpty();
        for (Path recording : recordings) {
            assertThat(Files.readAllLines(recording))
                    .filteredOn(fact -> !facts.contains(fact))
                    .as("gone or changed since %s", recording)
                    .isEmpty();
        }
    }

    private void recordResults() throws Exception {
        record("run -d --json", run("corelink run -d --json --name succeeds true"));
        recordJob("succeeds", "\"state\":\"finished\"");
        run("corelink run -d --name exits sh -c 'exit 3'");
        recordJob("exits", "\"state\":\"failed\"");
        run("corelink run -d --name crashes sh -c 'kill -SEGV $$'");
        recordJob("crashes", "\"state\":\"failed\"");
        run("corelink run -d --name interrupted sh -c 'kill -INT $$'");
        recordJob("interrupted", "\"state\":\"stopped\"");
        for (int id = 1; id <= 4; id++) {
            record("wait --json " + id, run("corelink wait --json " + id));
        }
        record("logs --json", run("corelink logs --json 1"));
    }

    /** A search that a release refuses may get a meaning later. */
    private void recordSearches() throws Exception {
        for (String typed : EMPTY_SEARCHES) {
            String search = "'" + typed.replace('\'', '"') + "'";
            Result json = run("corelink jobs --json -- " + search);
            if (json.exitCode() != REFUSED) {
                record("jobs --json " + search, json);
                facts.add(
                        "jobs --json " + search + " is empty: " + json.output().contains("\"jobs\":[]"));
                Result table = run("corelink jobs -- " + search);
                facts.add("jobs " + search + " ends with " + table.exitCode() + " after "
                        + table.output().lines().count() + " lines");
                Result response = get("jobs --data-urlencode q=" + search);
                record("GET jobs?q=" + search, response);
                facts.add("GET jobs?q=" + search + " is empty: "
                        + response.output().contains("\"jobs\":[]"));
            }
        }
    }

    private void recordActiveJobs() throws Exception {
        long pid = startJob("corelink run -d -n 4 --name training");
        recordJob("training", "\"state\":\"running\"", "starting");
        run("corelink run -d --name waits true");
        recordJob("waits", "\"state\":\"queued\"");
        record("kill --json of a queued job", run("corelink kill --json --yes name:waits"));
        recordJob("waits", "\"state\":\"stopped\"", "cancelled");

        host.setProcess(pid, WORKING, 0, 1, 2, 3);
        recordJob("training", "\"cpuCores\"", "on its GPUs");
        run("kill -STOP " + pid);
        recordJob("training", "\"suspended\":true", "suspended");
        run("kill -CONT " + pid);
        eventually(() -> assertThat(get("runs").output()).contains("\"suspended\":false"));
        record("GET runs of a running job", get("runs"));
        record("kill --json of a running job", run("corelink kill --json --yes name:training"));
        host.setProcess(pid);
        recordJob("training", "\"state\":\"stopped\"", "killed");
        record("GET runs of ended jobs", get("runs"));
    }

    private void recordOtherStates() throws Exception {
        host.setProcess(startJob("setsid -f"), WAITING, 0, 1);
        recordJob("unknown", "\"state\":\"unknown\"");
        run("corelink reserve --gpu 2 --for 1h");
        recordJob("reserved", "\"state\":\"reserved\"");

        long pid = startJob("setsid -f corelink run --name unseen");
        recordJob("unseen", "\"state\":\"running\"", "foreground");
        host.stopConsole();
        run("kill " + pid);
        host.startConsole(List.of("unshare", "--mount", "sh", "-ec", WITH_POD, "sh"), List.of("--simulate", "8"));
        recordJob("unseen", "\"resultKnown\":false");
        recordJob("bert-0", "\"state\":\"allocated\"");
        recordJob("stalled", "\"state\":\"stalled\"");
    }

    /** Starts a process that sleeps, behind this command, and returns its ID. */
    private long startJob(String launcher) throws Exception {
        run(": >started; " + launcher + " sh -c 'echo $$ >started; exec sleep 600' &>/dev/null");
        eventually(() -> assertThat(run("cat started").output()).matches("[0-9]+\n"));
        long pid = Long.parseLong(run("cat started").output().strip());
        processes.add(ProcessHandle.of(pid).orElseThrow());
        return pid;
    }

    private void recordJob(String search, String expected) throws Exception {
        recordJob(search, expected, "");
    }

    /** Waits until the search finds the expected text, and records the list, the API's response and the job's details. */
    private void recordJob(String search, String expected, String situation) throws Exception {
        String name = (search + " " + situation).strip() + ": ";
        String command = "corelink jobs --json " + search;
        String request = "jobs --data q=" + search;
        eventually(
                TIMEOUT,
                () -> assertThat(List.of(run(command).output(), get(request).output()))
                        .allSatisfy(json -> assertThat(json).contains(expected)));
        Result list = run(command);
        record(name + "jobs --json", list);
        record(name + "GET jobs", get(request));
        String id = list.output().replaceFirst("(?s).*\"shortId\":\"([^\"]+)\".*|.*", "$1");
        if (!id.isEmpty()) {
            record(name + "jobs --json ID", run("corelink jobs --json " + id));
        }
    }

    private void record(String name, Result result) {
        facts.addAll(CommandFacts.of(name, result.exitCode(), result.output(), STABLE_FIELDS));
    }

    /** The exit code is 0 only for a successful response. */
    private Result get(String pathAndOptions) throws Exception {
        return run(
                "curl -skfG -H 'Authorization: Bearer " + TOKEN + "' https://127.0.0.1:8443/api/v1/" + pathAndOptions);
    }

    private Result run(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(host.in(List.of("env", "--default-signal", "bash", "-c", script)))
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("PATH", AssembledImage.FOLDER + "/bin:/usr/bin:/bin");
        builder.environment().put("XDG_STATE_HOME", directory.toString());
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
