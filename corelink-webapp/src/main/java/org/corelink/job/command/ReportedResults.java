package org.corelink.job.command;

import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.corelink.job.cluster.Replicas;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;

/**
 * Remembers which results {@code wait} has given each user on this node, also after a restart. Thread-safe.
 *
 * <p>A line of the file has a time in milliseconds, a job's ID and a user.
 */
@Impure
public final class ReportedResults {
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_BYTES = 4 << 20;

    private final StateFile file;

    /** Oldest first. */
    private final SequencedMap<Key, Instant> times = new LinkedHashMap<>();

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

    synchronized boolean contains(String user, JobId id) {
        return times.containsKey(new Key(id, user));
    }

    synchronized void add(String user, List<JobId> ids, Instant now) {
        if (!ids.isEmpty()) {
            ids.forEach(id -> times.putLast(new Key(id, user), now));
            // No wait looks further back.
            times.values().removeIf(now.minus(Replicas.KEPT)::isAfter);
            store();
        }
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
