package org.corelink.job.local;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.cluster.history.JsonLines;
import org.corelink.job.JobRecordJson;
import org.corelink.shared.EnumWords;

/**
 * The one store of this node's jobs. Once {@link #write} has returned true, all earlier entries outlast a power cut. Thread-safe.
 *
 * <p>A day's file gets a line whenever a job is queued, starts or ends. The file {@code current} has a header, the running jobs, and what
 * couldn't be appended. If that doesn't fit, the file stays as it is, so a new entry never displaces a stored one.
 */
final class JobJournal {
    /** Beyond this, only the jobs of {@code corelink run} are kept, because people are told what became of those. */
    private static final int MAX_UNSAVED = 20_000;

    private final JournalFiles files;

    // Guarded by this.
    private final Map<Long, JournalEntry> unsaved = new LinkedHashMap<>();
    private Snapshot latest = new Snapshot(Header.NONE, List.of(), Instant.EPOCH);
    private boolean isCurrentDue;

    // Guarded by this lock, which is held while the disk works.
    private final Object writeLock = new Object();
    /** The newest file that has a line of each unfinished job. */
    private final Map<Long, LocalDate> lastDays = new HashMap<>();

    private boolean isStored;
    private volatile boolean isFailing;
    private volatile LocalDate firstDay = LocalDate.MAX;

    /** What the server was doing when it last wrote. */
    enum ServerState {
        RUNNING,
        STOPPED,
        /** It stopped while the host was shutting down. */
        HOST_STOPPED
    }

    /**
     * @param lastNumber the highest ID that a job has had
     * @param trustedTime see {@link TrustedTime}
     */
    record Header(long lastNumber, ServerState server, Instant time, Instant trustedTime) {
        static final Header NONE = new Header(0, ServerState.STOPPED, Instant.EPOCH, Instant.EPOCH);
    }

    /** @param oldest files before this time have only expired records, or unfinished ones */
    record Snapshot(Header header, List<JournalEntry> running, Instant oldest) {}

    JobJournal(JournalFiles files) {
        this.files = files;
    }

    /** Passes on all entries. {@code reader} returns whether an entry is its job's latest so far. */
    Header load(Predicate<JournalEntry> reader) {
        for (LocalDate day : files.days()) {
            files.read(day, json -> {
                JournalEntry entry = JournalEntry.read(json);
                if (reader.test(entry)) {
                    noteLine(entry, day);
                }
            });
        }
        files.readCurrent(json -> {
            if (json.number("lastNumber").isPresent()) {
                Instant time = JobRecordJson.requiredTime(json, "time");
                prepare(new Snapshot(
                        new Header(
                                json.requiredNumber("lastNumber"),
                                json.constant("server", ServerState.RUNNING),
                                time,
                                Objects.requireNonNullElse(JobRecordJson.time(json, "trustedTime"), time)),
                        List.of(),
                        Instant.EPOCH));
            } else {
                Optional.of(JournalEntry.read(json)).filter(reader).ifPresent(this::add);
            }
        });
        return latest.header;
    }

    private void noteLine(JournalEntry entry, LocalDate day) {
        firstDay = day.isBefore(firstDay) ? day : firstDay;
        lastDays.compute(entry.job().number(), (_, _) -> entry.job().isOver() ? null : day);
    }

    synchronized void add(JournalEntry entry) {
        if (unsaved.size() < MAX_UNSAVED || entry.job().labels().starter().isRun()) {
            unsaved.remove(entry.job().number());
            unsaved.put(entry.job().number(), entry);
        }
    }

    /** One write takes them all. */
    synchronized void addAll(List<JournalEntry> entries) {
        entries.forEach(this::add);
    }

    /** Sets what the next write puts into {@code current}. */
    synchronized void prepare(Snapshot snapshot) {
        latest = snapshot;
        isCurrentDue = true;
    }

    synchronized boolean hasUnsaved() {
        return !unsaved.isEmpty();
    }

    /** Whether it has had lines that are this old. A record can look older, if the clock was behind when its job ended. */
    boolean reachesBackTo(Instant time) {
        return !firstDay.isAfter(day(time));
    }

    boolean isFailing() {
        return isFailing;
    }

    /** The same as {@link #write}, but false after two seconds if the disk hangs. */
    boolean flush() {
        return files.withTimeout(this::write);
    }

    /** Returns whether all entries so far are stored. Blocks as long as the disk does. */
    boolean write() {
        synchronized (writeLock) {
            Snapshot snapshot;
            List<JournalEntry> entries;
            boolean withCurrent;
            synchronized (this) {
                snapshot = latest;
                entries = List.copyOf(unsaved.values());
                withCurrent = isCurrentDue || isFailing;
                isCurrentDue = false;
            }
            isStored = false;
            isFailing = !files.attempt(() -> write(snapshot, entries, withCurrent));
            return isStored;
        }
    }

    private void write(Snapshot snapshot, List<JournalEntry> entries, boolean withCurrent) throws IOException {
        try {
            append(entries, day(snapshot.header.trustedTime));
        } catch (IOException e) {
            byte[] lines = current(snapshot, entries);
            if (lines.length < JournalFiles.RESERVED_BYTES) {
                files.overwriteCurrent(lines);
                isStored = true;
            }
            throw e;
        }
        isStored = true;
        if (withCurrent) {
            files.overwriteCurrent(current(snapshot, List.of()));
            LocalDate kept =
                    lastDays.values().stream().reduce(day(snapshot.oldest), BinaryOperator.minBy(LocalDate::compareTo));
            for (LocalDate day : files.days()) {
                if (day.isBefore(kept)) {
                    files.delete(day);
                }
            }
        }
    }

    private void append(List<JournalEntry> entries, LocalDate today) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        entries.forEach(entry -> lines.writeBytes(entry.toLine()));
        // If a job's end expired before its earlier line, it would be queued again.
        LocalDate day = entries.stream()
                .map(entry -> lastDays.getOrDefault(entry.job().number(), today))
                .reduce(today, BinaryOperator.maxBy(LocalDate::compareTo));
        files.append(day, lines.toByteArray());
        entries.forEach(entry -> noteLine(entry, day));
        synchronized (this) {
            entries.forEach(entry -> unsaved.remove(entry.job().number(), entry));
        }
    }

    private static byte[] current(Snapshot snapshot, List<JournalEntry> notAppended) {
        Header header = snapshot.header;
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        lines.writeBytes(JsonLines.line(json -> json.number("lastNumber", header.lastNumber)
                .text("server", EnumWords.of(header.server))
                .number("time", JobRecordJson.millis(header.time))
                .number("trustedTime", JobRecordJson.millis(header.trustedTime))));
        Map<Long, JournalEntry> newest = new LinkedHashMap<>();
        Stream.concat(notAppended.stream(), snapshot.running.stream())
                .forEach(entry ->
                        newest.merge(entry.job().number(), entry, (one, other) -> other.isBehind(one) ? one : other));
        newest.values().forEach(entry -> lines.writeBytes(entry.toLine()));
        return lines.toByteArray();
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
