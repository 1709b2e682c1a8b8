package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.testing.ExpectedFailure.expectFailure;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service on a kernel as old as Ubuntu's, with cgroup v2. Each job is one of anna, started over SSH. */
@NeedsRoot
@NeedsBrowser
@Prerequisites("guest")
class GuestKernelIT {
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    /** Waits for a file with its last statement. */
    private static final String SCRIPT = """
        import os, time
        ending = __file__ + ".ending"
        while not os.path.exists(ending):
            time.sleep(0.5)
        exec(open(ending).read())
        """;

    private static GuestHost guest;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws Exception {
        guest = new GuestHost(directory, "gpu1");
        host = guest.host();
        guest.powerOn();
        // Jobs outlive their sessions, and a login needn't start a user manager.
        host.run("loginctl enable-linger anna root");
    }

    @AfterAll
    static void stop() throws IOException {
        guest.close();
    }

    @Test
    void serviceRunsOnLinux61WithOnlyCgroupV2() throws IOException {
        assertThat(host.run("uname -r")).startsWith("6.1.");
        assertThat(host.run("cat /proc/$(systemctl show --value -p MainPID corelink)/cgroup"))
                .isEqualTo("0::/system.slice/corelink.service");
    }

    @Test
    void userSignsInAndSeesTheirOwnJobOnAGpu() throws IOException {
        try (Browser browser = new Browser()) {
            start("corelink run --search gpu=3 --", "train.py", 3);
            browser.signIn(host, "anna");
            browser.awaitText("main", "H100", "anna", "train.py");
            browser.screenshot("guest-dashboard");
            browser.open(host, "/jobs");
            browser.awaitText("tbody tr.mine:first-child", "running", "anna", "train.py", "gpu1");
            browser.screenshot("guest-jobs");
            assertThat(host.runAs("anna", "corelink jobs")).containsPattern("running.*anna.*train\\.py");
            assertThat(end("train.py", 3, "pass").path("state").asText()).isEqualTo("finished");
        }
    }

    @Test
    void jobOverItsMemoryLimitHasFailed() throws IOException {
        start("systemd-run --user --scope -p MemoryMax=80M -p MemorySwapMax=0", "greedy.py", 0);
        JsonNode job = end("greedy.py", 0, "memory = b'x' * (1 << 28)");
        assertThat(job.path("state").asText()).isEqualTo("failed");
        assertThat(job.path("suspects").toString()).contains("OOM killer");
    }

    @Test
    void jobThatRaisesAnExceptionHasFailed() throws IOException {
        start("", "crash.py", 0);
        JsonNode job = end("crash.py", 0, "raise RuntimeError('CUDA out of memory')");
        expectFailure(
                "before Linux 6.15, a crashed job is finished",
                () -> assertThat(job.path("state").asText()).isEqualTo("failed"));
    }

    @Test
    void rebootKeepsTheNodeAndStopsItsJob() throws IOException {
        long before = unexpectedReboots();
        List<String> states = interrupt("rebooted.py", 1, guest::reboot);
        assertThat(unexpectedReboots()).isEqualTo(before);
        expectFailure(
                "a job that a reboot killed is finished",
                () -> assertThat(states).containsExactly("stopped"));
    }

    @Test
    void powerCutKeepsTheNodeAndFailsItsJob() throws IOException {
        long before = unexpectedReboots();
        List<String> states = interrupt("cut.py", 2, () -> {
            guest.cutPower();
            guest.powerOn();
        });
        await(() -> assertThat(unexpectedReboots()).isEqualTo(before + 1));
        expectFailure(
                "a job that a power cut killed is finished or missing",
                () -> assertThat(states).containsExactly("failed"));
    }

    private static long unexpectedReboots() throws IOException {
        return host.api("events").findValuesAsText("problem").stream()
                .filter("reboot"::equals)
                .count();
    }

    private interface Outage {
        void happen() throws IOException;
    }

    /** Checks that the node's ID, CA and a new reservation survive the outage. Returns the states of the job that it killed. */
    private static List<String> interrupt(String script, int gpu, Outage outage) throws IOException {
        String bootId = host.run(BOOT_ID);
        List<String> identity = identity();
        // Like a real driver, the stand-in must have no processes after a boot.
        host.run("cd /usr/lib/stand-in-nvml; cp machine idle");
        host.write("/etc/tmpfiles.d/gpus.conf", "L+ /usr/lib/stand-in-nvml/machine - - - - idle\n");
        host.run("sync");
        start("", script, 0);
        host.runAs("ben", "corelink reserve --node gpu1 --gpu " + gpu + " --for 1h");
        outage.happen();
        host.gpus().clear(0);
        assertThat(host.run(BOOT_ID)).isNotEqualTo(bootId);
        assertThat(identity()).isEqualTo(identity);
        await(() -> assertThat(host.rows("reserved", "gpu")).contains(Integer.toString(gpu)));
        await(() -> assertThat(jobs(script)).allMatch(job -> job.has("end")));
        return jobs(script).stream().map(job -> job.path("state").asText()).toList();
    }

    private static List<String> identity() throws IOException {
        return List.of(host.api("cluster").required("self").asText(), host.get("/ca.pem"));
    }

    /** Returns when CoreLink lists the job, and anna has logged out. */
    private static void start(String wrapper, String script, int gpu) throws IOException {
        host.write("/home/anna/" + script, SCRIPT);
        try (SshSession session = host.sshWithTerminal("anna")) {
            long pid = session.spawn("nohup " + wrapper + " python3 " + script);
            await(() -> assertThat(host.run("cat /proc/" + pid + "/comm")).isEqualTo("python3"));
            host.gpus().addProcess(gpu, pid);
            await(() -> assertThat(jobs(script)).singleElement().matches(job -> !job.has("end")));
        }
    }

    private static JsonNode end(String script, int gpu, String statement) throws IOException {
        host.write("/home/anna/" + script + ".ending", statement);
        await(() -> assertThat(host.run("ps -u anna -o args")).doesNotContain(script));
        host.gpus().clear(gpu);
        await(() -> assertThat(jobs(script)).singleElement().matches(job -> job.has("end")));
        return jobs(script).getFirst();
    }

    private static List<JsonNode> jobs(String script) throws IOException {
        return JobLog.jobsOf(host).stream()
                .filter(job -> job.path("program").asText().equals(script))
                .toList();
    }
}
