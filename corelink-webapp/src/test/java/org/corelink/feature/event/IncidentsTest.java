package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    private final List<ClusterEvent> events = new ArrayList<>();

    private static Instant at(int seconds) {
        return Instant.EPOCH.plusSeconds(seconds);
    }

    private void event(int seconds, EventKind kind, String node, Integer... gpus) {
        event(seconds, new EventDetails(kind, new NodeId(node), node, Arrays.asList(gpus), 1, ""));
    }

    /** Something happens at this second, and is reported with the usual delay. */
    private void event(int seconds, EventDetails news) {
        events.add(new ClusterEvent(events.size() + 1, at(seconds).plus(news.delay()), news));
    }

    private void cause(int seconds, String problem, String text) {
        event(seconds, new EventDetails(EventKind.PROBLEM, new NodeId("a"), "a", List.of(), 1, text, problem));
    }

    @Test
    void problemLastsUntilAllItsGpusWork() {
        event(10, EventKind.GPU_LOST, "a", 1, 2);
        event(20, EventKind.GPU_LOST, "b", 1);
        event(30, EventKind.GPU_BACK, "a", 2);
        assertThat(Incidents.problems(events))
                .extracting(Incident::start, Incident::end)
                .containsExactly(tuple(at(20), null), tuple(at(10), null));
        event(40, EventKind.GPU_BACK, "a", 1);
        assertThat(Incidents.problems(events).getLast().end()).isEqualTo(at(40));
    }

    @Test
    void lossThatIsReportedAgainIsTheSameProblem() {
        event(10, EventKind.GPU_LOST, "a", 1);
        event(20, EventKind.GPU_LOST, "a", 1);
        event(30, EventKind.GPU_BACK, "a", 1);
        event(40, EventKind.GPU_LOST, "a", 1);
        assertThat(Incidents.problems(events))
                .extracting(Incident::start, Incident::end)
                .containsExactly(tuple(at(40), null), tuple(at(10), at(30)));
    }

    @Test
    void nodeThatIsDownAndStaleHasOneProblemUntilItIsBack() {
        event(10, EventKind.SUSPECT, "a");
        event(12, EventKind.DOWN, "a");
        event(60, EventKind.STALE, "a");
        event(90, EventKind.RESTARTED, "a");
        assertThat(Incidents.problems(events))
                .extracting(Incident::start, Incident::end)
                .containsExactly(tuple(at(12), at(90)));
    }

    @Test
    void lostNodeIsOneIncidentWithItsCause() {
        event(10, EventKind.DOWN, "a");
        cause(35, "last-minute", "was lost without a shutdown");
        assertThat(Incidents.problems(events))
                .extracting(incident -> incident.event().news().kind(), Incident::end)
                .containsExactly(tuple(EventKind.DOWN, null));
        event(90, EventKind.RESTARTED, "a");
        cause(95, "reboot", "has rebooted after it crashed");
        assertThat(Incidents.problems(events))
                .extracting(incident -> incident.event().news().reason(), Incident::start, Incident::end)
                .containsExactly(tuple("Crashed and rebooted (kernel error)", at(10), at(90)));
        cause(2_000, "reboot", "has rebooted without a normal shutdown");
        cause(9_000, "reboot", "has rebooted without a normal shutdown");
        assertThat(Incidents.problems(events)).as("reboots within seconds").hasSize(3);
    }

    @Test
    void heatOfANodeDuringSeveralProgramsIsOneIncident() {
        event(0, EventKind.GPU_HOT, "a", 1);
        event(60, EventKind.GPU_HOT, "a", 0, 2);
        event(700, EventKind.GPU_COOL, "a", 0, 1, 2);
        event(3_000, EventKind.GPU_HOT, "a", 1);
        event(4_000, EventKind.GPU_COOL, "a", 1);
        event(9_000, EventKind.GPU_HOT, "a", 1);
        assertThat(Incidents.problems(events))
                .extracting(incident -> incident.event().news().gpus(), Incident::start, Incident::end)
                .containsExactly(tuple(List.of(1), at(9_000), null), tuple(List.of(0, 1, 2), at(0), at(4_000)));
    }

    @Test
    void nodesThatJoinTogetherAreOneChange() {
        for (int node = 0; node < 24; node++) {
            event(2 * node, EventKind.JOINED, "n" + node);
            event(2 * node, EventKind.GPU_HOT, "n" + node, 0);
        }
        event(1_000, EventKind.JOINED, "late");
        event(1_001, EventKind.LEFT, "n3");
        assertThat(Incidents.changes(events))
                .extracting(Incident::nodes, Incident::start, Incident::end)
                .containsExactly(
                        tuple(1, at(1_001), at(1_001)), tuple(1, at(1_000), at(1_000)), tuple(24, at(0), at(46)));
    }

    @Test
    void simulatedNodeWithANewIdContinuesItsProblem() {
        EventDetails lost = new EventDetails(EventKind.GPU_LOST, new NodeId("old"), "sim-003", List.of(1), 1, "");
        EventDetails joined = new EventDetails(EventKind.RESTARTED, new NodeId("new"), "sim-003", List.of(), 1, "");
        EventLog log =
                EventLog.EMPTY.with(List.of(lost), at(10)).including(List.of(new ClusterEvent(0, at(5), joined)));
        assertThat(log.events())
                .extracting(event -> event.news().node().value())
                .containsOnly("new");
        assertThat(log.events()).extracting(ClusterEvent::number).containsExactly(0L, 1L);
    }
}
