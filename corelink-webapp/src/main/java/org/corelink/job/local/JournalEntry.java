package org.corelink.job.local;

import org.corelink.cluster.history.JsonLines;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecordJson;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * A line of the journal: one version of a job's record.
 *
 * @param checkpoint null if the job is over
 */
public record JournalEntry(JobRecord job, @Nullable Checkpoint checkpoint) {
    /** A job only moves forward, so the later of two versions is known even if a crash or the clock has mixed up their lines. */
    boolean isBehind(JournalEntry other) {
        return progress() < other.progress();
    }

    private int progress() {
        if (checkpoint == null) {
            JobLabels.Stored stored = job.labels().stored();
            return stored == null || stored.rerunAs().isEmpty() ? 5 : 6;
        }
        if (job.isQueued()) {
            // A cancellation also overrides a start that was never confirmed.
            return checkpoint.killed() == null ? 0 : 4;
        }
        return 1 + (checkpoint.killed() == null ? 0 : 1) + (checkpoint.reported() == null ? 0 : 1);
    }

    byte[] toLine() {
        return JsonLines.line(json -> {
            JobRecordJson.writeAll(json, job);
            if (checkpoint != null) {
                json.object("checkpoint", checkpoint::write);
            }
        });
    }

    static JournalEntry read(JsonObject json) {
        JobRecord job = JobRecordJson.read(json);
        return new JournalEntry(job, job.isOver() ? null : Checkpoint.read(json.object("checkpoint")));
    }
}
