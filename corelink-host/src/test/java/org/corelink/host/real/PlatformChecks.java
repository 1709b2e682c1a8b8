package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The package and every job command on an encrypted cluster with shared homes. ws1 has a newer release with uutils, and ws2 Debian 11. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PlatformChecks {
    private static final String SUDO = "echo " + RealHost.PASSWORD + " | sudo -S -p '' ";

    private final String release;
    private RealLan lan;
    RealHost ws1;
    RealHost ws2;

    PlatformChecks(String release) {
        this.release = release;
    }

    @BeforeAll
    void install(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1", release);
        ws2 = lan.boot("ws2", "bullseye");
        assertThat(ws1.run("readlink -f /usr/bin/env")).contains("coreutils");
        assertThat(ws2.run("cat /etc/debian_version")).startsWith("11.");
        List<RealHost> hosts = List.of(ws1, ws2);
        Lab.shareHomes(hosts);
        ws1.installPackage();
        ws1.run("test -s /opt/corelink/runtime/lib/corelink.aot");
        ws1.restartCoreLink();
        ws2.startCoreLink();
        Lab.encrypt(hosts);
        for (RealHost host : hosts) {
            await(() -> assertThat(host.run("corelink nodes --names").lines()).containsExactlyInAnyOrder("ws1", "ws2"));
        }
        ws1.runAs("anna", "echo 'export HF_HOME=/scratch/$HOSTNAME SEED=login' >.bashrc");
    }

    @AfterAll
    void stop() throws IOException {
        lan.close();
    }

    @AfterEach
    void killAllJobs() throws IOException {
        for (RealHost host : List.of(ws1, ws2)) {
            host.tryAs("root", "corelink kill --force --yes node:" + host.name());
        }
    }

    private RealHost host(String name) {
        return name.equals("ws1") ? ws1 : ws2;
    }

    @ParameterizedTest
    @ValueSource(strings = {"ws1", "ws2"})
    void passwordsAndSudoWork(String name) throws IOException {
        RealHost host = host(name);
        // With the release's own hash method.
        host.run("echo ben:" + RealHost.PASSWORD + " | chpasswd");
        try (Browser browser = new Browser()) {
            browser.signIn(host, "ben");
            browser.awaitText("main", "ws1", "ws2");
        }
        assertThat(host.run("curl -sk -u ben:wrong -o /dev/null -w '%{http_code}' https://localhost/api/v1/cluster"))
                .isEqualTo("401");
        assertThat(host.runAs("admin", SUDO + "corelink login")).contains("For admin (admin)");
        assertThat(host.runAs("admin", "corelink status")).contains("systemd service");
    }

    @ParameterizedTest
    @CsvSource({"ws1, ws1", "ws2, ws2", "ws1, ws2", "ws2, ws1"})
    void everyJobCommandWorks(String from, String to) throws IOException {
        useJobCommands(host(from), to);
    }

    @Test
    void bash44SendsAndReceivesJobs() throws IOException {
        ws2.run("mv /bin/bash /bin/own-bash; ln -s /mnt/bash-4.4/conda-forge/bin/bash /bin/bash");
        try {
            assertThat(ws2.runAs("anna", "echo $BASH_VERSION")).startsWith("4.4");
            useJobCommands(ws2, "ws1");
            useJobCommands(ws1, "ws2");
        } finally {
            ws2.run("mv /bin/own-bash /bin/bash");
        }
    }

    /** OpenSSH 8 only gets this signal if it loses a race, so a wrapper sends it every time. */
    @Test
    void commandsSurviveTheSigpipeOfAnExpiringSharedConnection() throws IOException {
        ws2.write("/opt/expiring/ssh", """
            #!/bin/sh
            [ "$1" = -G ] || kill -s PIPE $$
            exec /usr/bin/ssh "$@"
            """);
        ws2.run("chmod 755 /opt/expiring /opt/expiring/ssh");
        String path = "PATH=/opt/expiring:$PATH ";
        assertThat(ws2.tryAs("anna", path + "ssh -V").exitCode()).isEqualTo(141);

        assertThat(ws2.runAs("anna", path + "corelink run --node ws1 -- hostname"))
                .endsWith("ws1");
        String id = ws2.runAs("anna", path + "corelink run --node ws1 -d -- sleep 600");
        assertThat(ws2.runAs("anna", path + "corelink kill " + id)).containsPattern("Killed|Cancelled");
    }

    private static void useJobCommands(RealHost host, String node) throws IOException {
        String run = "corelink run --node " + node;
        assertThat(host.runAs(
                        "anna", "rm -f go; echo input | " + run + " -- sh -c 'hostname; cat; echo \"$@\"' sh -S . -Sx"))
                .endsWith(node + "\ninput\n-S . -Sx");
        String failing = host.runAs(
                "anna",
                run + " -d -n 4 -- sh -c 'seq 5000; until [ -e go ]; do sleep 0.2; done; echo KeyError: x; exit 3'");
        // Until the first job's GPU is back, a smaller job could pass this one.
        await(() -> assertThat(host.runAs("anna", "corelink logs --tail 1 " + failing))
                .isEqualTo("5000"));
        String queued = host.runAs("anna", run + " -d -- sleep 600");
        assertThat(List.of(failing, queued)).allMatch(id -> id.matches(node + "/[0-9]+"));
        await(() -> assertThat(host.runAs("anna", "corelink jobs -q mine queued 2>/dev/null"))
                .isEqualTo(queued));
        assertThat(host.runAs("anna", "corelink kill " + queued)).containsIgnoringCase("cancelled");
        assertThat(host.runAs(
                        "anna",
                        "corelink logs -f --tail 2 " + failing + " | { read -r line; echo $line; touch go; cat; }"))
                .isEqualTo("4999\n5000\nKeyError: x");
        assertThat(host.tryAs("anna", "corelink wait " + failing).exitCode()).isEqualTo(3);
        assertThat(details(host, failing)).contains("| KeyError: x");
        String again = host.runAs("anna", "corelink rerun " + queued);
        await(() -> assertThat(host.runAs("anna", "corelink jobs -q mine running 2>/dev/null"))
                .isEqualTo(again));
        assertThat(host.tryAs("anna", "corelink kill " + again + "; corelink wait " + again)
                        .exitCode())
                .isEqualTo(143);
    }

    @Test
    void loginVariablesAreMergedOnRequestAndOtherwiseNamed() throws IOException {
        String submit = "SEED=7 corelink run -d --node ws2 %s -- sh -c 'echo $SEED:$HF_HOME'";
        String plain = ws1.runAs("anna", submit.formatted(""));
        assertThat(logOf(plain)).isEqualTo("7:");
        assertThat(details(ws1, plain)).contains("Left out   HF_HOME\n", "--export merge");
        assertThat(ws2.runAs("ben", "corelink jobs --json " + plain)).doesNotContain("HF_HOME\"");
        try (Browser browser = new Browser()) {
            browser.signIn(ws2, "anna");
            String page = RealHost.JSON
                    .readTree(ws2.runAs("anna", "corelink jobs --json " + plain))
                    .at("/jobs/0/page")
                    .asText();
            browser.open(ws2, "/" + page);
            browser.awaitText("#command", "Left out HF_HOME");
            browser.screenshot("omitted-variables");
        }

        String merged = ws1.runAs("anna", submit.formatted("--export merge"));
        assertThat(logOf(merged)).isEqualTo("7:/scratch/ws2");
        assertThat(details(ws1, merged)).doesNotContain("Left out");
        assertThat(logOf(ws1.runAs("anna", "corelink rerun " + merged + " --node ws1")))
                .isEqualTo("7:/scratch/ws1");
        assertThat(ws2.runAs(
                        "anna",
                        "SEED= corelink run --node ws1 --export merge -- sh -c 'echo $SEED:$HF_HOME' 2>/dev/null"))
                .isEqualTo(":/scratch/ws1");
    }

    /** Only in a terminal does the command fetch them from another node. */
    private static String details(RealHost host, String id) throws IOException {
        return host.runAs("anna", "ssh -qtt " + host.address() + " corelink jobs " + id)
                .replace("\r", "");
    }

    private String logOf(String id) throws IOException {
        return ws1.runAs("anna", "corelink wait " + id + " >/dev/null; corelink logs " + id);
    }

    @Test
    void sweepOfTheReadmeUsesBothNodes() throws IOException {
        String sweep = DocumentedCommands.from("../../../README.md", "$ ./corelink run -d")
                .lines()
                .findFirst()
                .orElseThrow()
                .substring(2);
        ws1.write("/home/ben/src/demo/train.py", Files.readAllBytes(BootedHost.SOURCES.resolve("src/demo/train.py")));
        ws1.run("cd /home/ben; chmod +x src/demo/train.py; ln -s /usr/bin/corelink");
        List<String> ids = ws1.runAs("ben", sweep + " 2>/dev/null").lines().toList();
        assertThat(ids).map(id -> id.split("/", 2)[0]).hasSize(3).containsOnly("ws1", "ws2");
        assertThat(ws2.tryAs("ben", "corelink wait mine").output())
                .contains(
                        ids.get(0) + " (train.py) finished",
                        ids.get(1) + " (train.py) finished",
                        ids.get(2) + " (train.py) failed");
        assertThat(ws2.runAs("ben", "corelink logs $(corelink jobs -q mine failed)"))
                .contains("Traceback");
    }
}
