package org.corelink.job.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.job.load.KernelFixture.MIB;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.corelink.job.load.KernelFixture.Task;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Cause;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the kernel's files to the cause. Each test runs a job for a little more than the window. */
class DiagnosisTest {
    private static final int STEP_SECONDS = 40;
    private static final int WINDOW_STEPS = 15;
    private static final String DISK = "folio_wait_bit_common";
    private static final String V1 = "4:memory:/slurm/job_7/step_0\n2:cpu,cpuacct:/slurm/job_7/step_0\n0::/\n";
    private static final String V2 = "0::/slurm/job_7/step_0\n";

    private KernelFixture kernel;
    private LoadSampler sampler;
    private Task main;
    private double utilization = 0.3;
    private double pcieBytes = Double.NaN;

    @BeforeEach
    void startJob(@TempDir Path root) {
        kernel = new KernelFixture(root);
        sampler = new LoadSampler(kernel.proc, kernel.cgroups, Duration.ofMinutes(10));
        main = kernel.start(200, 1, "python");
        main.running = 0.1;
    }

    private @Nullable GpuWait run(int steps) {
        GpuWait last = null;
        for (int i = 0; i < steps; i++) {
            kernel.advance(STEP_SECONDS);
            last = sampler.sample(List.of(new JobActivity(200, List.of(200L), utilization, utilization, pcieBytes)))
                    .getFirst()
                    .gpuWait();
        }
        return last;
    }

    private GpuWait diagnosis() {
        return Objects.requireNonNull(run(WINDOW_STEPS + 2));
    }

    private void assertNoCause() {
        assertThat(diagnosis()).isEqualTo(GpuWait.unexplained(30));
    }

    private void children(int count, String name, Consumer<Task> behavior) {
        for (int i = 1; i <= count; i++) {
            Task child = kernel.start(200 + i, 200, name);
            child.allowedCores = main.allowedCores;
            behavior.accept(child);
        }
    }

    private void loaders(int count, double running, double waiting) {
        children(count, "pt_data_worker", loader -> {
            loader.running = running;
            loader.waiting = waiting;
        });
    }

    private void blockedLoaders(String where, long bytes) {
        children(2, "pt_data_worker", loader -> {
            loader.running = 0.05;
            loader.blockedIn = where;
            loader.readBytes = bytes;
            loader.majorFaults = 50;
        });
    }

    /** The job's cgroup, above the process's own, is full at 4 GiB. */
    private void memoryLimit(String cgroup, long anonymousMiB, long refaultsPerSecond) {
        main.cgroup = cgroup;
        boolean isV1 = cgroup.equals(V1);
        String job = isV1 ? "memory/slurm/job_7/" : "slurm/job_7/";
        String limit = isV1 ? "memory.limit_in_bytes" : "memory.max";
        kernel.cgroupFile(job + "step_0/" + limit, _ -> isV1 ? "9223372036854771712\n" : "max\n");
        kernel.cgroupFile(job + limit, _ -> 4_096 * MIB + "\n");
        kernel.cgroupFile(job + (isV1 ? "memory.usage_in_bytes" : "memory.current"), _ -> 4_090 * MIB + "\n");
        String stat = isV1 ? """
            rss 0
            total_rss %d
            total_shmem 0
            total_mapped_file 0
            total_workingset_refault_anon 0
            total_workingset_refault_file %d
            """ : """
                anon %d
                shmem 0
                file_mapped 0
                workingset_refault_anon 0
                workingset_refault_file %d
                """;
        kernel.cgroupFile(job + "memory.stat", time -> stat.formatted(anonymousMiB * MIB, time * refaultsPerSecond));
    }

    @Test
    void busyLoadersAreTheCauseEvenIfTheMainThreadPolls() {
        main.running = 1;
        loaders(4, 1, 0);
        assertThat(diagnosis()).isEqualTo(GpuWait.ofWorkers(Cause.DATA_LOADERS, 30, 100, 4, 3));
    }

    @Test
    void busyForksAreCalledWorkers() {
        children(2, "python", fork -> fork.running = 1);
        assertThat(diagnosis().cause()).isEqualTo(Cause.WORKERS);
    }

    @Test
    void oneBusyForkIsNoCause() {
        children(1, "python", fork -> fork.running = 1);
        assertNoCause();
    }

    @Test
    void busyChildrenOfAnotherProgramAreNoCause() {
        children(3, "gzip", child -> child.running = 1);
        assertNoCause();
    }

    @Test
    void aBusyMainThreadWithIdleLoaders() {
        main.running = 0.98;
        loaders(2, 0.1, 0);
        assertThat(diagnosis()).isEqualTo(GpuWait.ofCpu(Cause.MAIN_THREAD, 30, 98, null, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"other thread", "sched_yield", "MPI", "copies"})
    void pollingIsNoCause(String kind) {
        main.running = 1;
        switch (kind) {
            case "sched_yield" -> main.system = 0.6;
            case "MPI" -> main.environment += "OMPI_COMM_WORLD_RANK=0\0";
            case "copies" -> pcieBytes = 12e9;
            default -> {
                main.running = 0.05;
                main.threads = 2;
                main.lastThread = 1;
            }
        }
        assertNoCause();
    }

    @Test
    void taskset() {
        main.allowedCores = 2;
        loaders(4, 0.475, 0.52);
        assertThat(diagnosis()).isEqualTo(GpuWait.ofCpu(Cause.CPU_AFFINITY, 30, 52, 2.0, 8));
    }

    @Test
    void moreLoadersThanTheNodeHasCores() {
        loaders(16, 0.5, 0.5);
        assertThat(diagnosis().cause()).isEqualTo(Cause.CPU_SATURATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {V1, V2})
    void cpuQuota(String cgroup) {
        main.cgroup = cgroup;
        loaders(4, 0.35, 0.65);
        String job = cgroup.equals(V1) ? "cpu/slurm/job_7/" : "slurm/job_7/";
        if (cgroup.equals(V1)) {
            kernel.cgroupFile(job + "step_0/cpu.cfs_quota_us", _ -> "-1\n");
            kernel.cgroupFile(job + "step_0/cpu.cfs_period_us", _ -> "100000\n");
            kernel.cgroupFile(job + "cpu.cfs_quota_us", _ -> "150000\n");
            kernel.cgroupFile(job + "cpu.cfs_period_us", _ -> "100000\n");
        } else {
            kernel.cgroupFile(job + "step_0/cpu.max", _ -> "max 100000\n");
            kernel.cgroupFile(job + "cpu.max", _ -> "150000 100000\n");
        }
        kernel.cgroupFile(job + "cpu.stat", time -> "nr_periods %d\nnr_throttled %d\n".formatted(10 * time, 9 * time));
        assertThat(diagnosis()).isEqualTo(GpuWait.ofCpu(Cause.CPU_QUOTA, 30, 65, 1.5, null));
    }

    @Test
    void aGreedyNeighborIsNamed() {
        loaders(2, 0.4, 0.6);
        for (int i = 0; i < 7; i++) {
            Task neighbor = kernel.start(500 + i, 1, "python");
            neighbor.command = "python\0/home/carl/prepare.py\0--token\0secret\0";
            neighbor.running = 1;
        }
        GpuWait found = diagnosis();
        assertThat(found)
                .extracting(GpuWait::cause, GpuWait::timePercent, GpuWait::cores, GpuWait::totalCores)
                .containsExactly(Cause.CPU_CONTENTION, 60, 7.0, 8);
        assertThat(found.neighbor()).extracting(GpuWait.Neighbor::program).isEqualTo("prepare.py");
    }

    @Test
    void aSmallNeighborIsNotBlamedForTheLoadOfOthers() {
        loaders(2, 0.4, 0.6);
        kernel.start(500, 1, "python").running = 1;
        kernel.otherCores = 7;
        assertThat(diagnosis())
                .extracting(GpuWait::cause, GpuWait::neighbor)
                .containsExactly(Cause.CPU_CONTENTION, null);
    }

    @Test
    void aBusyNodeIsNoCauseForAJobThatMostlySleeps() {
        main.running = 0.02;
        main.waiting = 0.1;
        loaders(2, 0.15, 0.35);
        kernel.otherCores = 8;
        assertNoCause();
    }

    @Test
    void slowStorageEvenIfThePageCacheFillsTheLimit() {
        main.running = 1;
        blockedLoaders(DISK, 4_000_000);
        memoryLimit(V2, 500, 0);
        assertThat(diagnosis()).isEqualTo(GpuWait.ofIo(Cause.STORAGE, 30, 100, null, 8_000L));
    }

    @Test
    void waitingForTheGpuDriverIsNotStorage() {
        memoryLimit(V2, 500, 0);
        blockedLoaders("os_acquire_rwlock_write", 4_000_000);
        assertNoCause();
    }

    @Test
    void beingBlockedWithoutAnyIoIsNoCause() {
        memoryLimit(V2, 500, 0);
        blockedLoaders(DISK, 0);
        assertNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {V1, V2})
    void memoryLimitIsNotMistakenForStorage(String cgroup) {
        blockedLoaders(DISK, 4_000_000);
        memoryLimit(cgroup, 3_900, 2_000);
        assertThat(diagnosis()).isEqualTo(GpuWait.ofIo(Cause.MEMORY_LIMIT, 30, 100, 4_096L, null));
    }

    @Test
    void rereadingADatasetThatExceedsTheLimitIsAmbiguous() {
        blockedLoaders(DISK, 4_000_000);
        memoryLimit(V2, 500, 2_000);
        assertNoCause();
    }

    @Test
    void pageFaultsInACgroupThatIsNotVisibleAreAmbiguous() {
        blockedLoaders(DISK, 4_000_000);
        main.cgroup = "0::/../../slurm/job_7\n";
        assertNoCause();
    }

    @Test
    void aNodeThatIsOutOfMemory() {
        blockedLoaders(DISK, 4_000_000);
        kernel.availableMiB = 500;
        kernel.refaultsPerSecond = 2_000;
        assertThat(diagnosis()).isEqualTo(GpuWait.ofIo(Cause.NODE_MEMORY, 30, 100, 65_536L, null));
    }

    @Test
    void twoCausesAreNoCause() {
        memoryLimit(V2, 500, 0);
        main.running = 0.4;
        main.waiting = 0.6;
        kernel.otherCores = 8;
        blockedLoaders(DISK, 4_000_000);
        assertNoCause();
    }

    @Test
    void aCauseThatIsOverIsNotNamed() {
        main.running = 1;
        assertThat(diagnosis().cause()).isEqualTo(Cause.MAIN_THREAD);
        main.running = 0;
        assertThat(run(4)).isEqualTo(GpuWait.unexplained(30));
    }

    @Test
    void itTakesAWholeWindowOfLowUtilizationAndEndsSoonAfter() {
        main.running = 1;
        utilization = 0.98;
        assertThat(run(WINDOW_STEPS + 2)).isNull();
        utilization = 0;
        assertThat(run(WINDOW_STEPS)).isNull();
        assertThat(run(2)).isNotNull();
        utilization = 0.98;
        assertThat(run(3)).isNull();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.65, Double.NaN})
    void utilizationThatIsNotKnownToBeLowGetsNoDiagnosis(double share) {
        main.running = 1;
        utilization = share;
        assertThat(run(WINDOW_STEPS + 2)).isNull();
    }
}
