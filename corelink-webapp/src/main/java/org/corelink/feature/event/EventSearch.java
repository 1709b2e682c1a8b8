package org.corelink.feature.event;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import org.corelink.cluster.history.EventFilter;
import org.corelink.cluster.history.EventKind;
import org.corelink.feature.event.EventLine.EventTone;
import org.corelink.shared.text.TypedTime;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.TableAddress;

/**
 * Filters from the address of the events page, and errors in them. An invalid filter is ignored.
 *
 * @param given the parameters that have a value; times are in UTC, so that the address has the same meaning everywhere
 * @param filter what they mean
 * @param before where the page starts: see {@code EventSlice}
 * @param mistakes keys of what is wrong, in the message bundle
 */
public record EventSearch(
        SequencedMap<String, String> given, EventFilter filter, OptionalLong before, List<String> mistakes) {
    /** Stands for all kinds that need somebody. */
    static final String TROUBLE = "trouble";

    static final String BEFORE = "before";

    /** The form sends the zone in which its times were entered. */
    static final String ZONE = "zone";

    private static final List<String> FILTERS = List.of("kind", "machine", "text", "from", "to");

    /** Longest text that is looked for; longer than any that could be found. */
    private static final int MAX_LENGTH = 200;

    private static final int LAST_MINUTE = 24 * 60 - 1;
    private static final int DATE_LENGTH = "2026-11-23".length();
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    /** Reads parameters of the page. Times without an offset are in the zone of the form, or else in {@code usualZone}. */
    public static EventSearch of(Map<String, String[]> parameters, ZoneId usualZone, Instant now) {
        SequencedMap<String, String> given = given(parameters);
        ZoneId zone = value(ZONE, parameters).flatMap(ReaderZone::zone).orElse(usualZone);
        List<String> mistakes = new ArrayList<>();
        Optional<Set<EventKind>> kinds = read("kind", given, mistakes, EventSearch::kinds);
        Optional<OffsetDateTime> from = read(
                "from", given, mistakes, text -> minute(text, "00:00", zone).or(() -> past(text, 0, zone, now)));
        Optional<OffsetDateTime> to = read(
                "to",
                given,
                mistakes,
                text -> minute(text, "23:59", zone).or(() -> past(text, LAST_MINUTE, zone, now)));
        from.ifPresent(time -> given.put("from", time.toString()));
        to.ifPresent(time -> given.put("to", time.toString()));
        Optional<Long> before = read(BEFORE, given, mistakes, EventSearch::number);
        EventFilter filter = new EventFilter(
                kinds.orElse(Set.of()),
                given.getOrDefault("machine", ""),
                given.getOrDefault("text", ""),
                from.map(OffsetDateTime::toInstant),
                // The minute that is named is meant as a whole.
                to.map(time -> time.toInstant().plus(Duration.ofMinutes(1)).minusNanos(1)));
        return new EventSearch(
                given, filter, before.map(OptionalLong::of).orElse(OptionalLong.empty()), List.copyOf(mistakes));
    }

    private static SequencedMap<String, String> given(Map<String, String[]> parameters) {
        SequencedMap<String, String> given = new LinkedHashMap<>();
        for (String name : FILTERS) {
            value(name, parameters).ifPresent(value -> given.put(name, value));
        }
        value(BEFORE, parameters).ifPresent(value -> given.put(BEFORE, value));
        return given;
    }

    private static Optional<String> value(String name, Map<String, String[]> parameters) {
        return Arrays.stream(parameters.getOrDefault(name, new String[0]))
                .limit(1)
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .map(value -> value.substring(0, Math.min(value.length(), MAX_LENGTH)))
                .findFirst();
    }

    private static <T> Optional<T> read(
            String name, Map<String, String> given, List<String> mistakes, Function<String, Optional<T>> reader) {
        String value = given.get(name);
        if (value == null) {
            return Optional.empty();
        }
        Optional<T> read = reader.apply(value);
        if (read.isEmpty()) {
            mistakes.add("events.mistake." + name);
        }
        return read;
    }

    private static Optional<Set<EventKind>> kinds(String word) {
        return word.equals(TROUBLE)
                ? Optional.of(EventTone.trouble())
                : EventKind.ofWord(word).map(Set::of);
    }

    /** A time as people write it; empty also for a text with several meanings. */
    private static Optional<OffsetDateTime> past(String text, int usualMinute, ZoneId zone, Instant now) {
        List<Instant> times = TypedTime.readPast(text, now, zone.getRules(), usualMinute);
        return Optional.of(times)
                .filter(found -> found.size() == 1)
                .map(found -> found.getFirst().atOffset(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES));
    }

    /** A minute in UTC from a date with or without a time and an offset. */
    private static Optional<OffsetDateTime> minute(String text, String usualTime, ZoneId zone) {
        String withTime = text.length() == DATE_LENGTH ? text + "T" + usualTime : text;
        // A space separates date and time; any other was a plus sign, which an address must write as %2B.
        String iso =
                withTime.replaceFirst("^(\\S{" + DATE_LENGTH + "}) ", "$1T").replace(' ', '+');
        try {
            TemporalAccessor time =
                    DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, OffsetDateTime::from, LocalDateTime::from);
            OffsetDateTime exact = time instanceof LocalDateTime local
                    ? local.atZone(zone).toOffsetDateTime()
                    : OffsetDateTime.from(time);
            return Optional.of(exact.withOffsetSameInstant(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** A time as the form shows it to a reader in this zone; an invalid one as it was entered. */
    String shownTime(String name, ZoneId zone) {
        String text = given.getOrDefault(name, "");
        return minute(text, "", zone)
                .map(time -> SHOWN.format(time.atZoneSameInstant(zone)))
                .orElse(text);
    }

    private static Optional<Long> number(String digits) {
        return digits.matches("[0-9]{1,18}") ? Optional.of(Long.valueOf(digits)) : Optional.empty();
    }

    boolean isFiltered() {
        return !filter.equals(EventFilter.ALL);
    }

    /** The address of the same search that starts at the newest event, or below this number. */
    String address(OptionalLong start) {
        SequencedMap<String, String> parameters = new LinkedHashMap<>(Map.of("view", "all"));
        parameters.putAll(given);
        parameters.remove(BEFORE);
        start.ifPresent(number -> parameters.put(BEFORE, Long.toString(number)));
        return "alerts" + TableAddress.query(parameters);
    }
}
