package org.corelink.feature.alert;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.feature.alert.NotificationsPage.ChannelRow;
import org.corelink.feature.alert.notify.AlertSettings;
import org.corelink.feature.alert.notify.AlertStatus.LastResponse;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.report.ReportLabels;
import org.corelink.node.label.Label;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;

/** The monthly reports under Admin › Notifications. */
@Named
@RequestScoped
public class ReportForm {
    /** Labels with settings, which are no groups of nodes. */
    private static final Set<String> SETTINGS = Set.of(Label.MAINTENANCE, Label.MAINTENANCE_NOTE, Label.ENERGY_PRICE);

    private final AlertService alerts;
    private final AlertSettings settings;
    private final ClusterView cluster;
    private final ReaderZone zone;

    @Inject
    public ReportForm(Console console, HttpServletRequest request) {
        alerts = console.get(AlertService.class);
        settings = alerts.status().settings();
        cluster = console.view();
        zone = new ReaderZone(request);
    }

    /**
     * A report in text.
     *
     * @param channel its recipients, and the last response
     * @param subject the label of its nodes; empty for the whole cluster
     * @param warning if no node has that label; empty otherwise
     */
    public record ReportRow(ChannelRow channel, String subject, String warning, boolean people) {}

    public List<ReportRow> getReports() {
        ReportLabels labels = ReportLabels.of(cluster);
        return settings.reports().stream().map(report -> row(report, labels)).toList();
    }

    private ReportRow row(Report report, ReportLabels labels) {
        String recipients = String.join(", ", report.channel().arguments());
        return new ReportRow(
                ChannelRow.of(report.hash(), recipients, lastResponse(report), Optional.empty(), zone),
                labels.describe(report),
                labels.warning(report).orElse(""),
                report.hasPeople());
    }

    /** The last response of the mail server, also to the mail of a single recipient. */
    private Optional<LastResponse> lastResponse(Report report) {
        return Stream.concat(Stream.of(report), report.single().stream())
                .flatMap(each -> alerts.lastResponse(each.channel()).stream())
                .max(Comparator.comparing(LastResponse::time));
    }

    /** The labels of all nodes, such as {@code team=vision}. */
    public List<String> getLabels() {
        return ReportLabels.of(cluster).known().stream()
                .filter(label -> !SETTINGS.contains(label.name()))
                .map(Label::toString)
                .sorted()
                .toList();
    }

    /** Whether the file has no mail server that a new report can use. */
    public boolean isServerNeeded() {
        return settings.channels().stream()
                .noneMatch(channel -> channel.options().containsKey("smtp"));
    }

    /** The mail server of the first report, for the next one; empty if there is none. */
    public String getServer() {
        return settings.reports().stream()
                .map(report -> report.channel().options().getOrDefault("smtp", ""))
                .findFirst()
                .orElse("");
    }
}
