package org.corelink.job.page;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The time axis that a job's charts share. */
public record TimeAxis(Instant start, Instant end) {
    private static final int MAX_TICKS = 5;
    private static final List<Integer> STEP_MINUTES = List.of(1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH);

    /** A centered text has no room in this part of the width. */
    private static final double EDGE = 0.07;

    /** A marked time. Its share of the width is from 0 to 1. */
    public record Mark(double share, String text) {
        /** {@code "64.2%"}. */
        public String place() {
            return String.format(Locale.ROOT, "%.1f%%", 100 * share);
        }

        /** {@code start}, {@code middle} or {@code end}: how its text is anchored, so that it has room. */
        public String side() {
            return share < EDGE ? "start" : share > 1 - EDGE ? "end" : "middle";
        }
    }

    Mark mark(Instant time, String text) {
        double length = Math.max(1, Duration.between(start, end).toSeconds());
        return new Mark(Math.clamp(Duration.between(start, time).toSeconds() / length, 0, 1), text);
    }

    /** Round times on the reader's clock. Midnight has its date. */
    List<Mark> ticks(ZoneId zone) {
        long minutes = Duration.between(start, end).toMinutes();
        long day = Duration.ofDays(1).toMinutes();
        long step = STEP_MINUTES.stream()
                .mapToLong(Integer::longValue)
                .filter(each -> minutes / each < MAX_TICKS)
                .findFirst()
                .orElse((minutes / (MAX_TICKS * day) + 1) * day);
        return Stream.iterate(
                        start.atZone(zone).toLocalDate().atStartOfDay(),
                        time -> !time.atZone(zone).toInstant().isAfter(end),
                        time -> time.plusMinutes(step))
                .map(time -> time.atZone(zone))
                .distinct()
                .filter(time -> !time.toInstant().isBefore(start))
                .map(time -> mark(
                        time.toInstant(), (time.toLocalTime().equals(LocalTime.MIDNIGHT) ? DAY : TIME).format(time)))
                .toList();
    }
}
