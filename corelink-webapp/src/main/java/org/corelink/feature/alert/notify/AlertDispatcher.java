package org.corelink.feature.alert.notify;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.feature.alert.notify.Outbox.Delivery;
import org.corelink.feature.alert.notify.RecordFile.Content;
import org.corelink.feature.alert.notify.SenderChoice.Candidate;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertEvaluator;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.gossip.NodeId;
import org.corelink.node.alert.AlertCopy;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alerts, and decides which message each channel gets now. The caller delivers the messages, and stores {@link #content}.
 * For one thread.
 */
public final class AlertDispatcher {
    private final AlertRecords records = new AlertRecords();
    private final AlertEvaluator evaluator = new AlertEvaluator(records);
    private final Outbox outbox = new Outbox(records);
    private final MessagePlanner planner = new MessagePlanner(records, outbox);
    private final SenderChoice choice = new SenderChoice();
    private List<Channel> lastChannels = List.of();
    private List<Alert> active = List.of();

    /** @param stored what the run before has stored */
    public AlertDispatcher(Content stored) {
        records.restore(stored.records());
        stored.heldBack().forEach(planner::holdBack);
        stored.messages().forEach(outbox::restore);
        evaluator.restore(stored.active());
    }

    /**
     * The result of a look.
     *
     * @param alerts all alerts, also those that must still last for some time
     * @param silent alerts and problems that an admin has silenced
     * @param isSender whether this console sends
     * @param candidates all consoles that can send
     * @param deliveries messages to deliver now; each needs a call of {@link #onResult}
     */
    public record Result(
            List<Alert> alerts,
            Set<AlertSubject> silent,
            boolean isSender,
            List<Candidate> candidates,
            List<Delivery> deliveries) {
        public Result {
            alerts = List.copyOf(alerts);
            silent = Set.copyOf(silent);
            candidates = List.copyOf(candidates);
            deliveries = List.copyOf(deliveries);
        }
    }

    /** What any console has reported. */
    public AlertRecords records() {
        return records;
    }

    /** The host of this console has slept since the last look. */
    public void onSlept(long nanos, Moment now) {
        evaluator.onSlept(nanos, now);
    }

    /**
     * Looks at the newest view.
     *
     * @param copy this node's copy of the file of alerts; null if it has none, or its console has just started
     */
    public Result look(ClusterView view, @Nullable AlertCopy copy, AlertSettings settings, Moment now) {
        outbox.dropOldNews();
        List<Channel> channels = settings.channels().stream()
                .filter(channel -> channel.type().isForAlerts())
                .toList();
        if (!channels.equals(lastChannels)) {
            lastChannels = channels;
            records.setChannels(channels.stream().map(Channel::hash).toList());
            outbox.forgetRefusals();
        }
        List<Alert> alerts = evaluator.look(view, now, settings.rules());
        active = alerts.stream().filter(Alert::isActive).toList();
        List<Candidate> candidates = SenderChoice.candidates(view, copy);
        Optional<NodeId> chosen = SenderChoice.sender(candidates).map(Candidate::id);
        boolean isSelf = chosen.isPresent() && chosen.equals(view.self().map(NodeView::id));
        boolean isSender = choice.isReady(isSelf, now.nanos());
        if (chosen.isPresent() && !isSelf) {
            outbox.withdraw(now);
        }
        List<Alert> message = planner.look(alerts, settings, isSender, now);
        if (!message.isEmpty()) {
            outbox.add(message, channels, now);
        }
        if (isSender) {
            channels.forEach(channel -> outbox.addMissed(channel, planner.missed(channel, alerts, now), now));
        }
        List<Delivery> deliveries = copy == null ? List.of() : outbox.due(channels, now.nanos());
        records.expire(now);
        // A problem without a rule causes no notification, but can be silenced on the Alerts page.
        Stream<AlertSubject> problems = view.nodes().stream()
                .flatMap(node -> node.log().current().map(problem -> AlertSubject.of(node, problem)));
        Set<AlertSubject> silent = Stream.concat(alerts.stream().map(Alert::subject), problems)
                .filter(subject -> records.isSilent(subject.hash(), now.time()))
                .collect(Collectors.toSet());
        return new Result(alerts, silent, isSender, candidates, deliveries);
    }

    public void onResult(Delivery delivery, Response response, Moment now) {
        outbox.onResult(delivery, response, now);
    }

    /** Grows with each change of {@link #content}. */
    public int changes() {
        return records.changes() + planner.changes() + outbox.changes();
    }

    /** The alerts that hold now. */
    public Set<AlertSubject> active() {
        return active.stream().map(Alert::subject).collect(Collectors.toSet());
    }

    /** What to store for the next start. */
    public Content content() {
        return new Content(records.all(), outbox.toStore(), planner.heldBack(), active);
    }
}
