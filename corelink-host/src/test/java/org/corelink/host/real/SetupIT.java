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
import org.corelink.shared.text.ShellWord;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lab's first day: one setup, a sweep, a colleague as admin, and the commands that the service prints. */
@RealPrograms("shells")
@Prerequisites({"bullseye", "forky"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public class SetupIT {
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
    void nothingChangesWithoutATerminalOrWithAMistypedNode() throws IOException {
        assertThat(expect(3, lab.ws1.tryAs("admin", SETUP + "--yes ws1 ws2 ws3")))
                .contains("ws1: sudo needs a password", "ws3: sudo needs a password", "Nothing was changed");
        assertThat(expect(3, type(lab.ws1, SETUP + "ws1 ws9.invalid anna@ws2 anna@ws3")))
                .contains("ws9.invalid: Can't log in", "anna@ws2: Can't use sudo", "anna@ws3: Can't use sudo");
        assertThat(expect(2, lab.ws1.tryAs("admin", SETUP + "--new-cluster root@ws2")))
                .contains("Debian 11", "Add --yes");
        for (RealHost host : lab.hosts) {
            host.run("test ! -e /opt/corelink");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcsh", "fish", "zsh"})
    @Order(2)
    void anyLoginShellWillDo(String shell) throws IOException {
        lab.ws1.install("shells");
        lab.ws1.runAs(
                "admin",
                "mkdir -p .config/fish; echo 'printf Welcome' | tee .cshrc .zshenv .bashrc .config/fish/config.fish");
        lab.ws1.run("chsh -s /usr/bin/" + shell + " admin");
        try {
            assertThat(expect(0, type(lab.ws1, SETUP + "--dry-run --new-cluster admin@ws1")))
                    .contains("Debian 12", "create the cluster's CA");
        } finally {
            lab.ws1.run("chsh -s /bin/bash admin");
        }
    }

    @Test
    @Order(3)
    void oneSetupWithPasswordsMakesTheCluster() throws IOException {
        String other = " it's $an\\other pässword";
        lab.ws3.run("printf '%s\\n' " + ShellWord.of("admin:" + other) + " | chpasswd");
        lab.ws1.runAs("admin", "rm .ssh/*; printf 'Host ws3\\nProxyJump ws2\\n' >.ssh/config");
        String output = expect(0, type(lab.ws1, SETUP + "ws1 ws2 ws3", "", "mistyped", PASSWORD, other));
        assertThat(output)
                .contains(
                        "Continue connecting?",
                        "3 nodes are online and encrypted, with " + 3 * StandInGpus.COUNT + " GPUs",
                        "/login#")
                .doesNotContain(other, "isn't shared");
        lab.assertOneEncryptedCluster();
        assertThat(lab.ws3.run("journalctl; echo admin:" + PASSWORD + " | chpasswd"))
                .contains("COMMAND=")
                .doesNotContain("other p");
        for (RealHost host : lab.hosts) {
            host.run("sed -i '/^AuthorizedKeysFile/s,$, .ssh/authorized_keys,' /etc/ssh/sshd_config; systemctl restart"
                    + " ssh");
        }
        expect(0, type(lab.ws1, after("To set up the missing ones, run:", output), "", "", "", PASSWORD));
    }

    @Test
    @Order(4)
    void secondRunLeavesTheNodesAlone() throws IOException {
        String pid = lab.ws2.run("systemctl show -p MainPID corelink");
        assertThat(expect(0, type(lab.ws1, "corelink setup ws3,ws2,ws1")))
                .contains("nothing to do", "Your jobs can use all these nodes")
                .doesNotContain("Continue?");
        assertThat(lab.ws2.run("systemctl show -p MainPID corelink")).isEqualTo(pid);
    }

    @Test
    @Order(5)
    void sweepUsesAllNodes() throws IOException {
        String ids = lab.ws1.runAs(
                "anna",
                "for i in 1 2 3 4 5 6; do corelink run -d -w any --gres=gpu:1 -J run-$i sh -c 'hostname; until [ -e go"
                        + " ]; do sleep 1; done'; done");
        assertThat(ids.lines().map(id -> id.split("/", 2)[0])).containsOnly("ws1", "ws2", "ws3");
        assertThat(lab.ws1
                        .runAs("anna", "touch go; corelink wait " + ids.replace('\n', ' '))
                        .lines())
                .hasSize(6);
        assertThat(lab.ws1.runAs("anna", "corelink log -n 1 ws3/1")).isEqualTo("ws3");
        expect(0, type(lab.ws2, "stty cols 100 rows 30; TERM=xterm timeout --foreground 60 corelink top", "3 online"));
        assertThat(lab.ws1.runAs("anna", "corelink ps -a")).contains("run-1", "run-6");
    }

    @Test
    @Order(6)
    void oneRoleCommandMakesAColleagueAdminEverywhere() throws IOException {
        assertThat(expect(1, lab.ws1.tryAs("ben", "corelink role ben admin --all")))
                .contains("Only an admin of ws1", "Only an admin of ws3");
        assertThat(expect(1, lab.ws1.tryAs("admin", "corelink role ana admin"))).contains("no account \"ana\"");
        assertThat(expect(2, lab.ws1.tryAs("admin", "corelink role admin anna")))
                .contains("Name the user first");
        String advice;
        try (Browser browser = new Browser()) {
            browser.signIn(lab.ws1, "admin");
            browser.open(lab.ws1, "/manager/people");
            browser.screenshot("role-advice");
            advice = browser.texts("#scope code").getFirst();
        }
        String output = lab.ws1.runAs("admin", advice.replace("USER ROLE", "anna admin"));
        for (RealHost host : lab.hosts) {
            assertThat(output).contains(host.name() + ": anna has the admin role.");
            assertThat(host.runAs("anna", "corelink role")).contains("anna", "group sudo", "everyone");
            assertThat(host.runAs("ben", "corelink role ben; corelink status"))
                    .contains("ben has the viewer role")
                    .doesNotContain("Only members");
            assertThat(host.run("grep -w role /var/lib/corelink/data/*/audit.log"))
                    .contains("anna");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"members of sudo are admins:", "To let everyone in as a viewer:", "or to run:"})
    @Order(7)
    void eachAdviceUndoesALockout(String advice) throws IOException {
        lab.ws2.run(
                "rm -f /var/lib/corelink/data/*/roles; groupadd -f corelink-admin; usermod -aG corelink-admin anna");
        await(() -> expect(1, lab.ws2.tryAs("ben", "corelink nodes")));
        assertThat(lab.ws2.runAs("anna", "corelink status")).contains("Only members of corelink-admin");
        expect(
                0,
                type(
                        lab.ws2,
                        after(advice, lab.ws2.tryAs("ben", "corelink status").output())));
        await(() -> lab.ws2.runAs("ben", "corelink nodes"));
        lab.ws2.runAs("anna", "corelink nodes");
    }

    @Test
    @Order(8)
    void stoppedServiceIsNamedAndItsCommandsWork() throws IOException {
        expect(0, type(lab.ws3, after("run:", expect(1, lab.ws3.tryAs("admin", "corelink stop")))));
        assertThat(lab.ws1.runAs("anna", "for i in 1 2 3; do corelink run -d --node any true; done"))
                .containsOnlyOnce("leaves out ws3 (not online)");
        assertThat(expect(4, lab.ws1.tryAs("admin", "corelink role ben operator --node ws3,ws1")))
                .contains("ws3 is ", "ws1: ben has the operator role");
        expect(0, type(lab.ws3, after("To start it:", expect(4, lab.ws3.tryAs("anna", "corelink kill 1")))));
        await(() -> lab.assertOneEncryptedCluster());
    }

    @Test
    @Order(9)
    void sshAdviceHasTheLoginsPortAndUser() throws IOException {
        lab.ws2.run("sed -i '1i Port 2222' /etc/ssh/sshd_config; systemctl restart ssh");
        lab.ws2.run("sed -i s/^admin:/chief:/ /etc/passwd /etc/shadow; gpasswd -a chief sudo");
        lab.ws1.runAs("admin", "printf 'Host *\\nStrictHostKeyChecking accept-new\\n' >.ssh/config");
        String setup = "corelink setup ws1 ssh://chief@ws2:2222";
        String advice = after("To set up the missing ones, run:", expect(0, type(lab.ws1, setup)));
        assertThat(advice).contains("'Port 2222' 'User chief'");
        expect(0, type(lab.ws1, advice));
        assertThat(lab.ws1.runAs("admin", "corelink run --node ws2 -- id -nu 2>/dev/null"))
                .endsWith("chief");
        assertThat(expect(0, type(lab.ws1, setup))).contains("Your jobs can use all these nodes");
    }
}
