package org.corelink.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.clock.ClockReading;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.label.Label;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.system.SystemReading;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Virtual time: the test is the clock and the executors. */
class SamplingCycleTest {
    /** Executes when the test says so; until then the source hangs. */
    private static final class HeldExecutor implements Executor {
        private final Queue<Runnable> held = new ArrayDeque<>();

        @Override
        public void execute(Runnable task) {
            held.add(task);
        }

        void release() {
            held.remove().run();
        }
    }

    private final FixedGpus gpus = FixedGpus.idle(2);
    private final HeldExecutor gpuExecutor = new HeldExecutor();
    private final List<NodeState> published = new ArrayList<>();
    private int wakes;
    private int composed;
    private NetworkLink link = new NetworkLink("eth0", 1_000, 10_000, Duplex.FULL);
    private boolean watched = true;
    private Executor linkExecutor = Runnable::run;
    private @Nullable ClockReading clock;
    private double kbps;
    private long uptime = 100;
    private List<Label> labels = List.of();

    @Test
    void theFirstStateIsToldBeforeAnySourceHasAnswered() {
        watch(gpus, gpuExecutor).doWork(0);
        assertThat(published).hasSize(1);
        assertThat(published.getFirst().gpuProblem()).isEqualTo("the GPUs have not been read yet");
        assertThat(published.getFirst().version()).isEqualTo("0.02.0");
    }

    @Test
    void aReadingIsToldAsSoonAsItIsThere() {
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        gpuExecutor.release();
        watch.doWork(millis(40));
        assertThat(published.getLast().gpus()).hasSize(2);
        assertThat(wakes).isPositive();
    }

    @Test
    void readingsThatBeganTogetherArePublishedTogether() {
        HeldExecutor links = new HeldExecutor();
        linkExecutor = links;
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        links.release();
        gpuExecutor.release();
        watch.doWork(millis(40));
        published.clear();
        watch.doWork(millis(1_000));
        link = new NetworkLink("eth0", 100, 10_000, Duplex.FULL);
        links.release();
        assertThat(watch.doWork(millis(1_005))).as("the GPUs are still read").isLessThanOrEqualTo(millis(1_105));
        assertThat(published).isEmpty();
        gpuExecutor.release();
        watch.doWork(millis(1_030));
        assertThat(published).singleElement().extracting(NodeState::linkMbit).isEqualTo(100);
    }

    @Test
    void whileSomebodyWatchesHeIsToldEachSecondHowOldTheReadingsAre() {
        SamplingCycle watch = watch(gpus, Runnable::run);
        runFor(watch, 0, 10);
        assertThat(published).hasSizeBetween(10, 11);
    }

    @Test
    void unchangedValuesAreSentOnlyAtTheRefresh() {
        watched = false;
        SamplingCycle watch = watch(gpus, Runnable::run);
        watch.doWork(0);
        for (int second = 1; second < 5; second++) {
            kbps++;
            uptime++;
            watch.doWork(seconds(second));
        }
        assertThat(published).hasSize(1);
        watch.doWork(millis(5_000));
        assertThat(published).hasSize(2);
        assertThat(published.getLast().uptimeSeconds()).isEqualTo(104);
        assertThat(published.getLast().corelinkKbps()).isEqualTo(4);
    }

    @Test
    void aChangeIsToldAtTheNextSample() {
        SamplingCycle watch = watch(gpus, Runnable::run);
        watch.doWork(0);
        gpus.set(List.of(FixedGpus.card(0)));
        watch.doWork(millis(999));
        assertThat(published).hasSize(1);
        watch.doWork(millis(1_000));
        assertThat(published.getLast().gpus()).hasSize(1);
    }

    @Test
    void aGpuWithoutMemoryOfItsOwnHasThatOfTheHost() {
        gpus.set(List.of(
                new Gpu(0, "GB10", PcieLink.UNKNOWN, GpuReading.UNKNOWN),
                new Gpu(1, "L4", PcieLink.UNKNOWN, GpuReading.UNKNOWN)));
        watch(gpus, Runnable::run).doWork(0);
        assertThat(published.getLast().gpus())
                .extracting(gpu -> gpu.reading().memoryTotalMiB())
                .containsExactly(122_549, null);
    }

    @Test
    void aHangingGpuSourceDelaysNeitherLinkNorTelling() {
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        gpuExecutor.release();
        for (int second = 1; second <= 30; second++) {
            link = new NetworkLink("eth0", second, 10_000, Duplex.FULL);
            cycle(watch, seconds(second));
            assertThat(published.getLast().linkMbit()).isEqualTo(second);
        }
        assertThat(gpuExecutor.held).as("asked once, not once a second").hasSize(1);
        assertThat(published.getLast().gpuProblem()).isEqualTo("no response from the GPU driver for 30 s");
        assertThat(published.getLast().gpus()).extracting(Gpu::reading).containsOnly(GpuReading.UNKNOWN);
    }

    @Test
    void linksOfADriverThatHangsAreUnknownAfterAWhile() {
        HeldExecutor held = new HeldExecutor();
        linkExecutor = held;
        SamplingCycle watch = watch(gpus, Runnable::run);
        watch.doWork(0);
        held.release();
        for (int second = 1; second <= 15; second++) {
            cycle(watch, seconds(second));
            assertThat(published.getLast().linkMbit()).isEqualTo(1_000);
            assertThat(published.getLast().host().links()).containsExactly(link);
        }
        cycle(watch, seconds(16));
        assertThat(published.getLast().linkMbit()).isZero();
        assertThat(published.getLast().linkMaxMbit()).isZero();
        assertThat(published.getLast().host().links()).isEmpty();
        assertThat(published.getLast().gpus()).extracting(Gpu::reading).doesNotContain(GpuReading.UNKNOWN);
    }

    @Test
    void eachValueTellsItsAge() {
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        assertThat(ages().of(NodeSource.GPUS)).as("not read yet").isNull();
        gpuExecutor.release();
        for (int second = 1; second <= 30; second++) {
            watch.doWork(seconds(second));
        }
        assertThat(ages().of(NodeSource.GPUS)).as("it hangs since").isEqualTo(30_000);
        assertThat(ages().of(NodeSource.LINKS)).isZero();
        assertThat(ages().of(NodeSource.CLOCK)).isEqualTo(30_000);
    }

    private ReadingAges ages() {
        return published.getLast().host().ages();
    }

    @Test
    void clockIsAskedOnceAMinuteAndForgottenAfterThree() {
        clock = new ClockReading(0.25, "chrony");
        SamplingCycle watch = watch(gpus, Runnable::run);
        watch.doWork(0);
        watch.doWork(seconds(5));
        assertThat(published.getLast().clockDriftSeconds()).isEqualTo(0.25);
        assertThat(published.getLast().host().clockSource()).isEqualTo("chrony");
        clock = null;
        watch.doWork(seconds(59));
        assertThat(published.getLast().clockDriftSeconds()).isEqualTo(0.25);
        watch.doWork(seconds(65));
        assertThat(published.getLast().clockDriftSeconds()).isNull();
        assertThat(published.getLast().host().clockSource()).isEqualTo("no time service is responding");
    }

    @Test
    void newLabelIsPublishedAtOnceAndReadsNothing() {
        Counting counting = new Counting();
        watched = false;
        SamplingCycle watch = watch(counting, Runnable::run);
        runFor(watch, 0, 20);
        int samples = counting.samples;
        labels = List.of(new Label("rack", "r3"));
        watch.onChange();
        watch.doWork(millis(20_050));
        assertThat(published.getLast().host().system().labels()).isEqualTo(labels);
        assertThat(counting.samples).isEqualTo(samples);
    }

    @Test
    void nobodyWatchingAndNothingChangingMakesSamplesRare() {
        Counting counting = new Counting();
        watched = false;
        SamplingCycle watch = watch(counting, Runnable::run);
        runFor(watch, 0, 10);
        assertThat(counting.samples).as("the start is a change").isEqualTo(10);
        counting.samples = 0;
        runFor(watch, 10, 60);
        assertThat(counting.samples).isBetween(9, 11);
    }

    @Test
    void idleNodeSleepsUntilTheNextSampleOrViewer() {
        watched = false;
        SamplingCycle watch = watch(gpus, Runnable::run);
        long now = 0;
        while (now < seconds(20)) {
            now = watch.doWork(now);
        }
        assertThat(watch.doWork(now) - now).isEqualTo(seconds(5));
        assertThat(watch.hasNewViewer()).isFalse();

        watched = true;
        assertThat(watch.hasNewViewer()).isTrue();
        assertThat(watch.doWork(now + seconds(2))).isEqualTo(now + seconds(3));
        assertThat(watch.hasNewViewer()).isFalse();
    }

    @Test
    void eachIdleSampleIsPublishedAlsoIfItEndsSoonerThanTheLast() {
        watched = false;
        SamplingCycle watch = watch(gpus, gpuExecutor);
        long now = 0;
        for (int sample = 0; sample < 30; sample++) {
            if (sample == 20) {
                published.clear();
            }
            watch.doWork(now);
            gpuExecutor.release();
            watch.doWork(now + millis(sample % 2 == 0 ? 40 : 5));
            now += seconds(5);
        }
        assertThat(published).hasSize(10);
    }

    @Test
    void aWatcherIsServedWithinASecond() {
        Counting counting = new Counting();
        watched = false;
        SamplingCycle watch = watch(counting, Runnable::run);
        runFor(watch, 0, 32);
        watched = true;
        counting.samples = 0;
        assertThat(watch.doWork(seconds(32)) - seconds(32)).isPositive().isLessThanOrEqualTo(seconds(1));
        runFor(watch, 33, 43);
        assertThat(counting.samples).isBetween(10, 11);
    }

    @Test
    void workThatBeginsMakesSamplesQuickForAWhileAndNoiseDoesNot() {
        Counting counting = new Counting();
        watched = false;
        SamplingCycle watch = watch(counting, Runnable::run);
        runFor(watch, 0, 20);
        counting.utilization = 4;
        counting.watts = 26;
        counting.samples = 0;
        runFor(watch, 20, 40);
        assertThat(counting.samples).as("flicker").isEqualTo(4);
        counting.utilization = 97;
        counting.samples = 0;
        runFor(watch, 40, 60);
        assertThat(counting.samples)
                .as("one to see it, ten quick ones, and slow again")
                .isBetween(11, 14);
    }

    @Test
    void whileNobodyLooksAStateIsComposedOnlyAfterAReading() {
        watched = false;
        SamplingCycle watch = watch(gpus, Runnable::run);
        runFor(watch, 0, 30);
        composed = 0;
        runFor(watch, 30, 60);
        assertThat(composed).isBetween(6, 12);
    }

    @Test
    void aDriverThatHangsIsNoticedAsSoonWhileNobodyLooks() {
        watched = false;
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        gpuExecutor.release();
        runFor(watch, 1, 12);
        assertThat(published.getLast().gpuProblem()).isEqualTo("no response from the GPU driver for 10 s");
    }

    /** Two GPUs whose readings a test sets. */
    private static final class Counting implements GpuSource {
        private int samples;
        private int utilization;
        private int watts = 25;

        @Override
        public GpuSample sample() {
            samples++;
            GpuReading reading = new GpuReading(utilization, 500, 24_564, 40, watts, 450, null, 210, 405);
            return new GpuSample(List.of(new Gpu(0, "T4", new PcieLink(3, 16), reading)), null);
        }
    }

    /** A cycle that also waits for the other sources, as the sampler does. */
    private static void cycle(SamplingCycle watch, long now) {
        long due = watch.doWork(now);
        if (due - now <= SamplerTiming.TOGETHER.toNanos()) {
            watch.doWork(due);
        }
    }

    /** Cycles whenever it is due, as the sampler does. */
    private static void runFor(SamplingCycle watch, long fromSecond, long toSecond) {
        long now = seconds(fromSecond);
        while (now < seconds(toSecond)) {
            long due = watch.doWork(now);
            assertThat(due).as("time goes on").isGreaterThan(now);
            now = due;
        }
    }

    @Test
    void everySourceIsAskedWhenSomebodyWantsThatButNotTwiceInASecond() {
        Counting counting = new Counting();
        watched = false;
        SamplingCycle watch = watch(counting, Runnable::run);
        runFor(watch, 0, 60);
        counting.samples = 0;
        watch.askAll();
        watch.doWork(millis(60_000));
        watch.askAll();
        watch.doWork(millis(60_900));
        assertThat(counting.samples).isEqualTo(1);
        watch.askAll();
        watch.doWork(millis(61_000));
        assertThat(counting.samples).isEqualTo(2);
        watch.doWork(millis(62_500));
        assertThat(counting.samples).as("once each time").isEqualTo(2);
    }

    @Test
    void aSourceThatComesBackIsAskedAndToldAgain() {
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        watch.doWork(millis(60_000));
        gpuExecutor.release();
        watch.doWork(millis(61_000));
        gpuExecutor.release();
        watch.doWork(millis(61_100));
        assertThat(published.getLast().gpuProblem()).isNull();
        assertThat(published.getLast().gpus()).hasSize(2);
    }

    @Test
    void aReadingCarriesTheTimeAtWhichItBegan() {
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        for (int second = 1; second <= 11; second++) {
            watch.doWork(seconds(second));
        }
        gpuExecutor.release();
        cycle(watch, millis(11_500));
        assertThat(published.getLast().gpus()).extracting(Gpu::reading).containsOnly(GpuReading.UNKNOWN);
    }

    @Test
    void aSourceThatThrowsIsAFaultThatAgesAndIsAskedAgain() {
        int[] calls = {0};
        SamplingCycle watch = watch(
                () -> {
                    calls[0]++;
                    throw new IllegalStateException("planted");
                },
                Runnable::run);
        watch.doWork(0);
        watch.doWork(millis(11_000));
        assertThat(calls[0]).isEqualTo(2);
        assertThat(published.getLast().gpuProblem()).isEqualTo("no response from the GPU driver for 10 s");
    }

    @Test
    void afterALongPauseThereIsOneSampleAndNoCatchingUp() {
        int[] calls = {0};
        SamplingCycle watch = watch(
                () -> {
                    calls[0]++;
                    return gpus.sample();
                },
                Runnable::run);
        watch.doWork(0);
        long due = watch.doWork(millis(3_600_000));
        assertThat(due).isEqualTo(millis(3_601_000));
        watch.doWork(millis(3_600_001));
        assertThat(calls[0]).isEqualTo(2);
    }

    @Test
    void pauseOfTheProcessIsNoFaultOfTheDriver() {
        SamplingCycle watch = resumeAfterAMinute();
        watch.onChange();
        cycle(watch, seconds(62));
        gpuExecutor.release();
        cycle(watch, millis(62_500));

        assertThat(published).isNotEmpty().extracting(NodeState::gpuProblem).containsOnlyNulls();
    }

    @Test
    void driverThatHangsAfterAPauseIsStillReported() {
        runFor(resumeAfterAMinute(), 61, 67);

        assertThat(published.getLast().gpuProblem()).isEqualTo("no response from the GPU driver for 1 min");
    }

    private SamplingCycle resumeAfterAMinute() {
        SamplingCycle watch = watch(gpus, gpuExecutor);
        watch.doWork(0);
        gpuExecutor.release();
        watch.doWork(millis(40));
        published.clear();
        cycle(watch, seconds(60));
        return watch;
    }

    @Test
    void timeMayWrapAround() {
        SamplingCycle watch = watch(gpus, Runnable::run);
        long nearTheEnd = Long.MAX_VALUE - millis(500);
        watch.doWork(nearTheEnd);
        gpus.set(List.of(FixedGpus.card(0)));
        watch.doWork(nearTheEnd + millis(1_000));
        assertThat(published.getLast().gpus()).hasSize(1);
    }

    @Test
    void aFailingListenerIsNotCalledAgainAtOnce() {
        int[] calls = {0};
        SamplingCycle watch = watch(gpus, Runnable::run, _ -> {
            calls[0]++;
            throw new IllegalStateException("planted");
        });
        assertThatThrownBy(() -> watch.doWork(0)).hasMessage("planted");
        watch.doWork(millis(1));
        assertThat(calls[0]).isEqualTo(1);
    }

    @Test
    void whileClosingARefusedReadingIsNoFault() {
        watched = false;
        SamplingCycle watch = watch(gpus, _ -> {
            throw new RejectedExecutionException("closed");
        });
        watch.doWork(0);
        watch.doWork(millis(1_000));
        assertThat(published).hasSize(1);
    }

    private SamplingCycle watch(GpuSource source, Executor executor) {
        return watch(source, executor, published::add);
    }

    private SamplingCycle watch(GpuSource source, Executor executor, Consumer<NodeState> listener) {
        return new SamplingCycle(
                "0.02.0",
                SamplerTiming.DEFAULT,
                new NodeSources(
                        source,
                        () -> List.of(link),
                        () -> Optional.ofNullable(clock),
                        () -> SystemReading.of(Map.of(
                                NodeMetric.MEMORY_TOTAL, 122_549.0,
                                NodeMetric.MEMORY_AVAILABLE, 115_959.0,
                                NodeMetric.UPTIME, (double) uptime)),
                        Map::of,
                        Map::of,
                        () -> MachineReading.UNKNOWN,
                        host -> {
                            composed++;
                            return host.with(host.system()
                                    .with(Map.of(NodeMetric.SENT, kbps))
                                    .with(labels));
                        },
                        () -> watched),
                new SamplingCycle.Readers(
                        name -> switch (name) {
                            case "gpu" -> executor;
                            case "link" -> linkExecutor;
                            default -> Runnable::run;
                        },
                        () -> wakes++),
                listener);
    }

    private static long millis(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    private static long seconds(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
