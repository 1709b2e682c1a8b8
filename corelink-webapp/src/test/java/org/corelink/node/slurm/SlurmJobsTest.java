package org.corelink.node.slurm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.corelink.node.slurm.FakeSlurmHost.VERSION_1;
import static org.corelink.node.slurm.FakeSlurmHost.VERSION_2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Allocations;
import org.corelink.node.reservation.Reservation;
import org.corelink.testing.SpecialFiles;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes and variables are those of jobs on Slurm 22.05 and 24.11, shortened. */
class SlurmJobsTest {
    private static final String NODE = "SLURMD_NODENAME=vm";

    @TempDir
    Path root;

    private final FakeController controller = new FakeController();
    private List<Gpu> gpus = IntStream.range(0, 4).mapToObj(FixedGpus::card).toList();
    private Instant now = Instant.ofEpochSecond(1_797_769_100);
    private FakeSlurmHost host;
    private SlurmJobs jobs;
    private String user = "anna";

    @BeforeEach
    void prepare() throws IOException {
        host = new FakeSlurmHost(root)
                .write("etc/slurm/slurm.conf", "")
                .write("etc/slurm/gres.conf", "Name=gpu File=/dev/nvidia[0-3]\n");
        jobs = new SlurmJobs(root, Map.of(), controller, () -> now);
    }

    private Allocations read() throws Exception {
        return jobs.read(gpus, false);
    }

    private List<Reservation> found() throws Exception {
        Allocations found = read();
        return Stream.concat(found.identified().stream(), found.unknown().stream())
                .toList();
    }

    private Reservation job(String id, @Nullable Long endSeconds, Integer... indexes) {
        Instant end = endSeconds == null ? null : Instant.ofEpochSecond(endSeconds);
        return Reservation.ofSlurm(List.of(indexes), user, end, id);
    }

    private static Reservation unidentified(String id) {
        return Reservation.unknown(List.of(0, 1, 2, 3), "Slurm job " + id + ": GPUs not identified")
                .getFirst();
    }

    /** A batch script with Slurm's usual variables and these. */
    private void batchJob(int id, String... variables) throws IOException {
        List<String> all = new ArrayList<>(List.of("SLURM_JOB_ID=" + id, NODE));
        all.addAll(List.of(variables));
        step(id, "step_batch", all.toArray(String[]::new));
    }

    private void step(int id, String step, String... environment) throws IOException {
        host.process(VERSION_1 + "job_" + id, id * 10, 1)
                .process(VERSION_1 + "job_" + id + "/" + step, id * 10 + 1, id * 10, environment);
    }

    @Test
    void aHolderIsNoJob() throws Exception {
        batchJob(7);
        controller.jobs.put("7", FakeController.job("7", "gpu:1(IDX:2)").replace("=train", "=" + SlurmRow.HOLDER));
        controller.gresUsed = "gpu:1(IDX:2)";

        assertThat(found()).isEmpty();
        assertThat(jobs.holders()).containsExactly(job("7", null, 2));
    }

    @Test
    void aNodeOfSlurmWithoutItsDaemonHasNoFreeGpus() throws Exception {
        jobs.expectDaemon();

        assertThat(found()).containsExactly(Reservation.closed(List.of(0, 1, 2, 3), "Slurm: node is not responding"));
        assertThat(jobs.closure().reason()).isEqualTo("slurmd isn't running");
    }

    @Test
    void aNodeThatOnlySubmitsJobsIsNotClosed() throws Exception {
        jobs.expectDaemon();
        controller.isDown = true;

        assertThat(read()).isEqualTo(Allocations.NO_SCHEDULER);
        assertThat(jobs.closure()).isEqualTo(Closure.NONE);
    }

    @Test
    void aJobThatOutlivesSlurmKeepsItsGpusUntilItExits() throws Exception {
        controller.isDown = true;
        batchJob(7, "SLURM_JOB_GPUS=1");
        assertThat(found()).flatExtracting(Reservation::gpus).containsExactly(1);
        assertThat(jobs.nodeName()).isEmpty();

        host.remove(VERSION_1 + "job_7/step_batch");

        assertThat(List.of(found(), found(), found())).allMatch(List::isEmpty);
    }

    @Test
    void withoutCgroupsOnlyAnEmptyListOfChildrenProvesAnExit() throws Exception {
        controller.isDown = true;
        host.daemon(20, "slurmstepd", "slurmstepd: [12.batch]").write("proc/20/task/20/comm", "slurmstepd\n");
        assertThat(found()).containsExactly(unidentified("12"));

        host.write("proc/20/task/20/children", "");

        assertThat(found()).isEmpty();
    }

    @Test
    void aHostWithoutSlurmRunsNoCommand() throws Exception {
        assertThat(read()).isEqualTo(Allocations.NO_SCHEDULER);
        assertThat(controller.lastCommand).isEmpty();
    }

    @Nested
    class WithTheController {
        @BeforeEach
        void startSlurmd() throws IOException {
            host.daemon(5, "slurmd", "slurmd", "-D");
        }

        private void allocate(int id, String gres, String used) {
            controller.jobs.put(Integer.toString(id), FakeController.job(Integer.toString(id), gres));
            controller.gresUsed = used;
        }

        @ParameterizedTest
        @CsvSource({
            "step_0, SLURM_STEP_GPUS=0",
            "step_0, ''",
            "step_extern, ''",
            "step_batch, SLURM_JOB_GPUS=0",
            "step_batch, PATH=/bin"
        })
        void theEnvironmentDoesNotMatter(String step, String variable) throws Exception {
            step(1, step, "SLURM_JOB_ID=1", NODE, variable);
            allocate(1, "gpu:2(IDX:2-3)", "gpu:2");
            assertThat(found()).containsExactly(job("1", null, 2, 3));
            assertThat(read().warnings()).isEmpty();
        }

        @Test
        void aCpuOnlyJobBlocksNothingAndIsAskedForOnce() throws Exception {
            step(1, "step_0");
            allocate(1, "", "gpu:0");
            assertThat(found()).isEmpty();
            now = now.plusSeconds(600);
            assertThat(found()).isEmpty();
            assertThat(controller.requests).containsExactly("status 1", "job 1", "sinfo", "sinfo");
        }

        @Test
        void theControllerIsAskedRarelyWhileNothingChanges() throws Exception {
            step(1, "step_0");
            allocate(1, "gpu:1(IDX:0)", "gpu:1");
            for (int second = 0; second <= 60; second += 5) {
                assertThat(found()).hasSize(1);
                now = now.plusSeconds(5);
            }
            assertThat(controller.requests)
                    .containsExactly("status 1", "job 1", "sinfo", "sinfo", "sinfo", "sinfo", "status 1", "sinfo");
        }

        @Test
        void scontrolCountsTheGpusIfSinfoDoesNotShowTheNode() throws Exception {
            controller.hidesPartitions = true;
            allocate(1, "gpu:1(IDX:2)", "gpu:1");
            assertThat(found()).containsExactly(job("1", null, 2));
        }

        @Test
        void anAllocationWithoutProcessesIsFoundBeforeGpusAreHandedOut() throws Exception {
            assertThat(found()).isEmpty();
            allocate(1, "gpu:1(IDX:2)", "gpu:1");
            assertThat(jobs.read(gpus, true).identified()).containsExactly(job("1", null, 2));
            controller.jobs.clear();
            allocate(2, "gpu:1(IDX:3)", "gpu:1");
            now = now.plusSeconds(15);
            assertThat(found()).containsExactly(job("2", null, 3));
        }

        @Test
        void aRaisedTimeLimitIsSeenAndNoEndIsInThePast() throws Exception {
            step(1, "step_0");
            allocate(1, "gpu:1(IDX:0)", "gpu:1");
            controller.jobs.replaceAll((_, job) -> job.replace("Unknown", "1797769130"));
            assertThat(found()).containsExactly(job("1", 1_797_769_130L, 0));
            controller.jobs.replaceAll((_, job) -> job.replace("1797769130", "1797772700"));
            now = now.plusSeconds(40);
            assertThat(found()).containsExactly(job("1", null, 0));
            now = now.plusSeconds(20);
            assertThat(found()).containsExactly(job("1", 1_797_772_700L, 0));
        }

        @Test
        void aCanceledJobKeepsItsGpusUntilItsProcessesExit() throws Exception {
            step(1, "step_0");
            allocate(1, "gpu:1(IDX:0)", "gpu:1");
            assertThat(found()).hasSize(1);
            controller.jobs.replaceAll((_, job) -> job.replace("RUNNING", "COMPLETING"));
            controller.gresUsed = "gpu:0";
            now = now.plusSeconds(60);
            assertThat(found()).containsExactly(job("1", null, 0));
            host.remove(VERSION_1 + "job_1");
            assertThat(found()).isEmpty();
        }

        @Test
        void aRequeuedJobHasItsNewGpus() throws Exception {
            step(1, "step_batch");
            allocate(1, "gpu:1(IDX:0)", "gpu:1");
            assertThat(found()).containsExactly(job("1", null, 0));
            host.write(VERSION_1 + "job_1/cgroup.procs", "99\n");
            allocate(1, "gpu:1(IDX:3)", "gpu:1");
            assertThat(found()).containsExactly(job("1", null, 3));
        }

        @Test
        void knownJobsStayWhileTheControllerIsDown() throws Exception {
            step(1, "step_0");
            step(2, "step_0");
            allocate(1, "gpu:1(IDX:0)", "gpu:1");
            allocate(2, "", "gpu:1");
            assertThat(found()).hasSize(1);
            controller.isDown = true;
            now = now.plusSeconds(600);
            assertThat(found()).containsExactly(job("1", null, 0));
            step(3, "step_0");
            assertThat(found()).containsExactly(job("1", null, 0), unidentified("3"));
            controller.isDown = false;
            allocate(3, "gpu:1(IDX:1)", "gpu:2");
            now = now.plusSeconds(15);
            assertThat(found()).containsExactly(job("1", null, 0), job("3", null, 1));
        }

        @ParameterizedTest
        @ValueSource(strings = {"job_1", "job_1/step_0"})
        void aJobWithoutProcessesIsUnconfirmedWhileTheControllerIsDown(String gone) throws Exception {
            step(1, "step_0");
            step(2, "step_0");
            allocate(1, "gpu:1(IDX:0)", "gpu:2");
            allocate(2, "gpu:1(IDX:1)", "gpu:2");
            assertThat(found()).hasSize(2);
            host.remove(VERSION_1 + gone);
            controller.isDown = true;
            now = now.plusSeconds(60);
            assertThat(found()).containsExactly(job("1", null, 0), job("2", null, 1));
            assertThat(jobs.unconfirmed()).containsExactly("1");

            controller.isDown = false;
            now = now.plusSeconds(15);

            assertThat(found()).hasSize(2);
            assertThat(jobs.unconfirmed()).isEmpty();
        }

        /** With PrivateData=jobs, a user other than root sees only the node's totals. */
        @Test
        void hiddenJobsBlockGpusOnlyIfTheNodeHasSomeInUse() throws Exception {
            step(1, "step_0");
            assertThat(found()).isEmpty();
            controller.gresUsed = "gpu:1";
            now = now.plusSeconds(15);
            assertThat(found()).containsExactly(unidentified("1"));
            host.remove(VERSION_1 + "job_1");
            assertThat(found())
                    .isEqualTo(Reservation.unknown(List.of(0, 1, 2, 3), "Slurm: GPUs held by an unlisted job"));
        }

        @Test
        void gpusWithoutNumbersAreUnknown() throws Exception {
            step(1, "step_0");
            allocate(1, "gpu:2(CNT:2)", "gpu:2");
            assertThat(found()).containsExactly(unidentified("1"));
        }

        /** As with proctrack/linuxproc, or with a layout that isn't known yet. */
        @Test
        void aJobWithoutCgroupsIsFoundByItsStepDaemon() throws Exception {
            host.daemon(20, "slurmstepd", "slurmstepd: [12.0]").daemon(21, "slurmstepd", "slurmstepd", "infinity");
            controller.isDown = true;
            assertThat(found()).containsExactly(unidentified("12"));
            controller.isDown = false;
            allocate(12, "gpu:1(IDX:1)", "gpu:1");
            assertThat(jobs.read(gpus, true).identified()).containsExactly(job("12", null, 1));
        }

        @ParameterizedTest
        @CsvSource({"slurmd, true", "sudo, false"})
        void onlyARealSlurmdLeadsToItsCommandsAndConfiguration(String program, boolean isUsed) throws Exception {
            host.daemon(5, "slurmd", "slurmd", "-N", "node7")
                    .write("apps/sbin/" + program, "")
                    .write("site/slurm.conf", "")
                    .write("proc/5/environ", "SLURM_CONF=/site/slurm.conf\0");
            Files.createSymbolicLink(root.resolve("proc/5/exe"), root.resolve("apps/sbin/" + program));
            assertThat(found()).isEmpty();
            String command = String.join(" ", controller.lastCommand);
            assertThat(command).contains("--nodes=node7 ");
            assertThat(command.contains("apps/bin")).isEqualTo(isUsed);
            assertThat(command.contains("site/slurm.conf")).isEqualTo(isUsed);
        }
    }

    @Nested
    class WithoutTheController {
        @BeforeEach
        void stopController() throws IOException {
            controller.isDown = true;
            user = Files.getOwner(root).getName();
        }

        @Test
        void aBatchJobHasItsGpusUntilItEnds() throws Exception {
            String end = "SLURM_JOB_END_TIME=1797770813";
            step(1, "step_extern", NODE);
            batchJob(1, "SLURM_JOB_GPUS=0,1", end);
            host.process(VERSION_1 + "job_1/step_batch", 12, 11, "SLURM_JOB_GPUS=2,3", "SLURM_JOB_USER=root")
                    .process(VERSION_1 + "job_1/step_0", 13, 10, "SLURM_JOB_GPUS=0,1", "SLURM_STEP_GPUS=0", end);
            assertThat(found()).containsExactly(job("1", 1_797_770_813L, 0, 1));
            // Slurm may leave the empty directory of a step behind.
            host.remove(VERSION_1 + "job_1");
            Files.createDirectories(root.resolve(VERSION_1 + "job_1/step_0"));
            assertThat(found()).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(strings = {"step_0", "step_extern"})
        void otherStepsAreNoEvidence(String step) throws Exception {
            step(5, step, "SLURM_JOB_ID=5", NODE, "SLURM_STEP_GPUS=0", "SLURM_JOB_GPUS=0", "SLURM_GPUS_ON_NODE=1");
            assertThat(found()).containsExactly(unidentified("5"));
            assertThat(read().warnings()).anyMatch(line -> line.contains("job 5 (squeue timed out"));
        }

        /** The step variable is that of the job in which this one was submitted. */
        @Test
        void anIntactEnvironmentWithoutGpusBlocksNothing() throws Exception {
            batchJob(3, "SLURM_STEP_GPUS=2");
            assertThat(found()).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(strings = {"", "PATH=/bin", "SLURM_JOB_ID=3", "SLURM_JOB_ID=4;SLURMD_NODENAME=vm"})
        void aReplacedEnvironmentIsNoEvidence(String variables) throws Exception {
            step(3, "step_batch", variables.split(";", -1));
            assertThat(found()).containsExactly(unidentified("3"));
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "SLURM_JOB_GPUS=",
                    "SLURM_JOB_GPUS=NoDevFiles",
                    "SLURM_JOB_GPUS=0-999999999",
                    "SLURM_JOB_GPUS=-1",
                    "SLURM_JOB_GPUS=3-1",
                    "SLURM_JOB_GPUS=99999999999",
                    "SLURM_JOB_GPUS=4",
                    "SLURM_JOB_GPUS=0;SLURM_GPUS_ON_NODE=2",
                    "SLURM_SHARDS_ON_NODE=1",
                    "CUDA_VISIBLE_DEVICES=0"
                })
        void variablesThatDoNotNameAllGpusAreNoEvidence(String variables) throws Exception {
            batchJob(7, variables.split(";", -1));
            assertThat(found()).containsExactly(unidentified("7"));
        }

        @ParameterizedTest
        @EnumSource(names = {"PIPE", "DIRECTORY"})
        void unreadableFilesAreNoEvidence(SpecialFiles file) throws Exception {
            batchJob(7);
            Files.delete(root.resolve("proc/71/environ"));
            file.create(root.resolve("proc/71/environ"));
            assertThat(found()).containsExactly(unidentified("7"));
            Files.delete(root.resolve(VERSION_1 + "job_7/cgroup.procs"));
            file.create(root.resolve(VERSION_1 + "job_7/cgroup.procs"));
            assertThatIOException().isThrownBy(SlurmJobsTest.this::read);
        }

        @Test
        void arrayTasksAndComponentsHaveTheNamesThatSqueueShows() throws Exception {
            batchJob(1240, "SLURM_JOB_GPUS=1", "SLURM_ARRAY_JOB_ID=1234", "SLURM_ARRAY_TASK_ID=5");
            batchJob(1250, "SLURM_JOB_GPUS=2", "SLURM_JOB_ID_HET_GROUP_0=1250", "SLURM_JOB_ID_HET_GROUP_1=1251");
            assertThat(found()).containsExactly(job("1234_5", null, 1), job("1250+0", null, 2));
        }

        @ParameterizedTest
        @CsvSource({
            VERSION_2 + "job_42, step_batch",
            "sys/fs/cgroup/system.slice/vm_slurmstepd.scope/job_42, step_batch",
            VERSION_2 + "s5K1KKYAYG5D00, step_interactive"
        })
        void jobsInCgroupsOfVersion2AreFound(String job, String step) throws Exception {
            String tasks = job + "/" + step + "/user/task_0";
            host.daemon(50, "slurmstepd", "slurmstepd: [42.batch]")
                    .process(job + "/" + step + "/slurm", 50, 1)
                    .process(tasks, 52, 51, "SLURM_JOB_ID=42", NODE, "SLURM_JOB_GPUS=3")
                    .process(tasks, 51, 50, "SLURM_JOB_ID=42", NODE, "SLURM_JOB_GPUS=1");
            assertThat(found()).containsExactly(job("42", null, 1));
        }

        @ParameterizedTest
        @CsvSource({
            "1797769013, 1797770813, 1797770813",
            // A job without a time limit.
            "1797769013, 1829305013,",
            // The job is still running, so its limit was raised.
            "1797769013, 1797769073,",
            "'', 1797770813, 1797770813",
            "1797769013, '',",
            "1797769013, soon,"
        })
        void theEndIsThatOfTheTimeLimit(String start, String end, Long expected) throws Exception {
            batchJob(6, "SLURM_JOB_GPUS=0", "SLURM_JOB_START_TIME=" + start, "SLURM_JOB_END_TIME=" + end);
            assertThat(found()).containsExactly(job("6", expected, 0));
        }

        @Test
        void gpusAreFoundByTheirDeviceFiles() throws Exception {
            gpus = List.of(
                    GresConfTest.card(0, "00000000:01:00.0"),
                    GresConfTest.card(1, "00000000:C1:00.0"),
                    GresConfTest.card(2, "00000000:FF:00.0"));
            host.write("proc/driver/nvidia/gpus/0000:01:00.0/information", "Device Minor: \t 1\n")
                    .write("proc/driver/nvidia/gpus/0000:c1:00.0/information", """
                        Bus Location: \t 0000:c1:00.0
                        Device Minor: \t 0
                        GPU Excluded:\t No
                        """)
                    .write("etc/slurm/gres.conf", "NodeName=vm Name=gpu File=/dev/nvidia[0-1] # gr\u00fcn\n");
            batchJob(8, "SLURM_JOB_GPUS=0");
            assertThat(found()).containsExactly(job("8", null, 1));
            host.write("etc/slurm/gres.conf", "Include gpus.conf\n").write("etc/slurm/gpus.conf", "AutoDetect=nvml\n");
            assertThat(found()).containsExactly(job("8", null, 0));
        }

        /** The order of two types is in a file that Windows has saved. */
        @Test
        void theConfigurationCanHaveAnyLineEnds() throws Exception {
            host.write("etc/slurm/gres.conf", """
                \uFEFFName=gpu Type=a100 File=/dev/nvidia[0-1]\r
                Name=gpu Type=v100 File=/dev/nvidia[2-3]\r
                """)
                    .write("etc/slurm/slurm.conf", "ClusterName=lab\r\nInclude nodes-%c.conf\r\n")
                    .write(
                            "etc/slurm/nodes-lab.conf",
                            "NodeName=vm CPUs=64 \\\r\n    Gres=gpu:v100:2,\\ \r\ngpu:a100:2 # Gr\u00fcn\r\n");
            batchJob(8, "SLURM_JOB_GPUS=0,1");
            assertThat(found()).containsExactly(job("8", null, 2, 3));
        }

        @Test
        void gpusAreUnknownWithoutAUsableGresConf() throws Exception {
            batchJob(8, "SLURM_JOB_GPUS=0");
            for (String text : List.of("AutoDetect=full", "Include missing.conf", "Include gres.conf")) {
                host.write("etc/slurm/gres.conf", text + "\n");
                assertThat(found()).as(text).containsExactly(unidentified("8"));
            }
            Files.delete(root.resolve("etc/slurm/gres.conf"));
            assertThat(found()).as("missing").containsExactly(unidentified("8"));
            Files.createDirectory(root.resolve("etc/slurm/gres.conf"));
            assertThat(found()).as("unreadable").containsExactly(unidentified("8"));
        }
    }
}
