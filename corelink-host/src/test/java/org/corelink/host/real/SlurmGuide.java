package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.host.release.DocumentedCommands;

/** Follows the steps by hand of "Move to Slurm" as admin, on the hosts ws1, ws2 and ws3. */
final class SlurmGuide {
    private static final String PAGE = "slurm.md";
    private static final String ADMIN = "admin";

    private final List<RealHost> hosts;
    private final RealHost controller;

    SlurmGuide(List<RealHost> hosts) {
        this.hosts = hosts;
        controller = hosts.getFirst();
    }

    private static List<String> commands(String heading) throws IOException {
        return DocumentedCommands.under(PAGE, "## " + heading);
    }

    /** Adds what the guide takes for granted. */
    void prepare() throws IOException {
        String names = hosts.stream()
                .map(host -> host.address() + " " + host.name() + "\n")
                .collect(Collectors.joining());
        for (RealHost host : hosts) {
            host.write("/etc/sudoers.d/test", ADMIN + " ALL=(ALL) NOPASSWD: ALL\n");
            host.run("echo '" + names + "' >>/etc/hosts");
        }
    }

    void configure() throws IOException {
        controller.runAs(ADMIN, "mkdir slurm");
        // The nodes claim more CPUs than the machine has.
        write("slurm.conf", "ClusterName=", "SlurmdParameters=config_overrides\n");
        write("gres.conf", "NodeName=ws[1-3] Name=", "");
        write("cgroup.conf", "ConstrainDevices=", "");
        // The homes are shared, so nothing is copied.
        controller.runAs(ADMIN, commands("Share the key").getFirst());
    }

    private void write(String name, String firstLine, String more) throws IOException {
        controller.write("/home/admin/slurm/" + name, DocumentedCommands.from(PAGE, firstLine) + "\n" + more);
    }

    void start() throws IOException {
        List<String> commands = commands("Start Slurm");
        for (RealHost host : hosts) {
            RealHost.Result result = host.tryAs(ADMIN, String.join("\n", commands.subList(0, commands.size() - 1)));
            assertThat(result.exitCode())
                    .as("%s%n%s", result.output(), host.journal("slurmd"))
                    .isZero();
        }
        controller.runAs(ADMIN, commands.getLast());
        await(() -> assertThat(controller.run("sinfo --noheader --format='%D %T'"))
                .as("%s", controller.journal("slurm*"))
                .isEqualTo("3 idle"));
    }

    void handOver() throws IOException {
        for (RealHost host : hosts) {
            host.runAs(ADMIN, String.join("\n", commands("Hand CoreLink's jobs to Slurm")));
        }
        for (RealHost host : hosts) {
            await(
                    Duration.ofMinutes(3),
                    () -> assertThat(host.rows("", "node")).hasSize(hosts.size() * StandInGpus.COUNT));
        }
    }

    /** The output of the last section's commands. */
    String tryIt() throws IOException {
        return controller.runAs(ADMIN, String.join("\n", commands("Try it")));
    }

    /** Each job holds its GPU until a file with its name exists in a shared directory. The cluster has 12 free GPUs. */
    static void assertUsersTakeTurns(RealHost host, String directory) throws IOException {
        String submit =
                "cd " + directory + "; corelink run -d --node any %s -- sh -c 'echo %s $(hostname) >>starts; until [ -e"
                        + " all ] || [ -e %2$s ]; do sleep 1; done' 2>/dev/null";
        host.run("install -m 666 /dev/null " + directory + "/starts");
        List<String> early = host.runAs("anna", submit.formatted("--param i=1..12", "early{i}"))
                .lines()
                .toList();
        await(() -> assertThat(host.run("cat " + directory + "/starts").lines()).hasSize(12));
        host.runAs("anna", submit.formatted("--param i=1..5", "anna{i}"));
        host.runAs("ben", submit.formatted("--param i=1..3", "ben{i}"));
        host.runAs("anna", submit.formatted("--first", "urgent"));

        // Each job that starts on the one free GPU ends immediately.
        String onWs3 = host.run("grep -m 1 ws3 " + directory + "/starts").split(" ", 2)[0];
        host.run("cd " + directory + "; touch urgent anna{1..5} ben{1..3} " + onWs3);
        await(
                Duration.ofMinutes(4),
                () -> assertThat(host.run("cat " + directory + "/starts").lines())
                        .hasSize(21));

        assertThat(host.run("tail -n 9 " + directory + "/starts").lines().toList())
                .allMatch(line -> line.endsWith(" ws3"))
                .extracting(line -> line.split(" ", 2)[0])
                .containsExactly("ben1", "urgent", "ben2", "anna1", "ben3", "anna2", "anna3", "anna4", "anna5");
        host.run("touch " + directory + "/all");
        await(() -> assertThat(host.run("squeue --noheader")).isEmpty());
        assertThat(host.runAs("anna", "corelink logs --json --all --tail 1 sweep:" + early.getFirst()))
                .containsSubsequence(early.stream().map(id -> id + '"').toList());
    }

    /** A drained node is named, the manual's check stops a typo, and setup doesn't spread one. */
    static void assertMistakesAreReported(RealHost controller) throws IOException {
        String setup = "corelink setup --yes ws1 ws2 ws3";
        controller.run("scontrol update NodeName=ws2 State=DRAIN 'Reason=Kill task failed'");
        String output = SetupLab.expect(0, SetupLab.type(controller, setup));
        assertThat(output).containsOnlyOnce("is drained").contains("ws2 is drained in Slurm (Kill task failed)");
        SetupLab.expect(0, SetupLab.type(controller, SetupLab.after("To resume it, run:", output)));
        assertThat(controller.run("sinfo --noheader --states=drain --format=%N"))
                .isEmpty();

        String install =
                DocumentedCommands.under("slurm.md", "## Keep it in step").getFirst();
        controller.run("cd /tmp; cp /etc/slurm/slurm.conf .; cp slurm.conf good.conf; echo MaxJobCont=5 >>slurm.conf");
        assertThat(controller.tryAs("root", "cd /tmp; " + install).output()).contains("MaxJobCont");
        controller.run("cmp /tmp/good.conf /etc/slurm/slurm.conf; cp /tmp/slurm.conf /etc/slurm");
        assertThat(SetupLab.expect(5, SetupLab.type(controller, setup)))
                .contains("ws1: Slurm can't read /etc/slurm/slurm.conf", "MaxJobCont")
                .doesNotContain("Configuring");
        assertThat(controller.tryAs("anna", "corelink run -d true").output()).contains("Ask an admin to correct");
        controller.run("cd /tmp; mv good.conf slurm.conf; " + install);
    }
}
