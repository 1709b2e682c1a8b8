package org.corelink.feature.event;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.cluster.health.ProblemText;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.ui.page.dashboard.ProblemGroup;
import org.jspecify.annotations.Nullable;

/**
 * An incident of a node, or the same one of many nodes.
 *
 * @param key names it in the page
 * @param line what the page shows at first
 * @param parts the lines of the nodes; empty for a single one
 */
public record EqualIncidents(String key, IncidentLine line, List<IncidentLine> parts) {
    public EqualIncidents {
        parts = List.copyOf(parts);
    }

    /**
     * An incident of a node.
     *
     * @param alert null for a node change, which is never folded
     */
    record NodeIncident(ClusterEvent event, @Nullable ProblemText alert, IncidentLine line) {
        /** Incidents with the same topic are folded; empty for never. */
        private String topic() {
            return alert == null ? "" : alert.problem().kind() + (isActive() ? "-active" : "");
        }

        private String node() {
            return event.news().host();
        }

        private boolean isActive() {
            return !line.activeUrl().isEmpty();
        }
    }

    /** These incidents in their order. The same one of many nodes stands at the place of the first. */
    static List<EqualIncidents> of(List<NodeIncident> incidents) {
        return ProblemGroup.together(incidents, NodeIncident::topic, NodeIncident::node).stream()
                .map(same -> same.size() == 1 ? single(same.getFirst()) : joined(same))
                .toList();
    }

    private static EqualIncidents single(NodeIncident incident) {
        return new EqualIncidents(Long.toString(incident.event().number()), incident.line(), List.of());
    }

    private static EqualIncidents joined(List<NodeIncident> same) {
        NodeIncident first = same.getFirst();
        List<IncidentLine> lines = same.stream().map(NodeIncident::line).toList();
        List<Instant> ends =
                lines.stream().map(IncidentLine::end).filter(Objects::nonNull).toList();
        IncidentLine all = first.line()
                .ofMany(
                        same.stream().map(NodeIncident::node).distinct().count(),
                        Objects.requireNonNull(first.alert()),
                        Collections.min(lines.stream().map(IncidentLine::start).toList()),
                        ends.size() == lines.size() ? Collections.max(ends) : null,
                        first.isActive());
        return new EqualIncidents(first.topic() + "-" + same.getLast().event().number(), all, lines);
    }

    /** The line, and those of the nodes. */
    public List<IncidentLine> rows() {
        return Stream.concat(Stream.of(line), parts.stream()).toList();
    }
}
