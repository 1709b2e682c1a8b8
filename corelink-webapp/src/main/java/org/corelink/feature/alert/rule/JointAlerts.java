package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.rule.Alert.Phase;

/**
 * Alerts about all GPUs of a node together, as CoreLink 0.02.0 reported them. Today each GPU has an alert of its own, which must not
 * repeat them.
 */
public record JointAlerts(AlertRecords records) {
    /** GPUs that began later than the first one were not part of the message. */
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    /** The joint alert that may have reported this one; empty for rules that have always reported each GPU. */
    public static Optional<AlertSubject> of(AlertSubject subject) {
        return subject.gpu() == null || BuiltInRules.hasAlwaysReportedEachGpu(subject.rule())
                ? Optional.empty()
                : Optional.of(new AlertSubject(subject.rule(), subject.node(), null));
    }

    /** Whether a joint message about it waits for a channel. */
    public boolean isUnderway(AlertSubject subject) {
        return of(subject).filter(joint -> records.isUnderway(joint.hash())).isPresent();
    }

    /** Replaces each record of a joint alert by records of the GPUs that it was about. */
    public void split(List<Alert> alerts, Moment now) {
        Map<AlertSubject, List<Alert>> parts = alerts.stream()
                .filter(alert -> alert.phase() == Phase.ACTIVE
                        && of(alert.subject())
                                .filter(joint -> !records.isUnderway(joint.hash()) && records.isOpen(joint.hash()))
                                .isPresent())
                .collect(Collectors.groupingBy(alert -> of(alert.subject()).orElseThrow()));
        parts.forEach((joint, gpus) -> {
            Instant first = gpus.stream()
                    .map(Alert::since)
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            gpus.stream()
                    .filter(alert -> !alert.since().isAfter(first.plus(TOGETHER)))
                    .forEach(alert -> records.finish(alert.subject().hash(), true, now));
            records.finish(joint.hash(), false, now);
        });
    }
}
