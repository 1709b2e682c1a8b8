package org.corelink.feature.usage.hours;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileVersion;
import org.corelink.shared.files.LimitException;
import org.jspecify.annotations.Nullable;

/**
 * An index of the days in one version of a month's file. A month can be larger than the heap, so it is read one day at a time. The lines
 * need not be sorted. Thread-safe.
 */
@Impure
final class MonthFile {
    static final int MAX_MIB = 256;
    static final int MAX_DAY_LINES = 50_000;
    static final int MAX_DAY_MIB = 16;
    static final int MAX_DAYS = 62;

    private static final System.Logger LOG = System.getLogger(MonthFile.class.getName());

    private final Path path;
    private final FileVersion version;
    private final Map<LocalDate, Span> days = new HashMap<>();
    private final AtomicBoolean isDamageLogged = new AtomicBoolean();

    /** The part of the file that has all lines of a day. */
    private static final class Span {
        private final int date;
        private final long from;
        private long to;
        private int lines;
        private int bytes;

        Span(int date, long from) {
            this.date = date;
            this.from = from;
        }
    }

    private MonthFile(Path path, FileVersion version) {
        this.path = path;
        this.version = version;
    }

    static MonthFile missing(Path path) {
        return new MonthFile(path, FileVersion.MISSING);
    }

    /**
     * Finds the days of an open file.
     *
     * @throws LimitException if the file exceeds a limit
     */
    static MonthFile index(Path path, FileVersion version, FileChannel file) throws IOException {
        MonthFile month = new MonthFile(path, version);
        month.check(version.bytes() <= (long) MAX_MIB << 20, MAX_MIB, "MiB per month");
        month.scan(new LineScanner(file, 0, version.bytes()));
        return month;
    }

    private void scan(LineScanner line) throws IOException {
        Span day = null;
        while (line.next()) {
            int date = line.date();
            day = day != null && day.date == date ? day : spanOf(date, line.position());
            if (day != null) {
                int length = line.end() - line.start();
                day.to = line.position() + length;
                day.lines++;
                day.bytes += length + 1;
                check(length <= LineScanner.MAX_LINE_BYTES, LineScanner.MAX_LINE_BYTES, "bytes per line");
                checkDay(day.lines, day.bytes);
            } else if (line.position() > 0) {
                logDamage();
            }
        }
    }

    private @Nullable Span spanOf(int date, long position) {
        if (date == LineScanner.NO_DATE) {
            return null;
        }
        try {
            LocalDate day = LocalDate.of(date / 10_000, date / 100 % 100, date % 100);
            Span span = days.computeIfAbsent(day, _ -> new Span(date, position));
            check(days.size() <= MAX_DAYS, MAX_DAYS, "different dates");
            return span;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** @throws LimitException if a day with that many lines and bytes couldn't be read */
    void checkDay(int lines, long bytes) {
        check(lines <= MAX_DAY_LINES, MAX_DAY_LINES, "lines per day");
        check(bytes <= MAX_DAY_MIB << 20, MAX_DAY_MIB, "MiB per day");
    }

    /** @throws LimitException unless the file is within the limit */
    void check(boolean isWithin, int limit, String unit) {
        if (!isWithin) {
            throw LimitException.tooLarge(
                    "The GPU-hours in history/people/%s exceed the limit of %,d %s. Choose a period without that month,"
                            + " or repair or move that file in the data directory",
                    path.getFileName(), limit, unit);
        }
    }

    FileVersion version() {
        return version;
    }

    /** The days that have lines, in no order. */
    Set<LocalDate> days() {
        return Set.copyOf(days.keySet());
    }

    /** The lines of a day in the order of the file, without damaged ones. */
    List<UserHours> read(LocalDate day, FileChannel file, HoursParser parser) throws IOException {
        Span span = days.get(day);
        if (span == null) {
            return List.of();
        }
        List<UserHours> lines = new ArrayList<>(span.lines);
        LineScanner line = new LineScanner(file, span.from, span.to);
        boolean isMixed = span.to - span.from >= span.bytes;
        while (line.next()) {
            if (!isMixed || line.date() == span.date) {
                UserHours parsed = parser.parse(day, line.bytes(), line.start(), line.end());
                if (parsed == null) {
                    logDamage();
                } else {
                    lines.add(parsed);
                }
            }
        }
        return lines;
    }

    private void logDamage() {
        if (!isDamageLogged.getAndSet(true)) {
            LOG.log(System.Logger.Level.WARNING, "Skipping corrupt lines in {0}", path);
        }
    }
}
