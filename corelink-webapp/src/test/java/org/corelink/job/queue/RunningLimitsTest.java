package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.corelink.job.JobChange;
import org.corelink.job.JobOptions;
import org.corelink.job.JobOptions.MaxRunning;
import org.corelink.job.QueueOrder;
import org.corelink.job.WaitReason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --max-running} on a node with four GPUs. */
class RunningLimitsTest {
    private static final Instant BOOT = Instant.parse("2026-12-19T12:00:00Z");
    private static final JobOptions TWO = JobOptions.NONE.with(new MaxRunning("p1", 2));

    private Duration uptime = Duration.ofDays(1);
    private final TestQueue queue = new TestQueue(QueueOrder.FAIR, () -> new Moment(BOOT.plus(uptime), uptime));

    private void pass(Duration time) {
        uptime = uptime.plus(time);
        List<Gpu> gpus = IntStream.range(0, 4).mapToObj(GpuAssignmentTest::gpu).toList();
        queue.on(new QueueEvent.Sample(gpus, uptime, new Reservations(List.of()), List.of(), null, true));
        while (!queue.offers.isEmpty()) {
            QueueEffect.Offer offer = queue.offers.remove();
            RunningProcess process =
                    new RunningProcess(offer.number(), offer.client().uid(), offer.number());
            queue.on(new QueueEvent.Claim(offer.number(), offer.file(), process, null, false));
        }
        queue.on(new QueueEvent.Tick());
    }

    /** Jobs are numbered from 1. */
    private void submit(String user, int jobs, int gpus, JobOptions options) {
        queue.options = options;
        for (int job = 0; job < jobs; job++) {
            QueueClient runner = QueueClient.runner(user.charAt(0), null);
            queue.add(new GpuRequest(runner, user, "train.py", gpus, _ -> true, null, uptime, null), "/", null);
            pass(Duration.ofSeconds(2));
        }
    }

    private List<Integer> running() {
        pass(Duration.ofSeconds(2));
        return queue.snapshot().leases().stream()
                .map(lease -> (int) lease.process().pid())
                .toList();
    }

    private void exit(int job) {
        queue.on(new QueueEvent.Exit(
                queue.snapshot().leases().get(running().indexOf(job)).process()));
    }

    private WaitReason.Kind reason(int job) {
        return queue.records.find(job).findings().waiting().kind();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "4"})
    void sweepKeepsToItsLimitThroughARestart(String share) {
        submit("anna", 5, 1, JobOptions.parse("", share).with(TWO.maxRunning()));
        assertThat(running()).containsExactly(1, 2);
        assertThat(reason(3)).isEqualTo(WaitReason.Kind.MAX_RUNNING);

        queue.restart(List.of());
        queue.on(new QueueEvent.Contact(QueueClient.runner('a', null), QueueClient.Presence.CONNECTED, ""));
        assertThat(running()).containsExactly(1, 2);
        exit(1);
        assertThat(running()).containsExactly(2, 3);
    }

    @Test
    void otherSweepsAndUsersHaveTheirOwnLimits() {
        JobOptions one = JobOptions.NONE.with(new MaxRunning("p1", 1));
        submit("anna", 2, 1, one);
        submit("ben", 2, 1, one);
        submit("anna", 2, 1, one.with(new MaxRunning("p2", 1)));
        submit("anna", 1, 1, JobOptions.NONE);
        assertThat(running()).containsExactly(1, 3, 5, 7);
    }

    @Test
    void jobThatGoesFirstGetsTheNextSlot() {
        submit("anna", 5, 1, TWO);
        queue.on(new QueueEvent.Edit(0, 5, new JobChange(1, false, null)));
        assertThat(running()).containsExactly(1, 2);
        exit(2);
        assertThat(running()).containsExactly(1, 5);
    }

    @Test
    void heldJobHasNoGpusKeptForIt() {
        submit("anna", 2, 3, JobOptions.NONE.with(new MaxRunning("p1", 1)));
        pass(Duration.ofHours(1));
        submit("ben", 1, 1, JobOptions.NONE);
        assertThat(running()).containsExactly(1, 3);
    }

    @Test
    void heldJobsCostTheirUserNoTurn() {
        submit("anna", 1, 1, JobOptions.NONE.with(new MaxRunning("p1", 1)));
        submit("ben", 3, 1, JobOptions.NONE);
        submit("anna", 9, 1, JobOptions.NONE.with(new MaxRunning("p1", 1)));
        submit("ben", 1, 1, JobOptions.NONE);
        submit("anna", 1, 1, JobOptions.NONE);
        exit(2);
        assertThat(running()).containsExactly(1, 3, 4, 15);
    }

    @Test
    void jobWithASlotWaitsForOtherJobs() {
        submit("ben", 1, 4, JobOptions.NONE);
        submit("anna", 3, 1, TWO);
        assertThat(List.of(reason(2), reason(3), reason(4)))
                .containsExactly(WaitReason.Kind.JOBS, WaitReason.Kind.JOBS, WaitReason.Kind.MAX_RUNNING);
    }

    @Test
    void jobThatCannotStartLeavesItsSlotToTheNext() {
        submit("anna", 2, 5, TWO);
        submit("anna", 3, 1, TWO);
        assertThat(running()).containsExactly(3, 4);
    }
}
