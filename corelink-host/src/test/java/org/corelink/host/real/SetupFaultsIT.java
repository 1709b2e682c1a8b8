package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.PASSWORD;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.host.real.SetupLab.SETUP;
import static org.corelink.host.real.SetupLab.after;
import static org.corelink.host.real.SetupLab.expect;
import static org.corelink.host.real.SetupLab.type;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.real.RealHost.Result;
import org.corelink.shared.text.ShellWord;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Setup is interrupted at each step, and meets what is in its way in a lab. */
@RealPrograms("systemd")
@Prerequisites({"bullseye", "forky"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SetupFaultsIT {
    private static SetupLab lab;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lab = new SetupLab(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        lab.close();
    }

    @Test
    @Order(1)
    void adviceOnABusyPortWorks() throws IOException {
        lab.ws2.startService("web", "python3 -m http.server 443");
        await(() -> lab.ws2.run(": </dev/tcp/127.0.0.1/443"));
        lab.ws2.write("/etc/corelink.conf", "# without a line feed");
        expect(0, type(lab.ws1, after("choose another port:", expect(3, type(lab.ws1, SETUP + "ws1 ws2 ws3")))));
    }

    @Test
    @Order(1)
    void adviceOnAFullDiskAndARunningServerWorks() throws IOException {
        lab.ws3.run("mount -t tmpfs -o size=1m small /var/cache");
        lab.ws3.startService("server", "python3 -m http.server 27104");
        await(() -> lab.ws3.run(": </dev/tcp/127.0.0.1/27104"));

        String refusal = expect(3, type(lab.ws1, SETUP + "ws3"));

        assertThat(expect(0, type(lab.ws1, after("To see what it has, run:", refusal))))
                .contains("small");
        assertThat(expect(0, type(lab.ws1, after("To find its process, run:", refusal))))
                .contains("python3");
        lab.ws3.run("umount /var/cache; systemctl stop server");
    }

    @Test
    @Order(2)
    void sameCommandContinuesAfterEachInterruption() throws IOException {
        String command = SETUP + "--new-cluster ws1 ws2 ws3";
        for (String step : List.of(
                "ws2  Checking",
                "Continue?",
                "Copying",
                "Installing",
                "Starting",
                "Turning on",
                "Inviting",
                "Joining",
                "Turning off")) {
            assertThat(expect(130, type(lab.ws1, command, step, PASSWORD))).contains(step);
        }
        expect(0, type(lab.ws1, command));
        lab.assertOneEncryptedCluster();
    }

    @Test
    @Order(3)
    void newNodeJoinsInsteadOfStartingASecondCluster() throws IOException {
        String ca = lab.ws1.run("sha256sum /var/lib/corelink/ca/ca.key");
        String installed =
                lab.ws3.run("dpkg --purge corelink; rm -r /var/lib/corelink; dpkg --install /var/cache/corelink.deb");
        String refusal = expect(3, type(lab.ws3, after("after it, run:", installed)));
        expect(0, type(lab.ws3, after("name its node too:", refusal)));
        await(() -> lab.assertOneEncryptedCluster());
        assertThat(lab.ws1.run("sha256sum /var/lib/corelink/ca/ca.key")).isEqualTo(ca);
    }

    @Test
    @Order(4)
    void damageIsRepairedAfterAnotherInstallationAndALostConnection() throws IOException {
        lab.ws2.run("rm /opt/corelink/lib/run");
        lab.ws2.startService(
                "update",
                "python3 -c 'import fcntl, time; f = open(\"/var/lib/dpkg/lock-frontend\", \"w\"); fcntl.lockf(f,"
                        + " fcntl.LOCK_EX); time.sleep(600)'");
        String command = "corelink setup --yes root@ws2";
        String lost = expect(
                1,
                lab.ws1.tryAs(
                        "admin",
                        command
                                + " &>out & until grep -qs 'Waiting up' out; do kill -0 $!; sleep 0.2; done; pkill -P"
                                + " $! ssh; trap 'cat out' EXIT; wait $!"));
        assertThat(lost).contains("The connection was lost", "run the same command again");
        lab.ws2.run("systemctl stop update");
        assertThat(lab.ws1.runAs("admin", command))
                .contains("repair the installation", ":8443")
                .doesNotContain("/login#");
        lab.ws2.runAs("anna", "corelink run true");
    }

    @Test
    @Order(5)
    void joinLineWorksAsPastedAndNothingAdvisesASecondCluster() throws IOException {
        lab.ws3.run("systemctl stop corelink; rm -r /var/lib/corelink; systemctl start corelink");
        await(() -> assertThat(lab.ws3.runAs("admin", "corelink status"))
                .contains("Encryption is already on", "run sudo corelink invite")
                .doesNotContain("To encrypt"));
        assertThat(type(lab.ws3, "sudo corelink encrypt", "Create a second cluster?", PASSWORD)
                        .exitCode())
                .isNotZero();
        assertThat(type(lab.ws1, "sudo corelink invite", "Waiting", PASSWORD).output())
                .contains("| sudo corelink --join");
        lab.ws1.startService("invitation", "sh -c 'corelink invite >/root/invitation'");
        await(() -> lab.ws1.run("grep Waiting invitation"));
        expect(0, type(lab.ws3, after("Run this on the new node:", lab.ws1.run("cat invitation"))));
        await(() -> lab.assertOneEncryptedCluster());
    }

    @Test
    @Order(5)
    void aBusyInvitePortIsWaitedForAndThenExplained() throws IOException {
        String command = "corelink setup ws1 ws3";
        lab.ws3.run("systemctl stop corelink; rm -r /var/lib/corelink");
        lab.ws1.run("mount --bind /bin/false /usr/bin/systemd-run");
        Result otherFailure = type(lab.ws1, command);
        lab.ws1.run("umount /usr/bin/systemd-run");
        assertThat(expect(1, otherFailure)).contains("Can't invite").doesNotContain("in use");

        // Connections of earlier joins may still have the default port.
        lab.ws1.run("echo 'invite-port = 47110' >>/etc/corelink.conf");
        lab.ws1.write("/root/connect.py", """
            import signal, socket
            with socket.create_server(("127.0.0.1", 0)) as server:
                with socket.create_connection(server.getsockname(), source_address=("127.0.0.1", 47110)) as client:
                    peer = server.accept()
                    signal.signal(signal.SIGTERM, lambda *_: client.close())
                    signal.pause()
            """);
        lab.ws1.startService("outgoing", "python3 /root/connect.py");
        await(() -> lab.ws1.run("ss -tn sport 47110 | grep ESTAB"));
        String failure = expect(1, type(lab.ws1, command));
        assertThat(failure).contains("Waiting up to two minutes for TCP port 47110", "set another invite-port");
        assertThat(expect(0, type(lab.ws1, after("To find the program, run:", failure))))
                .contains("python3");

        lab.ws1.run("systemctl stop outgoing");
        await(() -> lab.ws1.run("ss -tan sport 47110 | grep TIME-WAIT"));
        expect(0, type(lab.ws1, command));
        lab.ws1.run("sed -i /^invite-port/d /etc/corelink.conf");
        await(() -> lab.assertOneEncryptedCluster());
    }

    @Test
    @Order(6)
    void requirettyIsNamed() throws IOException {
        lab.ws2.write("/etc/sudoers.d/tty", "Defaults requiretty\n");
        assertThat(expect(3, type(lab.ws1, "corelink setup ws2")))
                .contains("Defaults:USER !requiretty", "/etc/sudoers.d/zz-corelink");
        lab.ws2.write("/etc/sudoers.d/zz-corelink", "Defaults:admin !requiretty\n");
        expect(0, type(lab.ws1, "corelink setup ws2"));
    }

    @Test
    @Order(7)
    void anotherNodesDirectoryInASharedHomeDoesNotHideTheService() throws IOException {
        lab.ws1.runAs("admin", "corelink regen-cert --data ~/.corelink");
        String backup = "sudo corelink backup /tmp/backup && sudo tar -tf /tmp/backup";
        assertThat(expect(0, type(lab.ws2, backup + " && corelink login")))
                .contains("nodes/ws2/gossip-keys")
                .doesNotContain("corelink: ");
        assertThat(expect(0, type(lab.ws1, backup))).contains("not of the service");
    }

    @Test
    @Order(8)
    void adviceOnAHeldPackageAndAMaskedServiceWorks() throws IOException {
        lab.ws2.run("rm /opt/corelink/lib/run; apt-mark hold corelink; systemctl mask --now corelink");

        String refusal = expect(3, type(lab.ws1, "corelink setup ws2"));
        expect(0, type(lab.ws1, after("To allow the change, run:", refusal), "", PASSWORD, PASSWORD));
        expect(0, type(lab.ws1, after("To allow it, run:", refusal), "", PASSWORD, PASSWORD));

        assertThat(expect(0, type(lab.ws1, "corelink setup ws2"))).contains("repair the installation");
    }

    @Test
    @Order(9)
    void adviceOnUidsWorks() throws IOException {
        lab.ws2.run("sed -i s/^ben:x:2002/ben:x:2012/ /etc/passwd");
        String command = "corelink setup --dry-run ws1 ws2";

        expect(0, type(lab.ws1, after("While ben is logged out, run:", expect(0, type(lab.ws1, command)))));

        assertThat(expect(0, type(lab.ws1, command))).doesNotContain("UIDs");
        lab.ws2.runAs("ben", "touch file");
    }

    /** The hosts share one clock. So a library shifts it, until the real timedatectl starts a time service that removes the library. */
    @Test
    @Order(10)
    void adviceOnAWrongClockWorks() throws IOException {
        lab.ws3.run("systemctl stop corelink; rm -r /var/lib/corelink");
        lab.ws2.write("/root/shift.c", """
            #include <time.h>
            time_t time(time_t *result) {
                struct timespec now;
                clock_gettime(CLOCK_REALTIME, &now);
                now.tv_sec += 600;
                if (result) *result = now.tv_sec;
                return now.tv_sec;
            }
            """);
        lab.ws2.write("/etc/systemd/system/clock.service", """
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=rm /etc/ld.so.preload
            [Install]
            WantedBy=basic.target
            """);
        lab.ws2.write("/etc/systemd/ntp-units.d/10-clock.list", "clock.service\n");
        lab.ws2.run(
                "gcc -shared -fPIC -o /usr/lib/shift.so shift.c; echo /usr/lib/shift.so >/etc/ld.so.preload; systemctl"
                        + " daemon-reload");
        String command = "corelink setup --dry-run ws1 ws2 ws3";

        String refusal = expect(3, type(lab.ws1, command));
        assertThat(refusal).contains("ws2: Its clock differs");
        expect(0, type(lab.ws1, after("To set it, run:", refusal)));

        await(() -> lab.ws2.run("test ! -e /etc/ld.so.preload"));
        expect(0, type(lab.ws1, command));
    }

    @Test
    @Order(11)
    void adviceOnTwoClustersWorks() throws IOException {
        expect(0, type(lab.ws3, "corelink setup --new-cluster"));
        String command = "corelink setup ws1 ws2 ws3";

        String invite = after("get one, run:", expect(3, type(lab.ws1, command)));
        lab.ws1.runAs(
                "admin",
                "setsid -f python3 /srv/terminal.py " + ShellWord.of(invite) + " '' " + PASSWORD + " >invitation 2>&1");
        await(() -> lab.ws1.runAs("admin", "grep Waiting invitation"));
        expect(
                0,
                type(
                        lab.ws3,
                        after("Run this on the new node:", lab.ws1.runAs("admin", "cat invitation")) + " --merge"));

        expect(0, type(lab.ws1, command));
        lab.assertOneEncryptedCluster();
    }

    @Test
    @Order(12)
    void printedPeersConnectANodeWithoutMulticast() throws IOException {
        lab.ws1.run("iptables -A INPUT -d 224.0.0.0/4 -j DROP; iptables -A OUTPUT -d 224.0.0.0/4 -j DROP");
        lab.ws3.run("systemctl stop corelink");
        for (RealHost host : List.of(lab.ws1, lab.ws2)) {
            host.run("systemctl stop corelink; rm -r /var/lib/corelink");
        }
        String command = "corelink setup --new-cluster ws1 ws2";
        String output = expect(1, type(lab.ws1, command));
        assertThat(output).contains("ws1: It gets no encrypted traffic from ws2", "UDP ports 47100 and 47101");
        for (String line : output.lines().filter(each -> each.contains("peer=")).toList()) {
            expect(0, type(lab.ws1, line));
        }
        assertThat(expect(0, type(lab.ws1, command))).contains("2 nodes are online and encrypted");
    }
}
