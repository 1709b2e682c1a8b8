package org.corelink.feature.event;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.corelink.web.ProblemGroup;
import org.jspecify.annotations.Nullable;

/**
 * An incident of a node, or the same one of many nodes.
 *
 * @param line what the page shows at first
 * @param parts the lines of the nodes; empty for a single one
 */
public record EqualIncidents(IncidentLine line, List<IncidentLine> parts) {
    public EqualIncidents {
        parts = List.copyOf(parts);
    }

    /**
     * An incident of a node.
     *
     * @param title short name of its problem; empty for a change that is no problem
     */
    record NodeIncident(String node, String title, IncidentLine line) {}

    /** These incidents in their order. The same one of many nodes stands at the place of the first. */
    static List<EqualIncidents> of(List<NodeIncident> incidents) {
        return ProblemGroup.together(incidents, NodeIncident::title, NodeIncident::node).stream()
                .map(same ->
                        same.size() == 1 ? new EqualIncidents(same.getFirst().line(), List.of()) : joined(same))
                .toList();
    }

    private static EqualIncidents joined(List<NodeIncident> same) {
        NodeIncident first = same.getFirst();
        List<IncidentLine> lines = same.stream().map(NodeIncident::line).toList();
        boolean hasEnded = lines.stream().noneMatch(line -> line.end() == null);
        IncidentLine all = first.line()
                .ofMany(
                        same.stream().map(NodeIncident::node).distinct().count(),
                        first.node(),
                        first.title(),
                        farthest(lines, IncidentLine::start, Comparator.reverseOrder()),
                        hasEnded ? farthest(lines, IncidentLine::end, Comparator.naturalOrder()) : null);
        return new EqualIncidents(all, lines);
    }

    private static @Nullable Instant farthest(
            List<IncidentLine> lines, Function<IncidentLine, @Nullable Instant> time, Comparator<Instant> order) {
        return lines.stream().map(time).filter(Objects::nonNull).max(order).orElse(null);
    }

    /** The line, and those of the nodes. */
    public List<IncidentLine> rows() {
        return Stream.concat(Stream.of(line), parts.stream()).toList();
    }

    /** Names it among the incidents of the page. */
    public String key() {
        return parts.isEmpty() ? line.address() + " " + line.isoTime() : line.text();
    }
}
