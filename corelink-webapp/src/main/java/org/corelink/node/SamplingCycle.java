package org.corelink.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.node.PolledSource.Timed;
import org.corelink.node.clock.ClockReading;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.SharedMemory;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.system.SystemReading.MemorySize;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * The duty cycle of a {@link NodeSampler}, without its threads: ask the sources, compose the state, publish it if it has
 * changed. Called by one thread; time comes from the caller.
 */
@Impure
final class SamplingCycle {
    private final String version;
    private final SamplerTiming timing;
    private final NodeSources sources;
    private final Consumer<NodeState> listener;
    private final PolledSource<GpuSample> gpus;
    private final PolledSource<List<NetworkLink>> links;
    private final PolledSource<Optional<ClockReading>> clock;
    private final PolledSource<SystemReading> host;
    private final PolledSource<Map<NodeMetric, Double>> disk;
    private final PolledSource<MachineReading> machine;
    private final List<PolledSource<?>> all;

    private final FreeGpu free = new FreeGpu();

    private volatile boolean askAll;
    private volatile boolean askGpus;
    private volatile boolean isChanged;
    private volatile boolean isQuick;

    private @Nullable GpuMemory memory;

    /** When the GPUs were asked out of turn; null once that sample is published. */
    private @Nullable Long urgentNanos;

    private long lastCycleNanos;

    /** When the process continued after a pause; null once the GPUs have answered, or their time is up. */
    private @Nullable Long resumedNanos;

    private @Nullable Activity activity;
    private @Nullable Timed<NodeState> published;

    /**
     * Where the sources are read.
     *
     * @param executors gives each source, by its short name, an executor of its own: {@code "gpu"}, {@code "link"}, ...
     * @param wake called after each reading, on the thread that ran it; leads to a {@link #doWork} soon
     */
    record Readers(Function<String, Executor> executors, Runnable wake) {}

    SamplingCycle(
            String version, SamplerTiming timing, NodeSources sources, Readers readers, Consumer<NodeState> listener) {
        this.version = version;
        this.timing = timing;
        this.sources = sources;
        this.listener = listener;
        gpus = new PolledSource<>(
                "the GPUs",
                SamplerTiming.GPU_DEADLINE,
                sources.gpus()::sample,
                readers.executors().apply("gpu"),
                readers.wake());
        links = polled("link", "the network links", sources.links()::links, readers);
        clock = polled("clock", "the clock", sources.clock()::read, readers);
        host = polled(
                "system",
                "the node",
                () -> sources.system().get().with(sources.process().get()),
                readers);
        disk = polled("disk", "the disk", sources.disk(), readers);
        machine = polled("machine", "the disks and ports", sources.machine(), readers);
        all = List.of(gpus, links, host, clock, disk, machine);
    }

    private static <T> PolledSource<T> polled(String shortName, String name, Supplier<T> source, Readers readers) {
        return new PolledSource<>(
                name, SamplerTiming.DEADLINE, source, readers.executors().apply(shortName), readers.wake());
    }

    /** The next cycle asks every source that was not asked within the last interval. Any thread. */
    void askAll() {
        askAll = true;
    }

    /** The GPUs are read as soon as they aren't being read, and that sample is published even if nothing has changed. Any thread. */
    void askGpus() {
        askGpus = true;
    }

    /** The next cycle publishes what the console has changed, without asking any source for that. Any thread. */
    void onChange() {
        isChanged = true;
    }

    /** One cycle. Returns when the next is due at the latest, in the time base of {@code nowNanos}. */
    long doWork(long nowNanos) {
        if (memory == null) {
            memory = GpuMemory.from(nowNanos);
            activity = Activity.from(nowNanos);
            lastCycleNanos = nowNanos;
        }
        boolean watched = sources.watched().getAsBoolean();
        boolean quick = watched || Objects.requireNonNull(activity).isWithin(SamplerTiming.LIVELY, nowNanos);
        boolean isUrgent = urgentNanos != null && gpus.hasReadSince(urgentNanos);
        urgentNanos = isUrgent ? null : urgentNanos;
        boolean isRequested = askAll || isChanged || isUrgent;
        isChanged = false;
        isQuick = quick;
        long due = ask(nowNanos, quick ? timing.interval() : timing.idleInterval());
        if (awaitsGpusAfterPause(nowNanos)) {
            return due;
        }
        if (isStarting(nowNanos)) {
            due = Math.min(due, nowNanos + SamplerTiming.TOGETHER.toNanos());
            if (!isRequested && published != null) {
                return due;
            }
        }
        if (!isRequested && areAllSettled() && !quick && !isOlder(idleRefresh(), nowNanos)) {
            // Nothing but the time has changed.
            return due;
        }
        Timed<GpuSample> newest = gpus.newest();
        if (newest != null && !newest.equals(memory.newest())) {
            memory = memory.after(newest);
        }
        NodeState state = compose(memory.at(nowNanos), nowNanos);
        activity = Objects.requireNonNull(activity).after(state, nowNanos);
        // Who watches sees how old the readings are, also of a node on which nothing changes.
        publish(new Timed<>(state, nowNanos), isUrgent ? Duration.ZERO : watched ? timing.interval() : idleRefresh());
        // The new state can be the begin of a lively time.
        return activity.isWithin(SamplerTiming.LIVELY, nowNanos)
                ? Math.min(due, nowNanos + timing.interval().toNanos())
                : due;
    }

    /** While the process was stopped or frozen, nobody has asked the driver, so that silence is no fault. */
    private boolean awaitsGpusAfterPause(long nowNanos) {
        if (nowNanos - lastCycleNanos
                > timing.idleInterval().plus(timing.interval()).toNanos()) {
            resumedNanos = nowNanos;
        }
        lastCycleNanos = nowNanos;
        if (resumedNanos != null) {
            boolean hasAnswered = !gpus.isBusy() || gpus.hasReadSince(resumedNanos);
            boolean isLate = nowNanos - resumedNanos >= SamplerTiming.AFTER_PAUSE.toNanos();
            resumedNanos = hasAnswered || isLate ? null : resumedNanos;
        }
        return resumedNanos != null;
    }

    /** A little less than the refresh, because a reading can end sooner than the last, and the next cycle is a whole pause away. */
    private Duration idleRefresh() {
        return timing.refresh().minus(timing.refresh().dividedBy(50));
    }

    /** Whether somebody has begun to watch during the long pause between two samples. Any thread. */
    boolean hasNewViewer() {
        return !isQuick && sources.watched().getAsBoolean();
    }

    /** Whether a reading has just begun, so that the next cycle is due soon. Any thread. */
    boolean isStarting(long nowNanos) {
        return all.stream().anyMatch(source -> source.isStarting(nowNanos));
    }

    /** Returns when there is something to ask again. While a source is slow, its readings age, and its deadline nears. */
    private long ask(long nowNanos, Duration interval) {
        if (askAll) {
            askAll = false;
            for (PolledSource<?> source : all) {
                source.expire(nowNanos, timing.interval());
            }
        }
        if (askGpus && !gpus.isBusy()) {
            askGpus = false;
            urgentNanos = nowNanos;
            gpus.expire(nowNanos, Duration.ZERO);
        }
        long soonest = interval.toNanos();
        for (PolledSource<?> source : List.of(gpus, links, host)) {
            soonest = Math.min(soonest, source.poll(nowNanos, interval) - nowNanos);
        }
        for (PolledSource<?> source : List.of(clock, disk, machine)) {
            soonest = Math.min(soonest, source.poll(nowNanos, SamplerTiming.SLOW_INTERVAL) - nowNanos);
        }
        boolean isAnyBusy = all.stream().anyMatch(PolledSource::isBusy);
        return nowNanos + (isAnyBusy ? Math.min(soonest, timing.interval().toNanos()) : soonest);
    }

    /** Polls each source, and then uses its newest reading. */
    private boolean areAllSettled() {
        boolean settled = true;
        for (PolledSource<?> source : all) {
            settled &= source.isSettled();
        }
        return settled;
    }

    /** Whether the published state is current, or was never published. */
    private boolean isOlder(Duration age, long nowNanos) {
        return published == null || nowNanos - published.nanos() >= age.toNanos();
    }

    private NodeState compose(GpuSample sample, long nowNanos) {
        List<NetworkLink> lines = links.live(SamplerTiming.KEPT, nowNanos, List.of());
        NetworkLink line = NetworkLink.fastest(lines).orElse(NetworkLink.unknown(""));
        ClockReading drift =
                clock.live(SamplerTiming.SLOW_KEPT, nowNanos, Optional.empty()).orElse(ClockReading.NONE);
        SystemReading system = host.live(SamplerTiming.KEPT, nowNanos, SystemReading.UNKNOWN)
                .with(disk.live(SamplerTiming.SLOW_KEPT, nowNanos, Map.of()))
                .with(machine.live(SamplerTiming.SLOW_KEPT, nowNanos, MachineReading.UNKNOWN));
        HostReading about =
                sources.console().apply(HostReading.of(lines, drift.source(), system, sample.origin(), ages(nowNanos)));
        Double uptime = system.value(NodeMetric.UPTIME);
        return new NodeState(
                version,
                false,
                about.reservations().mark(free.mark(withSharedMemory(sample.gpus(), system.memory()), nowNanos)),
                sample.problem(),
                line.mbit(),
                line.maxMbit(),
                drift.driftSeconds(),
                TrafficMeter.kbps(about.system().metrics()),
                uptime == null ? null : (Long) uptime.longValue(),
                about);
    }

    private static List<Gpu> withSharedMemory(List<Gpu> gpus, @Nullable MemorySize host) {
        return host == null
                ? gpus
                : gpus.stream()
                        .map(gpu -> SharedMemory.fill(gpu, host.totalMiB(), host.usedMiB()))
                        .toList();
    }

    /** The GPUs shown are those of the last sample that listed any. */
    private ReadingAges ages(long nowNanos) {
        return ReadingAges.of(source -> {
            Timed<?> answer = switch (source) {
                case GPUS -> Objects.requireNonNull(memory).shown();
                case LINKS -> links.newest();
                case CLOCK -> clock.newest();
                case SYSTEM -> host.newest();
                case DISK -> disk.newest();
            };
            return answer == null ? null : (Long) TimeUnit.NANOSECONDS.toMillis(nowNanos - answer.nanos());
        });
    }

    private void publish(Timed<NodeState> now, Duration refresh) {
        if (isOlder(refresh, now.nanos())
                || !Objects.requireNonNull(published).value().hasSameSteadyPartAs(now.value())) {
            // Before the call: a listener that fails is not called again at once.
            published = now;
            listener.accept(now.value());
        }
    }
}
