package org.corelink.shared.text;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a typed time. Each part is said once.
 *
 * @param days possible ones, in order
 * @param usual minute of the day if the text has none
 * @param part usual minute of the part of the day that the text names, such as {@link #NIGHT}
 * @param minute of the day
 */
record TimeParts(
        @Nullable List<LocalDate> days,
        @Nullable DayOfWeek weekday,
        int usual,
        @Nullable Integer part,
        @Nullable Integer minute,
        @Nullable ZoneOffset offset) {
    // Minutes of a day.
    static final int END_OF_NIGHT = 8 * 60;
    static final int MORNING = 9 * 60;
    static final int NOON = 12 * 60;
    static final int EVENING = 18 * 60;
    static final int NIGHT = 22 * 60;
    static final int MIDNIGHT = 24 * 60;

    /** At night, an hour before this one is on the next day. */
    private static final int EARLY = 5 * 60;

    static final TimeParts NONE = new TimeParts(null, null, EVENING, null, null, null);

    Optional<TimeParts> on(List<LocalDate> next) {
        return Optional.of(new TimeParts(next, weekday, usual, part, minute, offset))
                .filter(_ -> days == null);
    }

    /** The same with another usual time. */
    TimeParts usually(int next) {
        return new TimeParts(days, weekday, next, part, minute, offset);
    }

    Optional<TimeParts> on(DayOfWeek next) {
        return Optional.of(new TimeParts(days, next, usual, part, minute, offset))
                .filter(_ -> weekday == null);
    }

    Optional<TimeParts> at(int next) {
        return Optional.of(new TimeParts(days, weekday, usual, part, next, offset))
                .filter(_ -> minute == null && next <= MIDNIGHT);
    }

    /** In a part of the day, which the text has named before: {@code Friday evening}, {@code 8 Uhr abends}. */
    Optional<TimeParts> during(int next) {
        return Optional.of(new TimeParts(days, weekday, usual, next, minute, offset))
                .filter(_ -> part == null && (days != null || weekday != null || minute != null));
    }

    /** The minute of the day that the text names; null for none. In the evening, 8 is 20:00, and 2 is on the next day. */
    private @Nullable Integer named() {
        if (minute != null && part != null && minute < NOON && part > NOON) {
            return minute + (part == NIGHT && minute < EARLY ? MIDNIGHT : NOON);
        }
        return minute == null ? part : minute;
    }

    Optional<TimeParts> in(ZoneOffset next) {
        return Optional.of(new TimeParts(days, weekday, usual, part, minute, next))
                .filter(_ -> minute != null && offset == null);
    }

    /** The next such time; if all are over, the last one. Empty if the text names no time, or a day that is another weekday. */
    Optional<Instant> next(Instant now, ZoneRules zone) {
        List<Instant> times = times(now, zone, usual);
        return times.stream()
                .filter(now::isBefore)
                .findFirst()
                .or(() -> times.stream().reduce((_, last) -> last));
    }

    /**
     * The last such time; if none is over, the first one.
     *
     * @param usualMinute of a day without a time; the day may last until later than {@code now}
     */
    Optional<Instant> last(Instant now, ZoneRules zone, int usualMinute) {
        Instant latest = named() == null ? now.plus(Duration.ofMinutes(usualMinute)) : now;
        List<Instant> times = times(now, zone, usualMinute);
        return times.stream()
                .filter(time -> !time.isAfter(latest))
                .reduce((_, last) -> last)
                .or(() -> times.stream().findFirst());
    }

    private List<Instant> times(Instant now, ZoneRules zone, int usualMinute) {
        if (days == null && weekday == null && minute == null) {
            return List.of();
        }
        ZoneRules rules = offset == null ? zone : offset.getRules();
        Integer named = named();
        return days(LocalDate.ofInstant(now, rules.getOffset(now))).stream()
                .map(day -> day.atStartOfDay().plusMinutes(named == null ? usualMinute : named))
                .map(time -> instant(time, rules))
                .toList();
    }

    private List<LocalDate> days(LocalDate today) {
        if (days != null) {
            return days.stream()
                    .filter(day -> weekday == null || day.getDayOfWeek() == weekday)
                    .toList();
        }
        LocalDate day = weekday == null ? today : today.with(TemporalAdjusters.nextOrSame(weekday));
        int step = weekday == null ? 1 : 7;
        return List.of(day.minusDays(step), day, day.plusDays(step));
    }

    /** A time that the clocks skip is as much later; of a time that they repeat, it is the first. */
    private static Instant instant(LocalDateTime time, ZoneRules zone) {
        return time.toInstant(zone.getOffset(time));
    }
}
