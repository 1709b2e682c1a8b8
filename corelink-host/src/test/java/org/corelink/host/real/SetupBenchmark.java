package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Times setup beside the manual's playbook, until three bare hosts are an encrypted cluster, and then {@code logs} on them. It prints the times, and only checks the results. */
@RealPrograms("systemd")
@Prerequisites("ansible")
class SetupBenchmark {
    @Test
    void setupAndThePlaybookMakeTheSameCluster(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            List<RealHost> hosts = List.of(lan.boot("ws1"), lan.boot("ws2"), lan.boot("ws3"));
            RealHost ws1 = hosts.getFirst();
            Lab.shareHomes(hosts);
            ws1.write("/srv/corelink.deb", Files.readAllBytes(DebianPackage.file()));
            ws1.run("cd /srv; dpkg-deb --extract corelink.deb app; ln corelink.deb corelink_$(dpkg-deb -f corelink.deb"
                    + " Version)_$(dpkg --print-architecture).deb");
            ws1.write("/srv/corelink.yml", DocumentedCommands.from("install.md", "- hosts: corelink"));
            List<String> targets =
                    hosts.stream().map(host -> "root@" + host.address()).toList();
            ws1.write("/srv/inventory", "[corelink]\n" + String.join("\n", targets) + "\n");

            String setup = SetupLab.SETUP + "--yes " + String.join(" ", targets);
            double first = seconds(hosts, setup);
            double second = seconds(hosts, setup);
            timeLogs(ws1);
            for (RealHost host : hosts) {
                host.run("dpkg --purge corelink; rm -r /var/lib/corelink /var/cache/corelink.deb");
            }
            double playbook = seconds(hosts, "cd /srv; ansible-playbook -i inventory corelink.yml");
            System.out.printf(
                    Locale.ROOT, "setup %.1f s, second run %.1f s, playbook %.1f s%n", first, second, playbook);
        }
    }

    private static void timeLogs(RealHost host) throws IOException {
        // Jobs that end immediately would all stay on this node.
        host.runAs("anna", """
            corelink run -d --node any --param n=1..200 sh -c 'until [ -e go ]; do sleep 1; done; echo {n}' >ids
            touch go; corelink wait $(cat ids)
            """);
        assertThat(host.runAs("anna", "cut -d / -f 1 ids | sort -u")).hasLineCount(3);
        for (String command : List.of(
                "corelink logs --all --tail 1 sweep:$(head -n 1 ids)",
                "for id in $(cat ids); do corelink logs --tail 1 $id; done")) {
            long start = System.nanoTime();
            assertThat(host.runAs("anna", command + " 2>/dev/null")).hasLineCount(200);
            System.out.printf(Locale.ROOT, "%.1f s: %s%n", (System.nanoTime() - start) / 1e9, command);
        }
    }

    private static double seconds(List<RealHost> hosts, String command) throws IOException {
        long start = System.nanoTime();
        hosts.getFirst().runAs("admin", command);
        for (RealHost host : hosts) {
            // Unlike the command, the script doesn't start Java while the server is down.
            await(() -> assertThat(host.run("/opt/corelink/lib/local --raw '' '' 0 no status --json"))
                    .contains("\"encryption\":\"on\"", "\"onlineNodeCount\":3"));
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
