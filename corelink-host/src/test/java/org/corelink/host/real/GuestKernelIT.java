package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The service on a kernel as old as Ubuntu's, with cgroup v2. Each job is one of anna, started over SSH. */
@NeedsRoot
@NeedsBrowser
@Prerequisites("guest")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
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

    /** Users are only notified of a failure this long after they started the job. */
    private static final Duration UNWATCHED = Duration.ofMinutes(10);

    /** A job of {@code run} that follows another within this time joins its sweep, and gets no email of its own. */
    private static final Duration SWEEP_GAP = Duration.ofMinutes(2);

    /** Jobs without {@code run} share this GPU. */
    private static final int SHARED_GPU = 3;

    private static final String RUN = "corelink run --search 'gpu<3' --";

    private static Path mailbox;
    private static Process mailServer;
    private static GuestHost guest;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws Exception {
        guest = new GuestHost(directory, "gpu1");
        host = guest.host();
        mailbox = directory.resolve("mail");
        mailServer = new ProcessBuilder(
                        "/usr/bin/python3", "-u", "-m", "aiosmtpd", "--nosetuid", "--listen", "10.77.0.1:2525")
                .redirectErrorStream(true)
                .redirectOutput(mailbox.toFile())
                .start();
        guest.powerOn();
        // Jobs outlive their sessions, and a login needn't start a user manager.
        host.run("loginctl enable-linger anna root");
        host.run("cd /var/lib/corelink/data/gpu1; umask 077; echo 'user-mail {user}@lab.example smtp=10.77.0.1:2525'"
                + " >alerts");
        // Like a real driver, the stand-in must have no processes after a boot.
        host.run("cd /usr/lib/stand-in-nvml; cp machine idle");
        host.write("/etc/tmpfiles.d/gpus.conf", "L+ /usr/lib/stand-in-nvml/machine - - - - idle\n");
        host.run("sync");
    }

    @AfterAll
    static void stop() throws IOException {
        mailServer.destroy();
        guest.close();
    }

    @Test
    @Order(1)
    void serviceRunsOnLinux61WithOnlyCgroupV2AndWithoutNetAdmin() throws IOException {
        String process = "/proc/" + host.run("systemctl show --value -p MainPID corelink");

        assertThat(host.run("uname -r")).startsWith("6.1.");
        assertThat(host.run("cat " + process + "/cgroup")).isEqualTo("0::/system.slice/corelink.service");
        long netAdminAndSetpcap = 1 << 12 | 1 << 8;
        assertThat(host.run("cat " + process + "/task/*/status | grep ^Cap | cut -f2 | sort -u")
                        .lines())
                .isNotEmpty()
                .allMatch(mask -> (Long.parseLong(mask, 16) & netAdminAndSetpcap) == 0);
    }

    private enum Ending {
        SUCCESS("pass", "finished", "exit code 0", ""),
        EXCEPTION("raise RuntimeError('CUDA out of memory')", "failed", "exit code 1", "exited with code 1"),
        SEGFAULT("os.kill(os.getpid(), 11)", "failed", "SIGSEGV", "was killed by SIGSEGV"),
        CTRL_C("", "stopped", "SIGINT", ""),
        OOM_KILL("memory = b'x' * (1 << 28)", "failed", "out of memory", "killed by the OOM killer");

        final String statement;
        final String state;
        final String result;

        /** What the email says; empty if there must be none. */
        final String cause;

        Ending(String statement, String state, String result, String cause) {
            this.statement = statement;
            this.state = state;
            this.result = result;
            this.cause = cause;
        }
    }

    /** The jobs of {@code run} form a sweep, and two of them spend the ten minutes in the queue. */
    @Test
    @Order(2)
    void eachEndingHasItsResultAndNotification() throws Exception {
        try (SshSession background = host.sshWithTerminal("anna");
                SshSession plainTerminal = host.sshWithTerminal("anna");
                SshSession runTerminal = host.sshWithTerminal("anna")) {
            Map<String, Instant> submitted = new HashMap<>();
            for (Ending ending : Ending.values()) {
                String limit = ending == Ending.OOM_KILL
                        ? " systemd-run --user --scope -p MemoryMax=80M -p MemorySwapMax=0"
                        : "";
                for (boolean usesRun : List.of(false, true)) {
                    String script = script(ending, usesRun);
                    String command = (usesRun ? RUN : "") + limit + " python3 " + script;
                    host.write("/home/anna/" + script, SCRIPT);
                    if (ending == Ending.CTRL_C) {
                        (usesRun ? runTerminal : plainTerminal).type(command);
                    } else {
                        background.spawn(command);
                    }
                    awaitListed(script, usesRun);
                    submitted.put(script, Instant.now());
                }
            }
            userSeesTheJobs();

            for (Ending ending : Ending.values()) {
                for (boolean usesRun : List.of(false, true)) {
                    String script = script(ending, usesRun);
                    Thread.sleep(Duration.between(Instant.now(), submitted.get(script))
                            .plus(UNWATCHED)
                            .plusSeconds(5));
                    await(() -> assertThat(job(script).path("state").asText()).isEqualTo("running"));
                    if (ending == Ending.CTRL_C) {
                        (usesRun ? runTerminal : plainTerminal).type("\003");
                    } else {
                        host.write("/home/anna/" + script + ".ending", ending.statement);
                    }
                    boolean isInSummary = usesRun && ending != Ending.EXCEPTION;
                    expect(script, ending.state, ending.result, isInSummary ? "" : ending.cause);
                }
            }
        }
        host.gpus().clear(SHARED_GPU);
        await(
                Duration.ofMinutes(5),
                () -> assertThat(emails("5 jobs on gpu1 have ended"))
                        .singleElement()
                        .asString()
                        .contains("1 finished, 3 failed, 1 stopped", "segfault_run.py: SIGSEGV", "oom_kill_run.py: "));
        assertThat(Files.readString(mailbox).lines().filter(line -> line.startsWith("Subject:")))
                .as("three plain jobs, the sweep's first failure and its summary")
                .hasSize(5);
    }

    private static String script(Ending ending, boolean usesRun) {
        return ending.name().toLowerCase(Locale.ROOT) + (usesRun ? "_run.py" : "_plain.py");
    }

    private static void userSeesTheJobs() throws IOException {
        try (Browser browser = new Browser()) {
            browser.signIn(host, "anna");
            browser.open(host, "/jobs?sort=state");
            browser.awaitText("tbody", "running", "queued #2", "anna", "success_run.py", "gpu1/1");
            browser.screenshot("guest-jobs");
        }
    }

    @Test
    @Order(3)
    void rebootKeepsTheNodeAndStopsItsJobs() throws IOException {
        long before = unexpectedReboots();
        interrupt(
                "reboot",
                1,
                guest::reboot,
                "stopped",
                "the node was shut down or rebooted",
                "the node was shut down or rebooted");

        assertThat(unexpectedReboots()).isEqualTo(before);
    }

    @Test
    @Order(4)
    void powerCutKeepsTheNodeAndFailsItsJobs() throws IOException {
        Instant previous = Instant.parse(job("reboot_run.py").required("end").asText());
        await(
                SWEEP_GAP.multipliedBy(2),
                () -> assertThat(Instant.now()).isAfter(previous.plus(SWEEP_GAP).plusSeconds(10)));
        long before = unexpectedReboots();
        Outage cut = () -> {
            guest.cutPower();
            guest.powerOn();
        };
        interrupt("cut", 2, cut, "failed", "lost power", "lost power");

        await(() -> assertThat(unexpectedReboots()).isEqualTo(before + 1));
        assertThat(job(script(Ending.SEGFAULT, true)).path("detail").asText())
                .as("an earlier result")
                .contains("SIGSEGV");
    }

    @Test
    @Order(5)
    void detachedJobHasItsExitCodeAndLog() throws IOException {
        String id = host.runAs("ben", "corelink run -d -- sh -c 'echo no module; exit 3'");

        assertThat(host.tryAs("ben", "corelink wait " + id).exitCode()).isEqualTo(3);
        assertThat(host.runAs("ben", "corelink logs " + id)).contains("no module");
    }

    private static long unexpectedReboots() throws IOException {
        return host.api("events").findValuesAsText("problem").stream()
                .filter("reboot"::equals)
                .count();
    }

    private interface Outage {
        void happen() throws IOException;
    }

    /** The node's ID, its CA and a new reservation must survive the outage. */
    private static void interrupt(String name, int gpu, Outage outage, String state, String result, String cause)
            throws IOException {
        String bootId = host.run(BOOT_ID);
        List<String> identity = identity();
        try (SshSession session = host.sshWithTerminal("anna")) {
            for (boolean usesRun : List.of(false, true)) {
                String script = name + (usesRun ? "_run.py" : "_plain.py");
                host.write("/home/anna/" + script, SCRIPT);
                session.spawn("nohup " + (usesRun ? "corelink run --search gpu=0 --" : "") + " python3 " + script);
                awaitListed(script, usesRun);
            }
        }
        await(() -> assertThat(job(name + "_run.py").path("state").asText()).isEqualTo("running"));
        host.runAs("ben", "corelink reserve --node gpu1 --gpu " + gpu + " --for 2h");
        host.runAs(
                "ben",
                "corelink run -d --search gpu=0 --name " + name + "_queued -- sh -c '" + BOOT_ID + " >>" + name
                        + ".started'");

        outage.happen();

        host.gpus().clear(SHARED_GPU);
        assertThat(host.run(BOOT_ID)).isNotEqualTo(bootId);
        assertThat(identity()).isEqualTo(identity);
        await(() -> assertThat(host.rows("reserved", "gpu")).contains(Integer.toString(gpu)));
        expect(name + "_plain.py", state, result, cause);
        expect(name + "_run.py", state, result, cause);
        await(() -> assertThat(job(name + "_queued").path("state").asText()).isEqualTo("finished"));
        assertThat(host.runAs("ben", "cat " + name + ".started"))
                .as("the boots in which it has started")
                .isEqualTo(host.run(BOOT_ID));
    }

    private static List<String> identity() throws IOException {
        return List.of(host.api("cluster").required("self").asText(), host.get("/ca.pem"));
    }

    /** A job without {@code run} is only found on a GPU. */
    private static void awaitListed(String script, boolean usesRun) throws IOException {
        if (!usesRun) {
            String find = "pgrep -u anna -xf '[^ ]*python3 " + script + "'";
            await(() -> host.run(find));
            host.gpus().addProcess(SHARED_GPU, Long.parseLong(host.run(find)));
        }
        await(() -> assertThat(job(script).has("end")).isFalse());
    }

    /** Prints a row of the trial's table. {@code cause} is what the email says; empty if there must be none. */
    private static void expect(String script, String state, String result, String cause) throws IOException {
        await(() -> assertThat(job(script).has("end")).isTrue());
        JsonNode job = job(script);
        assertThat(job.path("state").asText()).as("%s", job).isEqualTo(state);
        assertThat(job.path("detail").asText()).as(script).contains(result);
        if (!cause.isEmpty()) {
            await(
                    Duration.ofMinutes(5),
                    () -> assertThat(emails(script))
                            .singleElement()
                            .asString()
                            .contains("To: anna@lab.example", cause));
        }
        System.out.println(String.join(
                " | ",
                script,
                job.path("shortId").asText(),
                state,
                job.path("detail").asText(),
                job.path("resultSource").asText(),
                emails(script).size() + " emails"));
    }

    private static List<String> emails(String script) throws IOException {
        // Long lines are folded, in one way in the body and in another in headers.
        String unfolded = Files.readString(mailbox).replace("=\n", "").replace("\n ", " ");
        return Stream.of(unfolded.split("MESSAGE FOLLOWS", -1))
                .filter(email -> email.contains("Your " + script))
                .toList();
    }

    private static JsonNode job(String script) throws IOException {
        JsonNode jobs = host.api("jobs?period=24h&q=name:" + script).get("jobs");
        assertThat(jobs).as("the jobs named %s", script).hasSize(1);
        return jobs.get(0);
    }
}
