package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runner that systemd starts, on a host whose logind kills processes and deletes shared memory at logout. */
@RealPrograms("needrestart")
class RunnerUnitIT {
    private static RealLan lan;
    private static RealHost host;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("ws1");
        host.write(
                "/etc/systemd/logind.conf.d/kill.conf",
                "[Login]\nKillUserProcesses=yes\nRemoveIPC=yes\nUserStopDelaySec=0\n");
        host.run("systemctl restart systemd-logind");
        host.startCoreLink();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @AfterEach
    void noRunnerStays() throws IOException {
        // After a failed test, the server can still be restarting.
        await(() -> {
            host.tryAs("root", "corelink kill --force --yes running or queued");
            assertThat(host.run("ps -eo comm | grep '^corelink-[rj]' || true")).isEmpty();
        });
    }

    private static String state(String name) throws IOException {
        return host.api("jobs?q=name:" + name)
                .path("jobs")
                .path(0)
                .path("state")
                .asText();
    }

    private static void awaitState(String name, String state) {
        await(() -> assertThat(state(name)).as(name).isEqualTo(state));
    }

    private static String runner() throws IOException {
        return host.run("systemctl show --value -p MainPID corelink-runner@$(id -u anna)");
    }

    @Test
    void jobsOutliveTheirPaneAndLoginAndKeepTheirSharedMemory() throws IOException {
        try (SshSession anna = host.sshWithTerminal("anna")) {
            anna.type("systemd-run --quiet --user --scope --unit pane sh -c 'corelink run -d -n 4 --name sharing sh -c"
                    + " \"touch /dev/shm/batch; cat /proc/self/cgroup >cgroup; sleep 1000\"; corelink run -d"
                    + " --name follower true; sleep 1000' &");
            awaitState("follower", "queued");
            anna.type("systemctl --user stop pane.scope; echo stopped$?");
            await(() -> assertThat(anna.output()).contains("stopped0").doesNotContain("corelink: "));
        }
        await(() -> assertThat(host.run("grep -lx USER=anna /run/systemd/sessions/*[0-9] | xargs grep -h ^CLASS"))
                .isEqualTo("CLASS=background"));

        assertThat(host.run("cat /home/anna/cgroup"))
                .contains("/user.slice/user-" + host.run("id -u anna") + ".slice/session-");
        assertThat(host.run("ls /dev/shm")).contains("batch");
        assertThat(host.runAs("anna", "corelink kill --yes sharing")).contains("Killed");
        awaitState("follower", "finished");
    }

    @Test
    void jobOfAServiceOutlivesItUnlessThatIsASandbox() throws IOException {
        String submit =
                "systemd-run --uid anna --unit %1$s -p WorkingDirectory=/home/anna -p %2$s sh -c 'corelink run -d -n"
                        + " %3$d --name %1$s sleep 1000 2>%1$s.log; touch %1$s.done; sleep 1000'";
        host.run(submit.formatted("hub", "Nice=0", 4));
        awaitState("hub", "running");
        host.run(submit.formatted("private", "PrivateTmp=yes", 1));
        host.run(submit.formatted("restricted", "NoNewPrivileges=yes", 1));
        await(() -> host.runAs("anna", "ls private.done restricted.done"));

        assertThat(host.runAs("anna", "cat hub.log")).isEmpty();
        for (String name : List.of("private", "restricted")) {
            assertThat(host.runAs("anna", "cat " + name + ".log"))
                    .contains(
                            "won't stay queued in a reboot. It was submitted from a sandbox",
                            "killed when " + name + ".service stops");
        }
        host.run("systemctl stop hub private restricted");
        await(() -> assertThat(host.api("jobs?q=lost").path("jobs").findValuesAsText("name"))
                .contains("private", "restricted"));
        assertThat(state("hub")).isEqualTo("running");
    }

    @Test
    void upgradeAndNeedrestartLeaveTheRunnerAlone() throws IOException {
        Needrestart needrestart = Needrestart.install(host);
        String first = host.runAs("anna", "corelink run -d -n 4 sh -c 'until [ -e stop ]; do sleep 0.2; done; exit 9'");
        String second = host.runAs("anna", "corelink run -d true");
        String runner = runner();

        host.installCoreLink();
        // As after an upgrade of Bash.
        host.run("cp -p /bin/bash /bin/bash.new; mv /bin/bash.new /bin/bash");
        needrestart.run();

        assertThat(runner()).isEqualTo(runner).isNotEqualTo("0");
        await(() -> assertThat(host.runAs("anna", "touch stop; corelink wait " + second))
                .endsWith("exit code 0"));
        assertThat(host.tryAs("anna", "corelink wait " + first).exitCode()).isEqualTo(9);
    }

    @Test
    void killedRunnerIsStartedAgainForItsQueuedJobs() throws IOException {
        String holder = host.runAs("ben", "corelink run -d -n 4 sleep 1000");
        String id = host.runAs("anna", "corelink run -d true");
        assertThat(host.run("corelink drain"))
                .contains("also if the node reboots: 1")
                .doesNotContain("would lose");
        host.run("kill -9 " + runner() + "; corelink kill " + holder + "; corelink undrain");

        assertThat(host.runAs("anna", "corelink wait " + id)).endsWith("exit code 0");
    }

    /** A runner without jobs gives up after a minute. */
    @Test
    void runnerWithARunningJobOutlastsALongOutage() throws IOException {
        host.runAs("anna", "corelink run -d sleep 1000");
        String runner = runner();
        host.run("systemctl stop corelink; sleep 65");
        host.restartCoreLink();

        assertThat(host.runAs("anna", "corelink wait $(corelink run -d true)"))
                .matches("ws1/[0-9]+ .true. finished: exit code 0");
        assertThat(runner()).isEqualTo(runner);
    }

    @Test
    void accountThatMayNotLogInGetsNoUnit() throws IOException {
        host.runAs("ben", "corelink run -d -n 4 sleep 1000");
        host.run("chage -E 1 admin");
        try {
            assertThat(host.runAs("admin", "corelink run -d true"))
                    .contains("won't stay queued in a reboot", "PAM denied access for admin");
            assertThat(host.journal("corelink-runner@" + host.run("id -u admin")))
                    .doesNotContain("CoreLink jobs");
        } finally {
            host.run("chage -E -1 admin");
        }
    }

    @Test
    void unitThatFailsIsReportedAndTheJobStillRuns() throws IOException {
        String holder = host.runAs("ben", "corelink run -d -n 4 sleep 1000");
        host.write("/etc/pam.d/corelink-runner", "account required pam_deny.so\n");
        try {
            assertThat(host.runAs("anna", "corelink run -d --name denied true"))
                    .contains("won't stay queued", "journalctl --unit corelink-runner@");
            host.run("corelink kill " + holder);
            awaitState("denied", "finished");
        } finally {
            host.run("rm /etc/pam.d/corelink-runner");
            host.restartCoreLink();
        }
    }

    @Test
    void jobKeepsAGroupThatTheRunnerLacks() throws IOException {
        assertThat(host.runAs("anna", "sg corelink-viewer -c 'corelink logs -f $(corelink run -d id -gn)' 2>/dev/null"))
                .isEqualTo("corelink-viewer");
    }

    @Test
    void withoutTheUnitALogoutIsReportedAndTheAdviceWorks() throws IOException {
        host.run("systemctl mask corelink-runner@$(id -u ben).service");
        try {
            try (SshSession ben = host.sshWithTerminal("ben")) {
                ben.type("corelink run -d --name doomed sleep 1000");
                await(() -> assertThat(ben.output()).contains("logind on ws1 will kill this job"));
                ben.type("loginctl enable-linger; systemd-run --user --scope corelink run -d --name kept sleep 1000");
                awaitState("kept", "running");
                assertThat(ben.output().split("corelink: Warning", -1)).hasSize(2);
            }
            awaitState("doomed", "stopped");
            assertThat(host.runAs("ben", "corelink kill --yes name:kept")).endsWith("(kept).");
        } finally {
            host.run("systemctl unmask corelink-runner@$(id -u ben).service; loginctl disable-linger ben");
            host.restartCoreLink();
        }
    }

    /** needrestart is set to restart without asking, as on Ubuntu 24.04. A colleague's service runs a program that was updated. */
    @Test
    void installingAPackageRestartsNobodysService() throws IOException {
        host.install("needrestart");
        host.write("/etc/needrestart/conf.d/ubuntu.conf", "$nrconf{restart} = 'a'; $nrconf{sendnotify} = 0;\n");
        for (String script : List.of("prerequisites.sh", "glibc.sh", "download.sh", "temurin.sh")) {
            host.write(
                    "/root/" + script,
                    Files.readString(BootedHost.SOURCES.resolve("corelink-host/src/main/sh/" + script)));
        }
        host.run("""
            mkdir -p tool/DEBIAN /srv/repo
            printf 'Package: tool\\nVersion: 1\\nArchitecture: all\\nMaintainer: anna\\nDescription: tool\\n' >tool/DEBIAN/control
            dpkg-deb --build tool /srv/repo/tool.deb
            cd /srv/repo
            printf '%s\\n' "$(dpkg-deb --field tool.deb)" 'Filename: ./tool.deb' "Size: $(stat -c %s tool.deb)" >Packages
            echo "SHA256: $(sha256sum <tool.deb | cut -c 1-64)" >>Packages
            rm -rf /etc/apt/sources.list.d/*
            echo 'deb [trusted=yes] file:/srv/repo ./' >/etc/apt/sources.list
            cp /bin/sleep /usr/bin/desk
            printf '[Service]\\nExecStart=/usr/bin/desk 1d\\nType=exec\\n' >/etc/systemd/system/desk.service
            systemctl start desk
            cp --remove-destination /bin/sleep /usr/bin/desk
            """);
        String pid = "systemctl show --value --property MainPID desk";
        String before = host.run(pid);

        host.run("source ./prerequisites.sh; install_packages Tool tool; dpkg --status tool");
        String documented =
                DocumentedCommands.under("install.md", "## Debian package").getFirst();
        host.run(documented.replaceFirst("\\S+$", "--yes --reinstall tool"));
        assertThat(host.run(pid)).isEqualTo(before);

        host.run("apt-get install --yes --reinstall tool; rm /etc/needrestart/conf.d/ubuntu.conf");
        assertThat(host.run(pid)).as("after a plain apt-get").isNotEqualTo(before);
        host.restartCoreLink();
    }
}
