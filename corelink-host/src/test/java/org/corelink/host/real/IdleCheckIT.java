package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code corelink --may-restart --idle} with real sshd, logind, systemd-inhibit and Slurm. The network card and ethtool are stand-ins. */
@RealPrograms({"slurm"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IdleCheckIT {
    /** The counters of the kernel are those of the whole machine, which is busy with the tests. */
    private static final String FREEZE_COUNTERS = """
        mkdir -p /run/systemd/system/corelink.service.d
        for file in stat diskstats; do
            cat /proc/$file >/run/frozen-$file
            mount --bind /run/frozen-$file /proc/$file
            printf '[Service]\\nBindReadOnlyPaths=/run/frozen-%s:/proc/%s\\n' $file $file >/run/systemd/system/corelink.service.d/$file.conf
        done
        """;

    private static final String ADD_CARD = """
        mkdir -p /run/card/device
        for name in address flags ifindex iflink mtu operstate type uevent; do cat /sys/class/net/eth0/$name >/run/card/$name; done
        echo DRIVER=igb >/run/card/device/uevent
        mount --bind /run/card /sys/devices/virtual/net/eth0
        echo g >/run/wake-on
        printf '#!/bin/sh\\necho "Supports Wake-on: pg"; echo "Wake-on: $(cat /run/wake-on)"\\n' >/usr/local/sbin/ethtool
        chmod 755 /usr/local/sbin/ethtool
        """;

    /** A login screen, a cron job, a lingering user manager, and the locks of NetworkManager and of a login screen. */
    private static final String ADD_BACKGROUND = """
        printf '%s\\n' 'account required pam_permit.so' 'auth required pam_permit.so' 'session required pam_systemd.so' >/etc/pam.d/plain
        for class in greeter background; do
            systemd-run --quiet --uid=admin -p PAMName=plain --setenv=XDG_SESSION_CLASS=$class sleep infinity
        done
        loginctl enable-linger ben
        systemd-run --quiet systemd-inhibit --mode=delay --what=sleep:shutdown --who=NetworkManager sleep infinity
        systemd-run --quiet systemd-inhibit --what=handle-power-key:handle-lid-switch --who=gdm sleep infinity
        """;

    private static RealLan lan;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("ws4");
        // Debian 13 has no utmp, so sshd records no logout.
        host.run(FREEZE_COUNTERS + ADD_CARD + ADD_BACKGROUND + "rm -f /run/utmp");
        host.startCoreLink();
        host.run("echo \"$(tr -d : </run/card/address) 1\" >/var/lib/corelink/data/ws4/woken-hosts");
        // The server reads this file every few seconds.
        await(() -> assertThat(refusal("10m")).doesNotContain("Wake-on-LAN"));
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    private static String refusal(String idle) throws IOException {
        RealHost.Result result = host.tryAs("root", "corelink --may-restart --idle " + idle);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        return result.output();
    }

    private static void awaitPermission() {
        await(Duration.ofMinutes(4), () -> host.run("corelink --may-restart --idle 2s"));
    }

    /** When the server last saw this kind of use. */
    private static Instant lastSeen(String kind) throws IOException {
        for (var use : host.api("wake").at("/hostUse/last")) {
            if (use.get("kind").asText().equals(kind)) {
                return Instant.parse(use.get("time").asText());
            }
        }
        return Instant.MIN;
    }

    @Test
    @Order(1)
    void briefLoginIsRememberedButSystemSessionsAreNot() throws IOException {
        assertThat(host.run("cat /run/systemd/sessions/*[0-9]")).contains("CLASS=greeter", "CLASS=background");
        assertThat(refusal("10m"))
                .contains("watching sessions and load for less than 10")
                .doesNotContain("login", "lock", "Wake-on-LAN", "can't tell");
        host.run("ssh -F none -i /etc/ssh/test-key -o StrictHostKeyChecking=accept-new anna@localhost true");
        await(() -> assertThat(refusal("10m")).containsPattern("used in the last 10 min: [^;]*login session"));
    }

    @Test
    void sessionWithoutTerminalIsUseAndSoAreItsLeftoverProcesses() throws IOException {
        SshSession anna = host.sshWithoutTerminal("anna");
        String session = "anna's login session " + anna.id() + " (sshd)";
        long job = anna.spawn("nohup sleep 600");
        try {
            assertThat(refusal("2s")).contains("in use: " + session);
            anna.close();
            assertThat(refusal("2s")).contains("in use: processes left from " + session);
        } finally {
            host.run("kill " + job);
        }
    }

    @Test
    void sshIsFoundWithoutLogind() throws IOException {
        host.startService("plain-sshd", "/usr/sbin/sshd -D -p 2222 -o UsePAM=no");
        // A port forwarding has no shell.
        host.startService(
                "tunnel",
                "-p Restart=always ssh -F none -i /etc/ssh/test-key -o StrictHostKeyChecking=accept-new -N -p 2222"
                        + " ben@localhost");
        try {
            await(() -> assertThat(refusal("2s")).contains("in use: an SSH connection (ben)"));
        } finally {
            host.run("systemctl stop tunnel plain-sshd");
        }
    }

    @Test
    void terminalOutsideAnySessionIsUse() throws IOException {
        host.startService("terminal", "--uid=ben script --quiet --command 'sleep 600' /dev/null");
        try {
            await(() -> assertThat(refusal("2s")).contains("in use: ben's terminal session"));
        } finally {
            host.run("systemctl kill --signal=KILL terminal");
        }
    }

    @Test
    void flagFormReliesOnTheWakeTestIfTheSettingIsUnreadable() throws IOException {
        host.run("mount --bind /usr/bin/false /usr/local/sbin/ethtool");
        try {
            await(
                    Duration.ofMinutes(4),
                    () -> assertThat(host.run("corelink --may-restart --idle 2s"))
                            .contains("has been woken before", "may reboot now"));
            assertThat(host.tryAs("root", "corelink may-restart --idle 2s").output())
                    .contains("can't reboot now", "can't tell whether Wake-on-LAN");
        } finally {
            host.run("umount /usr/local/sbin/ethtool");
        }
    }

    @Test
    void lockAndDisabledWakeOnLanAreBothNamed() throws IOException {
        host.run("echo d >/run/wake-on");
        try {
            assertThat(host.tryAs("root", "systemd-inhibit --who=borg --why=backup corelink --may-restart --idle 2s")
                            .output())
                    .contains("can't reboot now", "lock held by borg (backup)", "Wake-on-LAN is off on eth0");
        } finally {
            host.run("echo g >/run/wake-on");
        }
    }

    /** After the others, whose use it must have forgotten. */
    @Test
    @Order(Order.DEFAULT + 1)
    void idleHostMayPowerOff() {
        awaitPermission();
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void slurmJobWithoutGpusIsUse() throws IOException {
        Slurm slurm = Slurm.start(host, false);
        try {
            String job = slurm.sbatch("anna", "--wrap 'sleep 600'");
            assertThat(refusal("2s")).contains("in use: Slurm job " + job);
            await(() -> assertThat(lastSeen("job")).isAfter(Instant.MIN));
            slurm.cancelAll();
            assertThat(refusal("10m")).contains("used in the last 10 min: Slurm job " + job);
            host.runAs("anna", "salloc --no-shell");
            assertThat(refusal("2s")).contains("in use: Slurm job " + (Long.parseLong(job) + 1));
            slurm.cancelAll();
            awaitPermission();
        } finally {
            host.run("systemctl stop slurmd slurmctld");
        }
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void loadIsUseAndIsRemembered() throws IOException {
        host.run("umount /proc/stat; rm /run/systemd/system/corelink.service.d/stat.conf; systemctl daemon-reload");
        host.restartCoreLink();
        host.startService("cpu", "sha1sum /dev/zero");
        try {
            await(() -> assertThat(refusal("2s")).contains("CPU load"));
            await(() -> assertThat(lastSeen("cpu")).isAfter(Instant.MIN));
        } finally {
            host.run("systemctl stop cpu");
        }
        assertThat(refusal("10m")).contains("used in the last 10 min: CPU load");
    }
}
