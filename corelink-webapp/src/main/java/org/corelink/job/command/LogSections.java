package org.corelink.job.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.Replicas;
import org.jspecify.annotations.Nullable;

/**
 * Finds each job's own output in a log that several jobs have appended to, as after a rerun with {@code --output}. A section only has another
 * job's output if it's marked as doubtful.
 *
 * <p>A job's section goes from where it began to where the next one did. That needs the jobs' {@link LogNotes}, and jobs that ran one after
 * another. Of a node that doesn't share the home directory, this knows no logs.
 */
final class LogSections {
    private static final long UNKNOWN = -1;

    private final LogNotes notes;
    private final Map<String, List<Writer>> byLog = new HashMap<>();

    /**
     * @param start in bytes
     * @param end null for the end of the file
     */
    record Section(long start, @Nullable Long end, boolean isDoubtful) {}

    /** {@code end} is the latest time at which it can have written. */
    private record Writer(String id, Instant start, Instant end, long offset) {}

    /** {@code jobs} are the records of all nodes. A job that has none may have run until its record could have expired. */
    LogSections(List<JobPart> jobs, LogNotes notes, Instant now) {
        this.notes = notes;
        Set<LogNotes.Start> recorded = new HashSet<>();
        for (JobPart job : jobs) {
            notes.find(job).ifPresent(recorded::add);
            log(job).ifPresent(log -> add(log, writer(job)));
        }
        notes.all().stream()
                .filter(note -> !recorded.contains(note))
                .forEach(note -> add(
                        note.log(),
                        new Writer(
                                "",
                                note.time(),
                                Collections.max(List.of(note.time(), now.minus(Replicas.KEPT))),
                                note.offset())));
    }

    private void add(String log, Writer writer) {
        byLog.computeIfAbsent(log, _ -> new ArrayList<>(1)).add(writer);
    }

    /** Empty unless it has started with a log that keeps anything. */
    private Optional<String> log(JobPart job) {
        return Optional.ofNullable(job.record().command())
                .map(JobRecord.JobCommand::log)
                .filter(log -> !log.isEmpty())
                .or(() -> notes.find(job).map(LogNotes.Start::log))
                .filter(log -> job.record().start() != null && !log.equals("/dev/null"));
    }

    private Writer writer(JobPart job) {
        JobResult result = job.record().result();
        return new Writer(
                job.id(),
                job.record().begin(),
                result == null ? Instant.MAX : result.noticed(),
                notes.find(job).map(LogNotes.Start::offset).orElse(UNKNOWN));
    }

    /** Whether another job has written to its log, before or after it. */
    boolean isShared(JobPart job) {
        return writers(job).size() > 1 || writer(job).offset > 0;
    }

    private List<Writer> writers(JobPart job) {
        return log(job).map(log -> byLog.getOrDefault(log, List.of())).orElse(List.of());
    }

    Section of(JobPart job) {
        Writer own = writer(job);
        long start = Math.max(0, own.offset);
        long end = Long.MAX_VALUE;
        boolean isDoubtful = false;
        for (Writer other : writers(job)) {
            if (other.id.equals(own.id)) {
                continue;
            }
            boolean isEarlier = other.start.isBefore(own.start) && !other.end.isAfter(own.start);
            boolean isLater = other.start.isAfter(own.start) && !own.end.isAfter(other.start);
            if (isLater && other.offset != UNKNOWN) {
                end = Math.min(end, other.offset);
            } else if (!isEarlier || own.offset == UNKNOWN) {
                isDoubtful = true;
            }
        }
        // If a later job began before this one's start, the file was replaced, and this one's output is gone.
        return new Section(Math.min(start, end), end == Long.MAX_VALUE ? null : (Long) end, isDoubtful);
    }
}
