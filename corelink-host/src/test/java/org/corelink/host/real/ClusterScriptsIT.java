package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code UserScriptsIT} does for one node: an admin's script gets the same from {@code setup} and two nodes as with 0.03.2. */
@RealPrograms("firewalls")
@Prerequisites("7349f959")
class ClusterScriptsIT {
    private static final Path SCRIPTS = Path.of("src/test/resources/user-scripts");

    @Test
    void onlyTheListedResultsHaveChanged(@TempDir Path directory) throws Exception {
        List<String> before = runScript(directory, "former");
        List<String> after = runScript(directory, "current");

        assertThat(before).contains("setup: exit code 0", "any node: prints ws2");
        assertThat(after).hasSameSizeAs(before);
        assertThat(after)
                .filteredOn(fact -> !before.contains(fact))
                .containsExactly(
                        "setup behind a firewall: exit code 3",
                        "alert settings on the other node: exit code 0",
                        "search of arguments on the other node: prints ws2/1",
                        "any node, where one cannot write: prints ws1",
                        "any node, where one is reserved for days: prints ws1",
                        "renewal after that setup: exit code 0",
                        "wait for a job of the reinstalled node: exit code 125");
    }

    private static List<String> runScript(Path directory, String build) throws IOException {
        try (RealLan lan = new RealLan(directory.resolve(build))) {
            RealHost ws1 = lan.boot("ws1");
            List<RealHost> hosts = List.of(ws1, lan.boot("ws2"));
            Lab.shareHomes(hosts);
            Lab.addNames(hosts);
            for (RealHost host : hosts) {
                SetupLab.prepare(host);
                host.write("/etc/sudoers.d/test", "admin ALL=(ALL) NOPASSWD: ALL\n");
            }
            SetupLab.installUfw(ws1);
            Lab.providePackages(List.of(ws1), "7349f959", "0.03.2");
            ws1.run("cp " + build + ".deb /srv/corelink.deb; dpkg-deb --extract /srv/corelink.deb /srv/app");
            for (String name : List.of("facts.sh", "7349f959-cluster.sh")) {
                ws1.write("/srv/" + name, Files.readString(SCRIPTS.resolve(name)));
            }
            System.out.println(ws1.runAs("admin", "bash /srv/7349f959-cluster.sh >facts; cat facts"));
            return ws1.runAs("admin", "cat facts").lines().toList();
        }
    }
}
