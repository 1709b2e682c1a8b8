package org.corelink.job.command;

import java.util.List;
import java.util.Optional;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.cluster.JobNotes;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.jspecify.annotations.Nullable;

/** The notes of the caller's jobs and logs, which the client has sent from the caller's home directory. They only serve one response. */
public final class Submissions {
    static final Submissions NONE = new Submissions("", "");

    private final JobNotes notes = new JobNotes();
    private final LogNotes logs;
    private final String user;

    Submissions(String text, String user) {
        this.user = user;
        notes.add(text);
        logs = new LogNotes(text, user);
    }

    LogNotes logs() {
        return logs;
    }

    Optional<JobNotes.Note> note(JobPart part) {
        return part.record().labels().user().equals(user) ? notes.find(part) : Optional.empty();
    }

    /** Whether it's a job of this user for which a note can say more than its record does. */
    static boolean canComplete(JobRecord job, String user) {
        JobLabels labels = job.labels();
        return labels.starter() == JobLabels.Starter.DETACHED
                && labels.user().equals(user)
                && (job.command() == null || labels.isHandedToSlurm());
    }

    /** Lets searches find the arguments of those jobs. {@link JobSettings} decides what is shown. */
    JobList complete(JobList list) {
        if (notes.isEmpty()) {
            return list;
        }
        List<JobEntry> entries = list.entries().stream().map(this::complete).toList();
        return new JobList(list.time(), entries, list.unlisted(), list.period(), list.hints());
    }

    private JobEntry complete(JobEntry entry) {
        JobStatus status = entry.status();
        if (status == null) {
            return entry;
        }
        JobPart part = status.job().parts().getFirst();
        JobCommand noted = canComplete(part.record(), user) ? find(part) : null;
        JobCommand own = part.record().command();
        if (noted == null || (own != null && own.settings().equals(noted.settings()))) {
            return entry;
        }
        return entry.with(status.withCommand(own == null ? noted : own.withSettings(noted.settings())));
    }

    /** A job that was rerun on its own node is only noted there. */
    private @Nullable JobCommand find(JobPart part) {
        JobLabels.Stored stored = part.record().labels().stored();
        Optional<JobNotes.Note> original = notes.find(stored == null ? "" : stored.rerunOf())
                .filter(note -> !note.settings().isEmpty());
        return notes.find(part).or(() -> original).map(JobNotes.Note::command).orElse(null);
    }
}
