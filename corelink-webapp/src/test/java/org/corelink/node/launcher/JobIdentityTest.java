package org.corelink.node.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.corelink.node.launcher.Launcher.Evidence;
import org.corelink.node.launcher.Launcher.Kind;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobIdentityTest {
    private static final int TERMINAL = 5;
    private static final int SCRIPT = 10;
    private static final String TRAINING = "python3 train.py";
    private static final String RANK = "WORLD_SIZE=2 LOCAL_WORLD_SIZE=2 MASTER_ADDR=ws1.lab LOCAL_RANK=0 MASTER_PORT=";
    private static final String POD = "0::/kubepods.slice/kubepods-pod0123abcd_0000_4000_8000_0123456789ab.slice"
            + "/cri-containerd-" + "0123456789abcdef".repeat(4) + ".scope\n";

    @TempDir
    private Path directory;

    private Path proc;
    private String cgroup = "";

    @BeforeEach
    void boot() throws IOException {
        boot("ws1");
    }

    private void boot(String host) throws IOException {
        proc = directory.resolve(host);
        Files.writeString(
                Files.createDirectories(proc.resolve("sys/kernel/random")).resolve("boot_id"), host + "\n");
        start(1, 0, "/sbin/init", "");
        start(TERMINAL, 1, "-bash", "");
        start(SCRIPT, TERMINAL, "bash sweep.sh", "");
    }

    /** The start time of each process is its ID. */
    private JobIdentity start(int pid, int parent, String command, String variables) throws IOException {
        Path process = Files.createDirectories(proc.resolve(Integer.toString(pid)));
        Files.writeString(process.resolve("cmdline"), command.replace(' ', '\0') + "\0");
        Files.writeString(process.resolve("stat"), pid + " (x) S " + parent + " 0".repeat(17) + " " + pid + " 0 0\n");
        Files.writeString(process.resolve("environ"), ("HOME=/home/anna " + variables).replace(' ', '\0') + "\0");
        Files.writeString(process.resolve("cgroup"), cgroup);
        return JobIdentity.of(new LinuxProcess(process)).orElseThrow();
    }

    private static void assertJob(JobIdentity job, String name, long launcher, Evidence evidence, Kind kind) {
        assertThat(job.currentName()).isEqualTo(name);
        assertThat(job.launcher().process().pid()).isEqualTo(launcher);
        assertThat(job.launcher().evidence()).isEqualTo(evidence);
        assertThat(job.launcher().kind()).isEqualTo(kind);
    }

    /** Also if the shell exports the variables of a launcher. */
    @ParameterizedTest
    @ValueSource(strings = {"", "MASTER_PORT=29500 MASTER_ADDR=localhost WORLD_SIZE=1 RANK=0"})
    void trainingsOfASweepDiffer(String variables) throws IOException {
        JobIdentity first = start(11, SCRIPT, TRAINING, variables);
        JobIdentity second = start(12, SCRIPT, TRAINING, variables);
        start(20, TERMINAL, "python3 sweep.py", "");
        assertJob(start(21, 20, TRAINING, variables), "train.py", 21, Evidence.PROCESS_TREE, Kind.PLAIN);
        boot("ws2");
        assertThat(Stream.of(first, second, start(12, SCRIPT, TRAINING, variables))
                        .map(JobIdentity::number))
                .doesNotContainNull()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WORLD_SIZE=16 MASTER_ADDR=ws1 MASTER_PORT=29500",
                "OMPI_COMM_WORLD_SIZE=2 PMIX_NAMESPACE=prterun-ws1-7@1",
                "SLURM_NTASKS=4 SLURM_JOB_ID=7 SLURM_STEP_ID=0"
            })
    void workersOnSeveralNodesBelongTogether(String variables) throws IOException {
        Long first = start(11, SCRIPT, TRAINING, variables).number();
        boot("ws2");
        assertThat(start(23, SCRIPT, TRAINING, variables).number()).isNotNull().isEqualTo(first);
    }

    @Test
    void jobOnSeveralNodesHasTheNumberThatOlderReleasesCompute() throws IOException {
        start(11, SCRIPT, "python3 /usr/bin/torchrun train.py", "");
        CRC32C expected = new CRC32C();
        expected.update("ws1 29500".getBytes(StandardCharsets.UTF_8));
        String variables = "WORLD_SIZE=4 LOCAL_WORLD_SIZE=2 RANK=0 MASTER_ADDR=ws1 MASTER_PORT=29500";
        assertThat(start(12, 11, TRAINING, variables).number()).isEqualTo(expected.getValue());
    }

    @Test
    void ranksStartedByHandBelongTogetherOnlyOnOneHost() throws IOException {
        String variables = "WORLD_SIZE=8 MASTER_ADDR=127.0.0.1 MASTER_PORT=29500 RANK=";
        Long first = start(11, SCRIPT, TRAINING, variables + 0).number();
        assertThat(start(12, SCRIPT, TRAINING, variables + 1).number()).isEqualTo(first);
        boot("ws2");
        assertThat(start(11, SCRIPT, TRAINING, variables + 0).number()).isNotEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TRAINING,
                "python3 -c spawn_main() --multiprocessing-fork",
                "python3 -m joblib.externals.loky.backend.popen_loky_posix",
                "VLLM::EngineCore"
            })
    void workersHaveTheNameAndNumberOfTheirScript(String worker) throws IOException {
        Long script = start(11, SCRIPT, TRAINING, "").number();
        JobIdentity job = start(12, 11, worker, "");
        assertJob(job, "train.py", 11, Evidence.PROCESS_TREE, Kind.PLAIN);
        assertThat(job.number()).isEqualTo(script);
    }

    @Test
    void restartOnAnotherPortKeepsTheNumber() throws IOException {
        start(11, SCRIPT, "python3 -m torch.distributed.run --no-python run.sh", "");
        start(12, 11, "bash run.sh", RANK + 1);
        JobIdentity first = start(13, 12, TRAINING, RANK + 1);
        JobIdentity second = start(14, 11, TRAINING, RANK + "2 TORCHELASTIC_RESTART_COUNT=1");
        assertJob(first, "train.py", 11, Evidence.PROCESS_TREE, Kind.RANKS);
        assertThat(first.launcher().helpers()).extracting(RunningProcess::pid).containsExactly(12L);
        assertThat(second.number()).isEqualTo(first.number());
        assertThat(second.launcher().restarts()).isOne();
    }

    @Test
    void lightningsFirstRankLaunchesTheOthers() throws IOException {
        Long first = start(11, SCRIPT, TRAINING, "").number();
        JobIdentity second = start(
                12, 11, "python3 /home/anna/train.py", "LOCAL_RANK=1 WORLD_SIZE=2 MASTER_ADDR=127.0.0.1 MASTER_PORT=7");
        assertJob(second, "train.py", 11, Evidence.PROCESS_TREE, Kind.RANKS);
        assertThat(second.number()).isEqualTo(first);
    }

    @Test
    void rayActorsBelongToTheirDriverButNeverToASharedRaylet() throws IOException {
        start(11, SCRIPT, TRAINING, "");
        start(12, 11, "/opt/ray/raylet", "");
        assertJob(start(13, 12, "ray::Trainer.__init__", ""), "train.py", 11, Evidence.PROCESS_TREE, Kind.RAY);
        start(20, 1, "/opt/ray/raylet", "");
        JobIdentity actor = start(21, 20, "ray::Trainer.fit", "RAY_JOB_ID=01000000");
        assertJob(actor, "ray::Trainer", 21, Evidence.PROCESS_TREE, Kind.RAY_WORKER);
        assertThat(start(22, 20, "ray::Trainer.fit", "RAY_JOB_ID=01000000").number())
                .isEqualTo(actor.number())
                .isNotEqualTo(
                        start(23, 20, "ray::Trainer.fit", "RAY_JOB_ID=02000000").number());
    }

    @Test
    void runCommandIsOneJobUnlessItIsAShellOrAJupyterServer() throws IOException {
        JobIdentity first = start(11, SCRIPT, TRAINING, "CORELINK_RUN=10.10");
        assertJob(first, "train.py", SCRIPT, Evidence.CORELINK_RUN, Kind.PLAIN);
        assertThat(start(12, 1, "python3 daemon.py", "CORELINK_RUN=10.10").number())
                .isEqualTo(first.number());
        assertJob(start(13, SCRIPT, TRAINING, "CORELINK_RUN=5.5"), "train.py", 13, Evidence.PROCESS_TREE, Kind.PLAIN);
        assertJob(start(14, SCRIPT, TRAINING, "CORELINK_RUN=10.9"), "train.py", 14, Evidence.PROCESS_TREE, Kind.PLAIN);
        start(20, TERMINAL, "python3 /usr/bin/jupyter-lab", "");
        JobIdentity kernel =
                start(21, 20, "python3 -m ipykernel_launcher", "CORELINK_RUN=20.20 JPY_SESSION_NAME=/x/fit.ipynb");
        assertJob(kernel, "fit.ipynb", 21, Evidence.PROCESS_TREE, Kind.PLAIN);
    }

    @Test
    void slurmTasksBelongToTheirBatchScript() throws IOException {
        start(20, 1, "slurmstepd: [7.0]", "");
        String task = "SLURM_JOB_ID=7 SLURM_STEP_ID=0";
        assertJob(start(21, 20, TRAINING, task), "train.py", 21, Evidence.SLURM_TASK, Kind.PLAIN);
        start(30, 1, "slurmstepd: [7.batch]", "");
        start(31, 30, "/bin/bash /var/spool/slurmd/job00007/slurm_script", "SLURM_JOB_ID=7");
        Files.writeString(proc.resolve("31/comm"), "slurm_script\n");
        assertJob(start(21, 20, TRAINING, task), "train.py", 31, Evidence.SLURM_BATCH, Kind.PLAIN);
        assertJob(start(32, 31, TRAINING, "SLURM_JOB_ID=7"), "train.py", 31, Evidence.SLURM_BATCH, Kind.PLAIN);
    }

    @Test
    void podIsOneJob() throws IOException {
        start(20, 1, "containerd-shim-runc-v2", "");
        cgroup = POD;
        start(21, 20, "sh -c ./all.sh", "");
        JobIdentity first = start(22, 21, TRAINING, "");
        assertJob(first, "train.py", 21, Evidence.POD, Kind.PLAIN);
        assertThat(start(23, 21, "python3 eval.py", "").number()).isEqualTo(first.number());
    }

    @Test
    void runnersOfOllamaAreOneJob() throws IOException {
        start(11, 1, "/usr/bin/ollama serve", "");
        assertJob(start(12, 11, "/usr/bin/ollama runner", ""), "ollama", 11, Evidence.PROCESS_TREE, Kind.SERVER);
    }

    @Test
    void anEnvironmentThatCannotBeReadIsNoEvidence() throws IOException {
        start(11, SCRIPT, TRAINING, "");
        Files.delete(proc.resolve("11/environ"));
        assertThat(JobIdentity.of(LinuxProcess.of(proc, 11)).orElseThrow().number())
                .isNull();
    }

    @Test
    void unreadableParentMakesTheIdentityProvisional() throws IOException {
        assertThat(start(11, SCRIPT, TRAINING, "").isComplete()).isTrue();
        Files.delete(proc.resolve(SCRIPT + "/cmdline"));
        assertThat(start(11, SCRIPT, TRAINING, "").isComplete()).isFalse();
    }

    @Test
    void renamedNotebookIsFound() throws IOException {
        Path file = Files.writeString(directory.resolve("first.ipynb"), "{}");
        long uid = RunningProcess.ownerOf(file);
        Instant created = Files.getLastModifiedTime(file).toInstant();
        Notebook notebook = new Notebook(directory, "Untitled.ipynb", uid, created.plusSeconds(2));
        assertThat(new Notebook(directory, "Untitled.ipynb", uid, created.plusSeconds(600)).name())
                .as("an older notebook")
                .isEqualTo("Untitled.ipynb");
        assertThat(new Notebook(directory, "Untitled.ipynb", uid + 1, created.plusSeconds(2)).name())
                .as("another user's notebook")
                .isEqualTo("Untitled.ipynb");
        assertThat(notebook.name()).isEqualTo("first.ipynb");
        Files.move(file, directory.resolve("second.ipynb"));
        Files.writeString(file, "{}");
        assertThat(notebook.name()).isEqualTo("second.ipynb");
    }
}
