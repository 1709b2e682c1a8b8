package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlurmPlanTest {
    private static final String NODE =
            "name=NAME;slurm-name=NAME;addresses=10.0.0.N;slurm-candidate=23.11.4-1.2ubuntu5;cgroups=v2;"
                + "address/ws1=10.0.0.1;address/ws2=10.0.0.2;address/NAME=127.0.1.1;uid/anna=1001;has-gpu-list=yes;queue=builtin;hardware=NodeName=NAME"
                + " CPUs=32 Boards=1 SocketsPerBoard=1 CoresPerSocket=16 ThreadsPerCore=2 RealMemory=100000;";

    /** Each node has facts that differ from those of a fitting machine without GPUs. */
    private static SlurmPlan plan(String... changes) {
        List<NodeFacts> nodes = new ArrayList<>();
        for (String change : changes) {
            int number = nodes.size() + 1;
            String facts = (NODE + change).replace("NAME", "ws" + number).replace(".N;", "." + number + ";");
            nodes.add(NodeFacts.parse("ws" + number, List.of(facts.split(";", -1)), Instant.EPOCH));
        }
        return new SlurmPlan(nodes, "corelink setup ws1 ws2", false);
    }

    private static String withConfig(String text) {
        return "our-slurm=yes;queue=SLURM;has-slurm-state=yes;slurm.conf="
                + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + ";";
    }

    private static String slurmConf(SlurmPlan plan) {
        return Objects.requireNonNull(plan.config().files().get(SlurmConfig.SLURM));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        slurm-candidate=                    | apt has no package
        slurm-candidate=21.08.5-2ubuntu1    | can't use cgroup v2
        installed/slurmd=24.11.5-4          | It has Slurm 24.11, but ws1 has 23.11
        cgroups=mixed                       | --no-cgroups
        address/ws1=                        | sudo sed -i -e '1i 10.0.0.1 ws1' /etc/hosts
        address/ws1=127.0.1.1               | It doesn't find ws1
        uid/anna=1002                       | sudo usermod --uid 1001 anna
        jobs=ws2/1 ws2/2                    | wouldn't know about: ws2/1, ws2/2
        gpu-problem=No driver.              | ws2: No driver.
        other-slurm=/opt/slurm;cgroups=none | setup didn't configure (/opt/slurm)
        """)
    void obstaclesHaveARemedy(String second, String problem) {
        assertThat(plan("", second).problems((_, command) -> command))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "cgroups=v1",
                "installed/slurmd=1:23.11.10-1",
                "uid/ben=1002",
                "jobs=slurm/1;queue=SLURM",
                "slurm-error=Parse error"
            })
    void otherNodesCanTakePart(String second) {
        assertThat(plan("has-slurm-state=yes", second).problems((_, command) -> command))
                .isEmpty();
    }

    @Test
    void aTypoIsNotCopiedToTheOtherNodes() {
        assertThat(plan("slurm-error=Parse error in line 30", "").problems((_, command) -> command))
                .singleElement()
                .asString()
                .startsWith("ws1: Slurm can't read /etc/slurm/slurm.conf (Parse error in line 30).");
    }

    @Test
    void eachNodeHasItsOwnGpus() {
        SlurmPlan plan = plan(
                "",
                "gpu/dev/nvidia10=NVIDIA GeForce RTX 3090;gpu/dev/nvidia2=NVIDIA A100-SXM4-40GB;gpu/dev/nvidia3=4090"
                        + " D");

        assertThat(slurmConf(plan).lines())
                .contains(
                        "NodeName=ws1 Boards=1 SocketsPerBoard=1 CoresPerSocket=16 ThreadsPerCore=2 RealMemory=95000",
                        "PartitionName=main Nodes=ALL Default=YES")
                .anyMatch(line -> line.endsWith(" Gres=gpu:a100_sxm4_40gb:1,gpu:gpu_4090_d:1,gpu:rtx_3090:1"));
        assertThat(plan.config().files().get(SlurmConfig.GRES))
                .containsSubsequence("File=/dev/nvidia2 ", "File=/dev/nvidia3 ", "Type=rtx_3090 File=/dev/nvidia10 ")
                .doesNotContain("ws1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | A40 | T4  | gpu:3
        true  | A40 | A40 | gpu:t4:1,gpu:a40:2
        true  | T4  | A40 | gpu:t4:2,gpu:a40:1
        false | A40 | T4  | gpu:t4:2,gpu:a40:1
        """)
    void withoutCgroupsSlurmsNumbersAreThoseOfTheDevices(
            boolean withoutCgroups, String second, String third, String gres) {
        SlurmPlan found = plan("gpu/dev/nvidia0=T4;gpu/dev/nvidia1=" + second + ";gpu/dev/nvidia2=" + third);
        SlurmPlan plan = new SlurmPlan(found.nodes(), found.command(), withoutCgroups);

        assertThat(slurmConf(plan)).contains(" Gres=" + gres + "\n");
        assertThat(Objects.requireNonNull(plan.config().files().get(SlurmConfig.GRES))
                        .contains("Type="))
                .isEqualTo(gres.contains(","));
    }

    @Test
    void aNodeWithFewerCoresThanGpusCanUseThemAll() {
        SlurmPlan plan = plan("hardware=CoresPerSocket=1;gpu/dev/nvidia0=T4;gpu/dev/nvidia1=T4");

        assertThat(slurmConf(plan)).contains("OverSubscribe=FORCE:3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ProctrackType=proctrack/linuxproc;TaskPlugin=task/affinity | TaskPlugin=task/none
        TaskPlugin=task/affinity                                   | TaskPlugin=task/affinity
        KillWait=5                                                 | TaskPlugin=task/cgroup
        """)
    void laterRunFreesTheCoresButKeepsTheAdminsLines(String added, String plugin) {
        String gpus = "gpu/dev/nvidia0=T4;";
        String former = slurmConf(plan(gpus)).replace("GresTypes", "DefCpuPerGPU=32\nGresTypes")
                + added.replace(';', '\n') + "\n";
        SlurmPlan plan = plan(gpus + withConfig(former));

        assertThat(slurmConf(plan).lines().filter(line -> line.startsWith("TaskPlugin")))
                .containsExactly(plugin);
        assertThat(String.join("", plan.config().files().values()))
                .doesNotContain("DefCpuPerGPU", "ConstrainCores", "OverSubscribe");
    }

    @Test
    void differentGidsStopANewLabButOnlyWarnAnExistingOne() {
        String first = "gid/anna=1001;own-group/anna=yes;max-gid=1005;";
        String second = "gid/anna=1002;own-group/anna=yes;max-gid=1002;";
        String inSlurm = withConfig(slurmConf(plan("", "")));
        SlurmPlan existing = plan(first + inSlurm, second + inSlurm);

        assertThat(plan(first, first).problems((_, command) -> command)).isEmpty();
        assertThat(plan(first, second).problems((_, command) -> command))
                .singleElement()
                .asString()
                .contains(
                        "1001 on ws1, 1002 on ws2",
                        "sudo groupmod --gid 1006 anna && sudo chown -hR --from=:1002 :1006 ~anna");
        assertThat(plan(first, "gid/anna=100").problems((_, command) -> command))
                .singleElement()
                .asString()
                .contains("same primary group");
        assertThat(existing.problems((_, command) -> command)).isEmpty();
        assertThat(existing.warnings((_, command) -> command)).hasSize(1);
    }

    @Test
    void theAdminsLinesAndUnnamedNodesStayThroughLaterRuns() {
        String first =
                "Prolog=/srv/prolog\r\n" + slurmConf(plan("", "", "")) + "killwait = 5\nPartitionName=main Nodes=ws1";

        String second = slurmConf(plan(withConfig(first), withConfig("")));

        assertThat(second)
                .startsWith("Prolog=/srv/prolog\n")
                .endsWith("killwait = 5\nPartitionName=main Nodes=ws1\n")
                .contains("NodeName=ws3 ", "FirstJobId=1\n")
                .doesNotContain("KillWait", "Nodes=ALL");
        assertThat(slurmConf(plan(
                        withConfig(second) + "hardware=Boards=1 CoresPerSocket=16 ThreadsPerCore=2 RealMemory=99900",
                        "")))
                .isEqualTo(second);
    }

    @Test
    void aReplacedControllerTakesTheLabsFilesAndNewJobIds() {
        SlurmPlan plan = plan("", withConfig(slurmConf(plan("", "")) + "KillWait=5\n") + "jobs=slurm/7");

        assertThat(plan.source().target()).isEqualTo("ws2");
        assertThat(slurmConf(plan)).contains("SlurmctldHost=ws1", "FirstJobId=1000001", "KillWait=5");
        assertThat(plan.problems((_, command) -> command))
                .singleElement()
                .asString()
                .contains("slurm/7");
    }

    @Test
    void theControllerOnlyMovesOnRequestAndNeverBack() {
        String lab = slurmConf(plan("", ""));
        String moved =
                lab.replace("SlurmctldHost=ws1", "SlurmctldHost=ws2").replace("FirstJobId=1", "FirstJobId=1000001");

        assertThat(plan(withConfig(lab), "").unaskedMove()).isEmpty();
        assertThat(plan(withConfig(lab.replace("Host=ws1", "Host=ws7"))).unaskedMove())
                .get()
                .asString()
                .endsWith("--queue slurm");
        assertThat(plan(withConfig(lab), withConfig(moved)).controller().target())
                .isEqualTo("ws2");
    }
}
