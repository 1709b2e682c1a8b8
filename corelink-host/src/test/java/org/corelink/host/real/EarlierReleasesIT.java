package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.Lab.install;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.server.Version;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades from the real packages of earlier releases, with data and jobs. {@link OvernightSweepIT} has a node of 0.03.2. */
@RealPrograms("conda")
@Prerequisites({"bfe7d449", "e696ff59", "a50f5de9", "6a7261e4"})
class EarlierReleasesIT {

    private static final String IDENTITY = "cd /var/lib/corelink; sha256sum ca/ca.key nodes/ws1/gossip-keys";

    /** Takes all GPUs, notes its start, and fails once it is released. */
    private static final String JOB =
            "#!/bin/sh\necho $1 >>~/starts\nuntil [ -e ~/release-$1 ]; do sleep 0.2; done\nexit 3\n";

    private static final int JOBS = 24;

    /** Notes its start and its settings, and waits for the file "go". */
    private static final String TRAIN = """
        import os, resource, socket, sys, time
        names = "SEED HF_HOME PYTHONPATH LD_LIBRARY_PATH OMP_NUM_THREADS LANG TOKEN CONDA_PREFIX CONDA_SHLVL PATH".split()
        settings = [os.environ.get(name) for name in names] + [sys.prefix, oct(os.umask(0)), resource.getrlimit(resource.RLIMIT_NOFILE)[0]]
        with open("starts", "a") as starts:
            starts.write(f"{sys.argv[1]} {socket.gethostname()} {settings}\\n")
        while not os.path.exists("go"):
            time.sleep(0.5)
        """;

    private static final String SETUP = """
        cd ~/sweep; source /mnt/conda/conda-forge/etc/profile.d/conda.sh; conda activate base
        export SEED=7 HF_HOME=~/hf PYTHONPATH=~/lib LD_LIBRARY_PATH=~/so OMP_NUM_THREADS=4; umask 077; ulimit -n 4096
        """;

    /** The downgrade follows the manual. */
    @Test
    void nodeKeepsItsIdentityAndDataInBothDirections(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("ws1");
            Lab.providePackages(List.of(host), "bfe7d449", "0.02.1~1");
            host.run("""
                apt-get install -qy ./former.deb
                echo 'data = /var/lib/corelink' >>/etc/corelink.conf
                corelink --seal --gossip sealed --data /var/lib/corelink
                systemctl enable --now corelink
                """);
            awaitVersion(host, "bfe7d44");
            host.run("echo rack=r3 >/var/lib/corelink/data/ws1/labels");
            reserve(host, 0, "before-upgrade");
            String identity = host.run(IDENTITY);
            String id = host.api("cluster").at("/nodes/0/id").asText();

            assertThat(host.run("apt-get install -qy ./current.deb")).contains("Backed up the data from version");
            awaitVersion(host, Version.CURRENT);
            await(() -> assertThat(host.get("/api/v1/reservations")).contains("before-upgrade"));
            assertThat(host.run("corelink status --json")).contains("\"encryption\":\"on\"");
            reserve(host, 1, "after-upgrade");
            host.runAs("anna", "corelink run -- true");

            List<String> downgrade = DocumentedCommands.under("upgrade.md", "## Downgrade");
            host.run(String.join("\n", downgrade.subList(0, 5))
                    .replaceFirst("\\./corelink_\\S+", "former.deb")
                    .replace("install ", "install -qy "));
            awaitVersion(host, "bfe7d44");
            await(() -> assertThat(host.get("/api/v1/reservations")).contains("before-upgrade", "after-upgrade"));
            await(() -> assertThat(host.rows("label:rack=r3", "node")).contains("ws1"));
            assertThat(host.run(IDENTITY)).isEqualTo(identity);
            assertThat(host.api("cluster").at("/nodes/0/id").asText())
                    .isNotEmpty()
                    .isEqualTo(id);
            assertThat(host.run("find /var/lib/corelink -name '*.bad'")).isEmpty();
        }
    }

    private static void awaitVersion(RealHost host, String version) {
        await(() -> assertThat(host.api("cluster").at("/nodes/0").toString()).contains(version));
    }

    private static void reserve(RealHost host, int gpu, String purpose) {
        await(() -> host.run(
                "curl -sSk --fail-with-body --user anna:%s -d node=ws1 -d gpus=%d -d minutes=240 -d purpose=%s https://localhost/api/v1/reservations"
                        .formatted(RealHost.PASSWORD, gpu, purpose)));
    }

    @Test
    void jobsKeepTheirGpusAndOrderInBothDirections(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            List<RealHost> hosts = List.of(ws1, ws2);
            Lab.providePackages(hosts, "e696ff59", "0.02.1~1");
            for (RealHost host : hosts) {
                host.write("/usr/local/bin/job", JOB);
                host.run("chmod 755 /usr/local/bin/job; echo 'data = /var/lib/corelink' >>/etc/corelink.conf");
                install(host, "former");
                host.restartCoreLink();
            }
            Lab.encrypt(hosts);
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
            }
            // That release knows no job files.
            awaitQueued(hosts, 2);
            for (RealHost host : hosts) {
                // It takes any orphan of the last 30 seconds for a part of the job that has just ended.
                await(() -> assertThat(host.run("ps -o etimes= -p $(pgrep -of 'job third')")
                                .strip())
                        .asInt()
                        .isGreaterThan(30));
                advance(host, "second", "first\nsecond\nthird");
            }
            for (RealHost host : hosts) {
                install(host, "current");
                advance(host, "third", "first\nsecond\nthird\nfourth");
                assertThat(host.run("find /var/lib/corelink -name '*.bad'")).isEmpty();
            }
        }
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

    @Test
    void nothingIsLostAndJobsHaveTheSameSettingsEverywhere(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            List<RealHost> hosts = List.of(lan.boot("ws1"), lan.boot("ws2"), lan.boot("ws3"));
            RealHost ws1 = hosts.getFirst();
            Lab.shareHomes(hosts);
            Lab.providePackages(hosts, "a50f5de9", "0.03.0");
            for (RealHost host : hosts) {
                install(host, "former");
                host.restartCoreLink();
            }
            Lab.encrypt(hosts);
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(3 * StandInGpus.COUNT));
            ws1.runAs("anna", "mkdir sweep");
            ws1.write("/home/anna/sweep/train.py", TRAIN);
            assertThat(submit(ws1, "old", JOBS)).hasSize(JOBS);

            install(ws1, "current");
            awaitUpgraded(ws1, hosts);
            assertThat(String.join("\n", submit(ws1, "toOld", 6)))
                    .contains("Warning: ws2 runs an earlier release", "ws2/", "ws3/");
            assertThat(submit(hosts.get(1), "fromOld", 6)).hasSize(6).anyMatch(id -> id.startsWith("ws1/"));
            assertThat(ws1.runAs("anna", "corelink run --node ws3 --no-wait true || echo \"exit $?\""))
                    .endsWith("exit 7");
            UpgradeUnderLoad loaded = UpgradeUnderLoad.run(hosts.get(1), ws1);
            awaitUpgraded(hosts.get(1), hosts);
            install(hosts.get(2), "current");
            awaitUpgraded(hosts.get(2), hosts);
            assertThat(submit(ws1, "new", JOBS)).hasSize(JOBS);
            assertThat(ws1.runAs("ben", "ps -eo args | grep 'train.py new' || true"))
                    .doesNotContain("42secret");

            assertThat(ws1.runAs("anna", "cd sweep; touch go; corelink wait $(cat ids)")
                            .lines())
                    .hasSize(2 * JOBS + 12)
                    .allMatch(line -> line.endsWith("finished: exit code 0"));
            loaded.assertEachJobRanOnce();
            ws1.runAs(
                    "anna",
                    SETUP
                            + "for node in ws1 ws2; do corelink run --node $node TOKEN=42secret python train.py"
                            + " new-on-$node; done");
            List<List<String>> starts = ws1.runAs("anna", "cat sweep/starts")
                    .lines()
                    .map(line -> List.of(line.split(" ", 3)))
                    .toList();
            assertThat(starts.stream().map(List::getFirst))
                    .hasSize(2 * JOBS + 14)
                    .doesNotHaveDuplicates();
            List<List<String>> newest = starts.stream()
                    .filter(start -> start.getFirst().startsWith("new"))
                    .toList();
            assertThat(newest.stream().map(start -> start.get(1))).containsOnly("ws1", "ws2", "ws3");
            assertThat(newest.stream().map(List::getLast).distinct())
                    .singleElement()
                    .asString()
                    .contains("'7'", "42secret", "conda-forge", "0o77", "4096");
        }
    }

    private static void awaitUpgraded(RealHost host, List<RealHost> all) {
        await(() -> assertThat(host.run("corelink status")).contains(Version.CURRENT));
        for (RealHost each : all) {
            await(() -> assertThat(each.run("corelink jobs running")).contains("12 running"));
        }
    }

    private static List<String> submit(RealHost host, String name, int count) throws IOException {
        return host.runAs(
                        "anna",
                        SETUP + "for i in $(seq " + count
                                + "); do corelink run -d --node any TOKEN=$((6 * 7))secret -- python train.py " + name
                                + "$i | tee -a ids; done")
                .lines()
                .toList();
    }

    @Test
    void optionsAreHonoredOrRefused(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            List<RealHost> hosts = List.of(ws1, ws2);
            Lab.shareHomes(hosts);
            Lab.providePackages(hosts, "6a7261e4", "0.03.1");
            ws1.startCoreLink();
            install(ws2, "former");
            ws2.restartCoreLink();
            Lab.encrypt(hosts);
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(2 * StandInGpus.COUNT));
            await(() -> ws2.runAs("anna", "corelink run --node ws1 true"));
            await(() -> ws1.runAs("anna", "corelink run --node ws2 true"));

            String old = ws1.runAs("anna", "corelink run -d --node ws2 echo one");
            String holder = ws1.runAs("anna", "corelink run -d --node ws2 sleep 1000");
            for (String command : List.of(
                    "run -d --node ws2 --time 1h true",
                    "run --node ws2 --time 1h true",
                    "run -d --node ws2 --share 2 true",
                    "rerun " + old + " --args two")) {
                RealHost.Result result = ws1.tryAs("anna", "corelink " + command);
                assertThat(result.exitCode()).as(command).isNotZero();
                assertThat(result.output()).as(command).contains("Upgrade it");
            }
            ws1.runAs("anna", "for i in 1 2 3; do corelink run -d --share 4 --name small sleep 1000; done");
            await(() -> assertThat(ws2.rows("free node:ws1", "node")).hasSize(StandInGpus.COUNT - 1));

            UpgradeUnderLoad.run(ws2, ws1).assertEachJobRanOnce();
            await(() -> assertThat(ws1.runAs("anna", "corelink logs -f $(corelink rerun " + old + " --args two)"))
                    .endsWith("one two"));
            assertThat(ws1.tryAs("anna", "corelink wait $(corelink run -d --node ws2 --time 2s sleep 1000)")
                            .output())
                    .contains("reached its time limit");
            assertThat(ws1.tryAs("anna", "corelink run --node ws2 --time 2s sleep 1000")
                            .exitCode())
                    .isEqualTo(143);

            ws1.runAs(
                    "anna",
                    "corelink kill " + holder
                            + "; for i in {1..9}; do corelink run -d --node any --share 4 --name small sleep 1000;"
                            + " done");
            await(() -> {
                JsonNode jobs = RealHost.JSON
                        .readTree(ws1.runAs("anna", "corelink jobs --json running small"))
                        .path("jobs");
                assertThat(jobs).hasSize(12);
                assertThat(jobs.valueStream().map(job -> job.path("nodes")).distinct())
                        .as("their GPUs")
                        .hasSize(3);
            });

            ws2.run("test ! -e /run/corelink-upgrade; systemctl stop corelink; touch -d '1 hour ago'"
                    + " /run/corelink-upgrade");
            assertThat(ws2.runAs("anna", "corelink run -d true || echo $?"))
                    .as("after an upgrade that was killed")
                    .doesNotContain("upgraded")
                    .endsWith("\n4");
        }
    }
}
