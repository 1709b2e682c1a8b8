package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands and files in the manual's guides for users and admins, unchanged, on a fresh host with the service. */
@RealPrograms("smtp")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DailyGuidesIT {
    private static final String USER = "anna";
    private static final String ADMIN = "admin";
    private static final String DATA = "/var/lib/corelink/data/ws1/";

    private static RealLan lan;
    private static RealHost ws1;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1");
        ws1.write("/etc/sudoers.d/test", ADMIN + " ALL=(ALL) NOPASSWD: ALL\n");
        ws1.startCoreLink();
        await(() -> assertThat(ws1.rows("free", "gpu")).hasSize(StandInGpus.COUNT));
    }

    @AfterAll
    static void shutDown() throws IOException {
        lan.close();
    }

    /** The commands under a heading, without prompts and sample output. */
    private static List<String> commands(String page, String heading) throws IOException {
        return DocumentedCommands.under(page, "## " + heading).stream()
                .filter(line -> line.matches("(\\$ |sudo |corelink |\\./corelink ).*"))
                .map(line -> line.replaceFirst("^(\\$ |\\./)", ""))
                .toList();
    }

    private static String command(String page, String heading) throws IOException {
        return commands(page, heading).getFirst();
    }

    @Test
    void findReserveAndReleaseGpus() throws IOException {
        await(() -> assertThat(ws1.runAs(USER, command("gpus.md", "Find free GPUs")))
                .contains("ws1", "H100"));
        // In this time zone it's about noon. From 17:50, the reservation would be too short.
        String noon = "TZ=LAB" + (LocalTime.now(ZoneOffset.UTC).getHour() - 12) + " ";
        assertThat(ws1.runAs(USER, noon + command("gpus.md", "Reserve GPUs"))).contains("Reserved GPUs", "18:00");
        assertThat(ws1.tryAs("ben", "corelink run -n 3 --no-wait -- true").exitCode())
                .isEqualTo(7);
        assertThat(ws1.runAs(USER, "corelink release")).contains("Released");
        await(() -> assertThat(ws1.rows("free", "gpu")).hasSize(StandInGpus.COUNT));
    }

    @Test
    void watchGpusInATerminal() throws IOException {
        try (SshSession terminal = ws1.sshWithTerminal(USER)) {
            terminal.type("stty columns 120 rows 30; TERM=xterm " + command("gpus.md", "Watch GPUs in a terminal"));
            await(() -> assertThat(terminal.output()).contains("H100"));
            terminal.type("q");
            await(() -> assertThat(
                            ws1.tryAs(USER, "pgrep --uid $UID --full 'top$'").output())
                    .isEmpty());
        }
    }

    @Test
    void runAJobAndCheckOnIt() throws IOException {
        ws1.write(
                "/usr/local/bin/python",
                "#!/bin/sh\necho $CUDA_VISIBLE_DEVICES >gpus\nuntil [ -e done ]; do sleep 1; done\n");
        ws1.run("chmod 755 /usr/local/bin/python");
        ws1.spawn(USER, command("jobs.md", "Run a job"));
        try {
            await(() -> assertThat(ws1.runAs(USER, "cat gpus")).matches("\\d,\\d"));
            await(() -> assertThat(ws1.runAs(USER, "corelink jobs mine")).contains("running", USER, "train.py"));
        } finally {
            ws1.runAs(USER, "touch done");
        }
        await(() -> assertThat(ws1.rows("free", "gpu")).hasSize(StandInGpus.COUNT));
    }

    @Test
    void checkWhereAModelFits() throws IOException {
        await(() -> assertThat(ws1.runAs(USER, command("models.md", "Check where a model fits")))
                .contains("ws1"));
    }

    @Test
    void drainANode() throws IOException {
        List<String> drain = commands("maintenance.md", "Drain a node");
        ws1.runAs(ADMIN, drain.getFirst());
        await(() -> assertThat(ws1.rows("free", "gpu")).isEmpty());
        assertThat(ws1.tryAs(USER, "corelink run --no-wait -- true").exitCode()).isEqualTo(7);
        ws1.runAs(ADMIN, drain.getLast());
        await(() -> assertThat(ws1.rows("free", "gpu")).hasSize(StandInGpus.COUNT));
    }

    /** Last, because new jobs then wait for a reboot, which a test host can't do. */
    @Test
    @Order(Integer.MAX_VALUE)
    void rebootOnceTheGpusAreFree() throws IOException {
        String reboot = command("maintenance.md", "Reboot nodes one at a time");
        assertThat(ws1.runAs(ADMIN, "timeout 120 " + reboot.replace("sudo systemctl reboot", "echo rebooting")))
                .endsWith("rebooting");
    }

    @Test
    void labelNodesAndReturnACard() throws IOException {
        ws1.write(DATA + "labels", DocumentedCommands.from("maintenance.md", "rack=r3") + "\n");
        await(() -> assertThat(ws1.rows("label:rack=r3 team=vision", "node")).contains("ws1"));
        assertThat(ws1.runAs(ADMIN, command("maintenance.md", "Return a card")))
                .contains(ws1.gpus().uuid(0));
    }

    @Test
    void assignRolesAndRemoveAUser() throws IOException {
        String status = "curl -sk -o /dev/null -w '%{http_code}' --user " + USER + ":" + RealHost.PASSWORD
                + " https://localhost/api/v1/cluster";
        assertThat(ws1.runAs(USER, command("access.md", "Sign in without a password")))
                .contains("/login#");
        try {
            ws1.write(
                    DATA + "roles",
                    DocumentedCommands.from("access.md", "# /var/lib/corelink/data/<host>/roles") + "\n");
            ws1.run("gpasswd --delete ben users || true");
            await(() -> assertThat(ws1.tryAs("ben", "corelink login").exitCode())
                    .as("ben has no role")
                    .isNotZero());
            assertThat(ws1.run(status)).isEqualTo("200");

            ws1.runAs(ADMIN, command("access.md", "Remove a user"));
            assertThat(ws1.tryAs(USER, "corelink login").exitCode()).isNotZero();
            await(Duration.ofSeconds(90), () -> assertThat(ws1.run(status)).isEqualTo("401"));
        } finally {
            ws1.run("usermod --expiredate '' " + USER + "; rm " + DATA + "roles");
            ws1.restartCoreLink();
        }
    }

    @Test
    void notifyByEmailWithACustomRule() throws IOException {
        ws1.install("smtp");
        ws1.run("echo '127.0.0.1 smtp.lab.example' >>/etc/hosts");
        ws1.startService("smtp", "/usr/bin/python3 -u -m aiosmtpd --nosetuid --listen 127.0.0.1:587");
        String channels = DocumentedCommands.from("usage.md", "mail ");
        String rule = "rule hot-ws \"ws1\" temp>83";
        assertThat(BootedHost.SOURCES.resolve("src/site/markdown/alerts.md"))
                .content()
                .contains(rule);
        ws1.write(DATA + "alerts", channels + "\n" + rule + "\n");
        ws1.gpus().set("3.temperature", 84);
        try {
            await(
                    Duration.ofMinutes(3),
                    () -> assertThat(ws1.journal("smtp")).contains("To: ops@lab.example", "hot-ws"));
        } finally {
            ws1.gpus().set("3.temperature", 34);
        }
    }

    @Test
    void backUpAndRestoreOnANewMachine() throws IOException {
        List<String> commands = commands("upgrade.md", "Backup and restore");
        String fingerprint = "sudo corelink get-ca | grep -oE '([0-9A-F]{2}:){31}[0-9A-F]{2}'";
        ws1.runAs(ADMIN, String.join("\n", commands.subList(0, 2)));
        String backup = ws1.runAs(ADMIN, "base64 corelink-backup.tar.gz");

        RealHost spare = lan.boot("spare");
        spare.write("/etc/sudoers.d/test", ADMIN + " ALL=(ALL) NOPASSWD: ALL\n");
        spare.write("/root/backup", backup);
        spare.installCoreLink();
        spare.run("hostname ws1; echo '127.0.1.1 ws1' >>/etc/hosts");
        spare.run("base64 --decode backup >~admin/corelink-backup.tar.gz");
        spare.runAs(ADMIN, commands.getLast());
        assertThat(spare.runAs(ADMIN, fingerprint)).isEqualTo(ws1.runAs(ADMIN, fingerprint));
    }
}
