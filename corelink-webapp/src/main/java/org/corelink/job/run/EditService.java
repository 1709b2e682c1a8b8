package org.corelink.job.run;

import java.io.IOException;
import java.time.Instant;
import org.corelink.job.JobChange;
import org.corelink.job.JobRecord;
import org.corelink.job.WaitReason;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEvent;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Serves the request of {@code lib/job-edit}. For a running job, it only records the limit that the client has already changed. */
@Impure
record EditService(QueueServer queue, JobRecorder recorder) {
    QueueProtocol.Request request() {
        return QueueProtocol.Request.of("edit", "job first time running", this::edit);
    }

    private void edit(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        Admission.awaitStart(queue.messages::hasReadGpus);
        long number = message.number("job");
        String id = queue.messages.id(number);
        JobChange change = JobChange.parse(message.number("first"), message.text("time"));
        JobRecord job = recorder.records().find(number);
        if (job == null
                || !job.labels().starter().isRun()
                || !job.labels().user().equals(RunQuestion.user(client))) {
            throw new CommandException(CommandException.FAILED, id + " isn't one of your jobs of corelink run.");
        }
        Outcome outcome;
        if (message.has("running")) {
            outcome = recordChange(number, change);
        } else {
            requireCurrentRunner(job, change, client.uid());
            outcome = queue.thread
                    .call(call -> new QueueEvent.Edit(call, number, change))
                    .outcome();
        }
        switch (outcome) {
            case DONE -> {
                reportFirmReservation(number, id, connection);
                connection.send("ok");
            }
            case CONFLICT ->
                throw new CommandException(
                        CommandException.FAILED,
                        id + " has just started or ended, so it wasn't changed. Run the command again.");
            default -> throw RerunService.unconfirmed("the change of " + id);
        }
    }

    /** The request has no time zone, and its user no known role, so this names neither the time nor the owner. */
    private void reportFirmReservation(long number, String id, LocalConnection connection) throws IOException {
        JobRecord job = recorder.records().find(number);
        WaitReason reason = job == null ? null : job.findings().waiting();
        if (reason != null && reason.isFirmReservation()) {
            connection.send(
                    QueueProtocol.line("say " + id + " stays queued, because it would run into a firm reservation."
                            + reason.advice("corelink edit " + id, Instant.now())));
        }
    }

    private Outcome recordChange(long number, JobChange change) {
        if (!recorder.change(number, change)) {
            return Outcome.CONFLICT;
        }
        return recorder.store() ? Outcome.DONE : Outcome.NOT_STORED;
    }

    private void requireCurrentRunner(JobRecord job, JobChange change, long uid) throws CommandException {
        boolean hasOldRunner = queue.runners.all().stream()
                .filter(runner -> runner.client.uid() == uid)
                .flatMap(runner -> runner.poll().stream())
                .anyMatch(connection -> !connection.knowsEdits());
        if (change.setsTimeLimit() && job.labels().stored() != null && hasOldRunner) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    "The runner of your jobs is from before the upgrade, and can't change a limit. Use this instead:"
                            + " corelink rerun " + queue.messages.id(job.number()) + " --time " + change.timeText());
        }
    }
}
