package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * CoreLink's main job, on two hosts in an encrypted cluster.
 *
 * <p>On gpu1, ben's Slurm job holds GPUs 0 and 1 and computes on the first, and anna computes on GPU 3 in an SSH session. On gpu2, the
 * pod training/bert holds two GPUs and computes on the first, and ben is logged in without a terminal.
 */
@RealPrograms({"slurm", "kubelet"})
class TwoNodeClusterIT {
    private static final Map<String, String> DISKS = Map.of("gpu1", "/data", "gpu2", "/scratch");

    private static RealLan lan;
    private static RealHost gpu1;
    private static RealHost gpu2;
    private static SshSession anna;

    /** The kubelet chooses them. */
    private static List<Integer> podGpus;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        gpu1 = lan.boot("gpu1");
        gpu2 = lan.boot("gpu2");
        gpu1.addDisk("/dev/nvme1n1", "/data", 4);
        gpu2.addDisk("/dev/nvme1n1", "/scratch", 2);
        anna = gpu1.sshWithTerminal("anna");
        gpu2.sshWithoutTerminal("ben");
        formCluster();
        gpu1.gpus().addProcess(3, anna.spawn("sleep 3600"));
        startSlurmJob();
        startPod();
        for (RealHost host : List.of(gpu1, gpu2)) {
            await(() -> assertThat(host.rows("reserved", "node")).hasSize(4));
            await(() -> assertThat(host.rows("util>50", "node")).hasSize(3));
        }
    }

    /** Follows the manual. */
    private static void formCluster() throws IOException {
        gpu1.installPackage();
        gpu2.installCoreLink();
        gpu1.run("corelink --seal --gossip sealed --data /var/lib/corelink");
        gpu1.restartCoreLink();
        gpu1.startService("invitation", "sh -c 'corelink --invite --json >/root/invitation'");
        await(() -> assertThat(invitation()).contains("--join"));
        gpu2.run(invitation() + " --data /var/lib/corelink");
        gpu2.run("corelink --seal --gossip sealed");
        gpu2.restartCoreLink();
    }

    private static String invitation() throws IOException {
        return RealHost.JSON
                .readTree(gpu1.run("cat invitation"))
                .path("command")
                .asText();
    }

    /** With ConstrainDevices, the environment of both tasks names GPU 0. */
    private static void startSlurmJob() throws IOException {
        Slurm.start(gpu1, true);
        gpu1.spawn("ben", "srun -n2 --gpus-per-task=1 sh -c 'echo $$ >task$SLURM_PROCID; exec sleep 3600'");
        await(() -> gpu1.run("test -s /home/ben/task0 && test -s /home/ben/task1"));
        assertThat(gpu1.run("scontrol --details show job")).contains("(IDX:0-1)");
        gpu1.gpus().addProcess(0, Long.parseLong(gpu1.run("cat /home/ben/task0")));
    }

    private static void startPod() throws IOException {
        Kubelet kubelet = Kubelet.start(gpu2);
        kubelet.runPod("training", "bert", 2, "idle");
        podGpus = kubelet.gpus("training", "bert");
        gpu2.gpus().addProcess(podGpus.getFirst(), kubelet.pid("training", "bert"));
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gpu1", "gpu2"})
    void apiShowsDisksUsersAndFreeGpus(String name) throws IOException {
        RealHost host = host(name);
        assertThat(host.run("cat /var/lib/corelink/nodes/*/gossip-mode")).isEqualTo("sealed");
        await(() -> assertThat(host.rows("", "node,gpu,user,reserved")).containsExactlyElementsOf(expectedRows()));
        await(() -> assertThat(host.rows("free", "node,gpu")).containsExactlyElementsOf(expectedFree()));
        assertThat(host.get("/metrics")
                        .lines()
                        .filter(line -> line.startsWith("corelink_gpu_free{") && line.matches(".* 1(\\.0)?")))
                .hasSameSizeAs(expectedFree());
        await(() -> assertThat(host.api("cluster").path("nodes"))
                .map(node -> node.path("host").asText() + " "
                        + node.at("/machine/disks").findValuesAsText("mount"))
                .containsExactlyInAnyOrder("gpu1 [/data]", "gpu2 [/scratch]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gpu1", "gpu2"})
    void webUiShowsDisksUsersAndFreeGpus(String name) throws IOException {
        RealHost host = host(name);
        try (Browser browser = new Browser();
                AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions()) {
            browser.signIn(host, "anna");
            softly.assertThat(browser.texts("body").getFirst())
                    .contains("gpu1", "gpu2", "anna", "ben", "training/bert");
            browser.screenshot(name + "-cluster");
            for (JsonNode node : host.api("cluster").path("nodes")) {
                String shown = node.path("host").asText();
                browser.open(host, "/nodes/" + node.path("id").asText());
                browser.expand("System");
                browser.screenshot(name + "-node-" + shown);
                softly.assertThat(browser.texts("body").getFirst()).contains("File system " + DISKS.get(shown));
            }
            browser.open(host, "/?view=gpus&cols=node,gpu,user,reserved");
            browser.screenshot(name + "-gpus");
            softly.assertThat(tableRows(browser)).containsExactlyElementsOf(expectedTable());
            browser.open(host, "/?view=gpus&cols=node,gpu&q=free");
            softly.assertThat(tableRows(browser)).containsExactlyElementsOf(expectedFree());
        }
    }

    /** In the form of {@link RealHost#rows}. */
    private static List<String> tableRows(Browser browser) throws IOException {
        List<String> rows = new ArrayList<>();
        for (int row = 1; row <= browser.texts("#rows tbody tr").size(); row++) {
            rows.add(String.join(",", browser.texts("#rows tbody tr:nth-child(" + row + ") td"))
                    .replace("–", ""));
        }
        return rows;
    }

    @Test
    void runTakesOnlyFreeGpus() throws IOException {
        String take = "corelink --run %d --no-wait -- printenv CUDA_VISIBLE_DEVICES";
        assertThat(gpu1.tryAs("anna", take.formatted(2)).exitCode()).isNotZero();
        assertThat(gpu2.tryAs("anna", take.formatted(3)).exitCode()).isNotZero();
        await(() -> assertThat(
                        gpu1.runAs("anna", take.formatted(1)).lines().toList().getLast())
                .isIn("2", gpu1.gpus().uuid(2)));
        await(() -> assertThat(gpu2.rows("free", "node,gpu")).containsExactlyElementsOf(expectedFree()));
    }

    private static RealHost host(String name) {
        return name.equals(gpu1.name()) ? gpu1 : gpu2;
    }

    /** Node, GPU, user, and for whom it is reserved. */
    private static List<String> expectedRows() {
        List<String> rows = new ArrayList<>(List.of("gpu1,0,ben,ben", "gpu1,1,,ben", "gpu1,2,,", "gpu1,3,anna,"));
        for (int gpu = 0; gpu < StandInGpus.COUNT; gpu++) {
            String user = gpu == podGpus.getFirst() ? "training/bert" : "";
            rows.add("gpu2," + gpu + "," + user + "," + (podGpus.contains(gpu) ? "training/bert" : ""));
        }
        return rows;
    }

    /** For a GPU without processes, the table's user column says "free" or flags who has reserved it. */
    private static List<String> expectedTable() {
        return expectedRows().stream()
                .map(row -> row.replaceFirst(",,$", ",free,").replaceFirst(",,(.+)", ",⚑ $1,$1"))
                .toList();
    }

    private static List<String> expectedFree() {
        List<String> free = new ArrayList<>(List.of("gpu1,2"));
        IntStream.range(0, StandInGpus.COUNT)
                .filter(gpu -> !podGpus.contains(gpu))
                .forEach(gpu -> free.add("gpu2," + gpu));
        return free;
    }
}
