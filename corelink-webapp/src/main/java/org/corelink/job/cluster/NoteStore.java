package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@link JobNotes} that users' commands have left with this server, for its pages. One user's can't displace another's share. Thread-safe. */
public final class NoteStore {
    /** About 20,000 jobs. */
    static final int MAX_SIZE = 6 << 20;

    private static final Duration KEPT = Duration.ofDays(30);

    private final Map<String, JobNotes> byUser = new TreeMap<>();
    private long revision;

    public synchronized void add(String user, String text, Instant now) {
        byUser.computeIfAbsent(user, _ -> new JobNotes()).add(text);
        revision++;
        trim(now);
    }

    /** Removes the notes that are too old, or too many. */
    synchronized void trim(Instant now) {
        long before = size();
        long share = before > MAX_SIZE ? MAX_SIZE / byUser.size() : MAX_SIZE;
        byUser.values().forEach(notes -> notes.trim(share, now.minus(KEPT)));
        byUser.values().removeIf(JobNotes::isEmpty);
        revision += size() == before ? 0 : 1;
    }

    private long size() {
        return byUser.values().stream().mapToLong(JobNotes::size).sum();
    }

    /** The note that the job's owner has left. */
    public synchronized Optional<JobNotes.Note> find(JobPart part) {
        return Optional.ofNullable(byUser.get(part.record().labels().user())).flatMap(notes -> notes.find(part));
    }

    /** Rises with each change. */
    synchronized long revision() {
        return revision;
    }

    /** Each note's line, after its user and a tab. */
    synchronized String save() {
        StringBuilder text = new StringBuilder();
        byUser.forEach((user, notes) -> notes.lines()
                .forEach(line -> text.append(user).append('\t').append(line).append('\n')));
        return text.toString();
    }

    synchronized void restore(String text) {
        for (String line : text.split("\n", -1)) {
            String[] fields = line.split("\t", 2);
            if (fields.length == 2) {
                byUser.computeIfAbsent(fields[0], _ -> new JobNotes()).add(fields[1]);
            }
        }
    }
}
