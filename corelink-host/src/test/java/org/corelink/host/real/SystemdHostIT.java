package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installed package as a root service, on a host where users are logged in. */
@RealPrograms("systemd")
class SystemdHostIT {
    /** A virtual interface has no device in sysfs, so a stand-in covers its directory. */
    private static final String ADD_NIC = """
        ip link add enp1s0 type veth peer name peer0
        nic=/sys/devices/virtual/net/enp1s0
        mount -t tmpfs -o mode=755 tmpfs $nic
        mkdir $nic/device
        echo DRIVER=ice >$nic/device/uevent
        echo 0x1003 >$nic/flags
        echo 25000 >$nic/speed
        """;

    private static RealLan lan;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        host.addDisk("/dev/nvme1n1", "/data", 2);
        host.addDisk("/dev/nvme2n1", "/home/scratch", 1);
        host.run(ADD_NIC);
        host.installPackage();
        host.restartCoreLink();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    /** Otherwise tests on these hosts would take the code paths for containers. */
    @Test
    void hostDoesNotLookLikeAContainer() throws IOException {
        assertThat(host.run("cat /proc/1/comm")).isEqualTo("systemd");
        assertThat(host.run("cat /proc/1/environ")).doesNotContain("container=");
        host.run("for file in /.dockerenv /run/.containerenv /run/systemd/container; do test ! -e $file; done");
    }

    @Test
    void hostCannotChangeTheMachine() throws IOException {
        assertThat(host.run("for path in /proc/sys/kernel /proc/sys/vm /sys; do findmnt -no VFS-OPTIONS -T $path; done")
                        .lines())
                .hasSize(3)
                .allMatch(options -> options.startsWith("ro"));
        assertThat(host.run("find /dev -type b -o -name 'rtc*' -o -name 'watchdog*'"))
                .isEmpty();
        assertThat(host.run("cat /lib/systemd/systemd-shutdown")).isEqualTo("#!/bin/sh");
        // The first is that of commands, the second that of services.
        for (String prefix : new String[] {"", "systemd-run --quiet --pipe "}) {
            assertThat(host.run(prefix + "setpriv --dump | grep bounding"))
                    .contains("sys_admin")
                    .doesNotContain("sys_time", "sys_module", "sys_boot", "sys_rawio");
        }
    }

    @Test
    void packageRunsAsRootWithItsClassCacheAndReadsTheGpus() throws IOException {
        String pid = host.run("systemctl show --value --property MainPID corelink");
        assertThat(host.run("ps -o user= -o args= -ww " + pid))
                .startsWith("root")
                .contains("/opt/corelink/", "AOTCache");
        await(() -> assertThat(host.rows("", "gpu")).containsExactly("0", "1", "2", "3"));
    }

    @Test
    void publishesTheHostDuringALoginWithATerminal() throws IOException {
        try (SshSession _ = host.sshWithTerminal("anna")) {
            assertHostIsPublished("linux-image-amd64");
        }
    }

    @Test
    void publishesTheHostDuringALoginWithoutATerminal() throws IOException {
        try (SshSession _ = host.sshWithoutTerminal("ben")) {
            assertHostIsPublished("libc6");
        }
    }

    /** The host is read once a minute, and at the start. The restart also drops what was read before the login. */
    private static void assertHostIsPublished(String updatedPackage) throws IOException {
        host.run("touch /run/reboot-required; echo " + updatedPackage + " >/run/reboot-required.pkgs");
        host.restartCoreLink();
        await(() -> assertThat(machine().path("restartPackages"))
                .map(JsonNode::asText)
                .containsExactly(updatedPackage));
        JsonNode machine = machine();
        assertThat(machine.path("ports"))
                .map(port -> port.path("name").asText() + " " + port.path("bitsPerSecond"))
                .containsExactly("enp1s0 25000000000");
        await(() -> assertThat(machine().path("disks"))
                .map(disk -> disk.path("mount").asText() + " " + disk.path("totalBytes"))
                .containsExactly("/data " + (2L << 30), "/home/scratch " + (1L << 30)));
    }

    /** The service's sandbox must not hide the processes of a login session. */
    @Test
    void processOfALoginSessionHasItsUser() throws IOException {
        try (SshSession session = host.sshWithTerminal("anna")) {
            host.gpus().addProcess(3, session.spawn("sleep 600"));
            await(() -> assertThat(host.rows("user=anna", "gpu")).containsExactly("3"));
            assertThat(host.rows("free", "gpu")).doesNotContain("3");
        } finally {
            host.gpus().clear(3);
        }
    }

    /** The mount appears after the service has started, and its file server is a FUSE process that stops responding. */
    @Test
    void hangingMountIsPublishedDuringALogin() throws IOException {
        host.run("mkdir /srv/export /srv/datasets");
        host.startService("file-server", "bindfs -f -o subtype=sshfs /srv/export /srv/datasets");
        await(() -> host.run("mountpoint /srv/datasets"));
        try (SshSession _ = host.sshWithTerminal("anna")) {
            host.run("systemctl kill --signal STOP file-server");
            await(
                    Duration.ofMinutes(4),
                    () -> assertThat(machine().path("hangingMounts").findValuesAsText("mount"))
                            .containsExactly("/srv/datasets"));
        } finally {
            host.run("systemctl kill --signal CONT file-server; systemctl stop file-server");
        }
    }

    private static JsonNode machine() throws IOException {
        return host.api("cluster").at("/nodes/0/machine");
    }
}
