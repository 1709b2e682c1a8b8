package org.corelink.cluster.history.metric;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A period of stored readings, in steps of the same length.
 *
 * @param start of the first step, UTC seconds
 * @param end UTC seconds, not included
 * @param step length of a step, in seconds
 * @param isHourly whether it consists of hours. Reading minutes takes longer
 */
public record HistoryPeriod(long start, long end, long step, boolean isHourly) {
    /** Most steps. */
    public static final int MOST_POINTS = 2_000;

    /** Least limit of steps. */
    public static final int LEAST_POINTS = 10;

    private static final long MOST_BY_MINUTES = Duration.ofDays(7).toSeconds();
    private static final Pattern BEFORE_END = Pattern.compile("-([0-9]{1,4})([dh])");
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 3_600;

    /** Up to 7 days consist of minutes, more of hours. */
    public HistoryPeriod(long start, long end, long step) {
        this(start, end, step, end - start > MOST_BY_MINUTES + step);
    }

    /** A period in steps of an hour. */
    public static HistoryPeriod byHours(Instant from, Instant to) {
        long start = Math.floorDiv(from.getEpochSecond(), SECONDS_PER_HOUR) * SECONDS_PER_HOUR;
        return new HistoryPeriod(start, to.getEpochSecond(), SECONDS_PER_HOUR, true);
    }

    /**
     * A period as an address names it.
     *
     * @param from a time such as {@code 2026-12-18T00:00Z}, or days or hours before the end, such as {@code -7d}; empty for a day
     * @param to a time; empty for {@code now}
     * @throws IllegalArgumentException if a text is none of these; the message says what is possible
     */
    public static HistoryPeriod parse(Optional<String> from, Optional<String> to, int points, Instant now) {
        Instant end = to.map(text -> time("to", text)).orElse(now);
        String begin = from.orElse("-1d");
        Matcher before = BEFORE_END.matcher(begin);
        Instant start = before.matches()
                ? end.minus(
                        Long.parseLong(before.group(1)),
                        before.group(2).equals("d") ? ChronoUnit.DAYS : ChronoUnit.HOURS)
                : time("from", begin);
        return of(start, end, points);
    }

    private static Instant time(String name, String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            String before = name.equals("from") ? ", or relative to the end of the period, such as -7d or -12h" : "";
            throw new IllegalArgumentException(name + " must be a time such as 2026-12-18T00:00Z" + before, e);
        }
    }

    /**
     * A period with at most so many steps.
     *
     * @throws IllegalArgumentException if it ends before it begins
     */
    public static HistoryPeriod of(Instant from, Instant to, int points) {
        long length = to.getEpochSecond() - from.getEpochSecond();
        if (length <= 0) {
            throw new IllegalArgumentException("\"from\" must be before \"to\"");
        }
        long unit = length <= MOST_BY_MINUTES ? SECONDS_PER_MINUTE : SECONDS_PER_HOUR;
        // The first and the last step may be cut.
        long step = unit * Math.ceilDiv(length, unit * (points - 2));
        return new HistoryPeriod(Math.floorDiv(from.getEpochSecond(), step) * step, to.getEpochSecond(), step);
    }

    boolean contains(long time) {
        return time >= start && time < end;
    }

    /** Whether any of it is in that month. */
    boolean touches(YearMonth month) {
        return ReadingFiles.start(month.atDay(1)) < end
                && ReadingFiles.start(month.plusMonths(1).atDay(1)) > start;
    }

    int count() {
        return (int) Math.ceilDiv(end - start, step);
    }

    public Instant last() {
        return Instant.ofEpochSecond(start + (count() - 1) * step);
    }
}
