package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.alert.AlertRecord;

/**
 * The newest message about each alert, sent by any console. All nodes with the file of alerts have the same records: they
 * publish new ones at once, and the others in turns. For one thread.
 */
public final class AlertRecords {
    /** Oldest record that is kept. */
    private static final Duration OLDEST = Duration.ofDays(90);

    /** The same of an open one. Some are choices of users, such as no mail about their programs. */
    private static final Duration OLDEST_OPEN = Duration.ofDays(730);

    /** A record that is older is published only if another node has an outdated one. */
    private static final Duration PUBLISHED = Duration.ofDays(1);

    /** For so long, a new record is published before all others. */
    private static final long NEW = Duration.ofSeconds(30).toNanos();

    private static final int MOST = 10_000;

    /** Length of a brief silence. */
    public static final Duration SILENCE = Duration.ofHours(1);

    // Facts that are looked up for each problem, every two seconds. See fact().
    private static final int SILENT = AlertSubject.hash("silent");
    private static final int SILENT_TO_THE_END = AlertSubject.hash("silent to the end");
    private static final int SILENT_UNTIL = AlertSubject.hash("silent until");

    private final Map<Integer, AlertRecord> records = new HashMap<>();

    /** Records to publish first, with the time of their last change. */
    private final Map<Integer, Long> news = new HashMap<>();

    /** Alerts of messages that no channel has accepted yet, with the state that they lead to. */
    private final Map<Integer, Boolean> underway = new HashMap<>();

    /** When each record was published last. */
    private final Map<Integer, Integer> turns = new HashMap<>();

    private List<Integer> channels = List.of();
    private int turn;
    private int changes;

    public void restore(Collection<AlertRecord> stored) {
        stored.forEach(
                record -> records.merge(record.alert(), record, (mine, other) -> other.replaces(mine) ? other : mine));
    }

    /**
     * Takes records that another node publishes. If one is outdated, this node publishes the newer record. A message about the alert
     * that still waits here has become old.
     */
    public void merge(List<AlertRecord> others, long nowNanos) {
        for (AlertRecord other : others) {
            AlertRecord mine = records.get(other.alert());
            if (other.replaces(mine)) {
                records.put(other.alert(), other);
                underway.remove(other.alert());
                changes++;
            } else if (mine != null && mine.replaces(other)) {
                news.put(other.alert(), nowNanos);
            }
        }
    }

    public Optional<AlertRecord> of(int alert) {
        return Optional.ofNullable(records.get(alert));
    }

    /** Whether the alert is reported and its end is not. */
    public boolean isOpen(int alert) {
        return underway.getOrDefault(alert, hasOpen(alert));
    }

    /** The alerts that are open, or whose newest message some channels miss. */
    Set<Integer> reported() {
        Set<Integer> reported = new HashSet<>();
        underway.forEach((alert, open) -> {
            if (open) {
                reported.add(alert);
            }
        });
        records.values().stream()
                .filter(AlertRecord::open)
                .map(AlertRecord::alert)
                .forEach(record -> {
                    reported.add(record);
                    channels.forEach(channel -> reported.add(missed(channel, record)));
                });
        reported.removeIf(alert -> Boolean.FALSE.equals(underway.get(alert)));
        return reported;
    }

    /** The channels, by their hashes. */
    public void setChannels(Collection<Integer> hashes) {
        channels = List.copyOf(hashes);
    }

    /** A fact about an alert has a record with a number of its own, so that all consoles learn it, also those of older releases. */
    public static int fact(int alert, String fact) {
        return alert ^ AlertSubject.hash(fact);
    }

    private static int missed(int channel, int alert) {
        return fact(alert, "missed " + channel);
    }

    private static int silence(int alert, boolean toTheEnd) {
        return alert ^ (toTheEnd ? SILENT_TO_THE_END : SILENT);
    }

    /** The fact whose record has the time of the end. */
    private static int silenceUntil(int alert) {
        return alert ^ SILENT_UNTIL;
    }

    private boolean hasOpen(int alert) {
        AlertRecord record = records.get(alert);
        return record != null && record.open();
    }

    /** Whether this channel misses the newest message about the alert, which others have accepted. */
    public boolean isMissed(int channel, int alert) {
        return hasOpen(missed(channel, alert));
    }

    /** Notes whether this channel misses the newest message about the alert. */
    public void setMissed(int channel, int alert, boolean missed, Moment now) {
        if (isMissed(channel, alert) != missed) {
            put(missed(channel, alert), missed, now);
        }
    }

    /** Whether an administrator has silenced the alert: until it ends, for {@link #SILENCE}, or until a time. */
    public boolean isSilent(int alert, Instant now) {
        return isSilentToTheEnd(alert)
                || isOpenAfter(silence(alert, false), now.minus(SILENCE))
                || isOpenAfter(silenceUntil(alert), now);
    }

    private boolean isOpenAfter(int fact, Instant time) {
        return of(fact).filter(record -> record.open() && record.time().isAfter(time))
                .isPresent();
    }

    public boolean isSilentToTheEnd(int alert) {
        return hasOpen(silence(alert, true));
    }

    /** Silences an alert. If that lasts to its end, the alert counts as reported. */
    public void silence(int alert, boolean toTheEnd, Moment now) {
        put(silence(alert, toTheEnd), true, now);
        if (toTheEnd) {
            finish(alert, true, now);
        }
    }

    public void silenceUntil(int alert, Instant end, Moment now) {
        put(silenceUntil(alert), true, new Moment(end, now.nanos()));
    }

    /** Ends the silence of an alert. If it was to last to the end, the alert counts as not reported. */
    public void endSilence(int alert, Moment now) {
        if (isSilentToTheEnd(alert)) {
            put(silence(alert, true), false, now);
            finish(alert, false, now);
        }
        for (int brief : List.of(silence(alert, false), silenceUntil(alert))) {
            if (hasOpen(brief)) {
                put(brief, false, now);
            }
        }
    }

    /** Whether a message about it waits for a channel. */
    public boolean isUnderway(int alert) {
        return underway.containsKey(alert);
    }

    public boolean hasOpen() {
        return !underway.isEmpty() || records.values().stream().anyMatch(AlertRecord::open);
    }

    /** A message about the alert waits for a channel. */
    public void begin(int alert, boolean open) {
        underway.put(alert, open);
    }

    /** A channel has accepted the message. */
    public void finish(int alert, boolean open, Moment now) {
        underway.remove(alert);
        put(alert, open, now);
    }

    private void put(int alert, boolean open, Moment now) {
        records.put(alert, AlertRecord.of(alert, open, records.get(alert), now.time()));
        news.put(alert, now.nanos());
        changes++;
    }

    /** No channel has accepted the message, and this console does not try again. */
    public void abandon(int alert) {
        underway.remove(alert);
    }

    /** Grows with each change. */
    public int changes() {
        return changes;
    }

    /** All records, to be stored. */
    public List<AlertRecord> all() {
        return List.copyOf(records.values());
    }

    public List<AlertRecord> toPublish(Moment now) {
        news.values().removeIf(since -> now.nanos() - since > NEW);
        turn++;
        List<AlertRecord> chosen = records.values().stream()
                .filter(record -> record.open()
                        || news.containsKey(record.alert())
                        || record.time().isAfter(now.time().minus(PUBLISHED)))
                .sorted(Comparator.comparing((AlertRecord record) -> !news.containsKey(record.alert()))
                        .thenComparingInt(record -> turns.getOrDefault(record.alert(), 0))
                        .thenComparingInt(AlertRecord::alert))
                .limit(AlertReading.MOST_RECORDS)
                .sorted(Comparator.comparingInt(AlertRecord::alert))
                .toList();
        chosen.forEach(record -> turns.put(record.alert(), turn));
        return chosen;
    }

    public void expire(Moment now) {
        records.values()
                .removeIf(record -> record.time().isBefore(now.time().minus(record.open() ? OLDEST_OPEN : OLDEST)));
        if (records.size() > MOST) {
            records.values().stream()
                    .sorted(Comparator.comparingInt(AlertRecord::minute))
                    .limit(records.size() - MOST)
                    .toList()
                    .forEach(oldest -> records.remove(oldest.alert()));
        }
        news.keySet().retainAll(records.keySet());
        turns.keySet().retainAll(records.keySet());
    }
}
