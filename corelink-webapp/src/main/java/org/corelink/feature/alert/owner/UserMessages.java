package org.corelink.feature.alert.owner;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.owner.PersonalMessages.Personal;
import org.corelink.feature.alert.rule.AlertRecords;

/** Decides which messages to users are due: each one once, unless the user has turned them off. For one thread. */
public final class UserMessages {
    /** A message that did not arrive is tried again after this time. */
    private static final long REPEAT = Duration.ofMinutes(10).toNanos();

    private final AlertRecords records;
    private final SearchBells bells;

    /** When each message was tried. */
    private final Map<Integer, Long> tried = new HashMap<>();

    /** @param records of all consoles */
    public UserMessages(AlertRecords records, SearchBells bells) {
        this.records = records;
        this.bells = bells;
    }

    public SearchBells bells() {
        return bells;
    }

    /** The messages to send now: of those about own programs, and about the first result of a search. */
    public List<Personal> due(List<Personal> present, ClusterView view, Moment now) {
        tried.values().removeIf(since -> now.nanos() - since > REPEAT);
        return Stream.concat(present.stream().filter(this::isUnsent), bells.look(view, now).stream())
                .filter(message -> tried.putIfAbsent(message.key(), now.nanos()) == null)
                .toList();
    }

    private boolean isUnsent(Personal message) {
        return message.keys().stream().noneMatch(this::isSent)
                && message.formerKeys().stream().noneMatch(key -> isSent(key) && !isSent(ofEachRun(key)))
                && !isRefused(message.user());
    }

    public boolean isSent(int key) {
        return records.of(key).isPresent();
    }

    /** Has a record if consoles that send a message for each run have written the one of a former key. */
    private static int ofEachRun(int formerKey) {
        return AlertRecords.fact(formerKey, "each run");
    }

    public void onSent(Personal message, Moment now) {
        message.keys().forEach(key -> records.finish(key, false, now));
        for (int key : message.formerKeys()) {
            records.finish(key, false, now);
            records.finish(ofEachRun(key), false, now);
        }
        bells.onSent(message);
    }

    /** Whether a user has turned off the messages about the own programs. */
    public boolean isRefused(String user) {
        return records.isOpen(PersonalMessages.refusal(user));
    }

    /** Turns these messages off or on, on all consoles. */
    public void refuse(String user, boolean isRefused, Moment now) {
        records.finish(PersonalMessages.refusal(user), isRefused, now);
    }
}
