package org.corelink.feature.alert;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.QueryWords;
import org.corelink.feature.alert.notify.AlertStatus;
import org.corelink.feature.alert.notify.AlertStatus.LastResponse;
import org.corelink.feature.alert.notify.AlertStatus.Refusal;
import org.corelink.feature.alert.notify.Channel;
import org.corelink.feature.alert.notify.QuietHours;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;

/** Admin › Notifications: channels and alert rules. Viewers can read it too. */
@Named
@RequestScoped
public class NotificationsPage {
    private final AlertService alerts;
    private final HttpServletRequest request;
    private final AlertStatus status;
    private final ClusterView cluster;

    @Inject
    public NotificationsPage(Console console, HttpServletRequest request) {
        alerts = console.get(AlertService.class);
        this.request = request;
        status = alerts.status();
        cluster = console.view();
    }

    /** The rules: those of this cluster first. */
    public List<RuleRow> getRules() {
        QueryWords words = new QueryWords(Row.of(cluster));
        return status.settings().rules().stream()
                .map(rule -> RuleRow.of(rule, status, words))
                .sorted((one, other) -> Boolean.compare(other.own(), one.own()))
                .toList();
    }

    public List<ChannelRow> getChannels() {
        List<ChannelRow> lines = new ArrayList<>();
        ReaderZone zone = new ReaderZone(request);
        List<Channel> channels = status.settings().channels();
        List<String> labels = Channel.labels(channels);
        for (Channel channel : channels) {
            lines.add(ChannelRow.of(
                    channel.hash(),
                    labels.get(lines.size()),
                    alerts.lastResponse(channel),
                    alerts.lastRefusal(channel),
                    zone));
        }
        return lines;
    }

    /** The kinds of channels that the page can add; others need the file on the node. */
    public List<String> getChannelTypes() {
        return Arrays.stream(Channel.Type.values())
                .filter(type -> type != Channel.Type.COMMAND)
                .map(Channel.Type::word)
                .toList();
    }

    /** The hours without messages; empty for none. */
    public String getQuiet() {
        QuietHours quiet = status.settings().quiet();
        return quiet == null ? "" : quiet.toString();
    }

    /** The search for a new rule, from the address. */
    public String getSearch() {
        return Objects.requireNonNullElse(request.getParameter("search"), "");
    }

    /** Why the newest content of the file does not apply; empty if it does. */
    public String getProblem() {
        return Objects.requireNonNullElse(status.problem(), "");
    }

    /** Name of the console that sends; empty if none does. */
    public String getSender() {
        return status.sender();
    }

    /** Whether another console sends by a file that this node does not have. */
    public boolean isSentElsewhere() {
        return status.isSentElsewhere();
    }

    /** Names of the nodes with an old copy of the file. */
    public String getOldCopies() {
        return String.join(", ", status.oldCopies());
    }

    /** The text of the file without secrets. */
    public String getText() {
        try {
            return alerts.text();
        } catch (IOException e) {
            return "# Can't read the file: " + e.getMessage();
        }
    }

    /**
     * A rule in text.
     *
     * @param duration how long a state must last; empty for an event
     * @param matches number of its alerts, also of those that have not lasted long enough
     * @param own whether the file defines it
     */
    public record RuleRow(String name, String meaning, String duration, long matches, boolean sent, boolean own) {
        static RuleRow of(AlertRule rule, AlertStatus status, QueryWords words) {
            boolean isOwn = !BuiltInRules.has(rule.name());
            return new RuleRow(
                    rule.name(),
                    isOwn && Query.parse(rule.meaning()) instanceof QueryResult.Understood(Query search)
                            ? words.of(search)
                            : rule.meaning(),
                    rule.isEvent() ? "" : describe(rule.duration()),
                    status.alerts().stream()
                            .filter(alert -> alert.phase() == Alert.Phase.ACTIVE
                                    && alert.subject().rule().equals(rule.name()))
                            .count(),
                    status.settings().isSent(rule.name()),
                    isOwn);
        }

        private static String describe(Duration duration) {
            return duration.toSeconds() < 60
                    ? duration.toSeconds() + " s"
                    : duration.toMinutes() % 60 == 0 ? duration.toHours() + " h" : duration.toMinutes() + " min";
        }
    }

    /**
     * A channel in text.
     *
     * @param hash names it in forms
     * @param response its last response; empty for none
     * @param refused title of the last message that it has refused for good, with the reason; empty for none
     */
    public record ChannelRow(int hash, String label, String response, String time, boolean failed, String refused) {
        static ChannelRow of(
                int hash, String label, Optional<LastResponse> response, Optional<Refusal> refusal, ReaderZone zone) {
            return new ChannelRow(
                    hash,
                    label,
                    response.map(LastResponse::text).orElse(""),
                    response.map(last -> time(last, zone)).orElse(""),
                    response.filter(last -> !last.accepted()).isPresent(),
                    refusal.map(last -> time(last.response(), zone) + " " + last.title() + ": "
                                    + last.response().text())
                            .orElse(""));
        }

        private static String time(LastResponse response, ReaderZone zone) {
            return String.valueOf(zone.localise(Quantity.time(response.time())));
        }
    }
}
