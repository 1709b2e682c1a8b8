package org.corelink.feature.usage.hours;

import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.system.ProcSystem;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.corelink.node.usage.UserUsage;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.StateFile;
import org.jspecify.annotations.Nullable;

/**
 * Counts the GPU time of each user once a minute, and keeps it in a file. After a pause of CoreLink, it adds the time of the processes
 * that still run. A thread of its own writes, because the disk may be slow.
 */
@Impure
public final class UsageWatch implements AutoCloseable {
    public static final String FILE = "usage";

    private static final System.Logger LOG = System.getLogger(UsageWatch.class.getName());
    private static final int MAX_BYTES = 16 << 20;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Until then, most hosts have read their GPUs. */
    private static final Duration FIRST = Duration.ofSeconds(10);

    /** After so many looks without a GPU, the host has none. */
    private static final int MOST_WAITS = 3;

    /** The file is written at least as often, so that the next start knows since when CoreLink was off. */
    private static final long REFRESH = 10 * MINUTE.toSeconds();

    /** Longer than the time from a new state to the next heartbeat. */
    private static final Duration TURN = Duration.ofSeconds(12);

    private final StateFile file;
    private final Supplier<HostTime> clock;
    private final Runnable atEnd;
    private final TaskThread timer = new TaskThread("usage");

    // Of the thread that counts.
    private final UsageCount count;
    private HostTime saved;
    private int looks;

    private volatile List<UserUsage> usage = List.of();

    /** None until the time in which CoreLink was off is counted, so that others keep the last values. */
    private volatile PublishedDays days = PublishedDays.NONE;

    // Guarded by this.
    private List<Gpu> gpus = List.of();
    private Set<Integer> busy = new HashSet<>();
    private Map<Integer, DoubleSummaryStatistics> watts = new HashMap<>();

    /** A watch that only counts when {@link #count} is called. */
    UsageWatch(Path data, Supplier<HostTime> clock, Runnable atEnd) {
        file = new StateFile(data.resolve(FILE), MAX_BYTES, "GPU time will reset to 0 after a restart");
        this.clock = clock;
        this.atEnd = atEnd;
        HostTime now = clock.get();
        count = new UsageCount(load(file, now), now);
        saved = count.counted();
        usage = count.log().usage(count.time(now).epochSeconds());
    }

    /**
     * Starts to count, and continues the file of the data folder.
     *
     * @param afterwards runs after each count, in the same thread
     * @param atEnd runs after the last count, in the same thread
     */
    public static UsageWatch start(Path data, Runnable afterwards, Runnable atEnd) {
        ProcSystem system = ProcSystem.ofThisHost();
        UsageWatch watch = new UsageWatch(data, () -> now(system.get()), atEnd);
        watch.timer.repeatAtRate("counting GPU usage", FIRST, MINUTE, () -> {
            watch.count();
            afterwards.run();
        });
        return watch;
    }

    private static HostTime now(SystemReading system) {
        Double uptime = system.value(NodeMetric.UPTIME);
        return new HostTime(
                TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()),
                uptime == null ? "" : Objects.requireNonNullElse(system.bootId(), ""),
                uptime == null ? 0 : uptime.longValue(),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()));
    }

    private static UsageText load(StateFile file, HostTime now) {
        UsageText read = UsageText.read(file.read(), now);
        file.reportDamage(read.damaged());
        return read;
    }

    /** The newest reading of the GPUs. Any thread. */
    public synchronized void onGpus(List<Gpu> newest) {
        gpus = newest;
        newest.stream().filter(GpuShares::isBusy).map(Gpu::index).forEach(busy::add);
        newest.forEach(gpu -> {
            Integer power = gpu.reading().values().get(GpuMetric.POWER);
            if (power != null) {
                watts.computeIfAbsent(gpu.index(), _ -> new DoubleSummaryStatistics())
                        .accept(power);
            }
        });
    }

    /** The usage of each user, the highest first. Any thread. */
    public List<UserUsage> usage() {
        return usage;
    }

    /** The days that this node knows. Any thread. */
    public PublishedDays days() {
        return days;
    }

    /** What this node publishes now: each user in turn. Any thread. */
    public HoursReading turn(List<FormerLabels> labels) {
        PublishedDays all = days;
        long turn = System.nanoTime() / TURN.toNanos();
        return new HoursReading(turn(all.users(), turn), turn(all.energy(), turn), labels);
    }

    private static <T> @Nullable T turn(List<T> all, long turn) {
        return all.isEmpty() ? null : all.get(Math.floorMod(turn, all.size()));
    }

    /** Adds the time since the last count to the users of the GPUs. */
    void count() {
        HostTime now = clock.get();
        GpuShares shares = shares();
        looks++;
        if (count.add(shares, now) || count.counted().secondsSince(saved) >= REFRESH) {
            save();
        }
        long epochSeconds = count.time(now).epochSeconds();
        usage = count.log().usage(epochSeconds);
        if (!shares.gpus().isEmpty() || looks > MOST_WAITS) {
            days = new PublishedDays(count.log().days(epochSeconds), count.log().energy(epochSeconds));
        }
    }

    private synchronized GpuShares shares() {
        Map<Integer, Double> means = new HashMap<>();
        watts.forEach((gpu, power) -> means.put(gpu, power.getAverage()));
        GpuShares shares = new GpuShares(gpus, busy, means);
        busy = new HashSet<>();
        watts = new HashMap<>();
        return shares;
    }

    private void save() {
        if (file.write(UsageText.write(count.log(), count.counted()))) {
            saved = count.counted();
        }
    }

    private void countLast() {
        count();
        if (!count.counted().equals(saved)) {
            save();
        }
    }

    /** Counts the time until now, and ends. */
    @Override
    public void close() {
        timer.run("counting GPU usage", this::countLast);
        timer.run("storing GPU-hours", atEnd);
        if (!timer.finish(TaskThread.LAST_WRITE)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The last minute of GPU time wasn't saved because the disk is too slow");
        }
    }
}
