package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.ui.api.Snapshots;
import org.junit.jupiter.api.Test;

class NodeEventsPageTest {
    private static List<EventLine> events(String node, EventLog log) {
        return new NodeEventsPage(node, log, ZoneOffset.UTC).getEvents();
    }

    @Test
    void eventsAreThoseOfTheNodeTheNewestFirst() {
        List<EventLine> lines = events("dead", Snapshots.log());
        List<String> internal = List.of("verified", "limited", "unlimited");
        assertThat(lines)
                .hasSize(EventKind.values().length - internal.size())
                .noneMatch(line -> internal.contains(line.kind()));
        assertThat(lines.getFirst().kind()).isEqualTo("datagrams-rejected");
        assertThat(lines).extracting(EventLine::reason).contains("GPU driver not responding", "because of gpu-back");
        assertThat(events("3fa2", Snapshots.log())).isEmpty();
    }

    @Test
    void numberOfAGpuIsSaidOnce() {
        EventDetails lost = new EventDetails(
                EventKind.GPU_LOST, Snapshots.down().id(), "dead", List.of(3), 1, "GPU 3: GPU is lost");
        EventLine line = new EventLine(new ClusterEvent(1, Instant.EPOCH, lost), true, ZoneOffset.UTC);
        assertThat(line.reason()).isEqualTo("GPU 3 lost");
        EventDetails hot = new EventDetails(
                EventKind.GPU_HOT, Snapshots.down().id(), "dead", List.of(1, 7), 1, "GPUs 1, 7 at 93 °C");
        assertThat(new EventLine(new ClusterEvent(1, Instant.EPOCH, hot), true, ZoneOffset.UTC).reason())
                .isEqualTo("GPUs 1, 7 hot at 93 °C");
    }

    @Test
    void eventsAreBounded() {
        EventLog log = EventLog.EMPTY;
        for (int i = 0; i < 10; i++) {
            log = log.with(
                    Snapshots.log().events().stream().map(event -> event.news()).toList(), Instant.EPOCH);
        }
        assertThat(events("dead", log)).hasSize(NodeEventsPage.MOST);
    }
}
