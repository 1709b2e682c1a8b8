package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.jspecify.annotations.Nullable;

/**
 * The commands of the caller's detached jobs, as {@code lib/run} has noted them in the caller's home directory. They stand in for those that
 * other nodes keep to themselves, and only serve one response.
 */
public final class Submissions {
    static final Submissions NONE = new Submissions("", "");

    /** After a reinstallation, a node uses its numbers again. Clocks differ by less than this. */
    private static final Duration MAX_OFFSET = Duration.ofHours(1);

    private static final int FIELDS = 5;

    private final Map<String, Noted> byId = new HashMap<>();
    private final String user;

    private record Noted(Instant time, JobCommand command) {}

    /** Each line has the time in seconds, the ID, the directory, the settings and the command, separated by tabs. Others are skipped. */
    Submissions(String text, String user) {
        this.user = user;
        for (String line : text.split("\n", -1)) {
            String[] fields = line.split("\t", -1);
            if (fields.length == FIELDS && fields[0].matches("[0-9]{1,11}")) {
                JobCommand command = new JobCommand(fields[4], fields[2], "").withSettings(fields[3]);
                byId.put(fields[1], new Noted(Instant.ofEpochSecond(Long.parseLong(fields[0])), command));
            }
        }
    }

    /** Whether it's a job of this user for which such a line can say more than its record does. */
    static boolean canComplete(JobRecord job, String user) {
        JobLabels labels = job.labels();
        return labels.starter() == JobLabels.Starter.DETACHED
                && labels.user().equals(user)
                && (job.command() == null || labels.isHandedToSlurm());
    }

    JobList complete(JobList list) {
        if (byId.isEmpty()) {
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
        Noted noted = byId.get(part.shortId());
        Instant submitted = part.record().submitted();
        // The record of a Slurm job begins when it starts.
        if (noted != null
                && (part.record().labels().isHandedToSlurm()
                        || Duration.between(noted.time, submitted).abs().compareTo(MAX_OFFSET) < 0)) {
            return noted.command;
        }
        JobLabels.Stored stored = part.record().labels().stored();
        Noted original = stored == null ? null : byId.get(stored.rerunOf());
        return original == null || original.command.settings().isEmpty() ? null : original.command;
    }
}
