package org.corelink.feature.alert.notify;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertSubject;

/** What a channel misses of a message. For one thread. */
final class WaitingMessage {
    final Shared shared;

    /** Hash of the channel. */
    final int channel;

    List<Alert> alerts;

    /** The recipients of mail that have not got it; empty for all. */
    List<String> recipients = List.of();

    /** Whether the published records mark it as missing. */
    boolean isPublished;

    int attempts;
    Verdict last = Verdict.ACCEPTED;
    private long dueNanos;

    WaitingMessage(Shared shared, int channel, List<Alert> alerts) {
        this.shared = shared;
        this.channel = channel;
        this.alerts = alerts;
    }

    /** What all channels of a message have in common. */
    static final class Shared {
        final Instant since;

        /** Whether any channel has accepted it. */
        boolean isAccepted;

        Shared(Instant since, boolean isAccepted) {
            this.since = since;
            this.isAccepted = isAccepted;
        }
    }

    /**
     * A message as it is stored.
     *
     * @param since when it was sent first
     * @param accepted whether any channel has accepted it
     * @param channels hashes of the channels that have not
     */
    record Stored(List<Alert> alerts, Instant since, boolean accepted, List<Integer> channels) {
        Stored {
            alerts = List.copyOf(alerts);
            channels = List.copyOf(channels);
        }
    }

    void onResponse(Response response, long nowNanos) {
        attempts++;
        last = response.verdict();
        recipients = response.missing();
        dueNanos = nowNanos + last.pause(attempts).toNanos();
    }

    /** The channel works again, so a message that has failed is due. */
    void repeatFailed(long nowNanos) {
        dueNanos = last == Verdict.FAILED ? nowNanos : dueNanos;
    }

    boolean isDue(long nowNanos) {
        return attempts == 0 || nowNanos - dueNanos >= 0;
    }

    Set<AlertSubject> subjects() {
        return alerts.stream().map(Alert::subject).collect(Collectors.toSet());
    }
}
