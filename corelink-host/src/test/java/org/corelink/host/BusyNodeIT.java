package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.host.compatibility.CommandFacts;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * On a node where another user's job runs, commands give scripts the exit codes, JSON and table rows that releases gave. Sentences may
 * change, so they aren't compared. {@code record-release} runs this class against a release, and keeps the file that it writes.
 */
@NeedsRoot
@NeedsPrograms({"gcc", "setpriv"})
class BusyNodeIT {
    private static final String FILE = "busy-node.txt";
    private static final Path RELEASES = Path.of("src/test/resources/compatibility");
    private static final int UNKNOWN_COMMAND = 2;

    /** JSON fields whose values are the same in every run. */
    private static final Set<String> STABLE_FIELDS =
            Set.of("state", "status", "running", "user", "host", "gpu", "gpus", "gpuCount", "freeGpuCount", "shared");

    private static final String ALL_BUSY = """
        status
        status --json
        nodes
        nodes free
        nodes --names busy
        --nodes --columns node,gpu,util,user
        --nodes --columns node,gpu,util,user --json
        jobs
        jobs --json
        jobs failed
        jobs no-such-name
        jobs model
        jobs power --json
        jobs memory
        jobs gpu
        jobs job
        jobs energy
        jobs hot
        jobs free
        jobs all
        jobs out of memory
        models --json
        --models --json
        fits 8b --json
        --fits 8b
        --fits 8b --json
        may-restart
        --may-restart
        run --no-wait -- true
        --run 1 --no-wait -- true
        reserve --for 1h
        release
        drain --json
        undrain --json
        """;

    private static final String ONE_FREE = """
        nodes free
        --fits 8b --json
        --run 2 --no-wait -- true
        reserve --for 1h --json
        release --json
        --run 1 -- printenv CUDA_VISIBLE_DEVICES
        run -- printenv CUDA_VISIBLE_DEVICES
        --run 1 -- false
        --run 1 -- no-such-command
        """;

    /** Here e696ff59 contradicts earlier releases by mistake: it offers a GPU that is in use. */
    private static final String FITS_ON_BUSY_GPUS = "all busy: --fits ";

    private static final Set<String> FACTS = new TreeSet<>();
    private static final Map<String, String> FITS_OUTPUT = new HashMap<>();

    private record Result(int exitCode, String output) {}

    @BeforeAll
    static void runCommands(@TempDir Path directory) throws Exception {
        Process job = new ProcessBuilder("setpriv", "--reuid", "nobody", "sleep", "3600").start();
        try (GpuHost host = new GpuHost(directory, 2)) {
            host.setProcess(job.pid(), 0, 1);
            eventually(() ->
                    assertThat(run(host, "--nodes --columns user").output()).containsPattern("(?s)nobody.*nobody"));
            // A job's resources take two samples.
            eventually(() -> assertThat(run(host, "jobs --json"))
                    .matches(jobs ->
                            jobs.exitCode() == UNKNOWN_COMMAND || jobs.output().contains("cpuCores")));
            record(host, "all busy: ", ALL_BUSY);
            for (String line : List.of("--fits 8b", "--fits 8b --shared", "nodes fits 8b", "nodes fits-shared 8b")) {
                FITS_OUTPUT.put(line, run(host, line).output());
            }
            host.setProcess(job.pid(), 0);
            eventually(() ->
                    assertThat(run(host, "--nodes --search free").output()).contains("H200"));
            record(host, "one free: ", ONE_FREE);
        } finally {
            job.destroyForcibly();
        }
        // These appear once the node has been alone for some time.
        FACTS.removeIf(fact -> fact.contains(".cluster.limits.") || fact.contains(".cluster.missing."));
        Files.write(Files.createDirectories(Path.of("target/compatibility")).resolve(FILE), FACTS);
    }

    static List<Path> releases() throws IOException {
        try (Stream<Path> releases = Files.list(RELEASES)) {
            return releases.filter(release -> Files.exists(release.resolve(FILE)))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void resultsAreKept(Path release) throws IOException {
        assertThat(missing(release))
                .filteredOn(fact -> !fact.startsWith(FITS_ON_BUSY_GPUS))
                .isEmpty();
    }

    @Test
    void fitsFlagOffersNoBusyGpu() throws IOException {
        List<String> missing = missing(RELEASES.resolve("bfe7d449"));
        assertThat(missing).noneMatch(fact -> fact.startsWith(FITS_ON_BUSY_GPUS));
    }

    @Test
    void busyGpusAreOfferedOnlyOnRequest() {
        assertThat(FITS_OUTPUT.get("--fits 8b").lines()).hasSize(1);
        assertThat(FITS_OUTPUT.get("--fits 8b --shared")).contains("shared with running processes");
        assertThat(FITS_OUTPUT.get("nodes fits 8b")).doesNotContain("H200");
        assertThat(FITS_OUTPUT.get("nodes fits-shared 8b")).contains("H200");
    }

    private static List<String> missing(Path release) throws IOException {
        return Files.readAllLines(release.resolve(FILE)).stream()
                .filter(fact -> !FACTS.contains(fact))
                .toList();
    }

    private static void record(GpuHost host, String situation, String lines) throws Exception {
        for (String line : lines.lines().toList()) {
            Result result = run(host, line);
            boolean isJson = line.endsWith("--json");
            if (result.exitCode() != UNKNOWN_COMMAND) {
                FACTS.addAll(CommandFacts.of(
                        situation + line, result.exitCode(), isJson ? result.output() : "", STABLE_FIELDS));
                if (!isJson && line.matches("jobs|(--)?(nodes|run).*")) {
                    rows(result.output()).forEach(row -> FACTS.add(situation + line + " prints " + row));
                }
            }
        }
    }

    /** The cells of a table without its summary. Durations vary. */
    private static Stream<String> rows(String output) {
        return output.lines()
                .takeWhile(row -> !row.isBlank())
                .map(row -> row.strip().replaceAll("\\b\\d+[sm]\\b", "TIME").replaceAll(" {2,}", " | "));
    }

    private static Result run(GpuHost host, String line) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(AssembledImage.FOLDER.resolve("bin/corelink").toString()));
        command.addAll(List.of(line.split(" ", -1)));
        // Releases that only had flags couldn't find the server by themselves.
        if (line.startsWith("--") && !line.startsWith("--run")) {
            command.addAll(List.of("--port", "8443", "--data", host.data().toString()));
        }
        Process process = new ProcessBuilder(host.in(command))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
