package org.corelink.job.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.corelink.job.load.KernelFixture.Task;
import org.corelink.node.usage.JobLoad;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadSamplerTest {
    private final List<JobActivity> jobs = new ArrayList<>(List.of(job(100, 200)));
    private KernelFixture kernel;
    private LoadSampler sampler;
    private Task launcher;
    private Task rank;

    @BeforeEach
    void startJob(@TempDir Path root) {
        kernel = new KernelFixture(root);
        sampler = new LoadSampler(kernel.proc, kernel.cgroups, Duration.ofMinutes(10));
        kernel.start(50, 1, "bash").running = 1;
        launcher = kernel.start(100, 50, "torchrun");
        rank = kernel.start(200, 100, "a) S 1 (b");
        rank.running = 0.5;
    }

    private static JobActivity job(long launcher, long worker) {
        return new JobActivity(launcher, List.of(worker), 0.9, 0.9, Double.NaN);
    }

    private List<JobLoad> sampleAll() {
        kernel.advance(10);
        return sampler.sample(jobs);
    }

    private JobLoad sample() {
        return sampleAll().getFirst();
    }

    private Task loader(long pid) {
        Task loader = kernel.start(pid, rank.pid, "pt_data_worker");
        loader.running = 1;
        loader.readBytes = 5_000_000;
        loader.proportionalMiB = 250;
        return loader;
    }

    @Test
    void theWholeTreeCountsAndSharedPagesCountOnce() {
        rank.proportionalMiB = 500;
        loader(201);
        loader(202);
        assertThat(sample()).isEqualTo(new JobLoad(100, 200, 4, null, null, 2_000L, null, null, null, null));
        assertThat(sample()).isEqualTo(new JobLoad(100, 200, 4, 2.5, 0, 2_000L, 10_000L, 0L, null, null));
    }

    @Test
    void loadersThatAreReplacedEachEpochCauseNoSpike() throws IOException {
        Task first = loader(201);
        for (int i = 0; i < 5; i++) {
            sample();
        }
        kernel.exit(first);
        loader(202);
        assertThat(sample())
                .extracting(JobLoad::cpuCores, JobLoad::readKbPerSecond)
                .containsExactly(1.5, 5_000L);
    }

    @Test
    void aChildThatLivedBetweenTwoSamplesCounts() throws IOException {
        sample();
        Task brief = loader(201);
        kernel.advance(10);
        kernel.exit(brief);
        assertThat(sample().cpuCores()).isEqualTo(1.0);
    }

    @Test
    void anOrphanStaysInItsJob() throws IOException {
        Task shell = kernel.start(210, rank.pid, "sh");
        kernel.start(211, shell.pid, "ffmpeg").running = 2;
        sample();
        kernel.exit(shell);
        assertThat(sample()).extracting(JobLoad::cpuCores, JobLoad::processes).containsExactly(2.5, 3);
    }

    @Test
    void anOldProcessThatJoinsBringsNoHistory() {
        kernel.start(300, 1, "ray::Trainer").running = 1;
        sample();
        sample();
        jobs.set(0, new JobActivity(100, List.of(200L, 300L), 0.9, 0.9, Double.NaN));
        assertThat(sample().cpuCores()).isEqualTo(0.5);
        assertThat(sample().cpuCores()).isEqualTo(1.5);
    }

    @Test
    void aJobStartedByAnotherJobCountsOnlyOnce() {
        kernel.start(300, rank.pid, "python").running = 2;
        jobs.add(job(300, 300));
        sample();
        assertThat(sampleAll()).extracting(JobLoad::cpuCores).containsExactly(0.5, 2.0);
    }

    @Test
    void aProcessWithTheIdOfAnExitedLauncherDoesNotCount() {
        launcher.running = 3;
        jobs.set(0, jobs.getFirst().withLauncherAlive(false));
        sample();
        assertThat(sample().cpuCores()).isEqualTo(0.5);
    }

    @Test
    void whatOnlyRootMayReadIsUnknown() {
        launcher.isPrivate = true;
        rank.isPrivate = true;
        rank.blockedIn = "folio_wait_bit_common";
        for (int i = 0; i < 8; i++) {
            sample();
        }
        assertThat(sample()).isEqualTo(new JobLoad(100, 200, 2, 0.5, 0, null, null, null, null, null));
    }

    @Test
    void aJobWithoutVisibleProcessesHasNoValues() {
        jobs.set(0, job(900, 901));
        sampleAll();
        assertThat(sampleAll()).isEmpty();
    }

    @Test
    void zerosFromAKernelWithoutSchedulerStatisticsAreUnknown() throws IOException {
        sample();
        kernel.advance(10);
        Files.writeString(kernel.proc.resolve("200/schedstat"), "0 0 0\n");
        assertThat(sampler.sample(jobs).getFirst().cpuWaitPercent()).isNull();
    }

    @Test
    void pagesOf64KibAreCountedInFull() throws IOException {
        jobs.set(0, job(200, 200));
        Files.writeString(
                Files.createDirectories(kernel.proc.resolve("self")).resolve("smaps"),
                "0-f r--p\nSize: 64 kB\nKernelPageSize:       64 kB\n");
        assertThat(sample().memoryMiB()).isEqualTo(16_000);
    }

    @Test
    void largeLoadersBorrowARatioAndAreNotReadAgainSoon() {
        List<Task> loaders =
                LongStream.rangeClosed(201, 220).mapToObj(this::loader).toList();
        for (Task loader : loaders) {
            loader.residentMiB = 40_000;
            loader.proportionalMiB = 2_000;
        }
        assertThat(sample().memoryMiB()).isEqualTo(42_000);
        loaders.forEach(loader -> loader.proportionalMiB = 40_000);
        kernel.advance(300);
        assertThat(sample().memoryMiB()).as("no PSS was read").isEqualTo(42_000);
        kernel.advance(3_600);
        assertThat(sample().memoryMiB()).isGreaterThan(42_000);
    }

    @Test
    void memoryIsMeasuredAgainWhenWorkersAreForked() {
        assertThat(sample().memoryMiB()).isEqualTo(2_000);
        rank.proportionalMiB = 250;
        List.of(201, 202, 203).forEach(this::loader);
        assertThat(sample().memoryMiB()).isEqualTo(2_000);
    }

    @Test
    void theBusyThreadAmongHundredsIsFoundAndFollowed() {
        rank.running = 0;
        rank.threads = 300;
        rank.lastThread = 0.5;
        for (int i = 0; i < 12; i++) {
            sample();
        }
        assertThat(sample())
                .extracting(JobLoad::cpuCores, JobLoad::cpuWaitPercent)
                .containsExactly(0.5, 50);
    }
}
