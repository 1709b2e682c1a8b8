package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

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

/** Three hosts with Debian 13 move to Slurm by hand, and later with setup. They share their homes, and take no SSH from each other. */
@RealPrograms("systemd")
@Prerequisites("trixie-slurm")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrixieSlurmIT {
    private static RealLan lan;
    private static List<RealHost> hosts;
    private static RealHost ws1;
    private static SlurmGuide guide;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1", "trixie-slurm");
        hosts = List.of(ws1, lan.boot("ws2", "trixie-slurm"), lan.boot("ws3", "trixie-slurm"));
        Lab.shareHomes(hosts);
        ws1.run("rm /home/anna/.ssh/id_ed25519");
        guide = new SlurmGuide(hosts);
        guide.prepare();
        guide.configure();
        ws1.run("echo MinJobAge=5 >>/home/admin/slurm/slurm.conf");
        // This Slurm refuses cgroup v2 on a kernel that also has v1 mounted.
        if (ws1.run("cat /proc/self/cgroup").lines().count() > 1) {
            ws1.run("""
                cd /home/admin/slurm
                sed -i 's|proctrack/cgroup|proctrack/linuxproc|; /^TaskPlugin/d' slurm.conf
                echo CgroupPlugin=disabled >cgroup.conf
                """);
        }
        guide.start();
        for (RealHost host : hosts) {
            SetupLab.prepare(host);
            host.installCoreLink();
            host.run("printf '# No line feed' >>/etc/corelink.conf");
        }
        guide.handOver();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    private static String anna(String script) throws IOException {
        return ws1.runAs("anna", script);
    }

    @Test
    @Order(1)
    void guideEndsWithJobsThatRunAsInAShell() throws IOException {
        assertThat(guide.tryIt()).contains("idle ws[1-3]", "\nws2\n").endsWith("(printenv) finished: exit code 0");
        String command = " -- sh -c 'env; srun sh -c \"echo rank \\$SLURM_PROCID\"'";
        String id = anna("corelink run -d" + command);

        assertThat(List.of(
                        anna("corelink wait " + id + "; corelink logs " + id),
                        anna("timeout 60 corelink run" + command)))
                .allSatisfy(output -> assertThat(output)
                        .contains("CUDA_VISIBLE_DEVICES=0", "rank 0")
                        .doesNotContain("ROCR_", "SLURM_PROCID="));
        for (String mode : List.of("", "-d")) {
            assertThat(ws1.tryAs("anna", "corelink run " + mode + " SBATCH_MEM_PER_NODE=lots true")
                            .exitCode())
                    .as(mode)
                    .isEqualTo(2);
        }
    }

    @Test
    @Order(2)
    void ownersFindForgottenJobsWithoutEncryption() throws IOException {
        String limited = anna("corelink run -d --node ws3 --time 1m -- sleep 600");
        String killed = anna("corelink run -d --node ws3 -- sh -c 'trap \"\" TERM; touch started; sleep 600'");
        String failed = anna("corelink run -d --node ws2 --name lr-1 -- sh -c 'echo hello; exit ${CODE-3}'");
        await(() -> anna("test -e started"));
        anna("corelink kill --force " + killed);
        await(
                Duration.ofMinutes(4),
                () -> assertThat(ws1.run("squeue --noheader --states=all")).isEmpty());

        assertThat(anna("corelink jobs --long mine"))
                .containsPattern(failed + " +failed .*lr-1 .*exit code 3")
                .containsPattern(limited + " +stopped .*time limit")
                .containsPattern(killed + " +stopped");
        assertThat(hosts.getLast().run("pgrep -a -u anna || true")).isEmpty();
        assertThat(ws1.runAs("ben", "corelink jobs --all")).doesNotContain("lr-1");
        assertThat(anna("corelink logs lr-1")).isEqualTo("hello");
        assertRerunOnce("failed");
    }

    @Test
    @Order(3)
    void recordedJobsNeedNeitherSshNorTheirNodesServer() throws IOException {
        Lab.encrypt(hosts);
        await(() -> assertThat(ws1.api("jobs").path("unlistedNodes")).isEmpty());
        String id = anna("corelink run -d --node ws2 --name lr-2 -- sh -c 'echo hello; exit ${CODE-3}'");
        await(() ->
                assertThat(ws1.api("jobs?q=failed").findValuesAsText("shortId")).contains(id));
        await(() -> assertThat(anna("corelink jobs --long " + id)).contains("ws2:0"));

        assertThat(anna("corelink logs " + id)).isEqualTo("hello");
        assertRerunOnce("failed lr-2");
        hosts.get(1).run("systemctl stop corelink");
        assertThat(anna("corelink logs " + id)).isEqualTo("hello");
    }

    private static void assertRerunOnce(String search) throws IOException {
        assertThat(anna("corelink wait $(corelink rerun --yes --env CODE=0 " + search + ")"))
                .containsOnlyOnce("finished: exit code 0");
        assertThat(ws1.tryAs("anna", "corelink rerun --yes " + search).output())
                .contains("Nothing to rerun", "1 already rerun");
    }

    @Test
    @Order(4)
    void setupLeavesThisSlurmAloneAndCanSetUpItsOwn() throws IOException {
        String setup = "corelink setup --yes --queue slurm ws1 ws2 ws3";
        assertThat(SetupLab.expect(3, ws1.tryAs("admin", setup))).contains("a Slurm that setup didn't configure");
        assertThat(ws1.runAs("admin", "corelink setup --yes ws1 ws2 ws3")).doesNotContain("Slurm...");
        for (RealHost host : hosts) {
            host.run("systemctl stop slurmd slurmctld; pkill slurmstepd || true; rm -r /etc/slurm/* /etc/corelink.conf"
                    + " /var/lib/slurm/*/* /home/anna/.local || true; mungekey --force; chown munge:"
                    + " /etc/munge/munge.key");
            host.restartCoreLink();
        }

        RealHost.Result first = ws1.tryAs("admin", setup);
        if (ws1.run("cat /proc/self/cgroup").lines().count() > 1) {
            first = ws1.tryAs("admin", SetupLab.after("To go without, run:", SetupLab.expect(3, first)));
        }

        assertThat(SetupLab.expect(0, first)).contains("Slurm runs the jobs");
        ws1.run("install -d -m 777 /home/turns");
        await(() -> assertThat(ws1.rows("free", "node")).hasSize(hosts.size() * StandInGpus.COUNT));
        SlurmGuide.assertUsersTakeTurns(ws1, "/home/turns");
        SlurmGuide.assertMistakesAreReported(ws1);
        assertThat(ws1.runAs("admin", "corelink setup ws1 ws2 ws3")
                        .lines()
                        .filter(line -> line.endsWith("nothing to do")))
                .hasSize(3);
    }
}
