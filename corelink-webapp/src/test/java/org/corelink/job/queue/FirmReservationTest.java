package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.corelink.job.JobChange;
import org.corelink.job.JobOptions;
import org.corelink.job.QueueOrder;
import org.corelink.job.WaitReason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queue before anna's future reservations. */
class FirmReservationTest {
    private static final Instant BOOT = Instant.parse("2026-12-19T12:00:00Z");

    private final List<Plan> plans = new ArrayList<>();
    private Duration uptime = Duration.ofDays(1);
    private final TestQueue queue = new TestQueue(QueueOrder.FAIR, () -> new Moment(now(), uptime));
    private int gpuCount = 1;
    private int pid;

    private Instant now() {
        return BOOT.plus(uptime);
    }

    private Plan reserve(int gpu, int inMinutes, boolean isFirm) {
        Instant start = now().plus(Duration.ofMinutes(inMinutes));
        plans.add(new Plan(List.of(gpu), "anna", start, start.plus(Duration.ofHours(8)), "", isFirm));
        return plans.getLast();
    }

    private void pass(Duration time) {
        uptime = uptime.plus(time);
        List<Gpu> gpus =
                IntStream.range(0, gpuCount).mapToObj(GpuAssignmentTest::gpu).toList();
        queue.on(new QueueEvent.Sample(gpus, uptime, new Reservations(List.of()), List.copyOf(plans), null, true));
        claimOffers();
        queue.on(new QueueEvent.Tick());
    }

    private void claimOffers() {
        while (!queue.offers.isEmpty()) {
            QueueEffect.Offer offer = queue.offers.remove();
            RunningProcess process = new RunningProcess(++pid, offer.client().uid(), pid);
            queue.on(new QueueEvent.Claim(offer.number(), offer.file(), process, null, false));
        }
    }

    private long submit(String user, int count, String time, String share) {
        pass(Duration.ZERO);
        queue.options = JobOptions.parse(time, share);
        QueueClient runner = QueueClient.runner(user.charAt(0), null);
        long job = queue.add(new GpuRequest(runner, user, "train.py", count, _ -> true, null, uptime, null), "/", null);
        claimOffers();
        return job;
    }

    private long submit(String user, String time) {
        return submit(user, 1, time, "");
    }

    private List<Integer> gpus(long job) {
        return queue.records.find(job).givenGpus();
    }

    private WaitReason reason(long job) {
        pass(Duration.ofSeconds(2));
        return queue.records.find(job).findings().waiting();
    }

    @ParameterizedTest
    @CsvSource({
        "ben,  48h,  20,   true,  false",
        "ben,  18m,  20,   true,  true",
        "ben,  1081s, 20,  true,  false",
        "ben,  none, 719,  true,  false",
        "ben,  none, 720,  true,  true",
        "ben,  13h,  720,  true,  false",
        "ben,  1s,   -1,   true,  false",
        "ben,  48h,  -480, true,  true",
        "anna, 48h,  20,   true,  true",
        "ben,  48h,  20,   false, true"
    })
    void jobStartsUnlessItWouldRunIntoAColleaguesFirmReservation(
            String user, String time, int inMinutes, boolean isFirm, boolean starts) {
        reserve(0, inMinutes, isFirm);
        assertThat(gpus(submit(user, time))).hasSize(starts ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true, 2h, 1", "false, 2h, 1", "false, none, 1", "false, 30m, 0", "true, 30m, 0"})
    void jobPrefersAnotherGpuOnlyIfItWouldRunIntoTheReservation(boolean isFirm, String time, int gpu) {
        gpuCount = 2;
        reserve(0, 60, isFirm);
        assertThat(gpus(submit("ben", time))).containsExactly(gpu);
    }

    @Test
    void waitingJobKeepsNobodyWaitingAndStartsAfterARelease() {
        gpuCount = 2;
        Plan plan = reserve(0, 60, true);
        long large = submit("ben", 2, "2h", "");
        pass(Duration.ofMinutes(11));
        assertThat(reason(large)).isEqualTo(WaitReason.of(plan));
        assertThat(gpus(submit("ben", "2h"))).containsExactly(1);
        long small = submit("chen", "2h");
        assertThat(reason(small)).as("although GPU 1 would do later").isEqualTo(WaitReason.of(plan));

        plans.clear();
        queue.on(new QueueEvent.Cancel(0, List.of(large)));
        pass(Duration.ofSeconds(1));
        assertThat(gpus(small)).containsExactly(0);
    }

    @Test
    void shortJobPassesALongOneOfTheSameUser() {
        reserve(0, 60, true);
        long first = submit("ben", "2h");
        assertThat(gpus(submit("ben", "30m"))).containsExactly(0);
        assertThat(gpus(first)).isEmpty();
    }

    @Test
    void gpusAreKeptForALargeJobOnlyWhileItFits() {
        gpuCount = 2;
        reserve(0, 60, true);
        submit("chen", "none");
        long large = submit("ben", 2, "30m", "");
        pass(Duration.ofMinutes(11));
        long small = submit("dana", "5m");
        assertThat(reason(small).keptFor()).isEqualTo(large);
        pass(Duration.ofMinutes(18));
        assertThat(gpus(small)).containsExactly(0);
    }

    @Test
    void jobJoinsASharedGpuOnlyIfItFits() {
        reserve(0, 60, true);
        assertThat(gpus(submit("ben", 1, "30m", "3"))).containsExactly(0);
        assertThat(gpus(submit("ben", 1, "2h", "3"))).isEmpty();
        assertThat(gpus(submit("ben", 1, "40m", "3"))).containsExactly(0);
    }

    @Test
    void jobThatOnlyWaitsForOtherJobsDoesNotBlameTheReservation() {
        gpuCount = 2;
        reserve(0, 60, true);
        submit("anna", 2, "none", "");
        assertThat(reason(submit("ben", "2h")).kind()).isEqualTo(WaitReason.Kind.JOBS);
    }

    @Test
    void advisedLimitFitsMinutesLaterAndAfterARestart() {
        gpuCount = 3;
        reserve(0, 20, true);
        Plan deadline = reserve(1, 45, true);
        reserve(2, 200, true);
        long job = submit("ben", 2, "none", "");
        queue.restart(List.of());
        queue.on(new QueueEvent.Contact(QueueClient.runner('b', null), QueueClient.Presence.CONNECTED, ""));
        assertThat(reason(job)).isEqualTo(WaitReason.of(deadline));
        assertThat(reason(job).advice("corelink edit 1", now()))
                .isEqualTo(" To fit before it: corelink edit 1 --time 37m");

        pass(Duration.ofMinutes(5));
        queue.on(new QueueEvent.Edit(0, job, JobChange.parse(0, "37m")));
        claimOffers();
        assertThat(gpus(job)).containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"7,", "8, 1m", "66, 59m", "67, 1h", "105, 1h30m", "4327, 72h"})
    void adviceLeavesTimeToPasteIt(int inMinutes, String limit) {
        assertThat(WaitReason.of(reserve(0, inMinutes, true)).advice("corelink edit 1", now()))
                .isEqualTo(limit == null ? "" : " To fit before it: corelink edit 1 --time " + limit);
    }
}
