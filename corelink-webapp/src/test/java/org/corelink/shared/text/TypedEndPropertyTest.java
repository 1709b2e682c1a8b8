package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.corelink.shared.text.PeriodEnd.After;
import org.corelink.shared.text.PeriodEnd.At;

/** Whatever is read is shown in words, which are read as the same end. */
class TypedEndPropertyTest {
    /** How people of several countries write a time of the next days. */
    private static final List<DateTimeFormatter> HABITS = List.of(
            form("uuuu-MM-dd HH:mm", Locale.ROOT),
            form("uuuu-MM-dd'T'HH:mm", Locale.ROOT),
            form("d MMM HH:mm", Locale.ENGLISH),
            form("MMMM d, h:mm a", Locale.ENGLISH),
            form("EEEE, MMM d h:mma", Locale.ENGLISH),
            form("M/d/uuuu h:mm a", Locale.ENGLISH),
            form("d.M. HH:mm", Locale.GERMAN),
            form("dd.MM.uuuu H:mm 'Uhr'", Locale.GERMAN),
            form("d. MMMM H.mm", Locale.GERMAN),
            form("EEEE, d. MMMM, HH:mm", Locale.GERMAN),
            form("d MMMM H'h'mm", Locale.FRENCH),
            form("'le' EEEE d MMMM 'à' H:mm", Locale.FRENCH));

    record Moment(Instant now, ZoneRules zone) {}

    private static DateTimeFormatter form(String pattern, Locale locale) {
        return DateTimeFormatter.ofPattern(pattern, locale);
    }

    /** Half of them lie in the days before the clocks change. */
    @Provide
    Arbitrary<Moment> moments() {
        Arbitrary<ZoneRules> zones = Arbitraries.of(
                        "UTC",
                        "Europe/Berlin",
                        "Europe/London",
                        "America/New_York",
                        "America/St_Johns",
                        "Asia/Kolkata",
                        "Asia/Kathmandu",
                        "Australia/Lord_Howe",
                        "Pacific/Apia",
                        "Africa/Casablanca")
                .map(zone -> ZoneId.of(zone).getRules());
        Arbitrary<Instant> times =
                Arbitraries.longs().between(1_780_000_000L, 1_900_000_000L).map(Instant::ofEpochSecond);
        return Combinators.combine(
                        zones, times, Arbitraries.integers().between(0, 8 * 24 * 60), Arbitraries.of(true, false))
                .as((zone, time, minutes, isBeforeChange) -> new Moment(
                        isBeforeChange && zone.nextTransition(time) != null
                                ? zone.nextTransition(time).getInstant().minus(Duration.ofMinutes(minutes))
                                : time,
                        zone));
    }

    @Property
    void wordsOfATimeAreReadAsThisTime(
            @ForAll("moments") Moment moment, @ForAll @IntRange(min = 1, max = 7 * 24 * 60 - 1) int minutes) {
        Instant time = moment.now().plus(Duration.ofMinutes(minutes)).truncatedTo(ChronoUnit.MINUTES);
        if (time.isAfter(moment.now())) {
            assertReadAgain(new At(time), moment);
        }
    }

    @Property
    void wordsOfADurationAreReadAsThisDuration(
            @ForAll("moments") Moment moment, @ForAll @IntRange(min = 1, max = 7 * 24 * 3_600) int seconds) {
        assertReadAgain(new After(Duration.ofSeconds(seconds)), moment);
    }

    private static void assertReadAgain(PeriodEnd end, Moment moment) {
        String words = end.text(moment.now(), moment.zone());
        assertThat(TypedEnd.EITHER.read(words, moment.now(), moment.zone(), TypedEnd.Limit.RESERVATION))
                .as(words)
                .isEqualTo(end);
    }

    /** Only the first of two equal times of a day is meant, if the clocks go back. */
    @Property
    void timesAreReadInTheFormsOfSeveralCountries(
            @ForAll("moments") Moment moment,
            @ForAll @IntRange(min = 1, max = 7 * 24 * 60 - 61) int minutes,
            @ForAll @IntRange(max = 11) int habit) {
        Instant time = moment.now().plus(Duration.ofMinutes(minutes)).truncatedTo(ChronoUnit.MINUTES);
        LocalDateTime local = LocalDateTime.ofInstant(time, moment.zone().getOffset(time));
        if (time.isAfter(moment.now())
                && moment.zone().getOffset(local).equals(moment.zone().getOffset(time))) {
            String text = HABITS.get(habit).format(local);
            assertThat(TypedEnd.EITHER.read(text, moment.now(), moment.zone(), TypedEnd.Limit.RESERVATION))
                    .as(text)
                    .isEqualTo(new At(time));
        }
    }

    @Property
    void decimalsHaveAPointOrAComma(
            @ForAll @IntRange(min = 1, max = 99) int tenths,
            @ForAll("units") String unit,
            @ForAll("moments") Moment moment) {
        String text = tenths / 10 + "." + tenths % 10 + unit;
        PeriodEnd end = TypedEnd.EITHER.read(text, moment.now(), moment.zone(), TypedEnd.Limit.RESERVATION);
        assertThat(end).isEqualTo(new After(Duration.ofMinutes(6L * tenths)));
        assertThat(TypedEnd.EITHER.read(
                        text.replaceFirst("\\.", ","), moment.now(), moment.zone(), TypedEnd.Limit.RESERVATION))
                .isEqualTo(end);
    }

    @Provide
    Arbitrary<String> units() {
        return Arbitraries.of("h", " h", " hours", " hrs", " Std.", " Stunden", " heures");
    }
}
