package org.corelink.cluster.history.metric;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FileCalls;
import org.corelink.shared.files.UnansweredException;

/**
 * The places of all rows. The current hour is in a file with a member per minute. Completed hours are in a file per day, and
 * the means of completed days in a file per month; both have a member per node. All days are UTC.
 *
 * @param folder has only these files
 * @param calls for the folder
 * @param lock a reader holds it, so that no rows move to another file meanwhile
 */
@Impure
record ReadingFiles(Path folder, ReadWriteLock lock, FileCalls calls) {
    static final String END = ".csv.gz";

    ReadingFiles(Path folder) {
        this(folder, new ReentrantReadWriteLock(), new FileCalls(folder));
    }

    /** Holds the lock of readers, unless the disk does not answer: a writer can then hold its lock for hours. */
    void lockToRead() {
        try {
            calls.requireAnswer();
        } catch (UnansweredException e) {
            throw new UncheckedIOException(e);
        }
        lock.readLock().lock();
    }

    /** The file of the current hour. */
    RowFile now() {
        return new RowFile(folder.resolve("now" + END));
    }

    /** A name for the file of an hour that has ended. */
    Path closed(Instant time) {
        return folder.resolve("closed-" + time.toEpochMilli() + END);
    }

    /** The hours that have ended and are not in the files of their days yet. */
    List<RowFile> closed() throws IOException {
        return files(folder, "closed-\\d+").stream().map(RowFile::new).toList();
    }

    private Path minutes() {
        return folder.resolve("minutes");
    }

    private Path hours() {
        return folder.resolve("hours");
    }

    RowFile minutes(LocalDate day) {
        return new RowFile(minutes().resolve(day + END));
    }

    RowFile hours(YearMonth month) {
        return new RowFile(hours().resolve(month + END));
    }

    /** The days with a file, the oldest first. */
    List<LocalDate> days() throws IOException {
        return files(minutes(), "\\d{4}-\\d{2}-\\d{2}").stream()
                .map(file -> LocalDate.parse(name(file)))
                .toList();
    }

    /** The months with a file, the oldest first. */
    List<YearMonth> months() throws IOException {
        return files(hours(), "\\d{4}-\\d{2}").stream()
                .map(file -> YearMonth.parse(name(file)))
                .toList();
    }

    /** All files that may have rows per minute of that time. */
    List<RowFile> minutesIn(long from, long to) throws IOException {
        List<RowFile> all = new ArrayList<>(closed());
        all.add(now());
        days().stream()
                .filter(day -> start(day.plusDays(1)) > from && start(day) < to)
                .map(this::minutes)
                .forEach(all::add);
        return all;
    }

    private static String name(Path file) {
        return file.getFileName().toString().replace(END, "");
    }

    private static List<Path> files(Path folder, String names) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> name(file).matches(names)).sorted().toList();
        }
    }

    void createFolders() throws IOException {
        for (Path each : List.of(folder, minutes(), hours())) {
            PrivateFile.createFolder(each);
        }
    }

    static LocalDate day(long seconds) {
        return LocalDate.ofInstant(Instant.ofEpochSecond(seconds), ZoneOffset.UTC);
    }

    static long start(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
    }
}
