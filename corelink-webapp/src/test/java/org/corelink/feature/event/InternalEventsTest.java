package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.feature.event.EventsPage.KindChoice;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.junit.jupiter.api.Test;

class InternalEventsTest {
    private final EventLog log = EventLog.EMPTY.with(
            Stream.of(EventKind.LIMITED, EventKind.VERIFIED, EventKind.UNLIMITED, EventKind.RESTARTED)
                    .map(kind -> EventDetails.of(kind, new NodeId("ws1"), "ws1", List.of(), new Detail.Text("reason")))
                    .toList(),
            Instant.EPOCH);

    private EventsPage page(String kind) {
        return new EventsPage(log, Views.view(1), Map.of("kind", new String[] {kind}), ZoneOffset.UTC);
    }

    @Test
    void pagesLeaveThemOut() {
        assertThat(page("").getLines()).extracting(EventLine::kind).containsExactly("restarted");
        assertThat(page("trouble").getLines()).isEmpty();
        assertThat(page("").getKinds()).extracting(KindChoice::word).doesNotContain("limited", "verified");
        assertThat(new NodeEventsPage("ws1", log, ZoneOffset.UTC).getEvents())
                .extracting(EventLine::kind)
                .containsExactly("restarted");
    }

    @Test
    void urlWithTheirKindStillShowsThem() {
        assertThat(page("limited").getLines()).extracting(EventLine::kind).containsExactly("limited");
        assertThat(page("limited").getKinds()).contains(new KindChoice("limited", true));
    }
}
