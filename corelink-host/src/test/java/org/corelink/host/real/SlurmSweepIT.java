package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.host.real.SetupLab.expect;
import static org.corelink.host.real.SetupLab.type;

import java.io.IOException;
import java.nio.file.Files;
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

/** Three hosts run the manual's sweep with their own queues, move to Slurm with one setup, and run it again. */
@RealPrograms({"slurm", "smtp", "firewalls"})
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

    private static final String MOVE = "corelink setup --queue slurm ws1 ws2 ws3";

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
            prepare(host);
            host.installCoreLink();
            host.restartCoreLink();
        }
        Lab.encrypt(hosts);
        Lab.collectEmail(ws1);
        for (RealHost host : hosts) {
            await(() -> assertThat(host.rows("free", "node")).hasSize(hosts.size() * StandInGpus.COUNT));
            await(() -> assertThat(host.api("jobs").path("unlistedNodes")).isEmpty());
        }
    }

    private static void prepare(RealHost host) throws IOException {
        SetupLab.prepare(host);
        host.write("/var/cache/corelink.deb", Files.readAllBytes(DebianPackage.file()));
        host.write("/etc/sudoers.d/test", "admin ALL=(ALL) NOPASSWD: ALL\n");
        host.offerPackages("slurm");
        // As on a real node, the packages start their services.
        host.run("rm /usr/sbin/policy-rc.d");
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
            morning.type(cd + "touch fixed; " + lines.get(6).replace("ws2/17", failed)
                    + "; corelink wait mine; echo result$?");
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
    void setupLooksFirstAndMovesTheClusterToSlurm() throws IOException {
        RealHost ws2 = hosts.get(1);
        RealHost ws3 = hosts.getLast();
        assertThat(DocumentedCommands.under("slurm.md", "## Set it up").getFirst())
                .isEqualTo("./" + MOVE);
        // Only SSH knows the names at first.
        for (RealHost host : hosts) {
            ws1.runAs(
                    "admin", "printf 'Host %s\\nHostName %s\\n' >>.ssh/config".formatted(host.name(), host.address()));
        }
        ws3.install("firewalls");
        ws3.run("sed -i 's/^IPV6=.*/IPV6=no/; /^IPT_SYSCTL/d' /etc/default/ufw; ufw logging off; ufw allow 22,443/tcp;"
                + " ufw allow 47100:47101/udp; ufw --force enable");
        String running = ws2.runAs("anna", "corelink run -d sleep 600");
        for (RealHost host : hosts) {
            host.run("groupadd --gid 400" + hosts.indexOf(host) + " dave; useradd -m --uid 4000 --gid dave dave");
        }

        String refusal = expect(3, type(ws1, MOVE));

        assertThat(refusal)
                .contains(
                        "ws2: It has jobs that Slurm wouldn't know about: " + running,
                        "ws3: ufw is blocking TCP 6817",
                        "dave has different GIDs");
        ws1.run("test ! -e /etc/slurm");
        for (String line :
                refusal.lines().filter(each -> each.contains("sudo ")).toList()) {
            expect(0, type(ws1, line.replaceFirst(".*, run: ", "")));
        }
        ws2.runAs("anna", "corelink kill " + running);
        ws3.run("systemctl mask slurmd");
        assertThat(expect(130, type(ws1, MOVE, "Installing Slurm", RealHost.PASSWORD)))
                .contains("You lose reserve");
        assertThat(expect(1, type(ws1, MOVE))).contains("ws3: Slurm didn't start", "run the same command again");
        assertThat(ws3.runAs("anna", "id=$(corelink run -d true); corelink wait $id"))
                .startsWith("ws3/");
        ws3.run("systemctl unmask slurmd");
        for (String step : List.of("Starting Slurm", "Trying a job", "Setting queue")) {
            assertThat(expect(130, type(ws1, MOVE, step, RealHost.PASSWORD))).contains(step);
        }
        String output = expect(0, type(ws1, MOVE));

        String key = ws1.run("base64 -w 0 /etc/munge/munge.key | cut -c 1-40");
        for (RealHost host : hosts) {
            assertThat(output + host.run("journalctl; grep -rs '' /home/admin /var/log/apt || true"))
                    .doesNotContain(key);
            await(() -> assertThat(host.rows("free", "node")).hasSize(hosts.size() * StandInGpus.COUNT));
        }
        assertThat(new SlurmGuide(hosts).tryIt())
                .contains("idle ws[1-3]", "\nws2\n")
                .endsWith("(printenv) finished: exit code 0");
        assertThat(expect(0, type(ws1, "corelink setup ws1 ws2 ws3")))
                .contains("nothing to do")
                .doesNotContain("Continue?");
        assertThat(ws2.runAs("anna", "corelink run --node ws3 -- hostname")).isEqualTo("ws3");
    }

    @Test
    @Order(3)
    void sweepGuideWorksWithSlurm() throws IOException {
        followSweepGuide("slurm", "slurm/[0-9]+");
    }

    @Test
    @Order(3)
    void jobHasAllCoresAndNeverRunsAsAnotherUser() throws IOException {
        RealHost ws2 = hosts.get(1);
        assertThat(ws1.runAs("anna", "corelink run --node ws2 -- nproc")).isEqualTo(ws2.run("nproc"));
        assertThat(ws1.runAs("dave", "cd /; corelink run --node ws2 -- id -gn")).isEqualTo("dave");

        ws2.run("usermod --login eve dave");
        try {
            RealHost.Result refused = ws1.tryAs("dave", "cd /; corelink run --node ws2 -- id");
            assertThat(refused.output())
                    .contains("dave would run as eve on ws2")
                    .doesNotContain("uid=");
            assertThat(refused.exitCode()).isEqualTo(4);
            String id = ws1.runAs("dave", "cd /; corelink run -d --node ws2 -- touch /tmp/started-by-eve");
            assertThat(ws1.tryAs("dave", "corelink wait " + id).exitCode()).isEqualTo(4);
            ws2.run("test ! -e /tmp/started-by-eve");
        } finally {
            ws2.run("usermod --login dave eve");
        }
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
    void twoUsersTakeTurnsAndAJobStartsWhereverAGpuGetsFree() throws IOException {
        ws1.run("scancel --user ben; install -d -m 777 /home/turns");
        await(() -> assertThat(ws1.run("sinfo --noheader --format='%D %T'")).isEqualTo("3 idle"));
        SlurmGuide.assertUsersTakeTurns(ws1, "/home/turns");
    }

    @Test
    @Order(6)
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

    @Test
    @Order(7)
    void laterRunsKeepSlurmInStep() throws IOException {
        RealHost ws3 = hosts.getLast();
        SlurmGuide.assertMistakesAreReported(ws1);
        RealHost ws4 = lan.boot("ws4");
        ws4.gpus().set("count", 0);
        prepare(ws4);
        Lab.addNames(List.of(ws1, hosts.get(1), ws3, ws4));
        ws3.gpus().set("1.name", "NVIDIA GeForce RTX 3090");
        ws3.restartCoreLink();
        ws1.run("printf '# Ours\\nKillWait=45\\n' >>/etc/slurm/slurm.conf");

        assertThat(expect(0, type(ws1, "corelink setup ws1 ws2 ws3 ws4"))).contains("ws4  Trying a job");

        assertThat(ws4.run("sinfo --noheader --Node --format='%N %T %60G'; scontrol show config | grep KillWait"))
                .contains("ws3 idle gpu:h100_80gb_hbm3:3,gpu:rtx_3090:1", "ws4 idle (null)", "= 45 sec");
        assertThat(ws4.runAs("anna", "cd /; corelink run -- hostname")).matches("ws[123]");
        assertThat(ws1.run("""
            srun --gres=gpu:rtx_3090:1 sh -c 'hostname
                for file in /dev/nvidia?; do cat $file 2>&1 | grep -q "not permitted" || echo $file; done'
            """)).isEqualTo("ws3\n/dev/nvidia1");
        assertThat(expect(0, type(ws1, "corelink setup ws2"))).contains("nothing to do");
        lan.destroy(ws4);
    }

    @Test
    @Order(8)
    void aLostControllerIsReplacedAndTheLabCanGoBack() throws IOException {
        RealHost ws2 = hosts.get(1);
        lan.destroy(ws1);
        RealHost fresh = lan.bootAgain("ws1", 1);
        prepare(fresh);
        Lab.addNames(List.of(fresh, ws2, hosts.getLast()));
        ws2.runAs("admin", "rm -f .ssh/known_hosts");
        await(() -> assertThat(ws2.run("corelink status --json")).contains("\"onlineNodeCount\":2"));

        assertThat(expect(0, type(ws2, "corelink setup --new-ca ws1 ws2 ws3")))
                .contains("queue is lost", "controller on ws1");

        String id = ws2.runAs("anna", "cd /; corelink run -d sleep 600");
        assertThat(id).matches("slurm/[0-9]{7}");
        assertThat(fresh.run("grep -B 1 ^KillWait /etc/slurm/slurm.conf")).isEqualTo("# Ours\nKillWait=45");
        String back =
                DocumentedCommands.under("slurm.md", "## Go back").getFirst().substring("./".length());
        assertThat(expect(3, type(ws2, back)))
                .contains("Slurm still has jobs: " + id)
                .doesNotContain("may still");
        ws2.runAs("anna", "corelink kill " + id);
        await(() -> assertThat(ws2.run("squeue --noheader")).isEmpty());
        fresh.run("systemctl stop slurmctld");
        assertThat(expect(0, type(ws2, back))).contains("it may still have waiting jobs");
        for (RealHost host : List.of(fresh, ws2)) {
            assertThat(host.runAs("anna", "corelink wait $(corelink run -d true)"))
                    .startsWith(host.name() + "/");
            assertThat(host.run("dpkg -s slurmd | grep ^Status; pgrep -l 'slurm|munge' || true"))
                    .isEqualTo("Status: install ok installed");
        }
    }
}
