package org.corelink.job.command;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.local.JobRecorder;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;

/** Lets {@code corelink setup} keep a reinstalled node from reusing the job IDs that other nodes still list. */
@Impure
public record JobIdCommands(JobTracker tracker, Optional<JobRecorder> recorder) {
    public List<LocalCommand> all() {
        return List.of(
                LocalCommand.forViewers("last-job-id", this::last),
                LocalCommand.forViewers("skip-job-ids", this::skip));
    }

    /** Prints the highest number that a node of this name has used, or 0. */
    private LocalReply last(LocalRequest request) {
        long last = tracker
                .records(
                        Instant.EPOCH,
                        part -> !part.isOnlyInSlurm() && request.arguments().contains(part.host()))
                .stream()
                .mapToLong(part -> part.record().number())
                .max()
                .orElse(0);
        return LocalReply.ok(Long.toString(last));
    }

    private LocalReply skip(LocalRequest request) {
        String number = String.join(" ", request.arguments());
        if (!request.caller().isRoot() || !number.matches("[0-9]{1,9}")) {
            return LocalReply.failure(
                    CommandException.FAILED, "Only root can skip job IDs, up to a number with nine digits.");
        }
        recorder.ifPresent(found -> found.skipNumbersTo(Long.parseLong(number)));
        return recorder.map(JobRecorder::write).orElse(true)
                ? LocalReply.ok("")
                : LocalReply.failure(CommandException.FAILED, "The job records can't be written. Check the disk.");
    }
}
