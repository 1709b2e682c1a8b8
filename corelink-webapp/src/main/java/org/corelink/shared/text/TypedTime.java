package org.corelink.shared.text;

import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Times as people write them, in English and in the usual German and French forms: {@code 18:00}, {@code tomorrow 9:00},
 * {@code Fri 18h}, {@code 24.12.}, {@code Dec 24, 6 pm}, {@code 2026-12-24T18:00+01:00}. A time or day that is over is meant the next
 * time. Some texts, such as {@code 23.12}, can mean several times.
 */
public final class TypedTime {
    private static final int LONGEST = 60;

    /** Further away, a day needs its year. */
    private static final Duration NEAR = Duration.ofDays(180);

    /** The shortest first. */
    private static final List<DateTimeFormatter> FORMS = Stream.of("EEE d MMM HH:mm", "EEE d MMM uuuu HH:mm")
            .map(form -> DateTimeFormatter.ofPattern(form, Locale.ENGLISH))
            .toList();

    /** The spaces of {@code 24. 12. 2026}. */
    private static final Pattern JOINT = Pattern.compile(
            "(?<=\\b[0-9]{1,2}\\.) (?=[0-9]{1,2}\\.(?: |$))|(?<=[0-9]\\. ?[0-9]{1,2}\\.) (?=20[0-9]{2}(?: |$))");

    /** Within {@code Freitagabend}. */
    private static final Pattern DAY_AND_PART =
            Pattern.compile("(?<=[a-z]tag|mittwoch)(?=(?:morgen|(?:vor|nach)?mittag|abend|nacht)(?: |$))");

    private static final Pattern AGO =
            Pattern.compile("^(?:vor|il y a|(?:the )?last) | ago$", Pattern.CASE_INSENSITIVE);

    private TypedTime() {}

    /**
     * Whatever the text can mean, in whole minutes; empty if it is no time.
     *
     * @param zone of the person
     */
    public static List<Instant> read(String text, Instant now, ZoneRules zone) {
        return readAfter(text, now, now, zone);
    }

    /** The same for the end of a period. Dates and words such as {@code tomorrow} count from today, but a weekday or a bare time from {@code start}. */
    public static List<Instant> readAfter(String text, Instant start, Instant now, ZoneRules zone) {
        return parts(text, now, zone)
                .flatMap(parts -> parts.next(parts.days() == null ? start : now, zone).stream())
                .distinct()
                .toList();
    }

    /** Whether the text has a date, or a word such as {@code tomorrow}. */
    public static boolean hasDate(String text, Instant now, ZoneRules zone) {
        return parts(text, now, zone).anyMatch(parts -> parts.days() != null);
    }

    /**
     * The same for a text about the past: {@code yesterday 14:00}, {@code 8:00}, {@code Friday}, {@code 2h ago}.
     *
     * @param usualMinute of a day without a time
     */
    public static List<Instant> readPast(String text, Instant now, ZoneRules zone, int usualMinute) {
        return Stream.concat(
                        TypedDuration.parse(AGO.matcher(text).replaceAll("")).map(now::minus).stream(),
                        parts(text, now, zone).flatMap(parts -> parts.last(now, zone, usualMinute).stream()))
                .distinct()
                .toList();
    }

    private static Stream<TimeParts> parts(String text, Instant now, ZoneRules zone) {
        String letters = Normalizer.normalize(TypedText.syntax(text).toLowerCase(Locale.ROOT), Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .replaceAll(", ?(?=[a-z])|, ", " ");
        String plain =
                DAY_AND_PART.matcher(JOINT.matcher(letters).replaceAll("")).replaceAll(" ");
        return plain.length() > LONGEST
                ? Stream.empty()
                : read(plain, 0, TimeParts.NONE, LocalDate.ofInstant(now, zone.getOffset(now)));
    }

    private static Stream<TimeParts> read(String text, int place, TimeParts parts, LocalDate today) {
        return place == text.length()
                ? Stream.of(parts)
                : TimePiece.at(text, place, parts, today)
                        .flatMap(found -> read(text, found.end(), found.parts(), today));
    }

    /** The time in words that mean this time only: {@code Fri 25 Dec 18:00}. */
    public static String text(Instant time, Instant now, ZoneRules zone) {
        OffsetDateTime local = time.atOffset(zone.getOffset(time));
        return FORMS.stream()
                .skip(Duration.between(now, time).abs().compareTo(NEAR) > 0 ? 1 : 0)
                .map(form -> form.format(local))
                .filter(words -> read(words, now, zone).equals(List.of(time)))
                .findFirst()
                .orElseGet(local::toString);
    }
}
