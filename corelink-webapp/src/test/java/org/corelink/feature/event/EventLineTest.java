package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.junit.jupiter.api.Test;

class EventLineTest {
    private static final NodeView NODE = Views.node("a", 50);

    private static String reason(List<Integer> gpus, long count, String reason) {
        EventDetails news = new EventDetails(EventKind.GPU_COOL, NODE.id(), NODE.name(), gpus, count, reason);
        EventLog log = EventLog.EMPTY.with(List.of(news), Instant.EPOCH);
        return new EventLine(log.events().getFirst(), true, ZoneOffset.UTC).reason();
    }

    @Test
    void reasonNamesTheGpusOnce() {
        assertThat(reason(List.of(2), 1, "up to 93 °C")).isEqualTo("GPU 2: up to 93 °C");
        assertThat(reason(List.of(2), 1, "over: GPU 2 at 93 °C")).isEqualTo("GPU 2 was hot at 93 °C");
        assertThat(reason(List.of(1, 2), 1, "")).isEqualTo("GPU 1, 2");
        assertThat(reason(List.of(2), 3, "Xid 13")).isEqualTo("GPU 2: 3 × Xid 13");
    }
}
