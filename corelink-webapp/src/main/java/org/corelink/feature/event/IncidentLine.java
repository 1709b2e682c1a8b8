package org.corelink.feature.event;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemText;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.feature.event.EventLine.EventTone;
import org.corelink.node.Detail;
import org.corelink.shared.Impure;
import org.corelink.ui.page.TableAddress;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/**
 * A row of the History view.
 *
 * @param where node and GPUs
 * @param address of the node's page at that time; empty for several nodes, and for one that was removed
 * @param level class for the style sheet
 * @param label for a node change, the key of its name in the message bundle; empty for an alert
 * @param text what happened, in the past tense once it is over
 * @param cause the evidence and the likely cause; can be empty
 * @param end null if it has not ended, or if nobody knows when
 * @param next what is left to do; empty for nothing
 * @param activeUrl where the Active view shows it; empty once it is over
 * @param zone of the reader
 */
@Impure
public record IncidentLine(
        String where,
        String address,
        String level,
        String label,
        String text,
        String cause,
        Instant start,
        @Nullable Instant end,
        String next,
        String activeUrl,
        ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("MMM d HH:mm", Locale.ENGLISH);

    /** A node change, or an alert of a kind that this release doesn't know. */
    static IncidentLine ofChange(Incident incident, boolean isKnown, ZoneId zone) {
        EventLine event = new EventLine(incident.event(), isKnown, zone);
        return new IncidentLine(
                where(incident),
                address(incident, isKnown),
                event.tone(),
                event.label(),
                "",
                incident.nodes() == 1 ? event.reason() : "",
                incident.start(),
                incident.end(),
                "",
                "",
                zone);
    }

    /** An alert, past or ongoing. */
    static IncidentLine of(Incident incident, CardRecords cards, boolean isKnown, boolean isActive, ZoneId zone) {
        EventDetails news = incident.event().news();
        ProblemText text = describe(news).orElse(null);
        if (text == null) {
            return ofChange(incident, isKnown, zone);
        }
        String followUp = cards.stepAfter(incident.event()).orElseGet(text::followUp);
        return new IncidentLine(
                where(incident),
                address(incident, isKnown),
                EventTone.of(news.kind()).styleClass(),
                "",
                isActive ? text.summary() : text.resolved(),
                isActive ? "" : text.resolvedCause(),
                incident.start(),
                incident.end(),
                isActive ? "" : followUp,
                isActive
                        ? "alerts"
                                + TableAddress.query(new TreeMap<>(
                                        Map.of("machine", news.node().value())))
                        : "",
                zone);
    }

    /** The text without GPU numbers and times, which have columns of their own. */
    static Optional<ProblemText> describe(EventDetails news) {
        // Such an event only has the evidence of the failure detector, which doesn't say what happened.
        boolean isOutage = news.kind() == EventKind.DOWN || news.kind() == EventKind.STALE;
        Optional<ProblemText> text = isOutage
                ? news.problemKind().map(kind -> new Problem(kind, null, null, Detail.NONE, news.host()).describe())
                : news.describe();
        return text.map(each -> each.forGpus(List.of()));
    }

    /** The row for many nodes with the same kind of alert, of which this is the first. */
    IncidentLine ofMany(long nodes, ProblemText alert, Instant first, @Nullable Instant last, boolean isActive) {
        return new IncidentLine(
                nodes + " nodes",
                "",
                level,
                "",
                alert.problem().kind().title(),
                "",
                first,
                last,
                isActive ? "" : alert.forEachNode().followUp(),
                isActive ? "alerts" : "",
                zone);
    }

    private static String where(Incident incident) {
        EventDetails news = incident.event().news();
        return incident.nodes() == 1 ? news.host() + gpus(news.gpus()) : incident.nodes() + " nodes";
    }

    private static String gpus(List<Integer> gpus) {
        return gpus.isEmpty() ? "" : gpus.stream().map(String::valueOf).collect(Collectors.joining(", ", " GPU ", ""));
    }

    private static String address(Incident incident, boolean isKnown) {
        EventDetails news = incident.event().news();
        return incident.nodes() != 1 || !isKnown
                ? ""
                : NodePage.address(news.node())
                        + (news.gpus().isEmpty() ? "" : "&gpu=" + news.gpus().getFirst())
                        + "&at=" + Quantity.time(incident.start());
    }

    /** {@code "01:14 – 01:27"}; only the start if it has not ended. */
    public String time() {
        boolean isShort = end == null || Duration.between(start, end).toMinutes() == 0;
        return TIME.format(start.atZone(zone)) + (isShort ? "" : " – " + endText(start, end));
    }

    private String endText(Instant begin, Instant stop) {
        boolean isSameNight = Duration.between(begin, stop).toHours() < 14;
        return (isSameNight ? TIME : DAY_AND_TIME).format(stop.atZone(zone));
    }

    /** The start for programs. */
    public String isoTime() {
        return Quantity.time(start);
    }

    /** For how long it existed, or has existed; empty if unknown, and for a moment. */
    public String duration() {
        boolean isOpen = !activeUrl.isEmpty();
        Instant stop = end == null && isOpen ? Instant.now() : end;
        if (stop == null || !stop.isAfter(start)) {
            return "";
        }
        return Quantity.age(Duration.between(start, stop).toSeconds());
    }
}
