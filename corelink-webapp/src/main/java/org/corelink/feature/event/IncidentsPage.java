package org.corelink.feature.event;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemText;
import org.corelink.cluster.health.ProblemWords;
import org.corelink.cluster.history.EventFilter;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.feature.event.EqualIncidents.NodeIncident;
import org.corelink.gossip.NodeId;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;
import org.jspecify.annotations.Nullable;

/** The History view of the Alerts page: past and ongoing alerts, and nodes that joined or left, by night and day. */
@Named
@RequestScoped
public class IncidentsPage {
    /** Most lines of the past. */
    private static final int LINES = 200;

    /** Parameters that only the list of all events has. */
    private static final Set<String> OF_EVENTS = Set.of("kind", "before", "from", "to");

    private static final String FORMER_ADDRESS = "/events.xhtml";

    /** What earlier releases called {@link View#HISTORY}. */
    private static final String FORMER_VIEW = "problems";

    private final View view;

    private final EventSearch search;
    private final EventLog log;
    private final ClusterView cluster;
    private final CardRecords cards;
    private final ZoneId zone;
    private final Instant now = Instant.now();
    private @Nullable List<IncidentGroup> periods;

    /** The views, in the order of their links. */
    public enum View {
        /** Alerts. */
        HISTORY,
        /** Nodes that came and went. */
        NODES,
        /** All events. */
        ALL;

        /** Its name in the address, and the end of the key of its label. */
        public String word() {
            return EnumWords.of(this);
        }
    }

    @Inject
    public IncidentsPage(Console console, HttpServletRequest request) {
        this(
                console.get(EventRecorder.class).log(),
                console.view(),
                console.get(CardStore.class).records(),
                request.getParameterMap(),
                FORMER_ADDRESS.equals(request.getServletPath()) ? View.ALL : View.HISTORY,
                ReaderZone.of(request));
    }

    /** The page for these parameters and a reader in this zone; without any, it has the view {@code usual}. */
    IncidentsPage(
            EventLog log,
            ClusterView cluster,
            CardRecords cards,
            Map<String, String[]> parameters,
            View usual,
            ZoneId zone) {
        this.log = log;
        this.cluster = cluster;
        this.cards = cards;
        this.zone = zone;
        search = EventSearch.of(parameters, ZoneId.systemDefault(), now);
        String asked = Arrays.stream(parameters.getOrDefault("view", new String[0]))
                .findFirst()
                .orElse("");
        boolean isOfEvents = parameters.keySet().stream().anyMatch(OF_EVENTS::contains);
        view = Arrays.stream(View.values())
                .filter(each -> each.word().equals(asked.equals(FORMER_VIEW) ? View.HISTORY.word() : asked))
                .findFirst()
                .orElse(isOfEvents ? View.ALL : usual);
    }

    /** The names of all views. */
    public List<String> getViews() {
        return Arrays.stream(View.values()).map(View::word).toList();
    }

    /** The name of the chosen view. */
    public String getView() {
        return view.word();
    }

    /** Whether the view lists incidents by their time. */
    public boolean isTimeline() {
        return view != View.ALL;
    }

    /** The night or the day, for "last night" in a search. */
    private String timeWords(@Nullable Instant start) {
        return start == null ? "" : NightOrDay.of(start, zone).searchWords(now.atZone(zone));
    }

    /**
     * The lines of a night or a day.
     *
     * @param period in words
     */
    public record IncidentGroup(String period, List<EqualIncidents> lines) {
        public IncidentGroup {
            lines = List.copyOf(lines);
        }
    }

    /** The nights and days, the newest first. */
    public List<IncidentGroup> getPeriods() {
        if (periods == null) {
            periods = periods();
        }
        return periods;
    }

    private List<IncidentGroup> periods() {
        Map<NodeId, NodeView> nodes = cluster.byId();
        List<Incident> all = view == View.NODES ? Incidents.changes(log.events()) : Incidents.problems(log.events());
        EventFilter asked = search.filter();
        EventFilter withoutText = new EventFilter(asked.kinds(), asked.node(), "", asked.from(), asked.to());
        Map<String, List<NodeIncident>> groups = all.stream()
                .filter(incident -> withoutText.admits(incident.event()) && isFound(incident))
                .limit(LINES)
                .collect(Collectors.groupingBy(
                        incident -> NightOrDay.of(incident.start(), zone).inWords(now.atZone(zone)),
                        LinkedHashMap::new,
                        Collectors.mapping(incident -> row(incident, nodes), Collectors.toList())));
        return groups.entrySet().stream()
                .map(group -> new IncidentGroup(group.getKey(), EqualIncidents.of(group.getValue())))
                .toList();
    }

    private NodeIncident row(Incident incident, Map<NodeId, NodeView> nodes) {
        ClusterEvent event = incident.event();
        boolean isKnown = nodes.containsKey(event.news().node());
        return view == View.NODES
                ? new NodeIncident(event, null, IncidentLine.ofChange(incident, isKnown, zone))
                : new NodeIncident(
                        event,
                        IncidentLine.describe(event.news()).orElse(null),
                        IncidentLine.of(incident, cards, isKnown, isOpen(incident, nodes), zone));
    }

    private boolean isFound(Incident incident) {
        if (text().isEmpty()) {
            return true;
        }
        EventDetails news = incident.event().news();
        String gpus = news.gpus().stream().map(gpu -> " GPU " + gpu).collect(Collectors.joining());
        return ProblemWords.areIn(
                String.join(
                        " ",
                        news.host() + gpus,
                        news.kind().word(),
                        news.reason(),
                        news.problemKind().map(ProblemKind::searchWords).orElse(""),
                        news.describe().map(ProblemText::resolvedCause).orElse(""),
                        timeWords(incident.start())),
                text());
    }

    /** Whether the Active view has it. After a restart of the console, an event of the end can be missing. */
    private static boolean isOpen(Incident incident, Map<NodeId, NodeView> nodes) {
        EventDetails news = incident.event().news();
        return incident.end() == null
                && Optional.ofNullable(nodes.get(news.node())).stream()
                        .flatMap(node -> node.problems().stream())
                        .anyMatch(problem -> problem.key().equals(news.problem())
                                && !problem.isPast()
                                && isAbout(problem.gpu(), news));
    }

    private static boolean isAbout(@Nullable Integer gpu, EventDetails news) {
        return gpu == null ? !news.isPerGpu() : news.gpus().contains(gpu);
    }

    private String text() {
        return Objects.requireNonNullElse(search.given().get("text"), "");
    }

    /** Number of the newest event, shown or not. */
    public long getLast() {
        return log.last();
    }
}
