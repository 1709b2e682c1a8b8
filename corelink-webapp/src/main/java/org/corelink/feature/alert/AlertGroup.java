package org.corelink.feature.alert;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.feature.alert.AlertsPage.AlertLine;
import org.corelink.web.ProblemGroup;

/**
 * An alert, or equal ones of many nodes.
 *
 * @param line what the page shows at first
 * @param parts the alerts of the nodes; empty for a single one
 */
public record AlertGroup(AlertLine line, List<AlertLine> parts) {
    public AlertGroup {
        parts = List.copyOf(parts);
    }

    /** These alerts in their order. Equal ones of many nodes stand at the place of the first. */
    static List<AlertGroup> of(List<AlertLine> alerts) {
        return ProblemGroup.together(alerts, line -> line.title() + " " + line.silent(), AlertLine::host).stream()
                .map(same -> same.size() == 1
                        ? new AlertGroup(same.getFirst(), List.of())
                        : new AlertGroup(joined(same), same))
                .toList();
    }

    private static AlertLine joined(List<AlertLine> same) {
        AlertLine first =
                same.stream().min(Comparator.comparing(AlertLine::start)).orElseThrow();
        return new AlertLine(
                same.stream().map(AlertLine::key).collect(Collectors.joining(",")),
                same.stream().map(AlertLine::host).distinct().count() + " nodes",
                "",
                first.title(),
                first.title(),
                first.start(),
                first.since(),
                first.level(),
                same.stream().allMatch(AlertLine::state),
                same.stream().anyMatch(line -> line.soon().isEmpty()) ? "" : first.soon(),
                first.silent());
    }

    /** Names it in the page, also when it has more alerts. */
    public String name() {
        return parts.isEmpty()
                ? line.key()
                : line.title().replaceAll("[^A-Za-z0-9]+", "-") + (line.silent() ? "-silent" : "");
    }
}
