package org.corelink.feature.alert.notify;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;

/**
 * Decides when Alertmanager gets the active alerts: every minute, and at once after a change. An alert is resolved when the other channels
 * report its end, so it keeps firing through a short break and while its node is unreachable. For one thread.
 */
public final class ActiveAlerts {
    private static final long REPEAT = Duration.ofMinutes(1).toNanos();

    private final AlertRecords records;
    private Map<AlertSubject, Alert> last = Map.of();
    private long sentNanos;

    /** @param records say which alerts were reported and have not ended yet */
    public ActiveAlerts(AlertRecords records) {
        this.records = records;
    }

    /**
     * What Alertmanager gets.
     *
     * @param ended alerts that were active at the last time
     */
    public record Change(List<Alert> active, List<Alert> ended) {}

    /**
     * What to send now; empty for nothing.
     *
     * @param silent alerts that an administrator has silenced
     */
    public Optional<Change> look(List<Alert> alerts, Set<AlertSubject> silent, AlertSettings settings, Moment now) {
        Map<AlertSubject, Alert> firing = new LinkedHashMap<>(last);
        firing.keySet().removeIf(subject -> !records.isOpen(subject.hash()));
        for (Alert alert : alerts) {
            AlertSubject subject = alert.subject();
            if (alert.isActive() && (last.containsKey(subject) || !settings.isQuiet(subject.rule(), now.time()))) {
                firing.put(subject, alert);
            } else if (alert.phase() == Phase.OVER && alert.remaining().isZero()) {
                firing.remove(subject);
            }
        }
        firing.keySet().removeIf(subject -> silent.contains(subject) || !settings.isSent(subject.rule()));
        if (firing.keySet().equals(last.keySet()) && (firing.isEmpty() || now.nanos() - sentNanos < REPEAT)) {
            return Optional.empty();
        }
        List<Alert> ended = last.values().stream()
                .filter(before -> !firing.containsKey(before.subject()))
                .toList();
        last = firing;
        sentNanos = now.nanos();
        return Optional.of(new Change(List.copyOf(firing.values()), ended));
    }
}
