package org.corelink.shared.text;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the text of a time consists of, in small letters without accents. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
enum TimePiece {
    YEAR_FIRST(
            "([0-9]{4})([-/.])([0-9]{1,2})\\2([0-9]{1,2})",
            (found, parts, today) -> parts.on(days(today, found.group(4), number(found.group(3)), found.group(1)))),
    /** {@code 24.12.}, {@code 24.12.2026}, {@code 24/12}. */
    DAY_FIRST(
            "([0-9]{1,2})([./]|-(?=[0-9]+-))([0-9]{1,2})(?:\\2([0-9]{4}|[0-9]{2}))?\\.?",
            (found, parts, today) -> parts.on(days(today, found.group(1), number(found.group(3)), found.group(4)))),
    /** {@code 12/24}, {@code 12/24/2026}. */
    MONTH_FIRST(
            "([0-9]{1,2})/([0-9]{1,2})(?:/([0-9]{4}|[0-9]{2}))?",
            (found, parts, today) -> parts.on(days(today, found.group(2), number(found.group(1)), found.group(3)))),
    /** {@code 24 Dec}, {@code 24. Dezember 2026}, {@code 24th of December}. */
    DAY_AND_MONTH(
            "([0-9]{1,2})(?:\\.|st|nd|rd|th|er)?[ -]?(?:of )?([a-z]{3,})\\.?(?:[ -](20[0-9]{2}))?",
            (found, parts, today) -> parts.on(days(today, found.group(1), month(found.group(2)), found.group(3)))),
    /** {@code Dec 24}, {@code December 24th}. */
    MONTH_AND_DAY(
            "([a-z]{3,})\\.? ([0-9]{1,2})(?:st|nd|rd|th)?(?: (20[0-9]{2}))?",
            (found, parts, today) -> parts.on(days(today, found.group(2), month(found.group(1)), found.group(3)))),
    /** {@code 24.}, {@code 24th}. */
    DAY_OF_MONTH(
            "([0-9]{1,2})(?:\\.|st|nd|rd|th)",
            (found, parts, today) -> parts.on(daysOfMonth(today, number(found.group(1))))),
    WEEKDAY("([a-z]{2,})\\.?", (found, parts, _) -> weekday(found.group(1)).flatMap(parts::on)),
    NEXT_WEEKDAY(
            "(?:next|coming|nachste[nr]?|kommende[nr]?) ([a-z]{2,})\\.?",
            (found, parts, today) -> weekday(found.group(1))
                    .flatMap(day -> parts.on(weekAfter(today)).flatMap(next -> next.on(day)))),
    LAST_WEEKDAY(
            "(?:last|letzte[nr]?) ([a-z]{2,})\\.?",
            (found, parts, today) -> weekday(found.group(1))
                    .flatMap(day -> parts.on(weekAfter(today.minusDays(8))).flatMap(next -> next.on(day)))),
    YESTERDAY("yesterday|gestern|hier", (_, parts, today) -> parts.on(List.of(today.minusDays(1)))),
    TODAY("today|heute|aujourd'hui", (_, parts, today) -> parts.on(List.of(today))),
    TONIGHT(
            "tonight|this evening|heute (?:abend|nacht)|ce soir",
            (_, parts, today) -> parts.on(List.of(today)).flatMap(next -> next.during(TimeParts.NIGHT))),
    TOMORROW(
            "tomorrow|tomorow|tommorow|tommorrow|tmrw|morgen|demain",
            (_, parts, today) -> parts.on(List.of(today.plusDays(1))).map(next -> next.usually(TimeParts.MORNING))),
    AFTER_TOMORROW(
            "day after tomorrow|ubermorgen|apres[- ]demain",
            (_, parts, today) -> parts.on(List.of(today.plusDays(2))).map(next -> next.usually(TimeParts.MORNING))),
    OVERNIGHT("over ?night|uber nacht", (_, parts, _) -> parts.at(TimeParts.END_OF_NIGHT)),
    IN_THE_MORNING("morning|morgens?|fruh|vormittags?|matin", (_, parts, _) -> parts.during(TimeParts.MORNING)),
    IN_THE_AFTERNOON("afternoon|nachmittags?|apres-midi", (_, parts, _) -> parts.during(TimeParts.EVENING)),
    IN_THE_EVENING("evening|night|abends?|nachts?|soir", (_, parts, _) -> parts.during(TimeParts.NIGHT)),
    AT_NOON("noon|midday|mittags?|midi", (_, parts, _) -> parts.at(TimeParts.NOON)),
    AT_THE_END("eod|end of day|feierabend", (_, parts, _) -> parts.at(TimeParts.EVENING)),
    AT_MIDNIGHT("midnight|mitternacht|minuit", (_, parts, _) -> parts.at(TimeParts.MIDNIGHT)),
    /** {@code 18:00}, {@code 18.30}, {@code 18h30}, {@code 18:00:00}, {@code 18:30 Uhr}. */
    CLOCK(
            "([0-9]{1,2})(?:[:.]| ?(?:h|uhr|heures) ?)([0-5][0-9])(?::[0-5][0-9](?:\\.[0-9]+)?)?(?: ?(?:h|hrs|uhr))?",
            (found, parts, _) -> parts.at(minute(found.group(1), found.group(2)))),
    /** {@code 1800}, {@code 0900}. */
    FOUR_DIGITS(
            "([0-2][0-9])([0-5][0-9])(?: ?(?:h|hrs|uhr))?",
            (found, parts, _) -> parts.at(minute(found.group(1), found.group(2)))),
    HOUR("([0-9]{1,2}) ?(?:uhr|o'clock|heures)", (found, parts, _) -> parts.at(minute(found.group(1), null))),
    /** {@code until 18}, {@code Friday 18h}, {@code 9 tomorrow}. Without another word, it may be a duration. */
    BARE_HOUR(
            "(?:(?<=[^0-9] )|(?=[0-9]+(?: ?h)? [a-z]{2}))([0-9]{1,2})(?: ?h)?",
            (found, parts, _) -> parts.at(minute(found.group(1), null))),
    /** {@code 24.12 18h}. */
    HOUR_OF_DAY(
            "([0-9]{1,2}) ?h",
            (found, parts, _) -> parts.days() == null ? Optional.empty() : parts.at(minute(found.group(1), null))),
    MORNING_HOUR(
            "(0?[0-9]|1[0-2])(?:[:.]([0-5][0-9]))? ?a\\.?m\\.?",
            (found, parts, _) -> parts.at(minute(found.group(1), found.group(2)) % TimeParts.NOON)),
    EVENING_HOUR(
            "(0?[0-9]|1[0-2])(?:[:.]([0-5][0-9]))? ?p\\.?m\\.?",
            (found, parts, _) -> parts.at(minute(found.group(1), found.group(2)) % TimeParts.NOON + TimeParts.NOON)),
    /** {@code 15 pm}; also {@code 15 am}, which may be a mistake for 3 or 5 am. */
    LATE_HOUR(
            "(1[3-9]|2[0-4])(?:[:.]([0-5][0-9]))? ?[ap]\\.?m\\.?",
            (found, parts, _) -> parts.at(minute(found.group(1), found.group(2)))),
    WRONG_HALF(
            "(1[3-9]|2[0-4])(?:[:.]([0-5][0-9]))? ?a\\.?m\\.?",
            (found, parts, _) -> parts.at(minute(found.group(1), found.group(2)) - TimeParts.NOON)),
    OFFSET(
            "(?:z|utc|gmt)|([+-][0-9]{2}):?([0-9]{2})?",
            (found, parts, _) -> parts.in(offset(found.group(1), number(found.group(2))))),
    /** Words without a meaning of their own. */
    BETWEEN(
            "(?:until|till?|by|at|@|on|in the|the|before|this|bis|zum|um|(?<![0-9] )am|den|dem|diese[nr]?"
                    + "|jusqu'au?|a|au|le|ce|cette)(?= )",
            (_, parts, _) -> Optional.of(parts));

    /** In so many, there is a 29 February. */
    private static final int YEARS = 4;

    private static final List<String> WEEKDAYS = List.of(
            "monday mo montag lundi",
            "tuesday di dienstag mardi",
            "wednesday mi mittwoch mercredi",
            "thursday do donnerstag jeudi",
            "friday fr freitag vendredi",
            "saturday sa samstag samedi",
            "sunday so sonntag dimanche");
    private static final List<String> MONTHS = List.of(
            "january januar janvier",
            "february februar fevrier",
            "march marz maerz mars",
            "april avril",
            "may mai",
            "june juni juin",
            "july juli juillet",
            "august aout",
            "september septembre",
            "october oktober octobre",
            "november novembre",
            "december dezember decembre");

    /** A piece ends at a space, before a zone, or at the T of a date with a time. */
    private static final String END = "(?: |$|t(?=[0-9])|(?=(?:z|[+-][0-9]{2}:?[0-9]{2})$))";

    private final Pattern pattern;
    private final Reader reader;

    TimePiece(String pattern, Reader reader) {
        this.pattern = Pattern.compile("(?:" + pattern + ")" + END);
        this.reader = reader;
    }

    @FunctionalInterface
    private interface Reader {
        Optional<TimeParts> read(MatchResult found, TimeParts before, LocalDate today);
    }

    /**
     * A piece of a text, and the parts of a time that were read so far.
     *
     * @param end index of the next piece
     */
    record Found(TimeParts parts, int end) {}

    /** All pieces that can stand at this place. */
    static Stream<Found> at(String text, int place, TimeParts before, LocalDate today) {
        return Arrays.stream(values()).flatMap(piece -> piece.find(text, place, before, today));
    }

    private Stream<Found> find(String text, int place, TimeParts before, LocalDate today) {
        Matcher matcher = pattern.matcher(text).region(place, text.length()).useTransparentBounds(true);
        if (!matcher.lookingAt()) {
            return Stream.empty();
        }
        try {
            return reader.read(matcher, before, today).map(parts -> new Found(parts, matcher.end())).stream();
        } catch (DateTimeException e) {
            return Stream.empty();
        }
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private static int minute(String hour, @Nullable String minute) {
        return 60 * number(hour) + number(minute);
    }

    /** This day of the given year, or of all near years. */
    private static List<LocalDate> days(LocalDate today, String day, int month, @Nullable String year) {
        MonthDay date = MonthDay.of(month, number(day));
        int first = year == null ? today.getYear() : number(year) % 100 + 100 * (today.getYear() / 100);
        int years = year == null ? YEARS : 0;
        return IntStream.rangeClosed(first - years, first + years)
                .filter(date::isValidYear)
                .mapToObj(date::atYear)
                .toList();
    }

    private static List<LocalDate> daysOfMonth(LocalDate today, int day) {
        return IntStream.rangeClosed(-2, 2)
                .mapToObj(months -> today.withDayOfMonth(1).plusMonths(months))
                .filter(month -> day > 0 && day <= month.lengthOfMonth())
                .map(month -> month.withDayOfMonth(day))
                .toList();
    }

    private static List<LocalDate> weekAfter(LocalDate day) {
        return IntStream.rangeClosed(1, 7).mapToObj(day::plusDays).toList();
    }

    private static Optional<DayOfWeek> weekday(String word) {
        return index(WEEKDAYS, word).map(DayOfWeek.MONDAY::plus);
    }

    /** The number of a month; 0, which no date has, for another word. */
    private static int month(String word) {
        return index(MONTHS, word).map(found -> found + 1).orElse(0);
    }

    /** The only line with this name, or with a name that begins with these three letters or more. */
    private static Optional<Integer> index(List<String> lines, String word) {
        List<Integer> found = IntStream.range(0, lines.size())
                .filter(line -> Arrays.stream(lines.get(line).split(" ", -1))
                        .anyMatch(name -> name.equals(word) || (word.length() > 2 && name.startsWith(word))))
                .boxed()
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static ZoneOffset offset(@Nullable String hours, int minutes) {
        int hour = number(hours);
        return ZoneOffset.ofHoursMinutes(hour, hour < 0 ? -minutes : minutes);
    }
}
