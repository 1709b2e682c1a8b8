package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.feature.event.IncidentsPage.View;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentsPageTest {
    private static final NodeView NODE = Views.with(Views.node("a", 50), MemberState.DOWN, "no heartbeat");

    private static IncidentsPage page(EventKind kind, Map<String, String[]> parameters) {
        EventLog log = EventLog.EMPTY.with(
                List.of(new EventDetails(kind, NODE.id(), NODE.name(), List.of(), 1, "")), Instant.EPOCH);
        return new IncidentsPage(log, Views.view(1, NODE), CardRecords.NONE, parameters, View.HISTORY, ZoneOffset.UTC);
    }

    private static IncidentLine line(EventKind kind) {
        return page(kind, Map.of()).getPeriods().getFirst().lines().getFirst().line();
    }

    @Test
    void ongoingAlertLinksToTheActiveView() {
        assertThat(line(EventKind.DOWN).activeUrl()).isEqualTo("alerts?machine=a");
        assertThat(line(EventKind.DOWN).duration()).isNotEmpty();
    }

    @Test
    void sameProblemOfManyNodesIsOneRowAlsoAfterItsEnd() {
        EventLog log = EventLog.EMPTY;
        for (int number = 0; number < 6; number++) {
            NodeId node = Views.node("node" + number).id();
            log = log.with(List.of(event(EventKind.DOWN, node)), Instant.ofEpochSecond(number));
            log = log.with(List.of(event(EventKind.RETURNED, node)), Instant.ofEpochSecond(3_600 + number));
        }
        IncidentsPage page =
                new IncidentsPage(log, Views.view(1), CardRecords.NONE, Map.of(), View.HISTORY, ZoneOffset.UTC);
        EqualIncidents same = page.getPeriods().getFirst().lines().getFirst();
        assertThat(same.parts()).hasSize(6);
        assertThat(same.line().start()).isEqualTo(Instant.EPOCH);
        assertThat(same.line().end()).isEqualTo(Instant.ofEpochSecond(3_605));
    }

    private static EventDetails event(EventKind kind, NodeId node) {
        return new EventDetails(kind, node, node.value(), List.of(), 1, "");
    }

    @ParameterizedTest
    @CsvSource({
        "a down, 1",
        "what happened to a?, 1",
        "is a offline now, 1",
        "overheating, 0",
        "ws5 down, 0",
        "last night, 0"
    })
    void searchUnderstandsWhatPeopleAsk(String text, int found) {
        assertThat(page(EventKind.DOWN, Map.of("text", new String[] {text})).getPeriods())
                .hasSize(found);
    }

    @Test
    void searchKnowsTheNightOfAnIncident() {
        Instant lastNight =
                LocalDate.now(ZoneOffset.UTC).minusDays(1).atTime(23, 0).toInstant(ZoneOffset.UTC);
        EventLog log = EventLog.EMPTY
                .with(List.of(event(EventKind.DOWN, new NodeId("ws5"))), lastNight)
                .with(List.of(event(EventKind.RETURNED, new NodeId("ws5"))), lastNight.plusSeconds(600))
                .with(List.of(event(EventKind.DOWN, new NodeId("ws6"))), lastNight);
        Map.of("what happened to ws5 last night", 1, "last night", 2, "ws5 yesterday", 0)
                .forEach((text, found) -> {
                    IncidentsPage page = new IncidentsPage(
                            log,
                            Views.view(1),
                            CardRecords.NONE,
                            Map.of("text", new String[] {text}),
                            View.HISTORY,
                            ZoneOffset.UTC);
                    assertThat(page.getPeriods().stream()
                                    .mapToInt(group -> group.lines().size())
                                    .sum())
                            .as(text)
                            .isEqualTo(found);
                });
    }

    @Test
    void otherAlertOfTheSameNodeIsNotOngoing() {
        assertThat(line(EventKind.CLOCK_OFF).activeUrl()).isEmpty();
        assertThat(line(EventKind.CLOCK_OFF).duration()).isEmpty();
    }
}
