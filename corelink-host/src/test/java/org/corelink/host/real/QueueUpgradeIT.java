package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.Shell;
import org.corelink.server.Version;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades two encrypted nodes from the package of e696ff59 while jobs run and wait, and goes back. */
@RealPrograms("systemd")
@Prerequisites("e696ff59")
class QueueUpgradeIT {
    private static final Path FORMER = Artifacts.sourcesOf("e696ff59");

    /** Takes all GPUs, notes its start, and fails once it is released. */
    private static final String JOB =
            "#!/bin/sh\necho $1 >>~/starts\nuntil [ -e ~/release-$1 ]; do sleep 0.2; done\nexit 3\n";

    @Test
    void jobsKeepTheirGpusAndOrderInBothDirections(@TempDir Path directory) throws Exception {
        assertThat(Shell.run(
                        FORMER + "/corelink-host/src/test/sh/package-build",
                        FORMER + "/corelink-host/target/corelink",
                        directory.toString(),
                        "0.02.1~1"))
                .endsWith("\n0");
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            List<RealHost> hosts = List.of(ws1, ws2);
            for (RealHost host : hosts) {
                host.write("/root/former.deb", Files.readAllBytes(directory.resolve("corelink.deb")));
                host.write("/root/current.deb", Files.readAllBytes(DebianPackage.file()));
                host.write("/usr/local/bin/job", JOB);
                host.run("chmod 755 /usr/local/bin/job; echo 'data = /var/lib/corelink' >>/etc/corelink.conf");
                install(host, "former");
                host.restartCoreLink();
            }
            encrypt(ws1, ws2);
            for (RealHost host : hosts) {
                for (String name : List.of("first", "second", "third")) {
                    host.runAs("anna", "setsid corelink run -n 4 -- job " + name + " </dev/null &>" + name + ".log &");
                    await(() -> assertThat(host.runAs("anna", "cat starts " + name + ".log"))
                            .contains(name.equals("first") ? name : "Queued"));
                }
            }

            for (RealHost host : hosts) {
                install(host, "current");
                await(() -> assertThat(host.run("corelink status")).contains(Version.CURRENT));
                awaitQueued(hosts, 4);
            }
            for (RealHost host : hosts) {
                advance(host, "first", "first\nsecond");
                host.runAs("anna", "corelink run -d -n 4 --name fourth -- job fourth");
            }
            await(() -> assertThat(ws1.run("corelink jobs queued")).contains("4 queued"));

            for (RealHost host : hosts) {
                host.run("systemctl stop corelink");
                install(host, "former");
                host.restartCoreLink();
                assertThat(host.run("corelink --version")).contains("0.02.1");
                awaitQueued(hosts, 4);
            }
            for (RealHost host : hosts) {
                // That release takes any orphan of the last 30 seconds for a part of the job that has just ended.
                await(() -> assertThat(host.run("ps -o etimes= -p $(pgrep -o -f [-]-wrapped)")
                                .strip())
                        .asInt()
                        .isGreaterThan(30));
                advance(host, "second", "first\nsecond\nthird");
                advance(host, "third", "first\nsecond\nthird\nfourth");
                assertThat(host.run("find /var/lib/corelink -name '*.bad'")).isEmpty();
            }
        }
    }

    private static void install(RealHost host, String name) throws IOException {
        host.run("dpkg --path-exclude=/opt/corelink/lib/rehearse --force-confold --install " + name + ".deb");
    }

    private static void encrypt(RealHost ca, RealHost other) throws IOException {
        ca.run("corelink encrypt --gossip encrypted");
        ca.startService("invitation", "sh -c 'corelink invite --json >/root/invitation'");
        await(() -> assertThat(ca.run("cat invitation")).contains("join"));
        other.run(RealHost.JSON
                .readTree(ca.run("grep -m 1 '^{' invitation"))
                .path("command")
                .asText());
        other.run("corelink encrypt --gossip encrypted");
    }

    private static void awaitQueued(List<RealHost> hosts, int count) {
        for (RealHost host : hosts) {
            await(() -> assertThat(host.run("corelink jobs queued")).contains(count + " queued"));
        }
    }

    private static void advance(RealHost host, String running, String expected) throws IOException {
        assertThat(host.runAs("anna", "cat starts")).endsWith(running);
        host.runAs("anna", "touch release-" + running);
        await(() -> assertThat(host.runAs("anna", "cat starts")).isEqualTo(expected));
    }
}
