package org.corelink.job.command;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;

/**
 * Remembers which results {@code wait} has given each user on this node, also after a restart. Thread-safe.
 *
 * <p>A line of the file has a time in milliseconds, a job's ID and a user. The ID {@code *} stands for all jobs submitted before that time.
 * Results that were given as unknown have a suffix after the user, so {@code *} doesn't cover them.
 */
@Impure
public final class ReportedResults {
    private static final String ALL = "*";
    private static final String UNKNOWN = " unknown";
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_PENDING = 100;
    private static final int MAX_BYTES = 4 << 20;

    private final StateFile file;

    /** Oldest first. */
    private final SequencedMap<Key, Instant> times = new LinkedHashMap<>();

    /** What each unfinished wait has printed, by its user and its start. */
    private final SequencedMap<Wait, List<JobId>> pending = new LinkedHashMap<>();

    record Wait(String user, long startMillis) {}

    private record Key(String job, String user) {
        Key(JobId id, String user) {
            this(JobId.arguments(List.of(id)).getFirst(), user);
        }
    }

    public ReportedResults(Path dataDirectory) {
        file = new StateFile(
                dataDirectory.resolve("reported-results"),
                MAX_BYTES,
                "corelink wait can repeat a result after a restart");
        List<String> lines = file.read().lines().toList();
        for (String line : lines) {
            String[] fields = line.split(" ", 3);
            if (fields.length == 3 && fields[0].matches("[0-9]{1,15}")) {
                times.put(new Key(fields[1], fields[2]), Instant.ofEpochMilli(Long.parseLong(fields[0])));
            }
        }
        file.reportDamage(lines.size() - times.size());
    }

    /** A time in the future doesn't count. It would hide new failures after the clock was set back. */
    synchronized boolean contains(String user, JobId id, Instant submitted, Instant now) {
        Instant all = times.getOrDefault(new Key(ALL, user), Instant.MIN);
        return times.containsKey(new Key(id, user)) || (!submitted.isAfter(all) && !all.isAfter(now));
    }

    synchronized boolean containsUnknown(String user, JobId id) {
        return times.containsKey(new Key(id, user + UNKNOWN));
    }

    void addUnknown(String user, List<JobId> ids, Instant now) {
        add(user + UNKNOWN, ids, now);
    }

    /** These results only count once the wait is complete, because an interrupted one never returns their exit code. */
    synchronized void hold(Wait wait, List<JobId> ids) {
        if (!ids.isEmpty()) {
            pending.computeIfAbsent(wait, _ -> new ArrayList<>()).addAll(ids);
        }
        if (pending.size() > MAX_PENDING) {
            pending.pollFirstEntry();
        }
    }

    synchronized List<JobId> takeHeld(Wait wait) {
        return Objects.requireNonNullElse(pending.remove(wait), List.of());
    }

    synchronized void add(String user, List<JobId> ids, Instant now) {
        if (!ids.isEmpty()) {
            ids.forEach(id -> times.putLast(new Key(id, user), now));
            store();
        }
    }

    /** Counts every job that was submitted until now. */
    synchronized void addAll(String user, Instant now) {
        times.keySet().removeIf(key -> key.user.equals(user));
        times.putLast(new Key(ALL, user), now);
        store();
    }

    private void store() {
        while (times.size() > MAX_ENTRIES) {
            times.pollFirstEntry();
        }
        var _ = file.write(times.entrySet().stream()
                .map(entry ->
                        entry.getValue().toEpochMilli() + " " + entry.getKey().job + " " + entry.getKey().user + "\n")
                .collect(Collectors.joining()));
    }
}
