package org.corelink.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.AllocationSource;
import org.corelink.node.reservation.Allocations;
import org.corelink.node.reservation.Reservation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AllocationWatchTest {
    private static final Reservation JOB = Reservation.ofSlurm(List.of(0), "anna", null, "1");
    private static final Reservation POD = new Reservation(List.of(1), "training/bert-0", null, "pod", null, true);

    private final Source slurm = new Source("Slurm");
    private final Source kubernetes = new Source("Kubernetes");
    private final AtomicInteger gpuCount = new AtomicInteger(3);
    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore changes = new Semaphore(0);
    private AllocationWatch watch = watch(Duration.ofMinutes(1));

    private interface Read {
        Allocations get() throws IOException, InterruptedException;
    }

    private static final class Source implements AllocationSource {
        private final String scheduler;
        private volatile Read read = () -> Allocations.NO_SCHEDULER;

        Source(String scheduler) {
            this.scheduler = scheduler;
        }

        void has(Reservation... identified) {
            read = () -> new Allocations(true, List.of(identified), List.of(), List.of());
        }

        @Override
        public String scheduler() {
            return scheduler;
        }

        @Override
        public Allocations read(List<Gpu> gpus, boolean skipCache) throws IOException, InterruptedException {
            return read.get();
        }
    }

    private AllocationWatch watch(Duration timeout) {
        return new AllocationWatch(
                List.of(slurm, kubernetes),
                () -> IntStream.range(0, gpuCount.get())
                        .mapToObj(FixedGpus::card)
                        .toList(),
                changes::release,
                timeout,
                nanos::get);
    }

    @AfterEach
    void close() {
        watch.close();
    }

    private static Reservation unknown(String purpose, Integer... gpus) {
        return Reservation.unknown(List.of(gpus), purpose).getFirst();
    }

    @Test
    void gpusAreUnknownBeforeTheFirstRead() {
        assertThat(watch.allocations()).containsExactly(unknown("Slurm: not checked yet", 0, 1, 2));
        watch.renew();
        assertThat(watch.allocations()).isEmpty();
    }

    @Test
    void eachChangeIsReportedOnce() {
        watch.renew();
        changes.drainPermits();
        watch.renew();
        assertThat(changes.drainPermits()).isZero();
        slurm.has(JOB);
        kubernetes.has(POD);
        watch.renew();
        watch.renew();
        assertThat(watch.allocations()).containsExactly(JOB, POD);
        assertThat(changes.drainPermits()).isEqualTo(2);
        slurm.has();
        watch.renew();
        assertThat(watch.allocations()).containsExactly(POD);
        assertThat(changes.drainPermits()).isOne();
    }

    @Test
    void aFailingSourceMakesGpusUnknownWithoutHidingTheOther() {
        kubernetes.has(POD);
        for (Read failure : List.<Read>of(
                () -> {
                    throw new IOException("unreadable");
                },
                () -> {
                    throw new IllegalStateException("a bug");
                })) {
            slurm.read = failure;
            watch.renew();
            assertThat(watch.allocations()).containsExactly(POD, unknown("Slurm: can't read allocations", 0, 2));
            slurm.has(JOB);
            watch.renew();
            assertThat(watch.allocations()).containsExactly(JOB, POD);
        }
    }

    @Test
    void aSourceThatHangsKeepsItsJobsAndMakesTheRestUnknown() throws InterruptedException {
        slurm.has(JOB);
        watch.renew();
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        slurm.read = () -> {
            entered.countDown();
            released.await();
            return Allocations.NO_SCHEDULER;
        };
        Thread reader = Thread.ofPlatform().start(watch::renew);
        entered.await();
        assertThat(watch.allocations()).containsExactly(JOB);
        nanos.addAndGet(AllocationWatch.READ_TIMEOUT.toNanos() + 1);
        assertThat(watch.allocations()).containsExactly(JOB, unknown("Slurm: not responding", 1, 2));
        released.countDown();
        reader.join();
        assertThat(watch.allocations()).isEmpty();
    }

    /** Otherwise, the caller would hand out the GPU of a job that has just started. */
    @Test
    void gpusAreUnknownAfterARenewalThatTimedOut() {
        watch = watch(Duration.ZERO);
        slurm.read = () -> {
            new CountDownLatch(1).await();
            return Allocations.NO_SCHEDULER;
        };
        watch.renew();
        assertThat(watch.allocations()).containsExactly(unknown("Slurm: not responding", 0, 1, 2));
    }

    @Test
    void gpusThatAppearLaterAreUnknownUntilTheSchedulerIsReadAgain() throws InterruptedException {
        gpuCount.set(0);
        slurm.has();
        watch.renew();
        changes.drainPermits();
        slurm.has(JOB);
        gpuCount.set(2);
        assertThat(watch.allocations()).containsExactly(unknown("Slurm: not checked yet", 0, 1));
        changes.acquire();
        assertThat(watch.allocations()).containsExactly(JOB);
    }

    @Test
    void gpusThatAppearLaterAreNotHeldUpWithoutAScheduler() {
        gpuCount.set(0);
        watch.renew();
        gpuCount.set(2);
        assertThat(watch.allocations()).isEmpty();
    }
}
