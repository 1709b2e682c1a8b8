package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.text.PeriodEnd;
import org.corelink.shared.text.TypedDuration;
import org.corelink.shared.text.TypedEnd;
import org.corelink.shared.text.TypedEnd.Limit;
import org.corelink.shared.text.TypedText;
import org.corelink.shared.text.TypedTime;
import org.jspecify.annotations.Nullable;

/**
 * The time of a reservation as people write it: an end as {@link TypedEnd} reads it, or a start and an end such as {@code 20:00-8:00} and
 * {@code tonight to Friday 9:00}.
 *
 * @param start null for now
 */
record TypedPeriod(@Nullable Instant start, PeriodEnd end) {
    private static final Pattern BETWEEN =
            Pattern.compile(" ?[-–—] ?| (?:to|until|till|bis|à|for|für|pour) ", Pattern.CASE_INSENSITIVE);

    /** Its last part is the offset of a zone. */
    private static final Pattern ISO = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T.*", Pattern.CASE_INSENSITIVE);

    /** The end of {@code tomorrow 9-17}. A lower number could be in the morning or in the afternoon. */
    private static final Pattern LATE_HOUR = Pattern.compile("^(?:1[3-9]|2[0-4])$");

    /** {@code 2-4pm}: the start's hour, the end's hour, and am or pm. A start with minutes is on the 24-hour clock. */
    private static final Pattern SHARED_HALF = Pattern.compile(
            "(?<![^ ])([1-9]|1[0-2])(?: ?[-–—] ?| to )([1-9]|1[0-2])(?::[0-9]{2})? ?([ap]m)$",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern DELAY = Pattern.compile("(?:in|dans) (.+)", Pattern.CASE_INSENSITIVE);

    private static final Pattern FROM = Pattern.compile("^(?:from|von|ab|de) ", Pattern.CASE_INSENSITIVE);

    /** Reservations begin this long from now at most. */
    private static final Duration FARTHEST = Duration.ofMinutes(ReservationRequest.MOST_MINUTES);

    /**
     * Reads a text.
     *
     * @throws IllegalArgumentException as {@link TypedEnd#read}
     */
    static TypedPeriod read(String text, Instant now, ZoneRules zone) {
        return read(TypedEnd.EITHER, text, now, zone);
    }

    /** The same for the value of an option. */
    static TypedPeriod read(TypedEnd option, String text, Instant now, ZoneRules zone) {
        String typed = withBothHalves(FROM.matcher(TypedText.syntax(text)).replaceFirst(""), now, zone);
        Matcher between = BETWEEN.matcher(typed);
        // A hyphen also stands between Slurm's days and hours.
        boolean isEndOnly = option == TypedEnd.FOR
                || ISO.matcher(typed).matches()
                || TypedDuration.parse(typed).isPresent();
        while (!isEndOnly && between.find()) {
            Optional<Instant> start = start(typed.substring(0, between.start()), now, zone);
            if (start.isEmpty()) {
                continue;
            }
            String rest = typed.substring(between.end());
            boolean saysFor = between.group().matches("(?i) (?:for|für|pour) ");
            String until = saysFor ? rest : LATE_HOUR.matcher(rest).replaceFirst("$0:00");
            Optional<Instant> byLength = TypedDuration.parse(rest).map(start.get()::plus);
            boolean isLength = saysFor && byLength.isPresent();
            Optional<Instant> end =
                    isLength ? byLength : time(until, start.get(), now, zone).or(() -> byLength);
            if (end.isPresent()) {
                return checked(text, start.get(), end.get(), now);
            }
            if (TypedTime.hasDate(rest, now, zone)) {
                throw endsTooEarly(rest, start.get(), now, zone);
            }
        }
        return new TypedPeriod(null, option.read(text, now, zone, Limit.RESERVATION));
    }

    /** Reads {@code --from} with {@code --for} or {@code --until}. Of several possible times, the first one counts. */
    static TypedPeriod read(String from, TypedEnd option, String end, Instant now, ZoneRules zone) {
        Instant start = start(TypedText.syntax(from), now, zone)
                .orElseThrow(() -> new IllegalArgumentException(
                        "\"" + from + "\" isn't a time in the future. Use a time such as 20:00 or 'tomorrow 9:00'"));
        boolean hasDate = TypedDuration.parse(end).isEmpty() && TypedTime.hasDate(end, now, zone);
        Optional<Instant> until = option == TypedEnd.UNTIL || hasDate ? time(end, start, now, zone) : Optional.empty();
        if (until.isEmpty() && hasDate) {
            throw endsTooEarly(end, start, now, zone);
        }
        return checked(
                from,
                start,
                until.orElseGet(
                        () -> option.read(end, start, zone, Limit.RESERVATION).from(start)),
                now);
    }

    /** Turns {@code 2-4pm} into {@code 2pm-4pm}, and {@code 9-5pm} into {@code 9am-5pm}. */
    private static String withBothHalves(String text, Instant now, ZoneRules zone) {
        Matcher range = SHARED_HALF.matcher(text);
        if (!range.find()) {
            return text;
        }
        boolean endsAfterNoon = range.group(3).equalsIgnoreCase("pm");
        boolean changesHalf = Integer.parseInt(range.group(1)) % 12 > Integer.parseInt(range.group(2)) % 12;
        String start = text.substring(0, range.end(1)) + (endsAfterNoon == changesHalf ? "am" : "pm");
        // The number can be a day, as in "Jan 5 to 6pm".
        return time(start, now, now, zone).isPresent() ? start + text.substring(range.end(1)) : text;
    }

    /** A time, or a delay such as {@code in 2 h}. */
    private static Optional<Instant> start(String text, Instant now, ZoneRules zone) {
        Matcher delay = DELAY.matcher(text);
        Optional<Duration> length = delay.matches() ? TypedDuration.parse(delay.group(1)) : Optional.empty();
        return time(text, now, now, zone)
                .or(() -> length.map(each -> now.plus(each).truncatedTo(ChronoUnit.MINUTES))
                        .filter(now::isBefore));
    }

    /** The first time after {@code after}. A number such as a year is no time. */
    private static Optional<Instant> time(String text, Instant after, Instant now, ZoneRules zone) {
        return text.isEmpty() || text.matches("[0-9]{3,}")
                ? Optional.empty()
                : TypedTime.readAfter(text, after, now, zone).stream()
                        .filter(after::isBefore)
                        .findFirst();
    }

    private static IllegalArgumentException endsTooEarly(String end, Instant start, Instant now, ZoneRules zone) {
        return new IllegalArgumentException("\"" + end + "\" isn't after the start, " + TypedTime.text(start, now, zone)
                + ". Use a later end, or just a time such as 8:00");
    }

    private static TypedPeriod checked(String text, Instant start, Instant end, Instant now) {
        if (start.isAfter(now.plus(FARTHEST))) {
            throw new IllegalArgumentException("\"" + text + "\" starts more than 7 days from now");
        }
        return new TypedPeriod(start, new PeriodEnd.At(end));
    }
}
