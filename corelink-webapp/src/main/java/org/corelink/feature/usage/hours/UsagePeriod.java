package org.corelink.feature.usage.hours;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.corelink.cluster.history.metric.HistoryPeriod;

/**
 * The period of a report about usage. Its days are those of UTC, as nodes count GPU-hours.
 *
 * @param name such as {@code week}, {@code last-month} or {@code 2026-11}; empty for two times
 * @param from its start
 * @param to its end, not included; at most now
 */
public record UsagePeriod(String name, Instant from, Instant to) {
    /** The last 24 hours. */
    public static final String DAY = "day";

    /** The last seven days. */
    static final String WEEK = "week";

    /** The periods that pages offer first. */
    public static final List<String> USUAL = List.of(DAY, WEEK, "month", "last-month", "year");

    private static final double SECONDS_PER_HOUR = 3_600;
    private static final int MAX_YEARS = 100;
    private static final Duration MAX_LENGTH = Duration.ofDays(MAX_YEARS * 366L);

    /**
     * The period that an address asks for. An unknown name stands for the last seven days.
     *
     * @param from a time, or a duration before the end, as {@link HistoryPeriod#parse} reads it
     * @throws IllegalArgumentException if {@code from} or {@code to} is invalid; the message says what is possible
     */
    public static UsagePeriod parse(Optional<String> name, Optional<String> from, Optional<String> to, Instant now) {
        if (from.isPresent() || to.isPresent()) {
            HistoryPeriod given = HistoryPeriod.parse(from, to, HistoryPeriod.MOST_POINTS, now);
            if (given.end() - given.start() > MAX_LENGTH.toSeconds()) {
                throw new IllegalArgumentException(
                        "from and to can be at most " + MAX_YEARS + " years apart. Choose a shorter period");
            }
            return new UsagePeriod("", Instant.ofEpochSecond(given.start()), Instant.ofEpochSecond(given.end()));
        }
        return named(name.orElse(WEEK), now);
    }

    private static UsagePeriod named(String name, Instant now) {
        YearMonth month = YearMonth.from(date(now));
        return switch (name) {
            case DAY -> new UsagePeriod(name, now.minus(Duration.ofDays(1)), now);
            case "month" -> days(name, month.atDay(1), month.plusMonths(1).atDay(1), now);
            case "last-month" -> days(name, month.minusMonths(1).atDay(1), month.atDay(1), now);
            case "year" -> year(name, Year.of(month.getYear()), now);
            default -> {
                if (name.matches("[0-9]{4}-(0[1-9]|1[0-2])")) {
                    YearMonth asked = YearMonth.parse(name);
                    yield days(name, asked.atDay(1), asked.plusMonths(1).atDay(1), now);
                }
                yield name.matches("[0-9]{4}")
                        ? year(name, Year.parse(name), now)
                        : new UsagePeriod(WEEK, now.minus(Duration.ofDays(7)), now);
            }
        };
    }

    private static UsagePeriod year(String name, Year year, Instant now) {
        return days(name, year.atDay(1), year.plusYears(1).atDay(1), now);
    }

    private static UsagePeriod days(String name, LocalDate first, LocalDate end, Instant now) {
        Instant to = start(end);
        return new UsagePeriod(name, start(first), to.isAfter(now) ? now : to);
    }

    public static Instant start(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    private static LocalDate date(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    /** Whether the nodes publish its hours as a sum that moves with the time. */
    public boolean isRecent() {
        return name.equals(DAY) || name.equals(WEEK);
    }

    /** {@code "the last 7 days"}, {@code "November"}, {@code "2026"}. */
    public String inWords() {
        return switch (name) {
            case DAY -> "the last 24 hours";
            case WEEK -> "the last 7 days";
            case "" -> "this period";
            case "month", "last-month" -> first().getMonth().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
            case "year" -> Integer.toString(first().getYear());
            default -> name;
        };
    }

    public LocalDate first() {
        return date(from);
    }

    public LocalDate last() {
        return date(to.minusNanos(1));
    }

    /** For how many hours of a day in this period there are readings. A period of the last hours or days counts as one day. */
    public double hoursOn(LocalDate day, Instant readingsSince) {
        Instant begin = isRecent() ? from : start(day);
        Instant midnight = start(day.plusDays(1));
        Duration measured = Duration.between(
                readingsSince.isAfter(begin) ? readingsSince : begin,
                isRecent() || midnight.isAfter(to) ? to : midnight);
        return Math.max(0, measured.toSeconds()) / SECONDS_PER_HOUR;
    }

    /** A whole month, also if it isn't over yet. */
    public static UsagePeriod of(YearMonth month) {
        return new UsagePeriod(
                "", start(month.atDay(1)), start(month.plusMonths(1).atDay(1)));
    }

    /** Its parts in each month, from the beginning of the first day. */
    public List<UsagePeriod> months() {
        List<UsagePeriod> months = new ArrayList<>();
        Instant begin = start(first());
        while (begin.isBefore(to)) {
            Instant next = start(YearMonth.from(date(begin)).plusMonths(1).atDay(1));
            months.add(new UsagePeriod("", begin, next.isAfter(to) ? to : next));
            begin = next;
        }
        return months;
    }
}
