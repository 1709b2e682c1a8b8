package org.corelink.feature.alert.notify;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.corelink.feature.alert.notify.SenderChoice.Candidate;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertSubject;
import org.jspecify.annotations.Nullable;

/**
 * What pages show of the alerts.
 *
 * @param alerts all alerts, also those that must still last for some time
 * @param silent alerts and problems that an admin has silenced
 * @param hasFile whether this node has a valid copy of the file
 * @param problem why the newest content of the file does not apply; null if it does
 * @param sender name of the console that sends; empty if none does
 * @param oldCopies names of the nodes with an old copy
 */
public record AlertStatus(
        AlertSettings settings,
        List<Alert> alerts,
        Set<AlertSubject> silent,
        boolean hasFile,
        @Nullable String problem,
        String sender,
        List<String> oldCopies) {
    /** Before the first look. */
    public static final AlertStatus NONE =
            new AlertStatus(AlertSettings.DEFAULT, List.of(), Set.of(), false, null, "", List.of());

    public AlertStatus {
        alerts = List.copyOf(alerts);
        silent = Set.copyOf(silent);
        oldCopies = List.copyOf(oldCopies);
    }

    public static AlertStatus of(SettingsCopy.State file, AlertDispatcher.Result result) {
        List<Candidate> candidates = result.candidates();
        return new AlertStatus(
                file.settings(),
                result.alerts(),
                result.silent(),
                file.copy() != null,
                file.problem(),
                SenderChoice.sender(candidates).map(Candidate::name).orElse(""),
                SenderChoice.newest(candidates).stream()
                        .flatMap(newest -> candidates.stream()
                                .filter(each -> each.copy().hash() != newest.hash())
                                .map(Candidate::name))
                        .toList());
    }

    /**
     * Checks that this console may write its first file. The newest file applies to all consoles, so a file without channels would end
     * all messages.
     *
     * @throws IllegalArgumentException if another console sends; the message names it
     */
    public void requireNoOtherSender() {
        if (!sender.isEmpty()) {
            throw new IllegalArgumentException(
                    "Notifications are sent by " + sender + ". Make this change in the web UI of " + sender
                            + ", or copy its \"" + AlertFile.FILE + "\" file to this node first.");
        }
    }

    /** Whether another node sends notifications, with a file that this node doesn't have. */
    public boolean isSentElsewhere() {
        return !hasFile && !sender.isEmpty();
    }

    /** What is wrong now: active alerts, and those of reported rules that must still last for some time. */
    public List<Alert> present() {
        return alerts.stream()
                .filter(alert -> alert.phase() == Alert.Phase.ACTIVE
                        && (alert.isActive() || settings.isSent(alert.subject().rule())))
                .toList();
    }

    /**
     * The last answer of a channel.
     *
     * @param time when it came
     * @param accepted whether the channel has taken the message
     */
    public record LastResponse(Instant time, boolean accepted, String text) {}

    /**
     * A message that a channel will never accept.
     *
     * @param title of the message
     */
    public record Refusal(LastResponse response, String title) {}
}
