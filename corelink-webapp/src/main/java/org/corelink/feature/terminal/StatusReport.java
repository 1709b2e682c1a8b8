package org.corelink.feature.terminal;

import static org.corelink.shared.text.Plural.counted;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.Mode;
import org.corelink.job.cluster.JobCounts;
import org.corelink.node.NodeStatus;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.table.CellText;
import org.corelink.ui.table.Listing.Totals;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.StyledLine.Style;
import org.corelink.ui.table.TextTable;
import org.corelink.ui.terminal.SshTarget;

/** The output of {@code corelink status} for a running server. */
record StatusReport(ServerFacts server, int httpsPort, ListingBuilder cluster, long silencedAlerts, JobCounts jobs) {
    private static final int MAX_ALERTS = 5;
    private static final int LABEL_WIDTH = 12;

    List<String> lines(OptionalInt width, boolean color, List<String> accessLimit) {
        Totals totals = cluster.totals();
        List<StyledLine> lines = new ArrayList<>();
        lines.add(new StyledLine(color)
                .append("CoreLink " + server.version() + " is ", Style.PLAIN)
                .append("running", Style.GOOD)
                .append(" on " + server.node() + " (up " + uptime() + ").", Style.PLAIN));
        lines.add(field("Runs as", server.describeLaunch(), Style.PLAIN, color));
        if (server.launch() == ServerFacts.Launch.CONTAINER) {
            lines.add(field(
                    "", "The host's sessions are hidden, so may-restart --idle always refuses.", Style.FAINT, color));
        }
        lines.add(field("URL", server.url(httpsPort), Style.PLAIN, color));
        EncryptionStatus encryption = server.encryption().get();
        lines.add(field("Encryption", describe(encryption), Style.PLAIN, color));
        encryption.advice().forEach(advice -> lines.add(field("", advice, Style.WARNING, color)));
        for (int i = 0; i < accessLimit.size(); i++) {
            lines.add(field(i == 0 ? "Access" : "", accessLimit.get(i), Style.PLAIN, color));
        }
        lines.add(field("Nodes", NodeList.states(totals), Style.PLAIN, color));
        cluster.maintenance().stream()
                .limit(MAX_ALERTS)
                .forEach(text -> lines.add(field("", text, Style.PLAIN, color)));
        lines.add(field("GPUs", gpus(totals), Style.PLAIN, color));
        cluster.view()
                .self()
                .map(NodeView::state)
                .filter(state -> totals.gpus() == 0 && state.hasReadGpus())
                .ifPresent(state -> TextTable.wrap(
                                state.explainMissingGpus(), width.orElse(Integer.MAX_VALUE) - LABEL_WIDTH)
                        .forEach(line -> lines.add(field("", line, Style.FAINT, color))));
        if (!jobs.isEmpty()) {
            lines.add(field("Jobs", jobs.text(), Style.PLAIN, color));
        }
        List<NodeAlert> alerts = cluster.alerts();
        lines.add(field(
                "Alerts",
                alertCount(totals) + (silencedAlerts == 0 ? "" : " (" + silencedAlerts + " silenced)"),
                alerts.isEmpty() ? Style.PLAIN : Style.WARNING,
                color));
        alerts.stream()
                .sorted(Comparator.comparing(alert -> !alert.isCritical()))
                .limit(MAX_ALERTS)
                .forEach(alert -> lines.add(new StyledLine(color)
                        .append(
                                StyledLine.cut(
                                        "  ! " + alert.host() + ": " + cluster.text(alert),
                                        width.orElse(Integer.MAX_VALUE)),
                                alert.isCritical() ? Style.BAD : Style.WARNING)));
        if (alerts.size() > MAX_ALERTS) {
            String more = "  ... and " + (alerts.size() - MAX_ALERTS) + " more. To see all: corelink nodes";
            lines.add(new StyledLine(color).append(more, Style.FAINT));
        }
        NodeList.notes(totals).forEach(note -> lines.add(new StyledLine(color).append(note, Style.WARNING)));
        return lines.stream()
                .map(line -> color ? line.toAnsi() : line.toString())
                .toList();
    }

    private static StyledLine field(String label, String text, Style style, boolean color) {
        return new StyledLine(color)
                .append(label, Style.STRONG)
                .pad(LABEL_WIDTH - label.length())
                .append(text, style);
    }

    private String uptime() {
        return CellText.duration(
                Math.max(0, Duration.between(server.start(), cluster.now()).toSeconds()));
    }

    private String describe(EncryptionStatus encryption) {
        return switch (encryption.mode()) {
            case OPEN -> "off" + howToEncrypt(encryption);
            case MIXED -> "mixed. Unencrypted nodes are still accepted";
            case SEALED -> "on";
        };
    }

    /** All nodes advise the same CA node, so following this on several doesn't make two clusters. */
    private String howToEncrypt(EncryptionStatus encryption) {
        if (!encryption.otherCluster().isEmpty() || encryption.fixedMode().isPresent()) {
            // The advice below has the next step.
            return "";
        }
        List<NodeView> online = cluster.view().nodes().stream()
                .filter(node -> node.isAlive() && !node.state().simulated())
                .sorted(Comparator.comparing(NodeView::name))
                .toList();
        if (server.launch() == ServerFacts.Launch.SERVICE) {
            return ". To encrypt cluster traffic: corelink setup"
                    + online.stream()
                            .map(node -> " " + (node.self() ? "localhost" : SshTarget.address(node)))
                            .collect(Collectors.joining());
        }
        return online.isEmpty() || online.getFirst().self()
                ? ". To encrypt cluster traffic: corelink encrypt"
                : ". To encrypt cluster traffic, run corelink invite on "
                        + online.getFirst().name() + ", and paste its command here.";
    }

    private String gpus(Totals totals) {
        if (cluster.view().self().filter(self -> self.state().hasReadGpus()).isEmpty() && totals.gpus() == 0) {
            return "not read yet";
        }
        return totals.gpus() == 0 ? "none found" : totals.freeGpus() + " of " + totals.gpus() + " free";
    }

    private String alertCount(Totals totals) {
        Long nodes = totals.nodesWithAlerts();
        return nodes == null || nodes == 0 ? "none" : cluster.alerts().size() + " active on " + counted(nodes, "node");
    }

    /** The first fields are those that {@code --status --json} has always had for a container. */
    String json() {
        Totals totals = cluster.totals();
        EncryptionStatus encryption = server.encryption().get();
        Instant start = server.start().truncatedTo(ChronoUnit.SECONDS);
        return JsonFields.toText(json -> json.flag("running", true)
                .text("status", "running")
                .text("since", start)
                .flag(
                        "gpus",
                        cluster.view()
                                .self()
                                .filter(self -> self.state().hasReadGpus())
                                .map(self -> !self.state().gpus().isEmpty())
                                .orElse(null))
                .text("version", server.version())
                .number("port", httpsPort)
                .text("path", server.path())
                .text("runsAs", EnumWords.of(server.launch()))
                .text("node", server.node())
                .text("url", server.url(httpsPort))
                .text("encryption", encryptionWord(encryption.mode()))
                .texts("encryptionAdvice", encryption.advice())
                .number("nodeCount", totals.nodes())
                .number("onlineNodeCount", totals.byStatus().getOrDefault(NodeStatus.ONLINE, 0L))
                .number("gpuCount", totals.gpus())
                .number("freeGpuCount", totals.freeGpus())
                .number("activeAlertCount", cluster.alerts().size()));
    }

    private static String encryptionWord(Mode mode) {
        return switch (mode) {
            case OPEN -> "off";
            case MIXED -> "partial";
            case SEALED -> "on";
        };
    }
}
