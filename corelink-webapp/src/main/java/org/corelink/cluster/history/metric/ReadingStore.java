package org.corelink.cluster.history.metric;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.RowFile.Place;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.FileErrors;

/**
 * Stores the readings of the whole cluster: a row for each minute, synced when the minute ends. One thread writes; another one
 * with low priority joins files at the end of an hour, a day and a month.
 */
@Impure
public final class ReadingStore implements AutoCloseable {
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 3_600;

    /** With less free space than this share of the disk, nothing is written. */
    private static final double LEAST_FREE = 0.05;

    /** Afterwards, writing begins again with this share, so that it does not stop and start every minute. */
    private static final double ENOUGH_FREE = 0.06;

    private static final System.Logger LOG = System.getLogger(ReadingStore.class.getName());

    public enum State {
        STORED,
        /** The settings forbid it. */
        OFF,
        /** The disk is nearly full. */
        DISK_FULL,
        /** The last attempt failed; the log has the cause. */
        FAILED
    }

    private final ReadingFiles files;
    private final HistorySize size;
    private final InstantSource clock;
    private final Supplier<ClusterView> views;
    private final Upkeep upkeep;
    private final TaskThread writer = new TaskThread("history-minutes");
    private final TaskThread tidier = new TaskThread("history-upkeep");

    // Of the thread that looks.
    private MinuteMeans means = new MinuteMeans();
    private long minute = Long.MIN_VALUE;
    private long step = Long.MIN_VALUE;

    /** Of the thread that writes. */
    private boolean isStarted;

    private volatile State state;
    private volatile SimulatedPast past = SimulatedPast.NONE;

    /**
     * A store that has written nothing yet.
     *
     * @param data the console's data folder
     * @param views the newest view
     */
    public ReadingStore(Path data, HistorySize size, InstantSource clock, Supplier<ClusterView> views) {
        this(new ReadingFiles(StoredReadings.folder(data)), size, clock, views);
    }

    ReadingStore(ReadingFiles files, HistorySize size, InstantSource clock, Supplier<ClusterView> views) {
        this.files = files;
        this.size = size;
        this.clock = clock;
        this.views = views;
        upkeep = new Upkeep(files, size.bytes());
        state = size.isNone() ? State.OFF : State.STORED;
    }

    public StoredReadings stored() {
        return new StoredReadings(files, past);
    }

    /** Adds what simulated nodes did before their start to the history. It is not stored. */
    public void include(SimulatedPast simulated) {
        past = simulated;
    }

    public State state() {
        return state;
    }

    /** Adds the newest view if ten seconds are over. Called about once a second, always by the same thread; returns at once. */
    public void look(long nowNanos) {
        if (size.isNone()) {
            return;
        }
        long now = Math.floorDiv(clock.instant().getEpochSecond(), SECONDS_PER_MINUTE);
        if (now != minute) {
            write();
            minute = now;
        }
        long newStep = Math.floorDiv(nowNanos, ReadingRecorder.STEP.toNanos());
        if (newStep != step) {
            step = newStep;
            means.add(views.get());
        }
    }

    /** Hands the means of the minute to the thread that writes. */
    private void write() {
        MinuteMeans complete = means;
        long time = minute * SECONDS_PER_MINUTE;
        means = new MinuteMeans();
        writer.run("Saving metrics", () -> write(complete.rows(time)));
    }

    void write(RowBuffer rows) {
        if (rows.isEmpty()) {
            return;
        }
        try {
            if (isDiskFull()) {
                change(State.DISK_FULL, "less than 5% of the disk is free");
                return;
            }
            files.createFolders();
            boolean isNewHour = closeHour(rows.from());
            files.now().append(RowColumns.MINUTES_HEAD, List.of(GzipMember.write("", rows, Deflater.BEST_SPEED)));
            change(State.STORED, "");
            if (isNewHour || !isStarted) {
                isStarted = true;
                tidier.run("Compacting stored metrics", this::tidy);
            }
        } catch (IOException e) {
            change(State.FAILED, FileErrors.describe(e));
        }
    }

    private boolean isDiskFull() throws IOException {
        Path folder = files.folder();
        while (!Files.exists(folder)) {
            folder = folder.resolveSibling("");
        }
        FileStore disk = Files.getFileStore(folder);
        return disk.getUsableSpace() < (state == State.DISK_FULL ? ENOUGH_FREE : LEAST_FREE) * disk.getTotalSpace();
    }

    private void change(State next, String cause) {
        if (next == state) {
            return;
        }
        if (next == State.STORED) {
            LOG.log(System.Logger.Level.INFO, "Saving metrics to {0} again.", files.folder());
        } else {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t save metrics to {0} ({1}). CoreLink retries every minute. Free up disk space or make the"
                            + " directory writable.",
                    files.folder(),
                    cause);
        }
        state = next;
    }

    /** Gives the file of the last hour another name if a new hour has begun. */
    private boolean closeHour(long time) throws IOException {
        List<Place> places = files.now().places();
        boolean isOver = places.stream()
                .map(Place::member)
                .filter(member -> !member.isHead())
                .anyMatch(member -> hour(member.from()) != hour(time));
        if (isOver) {
            files.lock().writeLock().lock();
            try {
                Files.move(files.now().path(), files.closed(clock.instant()));
            } finally {
                files.lock().writeLock().unlock();
            }
        }
        return isOver;
    }

    private static long hour(long seconds) {
        return Math.floorDiv(seconds, SECONDS_PER_HOUR);
    }

    private void tidy() {
        LowPriority.ofThisThread();
        try {
            upkeep.run(clock.instant());
        } catch (ClosedChannelException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "CoreLink is shutting down, so compaction will resume after the next start",
                    e);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t compact the stored metrics in {0} ({1}). CoreLink will retry in an hour. Free up disk"
                            + " space or make the directory writable.",
                    files.folder(),
                    FileErrors.describe(e));
        }
    }

    /** Writes the minute that has begun, and ends the threads. */
    @Override
    public void close() {
        write();
        boolean isWritten = writer.finish(TaskThread.LAST_WRITE);
        // What it does not finish, it repeats after the next start.
        tidier.close();
        if (!tidier.finish(TaskThread.LAST_WRITE) || !isWritten) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk that holds {0} is too slow. The last minute of metrics may be lost.",
                    files.folder());
        }
    }
}
