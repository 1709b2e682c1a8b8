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
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A lab's bad days, with firewalls and without a shared directory. The admin works on ws2, and the CA node ws1 is destroyed twice. */
@RealPrograms({"firewalls", "smtp"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public class SetupRepairIT {
    private static final String ALL = "corelink setup ws1 ws2 ws3";
    private static final String DATA = "cd /var/lib/corelink/data/*; ";
    private static final int JOBS = StandInGpus.COUNT + 2;

    private static RealLan lan;
    private static RealHost ws1;
    private static RealHost ws2;
    private static RealHost ws3;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = withUfw(lan.boot("ws1"));
        ws2 = withUfw(lan.boot("ws2"));
        ws3 = withUfw(lan.boot("ws3"));
        SetupLab.unpackApplication(ws2);
        ws2.runAs("admin", "mkdir .ssh; echo 'StrictHostKeyChecking accept-new' >.ssh/config");
        Lab.addNames(hosts());
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    private static RealHost withUfw(RealHost host) throws IOException {
        SetupLab.prepare(host);
        SetupLab.installUfw(host);
        host.run("ufw allow OpenSSH; ufw --force enable");
        return host;
    }

    private static List<RealHost> hosts() {
        return List.of(ws1, ws2, ws3);
    }

    private static void pasteFirewallAdvice(String output, int commands) throws IOException {
        List<String> lines = output.lines()
                .filter(line -> line.startsWith("  ") && line.contains("47100"))
                .distinct()
                .toList();
        assertThat(lines).hasSize(commands);
        for (String line : lines) {
            expect(0, type(ws2, line, "", PASSWORD, PASSWORD));
        }
    }

    private static void interruptAtEach(String command, String... steps) throws IOException {
        for (String step : steps) {
            assertThat(expect(130, type(ws2, command, step, PASSWORD))).contains(step);
        }
    }

    private static void assertWorkingLab() throws IOException {
        for (RealHost host : hosts()) {
            await(() -> assertThat(host.run("corelink status --json"))
                    .contains("\"encryption\":\"on\"", "\"onlineNodeCount\":3"));
            assertThat(host.runAs("ben", "corelink role ben")).contains("ben has the admin role");
            assertThat(host.run(DATA + "cat alerts spare-password; stat -c %a spare-password"))
                    .contains("ops@lab", "s3cret\n600");
        }
        await(() -> ws3.run("corelink regen-cert"));
        ws3.run("curl -skf --max-time 20 https://ws1/readyz");
    }

    @Test
    @Order(1)
    void firewallsAreNamedBeforeAnyChangeAndOnePasteOpensThem() throws IOException {
        ws1.run("ufw allow 443/tcp; ufw allow 47100:47101/udp");
        ws3.run("ufw allow 2525/tcp; ufw limit 443/tcp; ufw limit OpenSSH");

        String refusal = expect(3, type(ws2, SETUP + "ws1 ws2 ws3"));

        assertThat(refusal)
                .contains("ws1: ufw is blocking TCP 47102 (joining), TCP 47103 (renewals).", "Nothing was changed")
                .doesNotContain("peer=");
        for (RealHost host : hosts()) {
            host.run("test ! -e /opt/corelink");
        }
        pasteFirewallAdvice(refusal, 3);
        for (RealHost host : hosts()) {
            // What a reboot does to the rules.
            host.run("nft flush ruleset; /lib/ufw/ufw-init start; ufw status | grep -x 'Status: active'");
        }
        assertThat(expect(0, type(ws2, SETUP + "ws1 ws2 ws3")))
                .contains("/login#")
                .doesNotContain("blocking");
        ws3.run("ufw allow OpenSSH");
        ws1.run("ufw --force reset; ufw logging off; ufw allow OpenSSH; ufw --force enable");
        ws1.run(after("for the LAN, run:", ws1.tryAs("root", "corelink check").output()));
        assertThat(ws1.tryAs("root", "corelink check").output()).contains("ufw allows CoreLink");
    }

    @Test
    @Order(2)
    void anotherSetupSpreadsTheAlertSettings() throws IOException {
        ws3.install("smtp");
        ws3.startService(
                "smtp", "sh -c 'exec /usr/bin/python3 -u -m aiosmtpd --nosetuid --listen 0.0.0.0:2525 >/root/mail'");
        ws1.run(DATA
                + "umask 077; echo s3cret >spare-password; printf 'mail ops@lab.example smtp=ws3:2525\\n"
                + "wait down 20s\\n"
                + "' >alerts");
        for (RealHost host : hosts()) {
            host.run("corelink role ben admin");
        }

        assertThat(expect(0, type(ws2, ALL)))
                .contains("copy ws1's alert settings")
                .doesNotContain("s3cret", "czNjcmV0");

        assertWorkingLab();
        assertThat(expect(3, type(ws2, ALL + " --new-ca"))).contains("Leave out --new-ca");
        assertThat(expect(3, type(ws2, "corelink setup --new-ca ws2 ws3"))).contains("ws1 is still online");
    }

    @Test
    @Order(3)
    void aBackupFromBeforeARenewalAndARotationBringsTheLabBack() throws IOException {
        for (RealHost host : List.of(ws2, ws3)) {
            host.runAs(
                    "anna",
                    "corelink wait $(corelink run -d --name before true); for i in $(seq " + JOBS
                            + "); do corelink run -d sh -c 'echo $CORELINK_JOB_ID >>starts; until [ -e go ]; do sleep"
                            + " 2; done' >>ids; done");
        }
        byte[] backup = Base64.getMimeDecoder().decode(ws1.run("corelink backup backup >/dev/null; base64 backup"));
        ws3.run("corelink regen-cert");
        ws1.run("corelink rotate-keys");
        lan.destroy(ws1);

        await(Duration.ofMinutes(4), () -> assertThat(ws3.run("cat mail")).contains("ws1: Offline"));
        assertThat(ws3.tryAs("root", "corelink regen-cert").output())
                .contains("setup --new-ca")
                .doesNotContain("corelink serve");
        assertThat(ws3.tryAs("root", "corelink invite").output()).contains("setup --new-ca");
        ws1 = withUfw(lan.bootAgain("ws1", 7));
        Lab.addNames(hosts());
        assertThat(ws3.run("grep -c '^Subject:.*ws1: Offline' mail")).isEqualTo("1");
        String subnet = ws1.address().replaceFirst("[0-9]+$", "0/24");
        ws1.run(String.join("; ", DocumentedCommands.under("network.md", "## Ports"))
                .replace("192.168.1.0/24", subnet));
        ws1.write("/root/corelink-backup.tar.gz", backup);
        ws1.installCoreLink();
        String setup = after(
                "run this without sudo:", ws1.run("corelink restore corelink-backup.tar.gz --data /var/lib/corelink"));
        ws2.runAs("admin", "ssh-keygen -R ws1");

        assertThat(expect(0, type(ws2, setup + " --dry-run")))
                .containsSubsequence("ws2", "its keys differ", "ws3", "no record of its certificate")
                .doesNotContain("evicted");
        interruptAtEach(setup, "Continue?", "Starting", "Inviting", "Joining");
        expect(0, type(ws2, setup));
        assertWorkingLab();
    }

    @Test
    @Order(4)
    void aNewCaBringsTheLabBackWithoutABackup() throws IOException {
        String lastId = ws1.runAs("anna", "corelink run -d --name lost sleep 600");
        await(() ->
                assertThat(ws2.run("corelink jobs -q name=lost 2>/dev/null")).isEqualTo(lastId));
        ws2.runAs("anna", "(corelink wait " + lastId + " || echo \"exit $?\") </dev/null &>waited &");
        String oldCa = ws2.run("sha256sum </var/lib/corelink/nodes/ws2/current/ca.crt");
        lan.destroy(ws1);
        ws1 = lan.bootAgain("ws1", 7);
        SetupLab.prepare(ws1);
        ws1.install("firewalls");
        ws1.write("/etc/nftables.conf", """
            flush ruleset
            table inet filter { chain input {
                type filter hook input priority filter; policy drop
                iif lo accept; ct state established,related accept; tcp dport ssh ct state new limit rate 10/second accept
            }; }\
            """);
        ws1.run("systemctl restart nftables");
        Lab.addNames(hosts());
        ws2.runAs("admin", "ssh-keygen -R ws1");

        assertThat(expect(3, type(ws2, "corelink setup ws1"))).contains("already has an encrypted cluster");
        String setup = after("Without one, replace it:", expect(3, type(ws2, ALL)));
        pasteFirewallAdvice(expect(3, type(ws2, setup)), 1);
        ws1.run("nft flush ruleset; systemctl restart nftables; nft list ruleset | grep 'policy drop'");
        interruptAtEach(
                setup, "Installing", "Starting", "file roles", "Turning on", "Inviting", "Joining", "Turning off");

        String steps = after("For the steps, run:", expect(0, type(ws2, setup)));
        assertThat(expect(0, type(ws2, steps, "", PASSWORD, PASSWORD))).contains("ca.crt");
        assertWorkingLab();
        assertThat(ws2.run("sha256sum </var/lib/corelink/nodes/ws2/current/ca.crt; ls /var/lib/corelink"))
                .doesNotContain(oldCa)
                .containsOnlyOnce("former-cluster-");
        assertThat(number(ws1.runAs("anna", "corelink run -d true"))).isGreaterThan(number(lastId));
        assertThat(ws2.run("corelink jobs --all")).contains("lost");
        assertThat(ws2.run("corelink jobs name=lost")).contains("unknown");
        await(() -> assertThat(ws2.runAs("anna", "cat waited")).contains("ws1 was reinstalled", "exit 125"));
        assertThat(expect(2, ws2.tryAs("anna", "corelink wait name=lost"))).contains("No queued or running job");
        assertThat(expect(1, ws2.tryAs("anna", "corelink rerun --yes name=lost")))
                .contains("1 on a node that was reinstalled");
        for (RealHost host : List.of(ws2, ws3)) {
            assertThat(host.runAs("anna", "touch go; corelink wait $(cat ids)").lines())
                    .hasSize(JOBS);
            assertThat(host.runAs("anna", "cat starts").lines()).hasSize(JOBS).doesNotHaveDuplicates();
            assertThat(host.runAs("anna", "corelink jobs 1")).contains("before");
        }
    }

    private static long number(String jobId) {
        return Long.parseLong(jobId.substring(jobId.indexOf('/') + 1));
    }

    @Test
    @Order(5)
    void anEvictedNodeStaysOutUnlessTheAdminConfirmsIt() throws IOException {
        String key = ws2.run("cat /etc/ssh/test-key.pub");
        for (RealHost host : hosts()) {
            host.run(
                    "echo '" + key + "' >>/etc/ssh/test-key.pub; echo 'admin ALL=NOPASSWD: ALL' >/etc/sudoers.d/admin");
        }
        ws2.run("install -o admin -m 600 /etc/ssh/test-key ~admin/.ssh/id_ed25519");
        ws1.run("corelink evict ws3");

        String output = expect(1, ws2.tryAs("admin", ALL + " --yes"));

        assertThat(ws3.tryAs("root", "corelink regen-cert").output()).contains("ws3 was evicted");
        ws2.runAs("admin", after("To let it back in, run:", output));
        assertWorkingLab();
    }

    @Test
    @Order(6)
    void aUserWhoLeavesHasNoJobOrReservationLeft() throws IOException {
        for (RealHost host : List.of(ws2, ws3)) {
            host.runAs(
                    "anna",
                    "corelink reserve --gpu 0 --for 5d; corelink reserve --gpu 1 --from 'tomorrow 23:00' --for 1h;"
                            + " for i in $(seq " + JOBS + "); do corelink run -d --name leaving sleep 600; done");
        }
        await(() -> assertThat(ws2.run("corelink jobs -q leaving 2>/dev/null").lines())
                .hasSize(2 * JOBS));
        List<String> steps = DocumentedCommands.under("access.md", "## Remove a user");

        for (RealHost host : hosts()) {
            host.runAs("admin", steps.getFirst());
        }
        String output = ws2.runAs("admin", String.join("; ", steps.subList(1, steps.size())));

        assertThat(output.lines().filter(line -> line.startsWith("Released anna's")))
                .hasSize(4);
        await(() -> assertThat(ws2.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
        assertThat(ws2.tryAs("admin", "corelink release --user anna").output()).contains("anna has no reservations");
    }

    @Test
    @Order(7)
    void theCaNodeCanRetire() throws IOException {
        assertThat(expect(1, ws2.tryAs("admin", "corelink remove ws1")))
                .contains("ws1 is online")
                .doesNotContain("kill");
        ws1.runAs("ben", "corelink run -d sleep 600");
        await(() -> ws1.run("pgrep -u ben -xf 'sleep 600'"));
        String purged = ws1.run("apt-get purge -y corelink");
        assertThat(purged).contains("/var/cache/corelink.deb");
        String job = ws1.run("pgrep -u ben -xf 'sleep 600'");
        assertThat(ws1.tryAs("root", after("To find their processes, run:", purged))
                        .output())
                .contains("/proc/" + job + "/");
        ws1.run(after("To delete them, run:", purged));
        assertThat(ws1.run("test ! -e /opt/corelink; find /etc /usr/bin /usr/lib/systemd /usr/share/man /var/lib"
                        + " /var/cache /var/backups -iname '*corelink*' -not -path '/var/lib/systemd/*'"))
                .isEmpty();

        assertThat(ws2.runAs("admin", "corelink setup --yes --new-ca ws2 ws3"))
                .contains("replace the lost CA", "2 nodes are online");
        await(() -> ws3.run("corelink regen-cert"));
        await(() -> ws2.runAs("admin", "corelink remove ws1"));

        for (RealHost host : List.of(ws2, ws3)) {
            await(() -> assertThat(host.run("corelink nodes")).doesNotContain("ws1"));
        }
    }

    @Test
    @Order(8)
    void aCaWhoseKeyIsGoneIsReplacedOnItsNode() throws IOException {
        ws2.run("systemctl stop corelink; rm /var/lib/corelink/ca/ca.key");

        ws2.runAs(
                "admin",
                after("Without one, replace it:", expect(3, ws2.tryAs("admin", "corelink setup --yes ws2 ws3"))));

        await(() -> ws3.run("corelink regen-cert"));
    }
}
