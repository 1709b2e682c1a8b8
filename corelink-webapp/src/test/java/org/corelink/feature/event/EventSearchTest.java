package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.corelink.cluster.history.EventFilter;
import org.corelink.cluster.history.EventKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventSearchTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    /** A Monday. */
    private static final Instant NOW = Instant.parse("2026-12-21T13:30:20Z");

    private static EventSearch search(String... namesAndValues) {
        Map<String, String[]> parameters = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.put(namesAndValues[i], new String[] {namesAndValues[i + 1]});
        }
        return EventSearch.of(parameters, ZONE, NOW);
    }

    @Test
    void addressWithoutParametersAsksForEverything() {
        assertThat(search().filter()).isEqualTo(EventFilter.ALL);
        assertThat(search("kind", "", "text", "  ").isFiltered()).isFalse();
        assertThat(search().address(OptionalLong.empty())).isEqualTo("alerts?view=all");
    }

    @Test
    void timesAreOfTheZoneAndTheLastMinuteIsMeantAsAWhole() {
        EventFilter filter =
                search("from", "2026-11-23T13:00", "to", "2026-11-23T13:00").filter();
        assertThat(filter.from()).contains(Instant.parse("2026-11-23T12:00:00Z"));
        assertThat(filter.to()).contains(Instant.parse("2026-11-23T12:00:59.999999999Z"));
    }

    @Test
    void addressMeansTheSameMomentInEveryZone() {
        EventSearch entered = search("from", "2026-11-23 14:05", "to", "2026-11-23", "zone", "Asia/Tokyo");
        assertThat(entered.address(OptionalLong.empty()))
                .isEqualTo("alerts?view=all&from=2026-11-23T05%3A05Z&to=2026-11-23T14%3A59Z");
        EventSearch shared = search("from", "2026-11-23T05:05Z", "to", "2026-11-23T14:59Z");
        assertThat(shared.filter()).isEqualTo(entered.filter());
        assertThat(shared.shownTime("from", ZONE)).isEqualTo("2026-11-23 06:05");
        assertThat(shared.shownTime("to", ZoneId.of("Asia/Tokyo"))).isEqualTo("2026-11-23 23:59");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-11-23T13:00",
                "2026-11-23 13:00:59",
                "2026-11-23T13:00+01:00",
                "2026-11-23T13:00 01:00",
                "2026-11-23T12:00Z",
                "2026-11-23T07:00-05:00"
            })
    void timeIsReadWithAndWithoutOffset(String text) {
        assertThat(search("from", text).filter().from()).contains(Instant.parse("2026-11-23T12:00:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+999999999-12-31T23:59-18:00", "2026-11-23T", "23.12", "2026-02-30", "x y z"})
    void invalidTimeIsShownAsItWasEntered(String text) {
        EventSearch search = search("to", text);
        assertThat(search.mistakes()).containsExactly("events.mistake.to");
        assertThat(search.shownTime("to", ZONE)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        yesterday              | 2026-12-20T00:00 | 2026-12-20T23:59
        yesterday 14:00        | 2026-12-20T14:00 | 2026-12-20T14:00
        gestern 14 Uhr         | 2026-12-20T14:00 | 2026-12-20T14:00
        hier 14h               | 2026-12-20T14:00 | 2026-12-20T14:00
        today                  | 2026-12-21T00:00 | 2026-12-21T23:59
        8:00                   | 2026-12-21T08:00 | 2026-12-21T08:00
        18:00                  | 2026-12-20T18:00 | 2026-12-20T18:00
        6 pm                   | 2026-12-20T18:00 | 2026-12-20T18:00
        Friday                 | 2026-12-18T00:00 | 2026-12-18T23:59
        last Friday            | 2026-12-18T00:00 | 2026-12-18T23:59
        Fri 9:00               | 2026-12-18T09:00 | 2026-12-18T09:00
        Monday                 | 2026-12-21T00:00 | 2026-12-21T23:59
        last Monday            | 2026-12-14T00:00 | 2026-12-14T23:59
        Freitag 9 Uhr          | 2026-12-18T09:00 | 2026-12-18T09:00
        24 Dec                 | 2025-12-24T00:00 | 2025-12-24T23:59
        1 Dec                  | 2026-12-01T00:00 | 2026-12-01T23:59
        1.12.                  | 2026-12-01T00:00 | 2026-12-01T23:59
        1.12.2026 9:00         | 2026-12-01T09:00 | 2026-12-01T09:00
        11/30                  | 2026-11-30T00:00 | 2026-11-30T23:59
        Nov 30, 6 pm           | 2026-11-30T18:00 | 2026-11-30T18:00
        the 1st                | 2026-12-01T00:00 | 2026-12-01T23:59
        2h                     | 2026-12-21T12:30 | 2026-12-21T12:30
        2 hours ago            | 2026-12-21T12:30 | 2026-12-21T12:30
        vor 2 Stunden          | 2026-12-21T12:30 | 2026-12-21T12:30
        last 24 hours          | 2026-12-20T14:30 | 2026-12-20T14:30
        1,5 h                  | 2026-12-21T13:00 | 2026-12-21T13:00
        a week ago             | 2026-12-14T14:30 | 2026-12-14T14:30
        """, delimiter = '|')
    void startsAndEndsAreReadAsPeopleWriteThem(String text, String from, String to) {
        EventFilter filter = search("from", text, "to", text).filter();
        assertThat(filter.from())
                .contains(LocalDateTime.parse(from).atZone(ZONE).toInstant());
        assertThat(filter.to().orElseThrow().truncatedTo(ChronoUnit.MINUTES))
                .isEqualTo(LocalDateTime.parse(to).atZone(ZONE).toInstant());
    }

    @Test
    void troubleIsEveryKindThatNeedsSomebody() {
        assertThat(search("kind", "trouble").filter().kinds())
                .contains(EventKind.DOWN, EventKind.GPU_LOST, EventKind.SUSPECT)
                .doesNotContain(EventKind.JOINED, EventKind.LEFT);
        assertThat(search("kind", "gpu-lost").filter().kinds()).containsExactly(EventKind.GPU_LOST);
    }

    @Test
    void invalidPartIsNamedAndFiltersNothing() {
        EventSearch search = search("kind", "nonsense", "from", "ever", "to", "later", "before", "x");
        assertThat(search.mistakes())
                .containsExactly(
                        "events.mistake.kind", "events.mistake.from", "events.mistake.to", "events.mistake.before");
        assertThat(search.filter()).isEqualTo(EventFilter.ALL);
        assertThat(search.before()).isEmpty();
    }

    @Test
    void addressCarriesTheSearchWhereverItStarts() {
        EventSearch search = search("text", "a&b=ä", "machine", "x y", "before", "7", "foreign", "1");
        assertThat(search.address(OptionalLong.of(42)))
                .isEqualTo("alerts?view=all&machine=x+y&text=a%26b%3D%C3%A4&before=42");
        assertThat(search.address(OptionalLong.empty())).doesNotContain("before");
    }
}
