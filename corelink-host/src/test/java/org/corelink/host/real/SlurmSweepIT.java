package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts run the manual's sweep with their own queues, move to Slurm by the manual, and run it again. */
@RealPrograms({"slurm", "smtp"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SlurmSweepIT {
    private static final int JOBS = 60;
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /** Runs while the file "hold" exists. The GPU is the one whose device file it can open, because Slurm calls that 0 in every job. */
    private static final String TRAIN = """
        import fcntl, os, socket, sys, time
        def usable(gpu):
            try:
                open(f"/dev/nvidia{gpu}")
            except OSError as error:
                return not isinstance(error, PermissionError)
        name = "/".join(sys.argv[2::2]) or sys.argv[-1]
        gpu = [gpu for gpu in range(4) if usable(gpu)][int(os.environ["CUDA_VISIBLE_DEVICES"])]
        place = f"{socket.gethostname()}-{gpu}"
        lock = os.open("lock-" + place, os.O_CREAT, 0o644)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            place += " shared"
        with open("starts", "a") as starts:
            starts.write(f"{name} {place}\\n")
        print("training", name)
        while os.path.exists("hold"):
            time.sleep(0.5)
        time.sleep(2)
        if name == "1e-3/2" and not os.path.exists("fixed"):
            raise ValueError("loss is NaN")
        """;

    /** A test host can't reboot. So it loses its network and all its processes at once, and slurmd reports a boot. Slurm only
     * misses jobs that started 20 seconds before that. */
    private static final String REBOOT = """
        ip link set eth0 down
        systemctl kill --signal=STOP corelink slurmd
        pkill -KILL slurmstepd; pkill -KILL -u anna,ben
        systemctl kill --signal=KILL corelink slurmd; systemctl stop corelink slurmd
        sleep 25
        echo SLURMD_OPTIONS=-b >/etc/default/slurmd
        ip link set eth0 up
        systemctl start slurmd corelink
        """;

    private static RealLan lan;
    private static List<RealHost> hosts;
    private static RealHost ws1;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        hosts = List.of(lan.boot("ws1"), lan.boot("ws2"), lan.boot("ws3"));
        ws1 = hosts.getFirst();
        Lab.shareHomes(hosts);
        for (RealHost host : hosts) {
            host.run("ln -sf /usr/bin/python3 /usr/local/bin/python");
            host.startCoreLink();
        }
        Lab.encrypt(hosts);
        Lab.collectEmail(ws1);
        for (RealHost host : hosts) {
            await(() -> assertThat(host.rows("free", "node")).hasSize(hosts.size() * StandInGpus.COUNT));
            await(() -> assertThat(host.api("jobs").path("unlistedNodes")).isEmpty());
        }
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    /** Returns the command that enters it. */
    private static String project(String name) throws IOException {
        ws1.run("install -d -m 777 /home/" + name + "; install -m 666 /dev/null /home/" + name + "/starts");
        ws1.write("/home/" + name + "/train.py", TRAIN);
        return "cd /home/" + name + "; ";
    }

    /** The steps of "Run a sweep overnight", with a real ID in the place of the example's. */
    private static void followSweepGuide(String name, String idPattern) throws IOException {
        String cd = project(name);
        ws1.run("chown anna /home/" + name);
        ws1.runAs("anna", cd + "git init -q; echo starts >.gitignore");
        List<String> lines = DocumentedCommands.under("sweep.md", "# Run a sweep overnight");
        List<String> ids = ws1.runAs("anna", cd + lines.getFirst() + " 2>/dev/null")
                .lines()
                .toList();
        assertThat(ids).hasSize(6).allMatch(id -> id.matches(idPattern));
        assertThat(ws1.runAs("anna", lines.get(1).replace("ws2/17", ids.getFirst())))
                .endsWith("training 1e-4/1");
        assertThat(ws1.tryAs("anna", "corelink wait " + String.join(" ", ids)).exitCode())
                .isOne();

        String failed = ids.getLast();
        try (SshSession morning = hosts.getLast().sshWithTerminal("anna")) {
            morning.type("stty columns 160; "
                    + String.join("; ", lines.subList(2, 6)).replace("ws2/17", failed));
            await(() -> assertThat(morning.output())
                    .containsPattern(failed + " +lr=1e-3 seed=2 +failed +ValueError")
                    .containsPattern(failed + " .*failed.* train.py .*ValueError")
                    .contains("Command    python train.py --lr 1e-3", "training 1e-3", "ValueError: loss is NaN"));
            morning.type(cd + "touch fixed; " + lines.get(6) + "; corelink wait mine; echo result$?");
            await(() -> assertThat(morning.output()).contains("Rerun this job? [y/N]"));
            morning.type("y");
            await(() -> assertThat(morning.output()).contains("(train.py) succeeded", "result0"));
        }
        assertThat(ws1.runAs("anna", cd + "cut -d' ' -f1 starts").lines())
                .containsExactlyInAnyOrder("1e-4/1", "1e-4/2", "3e-4/1", "3e-4/2", "1e-3/1", "1e-3/2", "1e-3/2");
        // A server sends nothing in its first two minutes.
        await(TIMEOUT, () -> assertThat(ws1.run("cat mail")).contains("corelink logs " + failed));
    }

    @Test
    @Order(1)
    void sweepGuideWorksWithTheBuiltInQueue() throws IOException {
        followSweepGuide("builtin", "ws[123]/[0-9]+");
        // Until this summary, the next sweep would join the batch, and its failure would get no email of its own.
        await(TIMEOUT, () -> assertThat(ws1.run("cat mail")).contains("have ended", "1 failed"));
    }

    @Test
    @Order(2)
    void guideMovesTheClusterToSlurm() throws IOException {
        SlurmGuide guide = new SlurmGuide(hosts);
        guide.install();
        guide.configure();
        guide.start();
        guide.handOver();

        assertThat(guide.tryIt()).contains("idle ws[1-3]", "\nws2\n").endsWith("(printenv) finished: exit code 0");
    }

    @Test
    @Order(3)
    void sweepGuideWorksWithSlurm() throws IOException {
        followSweepGuide("slurm", "slurm/[0-9]+");
    }

    @Test
    @Order(4)
    void sixtyJobsStartOnceBesideALongJobAColleagueAndAReboot() throws IOException {
        String cd = project("night");
        ws1.runAs("ben", cd + "touch hold; sbatch -w ws2 --gres=gpu:4 --wrap 'sleep 3000'");
        await(() -> ws1.run("squeue --states=R | grep ws2"));
        List<String> ids = ws1.runAs(
                        "anna",
                        cd + "for i in $(seq " + JOBS
                                + "); do corelink run -d --node any --name job$i -- python train.py job$i; done")
                .lines()
                .toList();
        ws1.runAs("ben", cd + "for i in $(seq 10); do sbatch --gres=gpu:1 --wrap \"python train.py ben$i\"; done");
        await(() -> assertThat(ws1.runAs("anna", "corelink jobs -q mine running 2>/dev/null")
                        .lines())
                .hasSize(2 * StandInGpus.COUNT));
        await(() -> assertThat(starts(cd)).hasSize(2 * StandInGpus.COUNT));
        assertThat(hosts.get(1)
                        .runAs("anna", "corelink jobs -q mine queued 2>/dev/null")
                        .lines())
                .hasSize(JOBS - 2 * StandInGpus.COUNT);
        // The colleague's jobs now take turns with the sweep.
        ws1.run("for id in $(squeue -h -u ben -t PD -o %i | head -5); do scontrol update JobId=$id"
                + " Priority=4294901759; done");

        hosts.getLast().run(REBOOT);
        await(() -> assertThat(starts(cd))
                .as(
                        "%s",
                        ws1.run("sinfo -NlR; sinfo; squeue -t R,CG")
                                + ws1.journal("slurmctld")
                                + hosts.getLast().journal("slurmd"))
                .hasSize(3 * StandInGpus.COUNT));
        ws1.run(cd + "rm hold");
        RealHost.Result waited = ws1.tryAs("anna", "timeout 600 corelink wait " + String.join(" ", ids));

        assertThat(waited.output().lines().filter(line -> line.contains("finished: exit code 0")))
                .as(waited.output())
                .hasSize(JOBS - StandInGpus.COUNT);
        await(TIMEOUT, () -> assertThat(starts(cd)).hasSize(JOBS + 10));
        assertThat(starts(cd).stream().map(line -> line.split(" ", 2)[0])).doesNotHaveDuplicates();
        assertThat(starts(cd)).noneMatch(line -> line.contains("shared") || line.contains("ws2"));
        assertThat(ws1.runAs("anna", "corelink wait $(corelink rerun --yes lost 2>/dev/null)")
                        .lines())
                .hasSize(StandInGpus.COUNT);
    }

    private static List<String> starts(String cd) throws IOException {
        return ws1.run(cd + "cat starts").lines().toList();
    }

    @Test
    @Order(5)
    void nodeWithItsOwnHomeKeepsTheLogAndTheJobFile() throws IOException {
        hosts.getLast()
                .run("cp -a /home/anna/.ssh /root/keys; mount -t tmpfs -o uid=$(id -u anna) home /home/anna; cp -a"
                        + " /root/keys /home/anna/.ssh");
        String id = ws1.runAs("anna", "cd /home/night; corelink run -d --node ws3 -- sh -c 'hostname; exit 3'");

        assertThat(ws1.tryAs("anna", "corelink wait " + id).exitCode()).isEqualTo(3);
        assertThat(ws1.runAs("anna", "corelink logs " + id)).isEqualTo("ws3");
        assertThat(ws1.tryAs("anna", "corelink wait $(corelink rerun " + id + ")")
                        .exitCode())
                .isEqualTo(3);
    }
}
