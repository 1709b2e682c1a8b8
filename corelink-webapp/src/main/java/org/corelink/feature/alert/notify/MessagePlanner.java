package org.corelink.feature.alert.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.JointAlerts;
import org.corelink.node.alert.AlertRecord;

/** Decides what to send: each alert once, and its end once. For one thread. */
final class MessagePlanner {
    /** Alerts that begin within this time share a message. */
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    /** Nodes rarely return at the same moment. */
    private static final Duration ENDED_TOGETHER = Duration.ofSeconds(45);

    private final AlertRecords records;
    private final JointAlerts joint;
    private final Outbox outbox;

    /** Alerts that began in quiet hours, by the hash of their subject. */
    private final Map<Integer, Alert> heldBack = new HashMap<>();

    private int changes;

    MessagePlanner(AlertRecords records, Outbox outbox) {
        this.records = records;
        joint = new JointAlerts(records);
        this.outbox = outbox;
    }

    /**
     * The alerts of the message that is due now; empty for none.
     *
     * @param isSender whether this console sends; the others only remember what quiet hours hold back
     */
    List<Alert> look(List<Alert> alerts, AlertSettings settings, boolean isSender, Moment now) {
        if (isSender) {
            joint.split(alerts, now);
        }
        alerts.stream()
                .filter(alert ->
                        alert.phase() == Phase.OVER && alert.remaining().isZero())
                .map(alert -> alert.subject().hash())
                .filter(records::isSilentToTheEnd)
                .forEach(alert -> records.endSilence(alert, now));
        List<Alert> unsent = alerts.stream()
                .filter(alert -> alert.phase() == Phase.OVER
                        || settings.isSent(alert.subject().rule()))
                .filter(alert -> isUnsent(alert, now) && !isSilent(alert, now.time()))
                .toList();
        unsent.stream()
                .filter(alert -> alert.isActive() && isQuiet(alert, settings, now.time()))
                .forEach(this::holdBack);
        List<Alert> past = takePast(alerts, settings, now);
        List<Alert> loud = unsent.stream()
                .filter(alert -> !isQuiet(alert, settings, now.time()))
                .toList();
        boolean isDue = !past.isEmpty()
                || loud.stream().anyMatch(alert -> alert.remaining().isZero());
        return isSender && isDue
                ? Stream.concat(loud.stream().filter(MessagePlanner::isShared), past.stream())
                        .sorted(Comparator.comparing(Alert::phase))
                        .toList()
                : List.of();
    }

    private static boolean isShared(Alert alert) {
        return alert.isDueIn(alert.phase() == Phase.OVER ? ENDED_TOGETHER : TOGETHER);
    }

    /** Holds back an alert until quiet hours end, perhaps one of the run before. */
    void holdBack(Alert alert) {
        if (heldBack.put(alert.subject().hash(), alert) == null) {
            changes++;
        }
    }

    /** The alerts that quiet hours hold back, to be stored. */
    List<Alert> heldBack() {
        return List.copyOf(heldBack.values());
    }

    /** Grows when quiet hours hold back another alert or release one. */
    int changes() {
        return changes;
    }

    private static boolean isQuiet(Alert alert, AlertSettings settings, Instant now) {
        return settings.isQuiet(alert.subject().rule(), now);
    }

    private boolean isSilent(Alert alert, Instant now) {
        return records.isSilent(alert.subject().hash(), now);
    }

    private boolean isUnsent(Alert alert, Moment now) {
        int hash = alert.subject().hash();
        return !records.isUnderway(hash)
                && !joint.isUnderway(alert.subject())
                && !outbox.isRefused(hash, now.nanos())
                && isNews(alert);
    }

    /** Whether the newest record has something else. */
    private boolean isNews(Alert alert) {
        Optional<AlertRecord> record = records.of(alert.subject().hash());
        Duration pause = alert.pause();
        if (alert.phase() != Phase.OVER && pause != null) {
            return record.filter(sent -> !sent.time().isBefore(alert.since().minus(pause)))
                    .isEmpty();
        }
        return record.filter(AlertRecord::open).isPresent() == (alert.phase() == Phase.OVER);
    }

    /** The alerts that quiet hours have held back and that are over when these end. */
    private List<Alert> takePast(List<Alert> alerts, AlertSettings settings, Moment now) {
        Set<AlertSubject> active =
                alerts.stream().filter(Alert::isActive).map(Alert::subject).collect(Collectors.toSet());
        alerts.forEach(alert -> JointAlerts.of(alert.subject()).ifPresent(active::add));
        List<Alert> released = heldBack.values().stream()
                .filter(alert -> !isQuiet(alert, settings, now.time()))
                .toList();
        changes += released.size();
        heldBack.values().removeAll(released);
        return released.stream()
                .filter(alert -> !active.contains(alert.subject()) && isUnsent(alert, now))
                .map(Alert::past)
                .toList();
    }

    /** What a channel misses: the former sender could not deliver it. */
    List<Alert> missed(Channel channel, List<Alert> alerts, Moment now) {
        return alerts.stream()
                .filter(alert -> alert.remaining().isZero()
                        && records.isMissed(channel.hash(), alert.subject().hash())
                        && !isUnsent(alert, now)
                        && !isSilent(alert, now.time()))
                .toList();
    }
}
