package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.corelink.job.JobRecord;
import org.corelink.shared.PrintableText;

/**
 * What {@code lib/job-note} has noted of one user's submissions. It stands in for what other nodes keep to themselves. The user can write
 * anything there, so only that user and root get to see it. Thread-safe.
 */
public final class JobNotes {
    /** After a reinstallation, a node uses its numbers again. Clocks differ by less than this. */
    public static final Duration MAX_OFFSET = Duration.ofHours(1);

    private static final Pattern TIME = Pattern.compile("[0-9]{1,11}");
    private static final int FIELDS = 5;
    private static final int MAX_TEXT = 100_000;
    private static final String RERUN = "rerun";

    /** What a note costs besides its texts. */
    private static final int OVERHEAD = 200;

    /** Oldest first. */
    private final SequencedMap<String, Note> byId = new LinkedHashMap<>();

    private long size;

    /**
     * What a job's owner has noted about it.
     *
     * @param line the command, which a record only has the beginning of
     * @param hasChanges whether it's a rerun whose settings include its changes, as they do since 0.03.4
     */
    public record Note(Instant time, String directory, String settings, String line, boolean hasChanges) {
        public JobRecord.JobCommand command() {
            return new JobRecord.JobCommand(line, directory, "").withSettings(settings);
        }

        private int size() {
            return OVERHEAD + settings.length() + line.length() + directory.length();
        }
    }

    /** Skips damaged and unknown lines. */
    public synchronized void add(String text) {
        for (String line : text.split("\n", -1)) {
            String[] fields = line.split("\t", -1);
            if (fields.length < 3 || !TIME.matcher(fields[0]).matches() || fields[1].length() > OVERHEAD) {
                continue;
            }
            Instant time = Instant.ofEpochSecond(Long.parseLong(fields[0]));
            Note known = byId.get(fields[1]);
            if (fields.length == FIELDS) {
                put(fields[1], new Note(time, printable(fields[2]), printable(fields[3]), printable(fields[4]), false));
            } else if (fields[2].equals(RERUN) && known != null && known.time.equals(time)) {
                put(fields[1], new Note(time, known.directory, known.settings, known.line, true));
            }
        }
    }

    /** Whether one of the lines for {@link #add} is about a job of this node. */
    static boolean namesJobOf(String node, String text) {
        return text.lines().anyMatch(line -> line.startsWith(node + "/", line.indexOf('\t') + 1));
    }

    private static String printable(String text) {
        return PrintableText.isPrintable(text, MAX_TEXT) ? text : PrintableText.clean(text, MAX_TEXT);
    }

    private void put(String id, Note note) {
        Note earlier = byId.putLast(id, note);
        size += note.size() - (earlier == null ? 0 : earlier.size());
    }

    public synchronized boolean isEmpty() {
        return byId.isEmpty();
    }

    /** The latest note with this short ID, whichever job had it. */
    public synchronized Optional<Note> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Optional<Note> find(JobPart part) {
        Instant submitted = part.record().submitted();
        // The record of a Slurm job begins when it starts.
        return find(part.shortId())
                .filter(note -> part.record().labels().isHandedToSlurm()
                        || Duration.between(note.time, submitted).abs().compareTo(MAX_OFFSET) < 0);
    }

    /** About the bytes that they take. */
    synchronized long size() {
        return size;
    }

    /** Removes the oldest ones, until the rest is within this size and none is from before that time. */
    synchronized void trim(long maxSize, Instant oldest) {
        while (!byId.isEmpty()
                && (size > maxSize || byId.firstEntry().getValue().time.isBefore(oldest))) {
            size -= byId.pollFirstEntry().getValue().size();
        }
    }

    /** As {@link #add} reads them. */
    synchronized List<String> lines() {
        List<String> lines = new ArrayList<>();
        byId.forEach((id, note) -> {
            String start = note.time.getEpochSecond() + "\t" + id + "\t";
            lines.add(start + String.join("\t", note.directory, note.settings, note.line));
            if (note.hasChanges) {
                lines.add(start + RERUN);
            }
        });
        return lines;
    }
}
