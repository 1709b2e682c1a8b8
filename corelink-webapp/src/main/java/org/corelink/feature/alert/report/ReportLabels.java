package org.corelink.feature.alert.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.feature.alert.notify.ChannelLine;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.notify.Secrets;
import org.corelink.node.label.Label;
import org.corelink.shared.text.KnownWords;

/**
 * Checks the label of a report against the labels of the nodes. A report line reads any unknown {@code name=value} as a label, so one that
 * no node has is probably a mistake. It is only a warning, because the node may be added later.
 *
 * @param known the labels of all nodes
 */
public record ReportLabels(Set<Label> known) {
    public ReportLabels {
        known = Set.copyOf(known);
    }

    public static ReportLabels of(ClusterView view) {
        return new ReportLabels(view.nodes().stream()
                .flatMap(node -> node.state().host().system().labels().stream())
                .collect(Collectors.toSet()));
    }

    /** The label for display; empty for the whole cluster. With an unknown name it may be a mistyped option, whose value may be secret. */
    public String describe(Report report) {
        Label label = report.label();
        return label != null && values(label.name()).isEmpty() ? Secrets.hidden(label.name()) : report.subject();
    }

    /** Empty if the report covers at least one node. */
    public Optional<String> warning(Report report) {
        Label label = report.label();
        if (label == null || known.contains(label)) {
            return Optional.empty();
        }
        Set<String> values = values(label.name());
        if (values.isEmpty()) {
            return Optional.of("No node has a label named \"" + label.name() + "\", so this report will be empty."
                    + " The only options are " + String.join(", ", new TreeSet<>(ChannelLine.MAIL_OPTIONS)) + ".");
        }
        return Optional.of("No node has the label " + label + ", so this report will be empty."
                + KnownWords.nearest(label.value(), values)
                        .map(near -> " Did you mean \"" + near + "\"?")
                        .orElse(""));
    }

    /** The warnings about these reports, each with its recipients. */
    public List<String> warnings(List<Report> reports) {
        return reports.stream()
                .flatMap(report -> warning(report).stream()
                        .map(text -> "Monthly report to "
                                + String.join(", ", report.channel().arguments()) + ": " + text))
                .toList();
    }

    private Set<String> values(String name) {
        return known.stream()
                .filter(label -> label.name().equals(name))
                .map(Label::value)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
