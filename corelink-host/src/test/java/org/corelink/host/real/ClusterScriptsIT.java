package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code UserScriptsIT} does for one node: an admin's script gets the same from {@code setup} and two nodes as with 0.03.2 and 0.03.3. */
@RealPrograms({"firewalls", "slurm", "projects"})
@Prerequisites({"7349f959", "4a5e157f1"})
class ClusterScriptsIT {
    private static final Path SCRIPTS = Path.of("src/test/resources/user-scripts");

    @Test
    void onlyTheListedResultsHaveChangedSince0032(@TempDir Path directory) throws Exception {
        assertThat(changedFacts(directory, "7349f959", "0.03.2", "setup: exit code 0", "any node: prints ws2"))
                .containsExactly(
                        "setup behind a firewall: exit code 3",
                        "alert settings on the other node: exit code 0",
                        "search of arguments on the other node: prints ws2/1",
                        "any node, where one cannot write: prints ws1",
                        "any node, where one is reserved for days: prints ws1",
                        "renewal after that setup: exit code 0",
                        "wait for a job of the reinstalled node: exit code 125");
    }

    @Test
    void onlyTheListedResultsHaveChangedSince0033(@TempDir Path directory) throws Exception {
        assertThat(changedFacts(
                        directory,
                        "4a5e157f1",
                        "0.03.3",
                        "setup of Slurm: exit code 0",
                        "collected files: prints 1 | 1"))
                .containsExactly(
                        "GPU beside a later reservation of a colleague: prints 1",
                        "steps of a rerun on that node: prints 2",
                        "limit of a job of a sweep: prints 28-00.00.00",
                        "GPU beside a notebook: prints 1");
    }

    /** @param formerFacts these show that the script has worked with the release */
    private static List<String> changedFacts(Path directory, String commit, String version, String... formerFacts)
            throws IOException {
        List<String> before = runScript(directory, commit, version, "former");
        List<String> after = runScript(directory, commit, version, "current");
        assertThat(before).contains(formerFacts);
        assertThat(after).hasSameSizeAs(before);
        return after.stream().filter(fact -> !before.contains(fact)).toList();
    }

    private static List<String> runScript(Path directory, String commit, String version, String build)
            throws IOException {
        try (RealLan lan = new RealLan(directory.resolve(build))) {
            RealHost ws1 = lan.boot("ws1");
            List<RealHost> hosts = List.of(ws1, lan.boot("ws2"));
            Lab.shareHomes(hosts);
            Lab.addNames(hosts);
            for (RealHost host : hosts) {
                SetupLab.prepare(host);
                host.install("projects");
                host.offerPackages("slurm");
                host.run("rm /usr/sbin/policy-rc.d");
                host.write("/etc/sudoers.d/test", "admin ALL=(ALL) NOPASSWD: ALL\n");
            }
            SetupLab.installUfw(ws1);
            Lab.providePackages(List.of(ws1), commit, version);
            ws1.run("cp " + build + ".deb /srv/corelink.deb; dpkg-deb --extract /srv/corelink.deb /srv/app");
            for (String name : List.of("facts.sh", "cluster-facts.sh", commit + "-cluster.sh")) {
                ws1.write("/srv/" + name, Files.readString(SCRIPTS.resolve(name)));
            }
            System.out.println(ws1.runAs("admin", "bash /srv/" + commit + "-cluster.sh >facts; cat facts"));
            return ws1.runAs("admin", "cat facts").lines().toList();
        }
    }
}
