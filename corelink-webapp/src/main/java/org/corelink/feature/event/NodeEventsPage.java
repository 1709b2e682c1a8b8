package org.corelink.feature.event;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.ZoneId;
import java.util.List;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodeAddress;
import org.jspecify.annotations.Nullable;

/** The events on the page of a node. */
@Named
@RequestScoped
public class NodeEventsPage {
    /** Most events that are listed. */
    static final int MOST = 50;

    private final List<EventLine> events;

    @Inject
    public NodeEventsPage(Console console, HttpServletRequest request) {
        this(NodeAddress.asked(request), console.get(EventRecorder.class).log(), ReaderZone.of(request));
    }

    NodeEventsPage(@Nullable String node, EventLog log, ZoneId zone) {
        events = log.events().reversed().stream()
                .filter(event -> event.news().node().value().equals(node))
                .filter(event -> !EventLine.isInternal(event.news().kind()))
                .limit(MOST)
                .map(event -> new EventLine(event, true, zone))
                .toList();
    }

    /** The newest first. */
    public List<EventLine> getEvents() {
        return events;
    }
}
