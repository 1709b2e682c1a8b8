package org.corelink.feature.alert.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.feature.alert.notify.WaitingMessage.Shared;
import org.corelink.feature.alert.notify.WaitingMessage.Stored;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.jspecify.annotations.Nullable;

/**
 * The messages that channels have not accepted yet. After a failure, a channel gets the message again, for a day, also after a restart
 * of the console. A message that a channel refuses for good is not repeated there. Each channel gets one message at a time. While a
 * message fails, the channel gets messages about other alerts. For one thread.
 */
public final class Outbox {
    private static final Duration LONGEST = Duration.ofDays(1);

    /** After this time, an alert that all channels have refused is sent again. */
    private static final long REFUSED = Duration.ofMinutes(30).toNanos();

    private final AlertRecords records;

    /** The oldest first. */
    private final List<WaitingMessage> messages = new ArrayList<>();

    /** Hashes of the channels that have not answered yet. */
    private final Set<Integer> busy = new HashSet<>();

    /** When channels accept the next message. */
    private final Map<Integer, Long> pauses = new HashMap<>();

    /** Until when refused alerts are not sent, by the hash of their subject. */
    private final Map<Integer, Long> refused = new HashMap<>();

    private int changes;

    /** @param records learn which messages are accepted */
    Outbox(AlertRecords records) {
        this.records = records;
    }

    /**
     * A message for a channel, or its next part.
     *
     * @param target the channel with the recipients of mail that have not got it
     */
    public record Delivery(Channel channel, Channel target, List<Alert> alerts, WaitingMessage message) {}

    /** Adds a message for these channels. Without any, it counts as accepted. */
    void add(List<Alert> alerts, List<Channel> channels, Moment now) {
        List<Integer> hashes = channels.stream().map(Channel::hash).toList();
        restore(new Stored(alerts, now.time(), false, hashes));
        if (channels.isEmpty()) {
            finish(alerts, now);
        }
    }

    /** Adds alerts that another console has not delivered to this channel. */
    void addMissed(Channel channel, List<Alert> missed, Moment now) {
        Set<AlertSubject> known = subjects(channel.hash());
        List<Alert> unknown = only(missed, alert -> !known.contains(alert.subject()));
        if (!unknown.isEmpty()) {
            restore(new Stored(unknown, now.time(), true, List.of(channel.hash())));
        }
    }

    void restore(Stored stored) {
        Shared shared = new Shared(stored.since(), stored.accepted());
        if (!shared.isAccepted) {
            stored.alerts().forEach(alert -> records.begin(alert.subject().hash(), alert.leavesOpen()));
        }
        for (int channel : stored.channels()) {
            WaitingMessage message = new WaitingMessage(shared, channel, stored.alerts());
            message.isPublished = shared.isAccepted && message.alerts.stream().allMatch(isMissed(channel));
            messages.add(message);
        }
        changes++;
    }

    /** The messages to store for the next start. */
    List<Stored> toStore() {
        Map<List<Object>, List<WaitingMessage>> equal = messages.stream()
                .collect(Collectors.groupingBy(
                        message -> List.of(message.shared, message.alerts), LinkedHashMap::new, Collectors.toList()));
        return equal.values().stream()
                .map(same -> new Stored(
                        same.getFirst().alerts,
                        same.getFirst().shared.since,
                        same.getFirst().shared.isAccepted,
                        same.stream().map(message -> message.channel).toList()))
                .toList();
    }

    /** Grows when a message is added, accepted or given up. */
    int changes() {
        return changes;
    }

    private static List<Alert> only(List<Alert> alerts, Predicate<Alert> wanted) {
        return alerts.stream().filter(wanted).toList();
    }

    private Predicate<Alert> isMissed(int channel) {
        return alert -> records.isMissed(channel, alert.subject().hash());
    }

    private Set<AlertSubject> subjects(int channel) {
        return messages.stream()
                .filter(message -> message.channel == channel)
                .flatMap(message -> message.subjects().stream())
                .collect(Collectors.toSet());
    }

    /** The messages to deliver now. Each needs a call of {@link #onResult}. Those for channels that no longer exist are dropped. */
    List<Delivery> due(List<Channel> channels, long nowNanos) {
        Set<Integer> known = channels.stream().map(Channel::hash).collect(Collectors.toSet());
        List.copyOf(messages).stream()
                .filter(message -> !known.contains(message.channel))
                .forEach(message -> remove(message, message.alerts));
        List<Delivery> due = new ArrayList<>();
        for (Channel channel : channels) {
            WaitingMessage next = next(channel.hash(), nowNanos);
            if (next != null) {
                busy.add(next.channel);
                Channel target = next.recipients.isEmpty() ? channel : channel.only(next.recipients);
                due.add(new Delivery(channel, target, part(channel, next.alerts), next));
            }
        }
        return due;
    }

    /** A webhook gets all alerts, in several requests. The others shorten the message. */
    private static List<Alert> part(Channel channel, List<Alert> alerts) {
        int most = channel.type() == Channel.Type.WEBHOOK ? WebRequest.MOST_ALERTS : alerts.size();
        return alerts.stream().limit(most).toList();
    }

    /** The message with the fewest attempts. Those about the same alert stay in order. */
    private @Nullable WaitingMessage next(int channel, long nowNanos) {
        if (busy.contains(channel) || nowNanos - pauses.getOrDefault(channel, nowNanos) < 0) {
            return null;
        }
        Set<AlertSubject> earlier = new HashSet<>();
        WaitingMessage next = null;
        for (WaitingMessage message : messages) {
            if (message.channel == channel) {
                Set<AlertSubject> subjects = message.subjects();
                boolean isDue = message.isDue(nowNanos) && Collections.disjoint(earlier, subjects);
                next = isDue && (next == null || message.attempts < next.attempts) ? message : next;
                earlier.addAll(subjects);
            }
        }
        return next;
    }

    /** Drops what another console has reported while no channel accepted it here, or while this channel did not. */
    void dropOldNews() {
        for (WaitingMessage message : List.copyOf(messages)) {
            if (!message.shared.isAccepted) {
                message.alerts = only(
                        message.alerts,
                        alert -> records.isUnderway(alert.subject().hash()));
            } else if (message.isPublished) {
                message.alerts = only(message.alerts, isMissed(message.channel));
            }
            if (message.alerts.isEmpty()) {
                messages.remove(message);
                changes++;
            }
        }
    }

    void onResult(Delivery delivery, Response response, Moment now) {
        WaitingMessage message = delivery.message();
        busy.remove(message.channel);
        pauses.put(message.channel, now.nanos() + response.delay().toNanos());
        message.onResponse(response, now.nanos());
        boolean isWithdrawn = !messages.contains(message);
        if (response.isAccepted()) {
            onAccepted(message, isWithdrawn ? delivery.alerts() : message.alerts, now);
        } else if (isWithdrawn) {
            return;
        }
        boolean isLate = message.shared.since.isBefore(now.time().minus(LONGEST));
        if (isLate || response.isFinal()) {
            end(message, isLate ? message.alerts : delivery.alerts(), response, now);
        }
        messages.stream()
                .filter(other -> other.shared.equals(message.shared) && other.attempts > 0)
                .forEach(other -> publishMissed(other, now));
    }

    private void onAccepted(WaitingMessage message, List<Alert> alerts, Moment now) {
        messages.stream()
                .filter(other -> other.channel == message.channel)
                .forEach(other -> other.repeatFailed(now.nanos()));
        if (!message.shared.isAccepted) {
            message.shared.isAccepted = true;
            finish(alerts, now);
        }
    }

    private void finish(List<Alert> alerts, Moment now) {
        alerts.forEach(alert -> records.finish(alert.subject().hash(), alert.leavesOpen(), now));
    }

    /** The channel has got these alerts of the message, or never gets them. */
    private void end(WaitingMessage message, List<Alert> alerts, Response response, Moment now) {
        List<Alert> lost = remove(message, alerts);
        if (response.verdict() == Verdict.REFUSED) {
            refused.values().removeIf(until -> now.nanos() - until >= 0);
            lost.forEach(alert -> refused.put(alert.subject().hash(), now.nanos() + REFUSED));
        }
        // The channel misses an alert as long as a later message about it waits, or if another console has sent its
        // end.
        Set<AlertSubject> later = subjects(message.channel);
        only(
                        alerts,
                        alert -> !later.contains(alert.subject())
                                && (!response.isAccepted()
                                        || records.isOpen(alert.subject().hash()) == alert.leavesOpen()))
                .forEach(alert ->
                        records.setMissed(message.channel, alert.subject().hash(), false, now));
    }

    /** The channel does not get these alerts any more. Returns those that no channel gets, which count as not sent. */
    private List<Alert> remove(WaitingMessage message, List<Alert> alerts) {
        Set<Alert> removed = Set.copyOf(alerts);
        message.alerts = only(message.alerts, alert -> !removed.contains(alert));
        if (message.alerts.isEmpty()) {
            messages.remove(message);
        }
        changes++;
        Set<Alert> waiting = messages.stream()
                .filter(other -> other.shared.equals(message.shared))
                .flatMap(other -> other.alerts.stream())
                .collect(Collectors.toSet());
        List<Alert> lost = only(alerts, alert -> !message.shared.isAccepted && !waiting.contains(alert));
        lost.forEach(alert -> records.abandon(alert.subject().hash()));
        return lost;
    }

    /** Whether all channels have refused the alert a short time ago. */
    boolean isRefused(int alert, long nowNanos) {
        return nowNanos - refused.getOrDefault(alert, nowNanos) < 0;
    }

    /** Allows refused messages again, because the new channels may accept them. */
    void forgetRefusals() {
        refused.clear();
    }

    /** Publishes what the channel misses of an accepted message, so that the next sender delivers it. */
    private void publishMissed(WaitingMessage message, Moment now) {
        if (message.shared.isAccepted) {
            message.isPublished = true;
            message.alerts.forEach(
                    alert -> records.setMissed(message.channel, alert.subject().hash(), true, now));
        }
    }

    /** Another console sends now. It repeats the messages that channels have not accepted. */
    void withdraw(Moment now) {
        for (WaitingMessage message : List.copyOf(messages)) {
            publishMissed(message, now);
            remove(message, message.alerts);
        }
    }
}
