package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants each cause of a waiting GPU in a real PyTorch job, and runs healthy jobs that resemble them. Prints what CoreLink says about
 * each. Needs two idle cores: other load on the machine is a real cause, too.
 */
@RealPrograms("pytorch")
class GpuWaitIT {
    private static final int WINDOW_SECONDS = 15;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final String PYTHON = "/mnt/pytorch/conda-forge/bin/python";
    private static final int DATA_SET_MIB = 128;

    private static RealLan lan;
    private static RealHost host;

    /** The host's own files are in memory, so the data set is among the programs, which it has at {@code /mnt}. */
    private static Path dataSet;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        dataSet = Files.createTempFile(ProgramCache.DIRECTORY, "data-set", ".bin");
        Files.write(dataSet, new byte[DATA_SET_MIB << 20], StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.setPosixFilePermissions(dataSet, PosixFilePermissions.fromString("rw-r--r--"));
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        GpuFeeder.start(host);
        host.write("/opt/jobs/prepare.py", RealHost.resource("waiting/prepare.py"));
        host.write(
                "/etc/systemd/system/corelink.service.d/window.conf",
                "[Service]\nEnvironment=JAVA_TOOL_OPTIONS=-Dcorelink.diagnosisSeconds=" + WINDOW_SECONDS + "\n");
        host.startCoreLink();
    }

    @AfterEach
    void stopJobs() throws IOException {
        host.run("systemctl stop 'job-*'");
    }

    @AfterAll
    static void stop() throws IOException {
        Files.delete(dataSet);
        lan.close();
    }

    @Test
    void tooFewLoaderWorkers() throws Exception {
        start("loaders.py", "", "--workers 1 --decode 0.16");
        JsonNode job = diagnosed("loaders.py", "data-loaders", "Its 1 data loader process is at");
        assertThat(job.at("/resources/processes").asInt()).isEqualTo(2);
        assertThat(job.at("/resources/cpuCores").asDouble()).isBetween(0.7, 1.4);
        double resident = 1_024.0
                * Long.parseLong(
                        host.run("ps -o rss= -p $(pgrep -d, -u anna -f loaders.py) | awk '{s += $1} END {print s}'"));
        assertThat(job.at("/resources/memoryBytes").asDouble())
                .as("the loader shares most of its pages with its parent")
                .isBetween(0.3 * resident, 0.8 * resident);
        assertThat(host.get("/metrics"))
                .containsPattern("corelink_job_cpu_cores\\{gpu=\"0\",.*program=\"loaders.py\",user=\"anna\"}");
        assertThat(host.runAs("anna", "corelink jobs --json")).contains("data-loaders");
        assertThat(host.runAs("anna", "corelink nodes --columns net,diskio")).contains("NET", "DISKIO");
        try (Browser browser = new Browser()) {
            browser.signIn(host, "anna");
            browser.open(host, "/nodes/" + job.at("/diagnosis/node").asText());
            browser.expand("System");
            assertThat(browser.texts("body").getFirst()).containsPattern("Disk I/O\\s+[0-9.]+ .B/s read");
            // A busy browser takes CPU time from the job, which hides the cause. So it rests until the cause is back.
            await(TIMEOUT, () -> {
                browser.open("about:blank");
                diagnosed("loaders.py", "data-loaders", "Its 1 data loader process is at");
                browser.open(host, "/" + job.path("page").asText().replaceFirst("^/", ""));
                assertThat(browser.texts("#diagnosis p").getFirst()).contains("Its 1 data loader process is at");
            });
            browser.screenshot("gpu-wait");
        }
    }

    @Test
    void busyMainThread() throws Exception {
        start("main_loop.py", "", "--workers 1 --loop 0.12");
        diagnosed("main_loop.py", "main-thread", "Its main thread is at");
    }

    @Test
    void taskset() throws Exception {
        start("pinned.py", "taskset -c 0", "--workers 3 --decode 0.16");
        diagnosed("pinned.py", "cpu-affinity", "It is restricted to 1 of");
    }

    @Test
    void cpuQuota() throws Exception {
        start("quota.py", "", "--workers 2 --decode 0.08");
        await(TIMEOUT, () -> assertThat(job("quota.py").has("resources")).isTrue());
        host.run("systemctl set-property --runtime job-quota.py CPUQuota=50%");
        diagnosed("quota.py", "cpu-quota", "is throttled at its CPU limit of 0.5 cores.");
    }

    @Test
    void greedyNeighbor() throws Exception {
        start("crowded.py", "", "--workers 2 --decode 0.04");
        await(TIMEOUT, () -> assertThat(job("crowded.py").has("resources")).isTrue());
        host.run("systemd-run --quiet --collect --unit=job-neighbor --uid=ben -p CPUWeight=$(($(nproc) < 25 ? 400 *"
                + " $(nproc) : 10000)) "
                + PYTHON + " /opt/jobs/prepare.py");
        diagnosed("crowded.py", "cpu-contention", "ben's prepare.py is using");
    }

    @Test
    void slowStorage() throws Exception {
        assumeBlockDevice();
        start("slow_disk.py", "-p 'IOReadBandwidthMax=/mnt 1500K'", "--workers 2 --read " + dataSetOnHost());
        JsonNode job = diagnosed("slow_disk.py", "storage", "It waits for storage");
        assertThat(job.at("/diagnosis/ioBytesPerSecond").asDouble()).isBetween(1e6, 2e6);
        assertThat(host.api("cluster")
                        .at("/nodes/0/system/diskReadBytesPerSecond")
                        .asDouble())
                .isGreaterThan(1e6);
    }

    @Test
    void memoryLimit() throws Exception {
        assumeBlockDevice();
        start("thrashing.py", "-p MemoryMax=512M -p MemorySwapMax=0", "--fill 480 --map " + dataSetOnHost());
        diagnosed("thrashing.py", "memory-limit", "It is at its memory limit of 512 MB");
    }

    @Test
    void jobsThatKeepTheirGpusBusyGetNoDiagnosis() throws Exception {
        start("well_fed.py", "", "--gpu 0 --workers 2 --decode 0.01");
        start("polling.py", "", "--gpu 1 --poll main");
        start("pinned_ok.py", "taskset -c 0", "--gpu 2 --workers 1 --decode 0.005");
        start("streaming.py", "", "--gpu 3 --workers 2 --read " + dataSetOnHost());
        assertThat(observe("well_fed.py", "polling.py", "pinned_ok.py", "streaming.py"))
                .isEmpty();
    }

    @Test
    void limitsPausesServersAndPollingThreadsAreNoCause() throws Exception {
        start("limited.py", "-p MemoryMax=512M -p CPUQuota=100%", "--gpu 0 --fill 480");
        start("checkpoints.py", "", "--gpu 1 --checkpoint 3");
        start("vllm", "", "--gpu 2 --loop 0.12");
        start("remote.py", "", "--gpu 3 --remote 0.15 --poll thread");
        assertThat(observe("limited.py", "checkpoints.py", "vllm", "remote.py"))
                .containsExactly(Map.entry("remote.py", "none"));
    }

    /** Starts the training as anna under this name. The prefix has options of {@code systemd-run}, or a command to run it with. */
    private static void start(String name, String prefix, String options) throws IOException {
        host.write("/opt/jobs/" + name, RealHost.resource("waiting/train.py"));
        host.run("systemd-run --quiet --collect --unit=job-%s --uid=anna %s %s /opt/jobs/%s %s"
                .formatted(name, prefix, PYTHON, name, options));
    }

    private static String dataSetOnHost() {
        return "/mnt/" + dataSet.getFileName();
    }

    private static void assumeBlockDevice() throws IOException {
        assumeTrue(
                host.tryAs("root", "test -e /sys/dev/block/$(stat -c %Hd:%Ld /mnt)")
                                .exitCode()
                        == 0,
                "the programs are on a block device");
    }

    /** Waits for the job's first diagnosis with a cause, which must be the expected one. */
    private static JsonNode diagnosed(String name, String cause, String text) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        JsonNode job = job(name);
        while (job.at("/diagnosis/cause").asText("none").equals("none") && System.nanoTime() < deadline) {
            Thread.sleep(POLL_INTERVAL);
            job = job(name);
        }
        print(name, job);
        assertThat(job.at("/diagnosis/cause").asText())
                .as("%s%n%s", job, host.journal("job-" + name))
                .isEqualTo(cause);
        assertThat(job.at("/diagnosis/text").asText())
                .startsWith("anna's " + name + " uses GPU 0 at ")
                .contains(text);
        return job;
    }

    /** Watches jobs for well over a window after they are all measured. Returns the causes of those with a diagnosis at any time. */
    private static Map<String, String> observe(String... names) throws Exception {
        for (String name : names) {
            await(TIMEOUT, () -> assertThat(job(name).has("resources")).as(name).isTrue());
        }
        Map<String, String> causes = new HashMap<>();
        long end = System.nanoTime() + Duration.ofSeconds(WINDOW_SECONDS + 10).toNanos();
        while (System.nanoTime() < end) {
            Thread.sleep(POLL_INTERVAL);
            for (JsonNode job : host.api("jobs").path("jobs")) {
                String name = job.path("name").asText();
                if (job.has("diagnosis") && List.of(names).contains(name)) {
                    causes.merge(
                            name, job.at("/diagnosis/cause").asText(), (old, now) -> old.equals("none") ? now : old);
                }
            }
        }
        for (String name : names) {
            JsonNode job = job(name);
            print(name, job);
            assertThat(job.at("/resources/cpuCores").isNumber())
                    .as("%s still runs", name)
                    .isTrue();
        }
        return causes;
    }

    private static JsonNode job(String name) throws IOException {
        for (JsonNode job : host.api("jobs").path("jobs")) {
            if (job.path("name").asText().equals(name)) {
                return job;
            }
        }
        return MissingNode.getInstance();
    }

    private static void print(String name, JsonNode job) {
        System.out.printf(
                "| %s | %s%% | %s | %s |%n",
                name,
                job.path("utilizationPercent").asText(),
                job.path("resources"),
                job.at("/diagnosis/text").asText("no diagnosis"));
    }
}
