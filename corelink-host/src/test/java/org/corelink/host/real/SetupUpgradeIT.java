package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.host.real.SetupLab.SETUP;
import static org.corelink.host.real.SetupLab.after;
import static org.corelink.host.real.SetupLab.expect;
import static org.corelink.host.real.SetupLab.type;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Setup takes over an unencrypted cluster of 0.03.1 that has jobs. */
@RealPrograms("systemd")
@Prerequisites({"bullseye", "forky", "6a7261e4"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SetupUpgradeIT {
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
    void oneSetupUpgradesAndEncryptsAndLosesNothing() throws Exception {
        Lab.providePackages(lab.hosts, "6a7261e4", "0.03.1");
        for (RealHost host : lab.hosts) {
            Lab.install(host, "former");
            host.write("/etc/corelink.conf", "port = 8443\n");
            host.run("systemctl enable --now corelink");
        }
        int jobs = StandInGpus.COUNT + 2;
        for (RealHost host : lab.hosts) {
            await(
                    Duration.ofMinutes(3),
                    () -> assertThat(host.run("corelink nodes --names").lines()).hasSize(3));
            host.run("cd /var/lib/corelink/data/*; printf 'viewer: user:*\\nadmin: sudo, user:ben\\n' >roles");
            host.runAs(
                    "anna",
                    "corelink wait $(corelink run -d --name before true); for i in $(seq " + jobs
                            + "); do corelink run -d sh -c 'echo $CORELINK_JOB_ID >>starts; until [ -e go ]; do sleep"
                            + " 1; done' >>ids; done");
        }
        String identity = "cd /var/lib/corelink; cat ca/ca.key /etc/corelink.conf | sha256sum";
        String before = lab.ws1.run(identity);

        assertThat(expect(0, type(lab.ws1, SETUP + "ws1 ws2 ws3")))
                .containsSubsequence(
                        "upgrade from 0.03.1",
                        "ws1  Starting",
                        "ws2  Installing",
                        "ws2  Starting",
                        "ws3  Installing",
                        ":8443/login#");

        lab.assertOneEncryptedCluster();
        assertThat(lab.ws1.run(identity)).isEqualTo(before);
        assertThat(lab.ws1.runAs("anna", "touch go; corelink wait $(cat ids)").lines())
                .hasSize(3 * jobs);
        assertThat(lab.ws1.runAs("anna", "cat starts").lines())
                .hasSize(3 * jobs)
                .doesNotHaveDuplicates();
        for (RealHost host : lab.hosts) {
            assertThat(host.runAs("ben", "corelink jobs 1; corelink role ben"))
                    .contains("before", "ben has the admin role");
        }
    }

    @Test
    @Order(2)
    void unencryptedNodesAreNamedAndNeverDropped() throws IOException {
        for (RealHost host : lab.hosts) {
            host.run("systemctl stop corelink; rm -rf /var/lib/corelink /home/anna/.local");
        }
        for (RealHost host : lab.hosts) {
            host.run("systemctl start corelink");
        }
        for (RealHost host : lab.hosts) {
            await(
                    Duration.ofMinutes(3),
                    () -> assertThat(host.run("corelink nodes --names").lines()).hasSize(3));
        }
        String note = "ws2, ws3 (cluster traffic is unencrypted)";
        assertThat(lab.ws1.runAs(
                        "anna", "for i in 1 2 3; do corelink run -d --node any sleep 600; done 2>&1 >/dev/null"))
                .containsOnlyOnce(note);
        assertThat(lab.ws1.runAs("anna", "corelink kill 1")).doesNotContain(note);
        for (String command : List.of("kill --yes mine", "wait mine", "rerun --yes failed")) {
            assertThat(lab.ws1
                            .tryAs("anna", "corelink " + command + " 2>&1 >/dev/null")
                            .output())
                    .containsOnlyOnce(note);
        }
        String advice = after("To encrypt cluster traffic:", lab.ws3.runAs("admin", "corelink status"));

        assertThat(expect(5, type(lab.ws2, "corelink setup"))).contains("would drop out: ws1, ws3");
        assertThat(lab.ws2.run("corelink status")).contains("3 online");

        expect(0, type(lab.ws3, advice));
        lab.assertOneEncryptedCluster();
    }

    @Test
    @Order(3)
    void upgradeStopsAtTheFirstNodeThatDoesNotComeBack() throws IOException {
        lab.ws1.run("cd /srv; dpkg-deb -R corelink.deb next; sed -i '/^Version/s/$/+1/' next/DEBIAN/control; dpkg-deb"
                + " -Znone -b next next.deb");
        lab.ws2.run("echo 'prot = 1' >>/etc/corelink.conf");
        for (int run = 0; run < 2; run++) {
            assertThat(expect(1, type(lab.ws1, "corelink setup --package /srv/next.deb ws2 ws3")))
                    .contains("ws2: The service didn't start", "unknown setting")
                    .doesNotContain("ws3  Installing");
        }
    }
}
