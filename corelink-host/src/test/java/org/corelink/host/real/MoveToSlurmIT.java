package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.QueueScenarios.TIMEOUT;
import static org.corelink.host.real.QueueScenarios.TRAIN;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.host.real.SetupLab.expect;
import static org.corelink.host.real.SetupLab.type;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A lab without a shared directory keeps its protections when it moves to Slurm, and its trainings when it goes back. */
@RealPrograms("slurm")
@Prerequisites("4a5e157f1")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MoveToSlurmIT {
    private static RealLan lan;
    private static List<RealHost> hosts;
    private static RealHost ws1;
    private static RealHost ws2;
    private static RealHost ws3;
    private static QueueScenarios lab;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1");
        ws2 = lan.boot("ws2");
        ws3 = lan.boot("ws3");
        hosts = List.of(ws1, ws2, ws3);
        lab = new QueueScenarios(hosts);
        Lab.shareHomes(hosts);
        Lab.addNames(hosts);
        Lab.providePackages(hosts, "4a5e157f1", "0.03.3");
        ws1.write("/home/train.py", RealHost.resource("jobs/resumable.py"));
        for (String user : List.of("anna", "ben")) {
            ws1.runAs(user, "git init -q project; cd project; cp /home/train.py .; echo checkpoints >.gitignore");
        }
        for (RealHost host : hosts) {
            host.run("umount /home; cp -a /srv/lan-share/. /home; rm /dev/nvidia[23] /usr/sbin/policy-rc.d");
            host.write("/etc/sudoers.d/test", "admin ALL=(ALL) NOPASSWD: ALL\n");
            host.gpus().set("count", 2);
            host.offerPackages("slurm");
            host.run("cp current.deb /var/cache/corelink.deb");
            host.write("/srv/terminal.py", RealHost.resource("terminal.py"));
            Lab.install(host, "current");
            host.run("systemctl enable corelink");
            host.restartCoreLink();
        }
        Lab.encrypt(hosts);
        lab.awaitIdle();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> builtInQueue() {
        return lab.table();
    }

    @Test
    @Order(2)
    void oneSetupUpdatesTheSlurmOfTheFormerReleaseBesideAJob() throws IOException {
        for (RealHost host : hosts) {
            Lab.install(host, "former");
            host.run("cp former.deb /var/cache/corelink.deb");
        }
        lab.awaitIdle();
        expect(0, type(ws1, "corelink setup --queue slurm ws1 ws2 ws3"));
        ws1.run("echo MinJobAge=200 >>/etc/slurm/slurm.conf");
        ws2.runAs("anna", "touch hold-early; rm -f starts");
        String id = lab.anna("corelink run -d --node ws2" + TRAIN + "early");
        await(() -> ws2.run("grep early /home/anna/starts"));
        for (RealHost host : hosts) {
            Lab.install(host, "current");
            host.run("cp current.deb /var/cache/corelink.deb");
        }

        assertThat(expect(0, type(ws1, "corelink setup ws1 ws2 ws3"))).contains("four weeks");

        assertThat(ws2.run("scontrol show config"))
                .containsPattern("SlurmdTimeout += 0 ")
                .containsPattern("MinJobAge += 200 ");
        assertThat(lab.anna("corelink jobs -q running")).isEqualTo(id);
        ws2.runAs("anna", "rm hold-early");
        assertThat(lab.resultOf(id)).startsWith("early on ws2");
        lab.awaitIdle();
    }

    @TestFactory
    @Order(3)
    Stream<DynamicTest> slurm() {
        return lab.table();
    }

    @Test
    @Order(4)
    void aNodeThatGetsNoJobsHasAnAlertWithItsCure() throws IOException {
        for (String fault : List.of(
                "scontrol update NodeName=ws2 State=DRAIN 'Reason=Kill task failed'", "systemctl stop slurmd")) {
            ws2.run(fault);
            String reason = fault.contains("DRAIN") ? "drained (Kill task failed)" : "slurmd isn't running";
            await(() -> assertThat(ws1.run("corelink status || true")).contains(reason));
            assertThat(ws1.rows("free", "node")).doesNotContain("ws2");

            ws2.runAs("admin", ws1.api("cluster").findValuesAsText("command").getFirst());

            lab.awaitIdle();
            await(() -> assertThat(ws1.run("corelink status || true")).doesNotContain(reason));
        }
    }

    @Test
    @Order(4)
    void aJobWithoutItsFilesGoesBackToTheNodeThatHasThem() throws IOException {
        ws3.runAs("anna", "touch hold; rm -f starts");
        String failed = ws3.runAs("anna", "cd project; corelink run -d ATTEMPTS=2" + TRAIN + "stays; rm ~/hold");
        await(() -> assertThat(lab.anna("corelink jobs -q failed")).contains(failed));
        assertThat(lab.resultOf(lab.anna("corelink rerun --node any " + failed)))
                .matches("stays on ws3:. attempt 2");

        ws3.runAs("anna", "mv .ssh/id_ed25519 key");
        String output = ws3.runAs(
                "anna",
                "cd project; corelink run -d --node any --snapshot" + TRAIN + "alone; mv ~/key ~/.ssh/id_ed25519");
        assertThat(output).contains("Can't send the snapshot to ws1");
        assertThat(lab.resultOf(output.lines().toList().getLast())).startsWith("alone on ws3");
    }

    @Test
    @Order(5)
    void noJobFailsBesideANotebookAndAnUpdateAndALargeJobGetsItsTurn() throws IOException {
        long notebook = lab.startNotebook(ws1, 0);
        lab.hold(true);
        List<String> ids = lab.anna(
                        "corelink run -d --node any --snapshot --param n=1..20 SECONDS_LEFT={n}" + TRAIN + "sweep{n}")
                .lines()
                .toList();
        await(TIMEOUT, () -> assertThat(lab.starts()).hasSize(5));
        assertThat(List.of(ids.get(2), ids.getLast()))
                .allSatisfy(
                        id -> assertThat(lab.anna("corelink jobs --long " + id)).containsPattern("Time limit +28"));
        ws3.gpus().updateDriver();
        String large = ws1.runAs(
                "ben", "cd project; corelink run -d -n 2 --node any -- sh -c 'squeue -h -u anna -t PD | wc -l'");
        lab.hold(false);

        ws1.runAs("ben", "timeout 300 corelink wait " + large);
        lab.anna("timeout 400 corelink wait " + String.join(" ", ids));

        assertThat(Integer.parseInt(ws1.runAs("ben", "corelink logs " + large))).isGreaterThan(5);
        assertThat(lab.starts()).hasSize(20).noneMatch(line -> line.contains("ws1:0"));
        lab.stopNotebook(ws1, 0, notebook);
        ws3.gpus().finishUpdate();
        ws3.restartCoreLink();
        lab.awaitIdle();
    }

    @Test
    @Order(6)
    void theLabGoesBackWithoutItsControllerWhileTrainingsGoOn() throws IOException {
        ws2.runAs("anna", "touch hold-long hold-killed; rm -f starts");
        String training = lab.anna("corelink run -d --node ws2" + TRAIN + "long");
        await(() -> ws2.run("grep long /home/anna/starts"));
        String killed = lab.anna("corelink run -d --node ws2" + TRAIN + "killed");
        await(() -> ws2.run("grep killed /home/anna/starts"));
        lan.destroy(ws1);
        await(
                TIMEOUT,
                () -> assertThat(ws2.run("corelink status --json || true")).contains("\"onlineNodeCount\":2"));

        assertThat(expect(0, type(ws2, "corelink setup --queue builtin ws2 ws3")))
                .contains("Running jobs go on");

        String next = ws2.runAs("anna", "cd project; corelink run -d" + TRAIN + "next");
        assertThat(next).matches("ws2/[0-9]+");
        assertThat(ws2.runAs("anna", "corelink jobs -q mine running 2>/dev/null")
                        .lines())
                .containsOnly(training, killed);
        assertThat(ws2.runAs("anna", "corelink jobs -q queued 2>/dev/null")).isEqualTo(next);
        ws3.runAs("anna", "corelink kill " + killed);
        assertThat(ws2.runAs("anna", "timeout 180 corelink wait " + next + "; cat starts"))
                .contains("next on ws2:1");
        assertThat(ws2.runAs("anna", "rm hold-long; timeout 180 corelink wait " + training))
                .contains("finished: exit code 0");
        await(TIMEOUT, () -> assertThat(ws2.rows("free", "node")).hasSize(4));
        await(() -> assertThat(ws2.run("pgrep -a slurm || true")).isEmpty());
        assertThat(ws2.run("corelink may-restart")).contains("may reboot now");
    }
}
