package org.corelink.feature.event;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventFilter.EventSlice;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.gossip.NodeId;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;

/**
 * What has happened. The address carries everything that is asked for, so that it can be shared, and so that events.js
 * shows what is new by asking for the same address again.
 */
@Named
@RequestScoped
public class EventsPage {
    /** Most events on one page. */
    static final int SIZE = 50;

    private final EventLog log;
    private final ClusterView view;
    private final ZoneId zone;
    private final boolean ofForm;
    private final EventSearch search;
    private final EventSlice slice;

    @Inject
    public EventsPage(Console console, HttpServletRequest request) {
        this(console.get(EventRecorder.class).log(), console.view(), request.getParameterMap(), ReaderZone.of(request));
    }

    /** The page of these, for these parameters and a reader in this zone. */
    EventsPage(EventLog log, ClusterView view, Map<String, String[]> parameters, ZoneId zone) {
        this.log = log;
        this.view = view;
        this.zone = zone;
        ofForm = parameters.containsKey(EventSearch.ZONE);
        // Addresses of older versions have times in the server's zone.
        search = EventSearch.of(parameters, ZoneId.systemDefault(), Instant.now());
        slice = EventSlice.of(
                search.filter().of(log).stream()
                        .filter(event -> isOffered(event.news().kind()))
                        .toList(),
                search.before(),
                SIZE);
    }

    /** Internal events only appear if the URL asks for their kind. */
    private boolean isOffered(EventKind kind) {
        return !EventLine.isInternal(kind) || kind.word().equals(search.given().get("kind"));
    }

    /** Before the page is rendered: the form leads to an address with times in UTC; an invalid address gets its status. */
    public void onRender(boolean isShown) throws IOException {
        if (!isShown) {
            return;
        }
        ExternalContext response = FacesContext.getCurrentInstance().getExternalContext();
        if (ofForm) {
            response.redirect(getNewestAddress());
        } else if (!search.mistakes().isEmpty()) {
            response.setResponseStatus(HttpServletResponse.SC_BAD_REQUEST);
        }
    }

    /** Number of the newest event that there is, shown or not. */
    public long getLast() {
        return log.last();
    }

    public List<EventLine> getLines() {
        Map<NodeId, String> names =
                view.nodes().stream().collect(Collectors.toMap(NodeView::id, NodeView::name, (one, _) -> one));
        return slice.events().stream()
                .map(event -> new EventLine(
                        named(event, names), names.containsKey(event.news().node()), zone))
                .toList();
    }

    /** An event of a node whose name was not known yet has its id instead. */
    private static ClusterEvent named(ClusterEvent event, Map<NodeId, String> names) {
        EventDetails news = event.news();
        String name = news.host().equals(news.node().value()) ? names.get(news.node()) : null;
        return name == null ? event : new ClusterEvent(event.number(), event.time(), news.withNode(news.node(), name));
    }

    /** What was asked for, by name; what was not is absent. */
    public Map<String, String> getGiven() {
        return search.given();
    }

    public String getFrom() {
        return search.shownTime("from", zone);
    }

    public String getTo() {
        return search.shownTime("to", zone);
    }

    /** Keys of what is wrong with that, in the message bundle. */
    public List<String> getMistakes() {
        return search.mistakes();
    }

    public List<KindChoice> getKinds() {
        Stream<String> words = Stream.concat(
                Stream.of(EventSearch.TROUBLE),
                Arrays.stream(EventKind.values()).filter(this::isOffered).map(EventKind::word));
        return words.map(word -> new KindChoice(word, word.equals(search.given().get("kind"))))
                .toList();
    }

    public List<String> getNodes() {
        return view.nodes().stream().map(NodeView::name).distinct().toList();
    }

    /** The zone of the times that the page shows and accepts. */
    public String getZone() {
        return ReaderZone.name(zone);
    }

    public boolean isFiltered() {
        return search.isFiltered();
    }

    public int getCapacity() {
        return EventLog.CAPACITY;
    }

    public int getTotal() {
        return slice.total();
    }

    /** Place of the first that is shown, from 1. */
    public int getFirst() {
        return slice.events().isEmpty() ? 0 : slice.newer() + 1;
    }

    /** Place of the last that is shown. */
    public int getLastShown() {
        return slice.newer() + slice.events().size();
    }

    public boolean isNewer() {
        return slice.hasNewer();
    }

    public boolean isOlder() {
        return slice.older().isPresent();
    }

    public String getNewestAddress() {
        return search.address(OptionalLong.empty());
    }

    public String getOlderAddress() {
        return search.address(slice.older());
    }

    /**
     * A kind to choose.
     *
     * @param word its word in the address
     * @param chosen whether it is
     */
    public record KindChoice(String word, boolean chosen) {
        /** Key of its label in the message bundle. */
        public String label() {
            return "event." + word;
        }
    }
}
