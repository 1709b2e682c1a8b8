package org.corelink.job.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.corelink.job.JobRecord;
import org.corelink.job.NodeJobs;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of {@code rerun}. On one node, the submission also cancels and links the old job. A job that goes to another node or to
 * Slurm needs a request for each step, so only one command at a time may work on it. Thread-safe.
 */
@Impure
final class RerunService {
    /** As for a broken SSH connection. The client keeps the job file. */
    private static final int UNKNOWN_OUTCOME = 255;

    /** The command that is working on a job, by the job's number. */
    private final Map<Long, RunningProcess> commands = new ConcurrentHashMap<>();

    private final QueueServer queue;
    private final NodeJobs records;

    RerunService(QueueServer queue, NodeJobs records) {
        this.queue = queue;
        this.records = records;
    }

    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of("rerun", "job file state", this::begin),
                QueueProtocol.Request.of("withdraw", "job file", this::withdraw),
                QueueProtocol.Request.of("link", "job file rerun-as", this::link));
    }

    private Optional<JobRecord> job(QueueMessage message, RunningProcess client) throws CommandException {
        return Optional.ofNullable(records.find(message.number("job")))
                .filter(job -> job.hasFile(RunQuestion.user(client), message.text("file")));
    }

    /** A job that is over and was named by its ID can be rerun any number of times. */
    private void begin(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        long number = message.number("job");
        commands.values().removeIf(process -> !process.isThere());
        if (message.text("state").equals("over")) {
            Optional<String> earlier = rerunAs(message, client);
            if (earlier.isPresent()) {
                String id = job(message, client)
                        .filter(job -> job.labels().isHandedToSlurm())
                        .map(job -> JobPart.slurmId(job.labels().slurmJob()))
                        .orElse(queue.messages.id(number));
                connection.send(QueueProtocol.line(
                        "say Note: " + id + " was already rerun as " + earlier.get() + ". This submits another copy."));
            }
        } else if (job(message, client).isPresent()
                && (!commands.computeIfAbsent(number, _ -> client).equals(client)
                        || rerunAs(message, client).isPresent())) {
            throw skipped(number);
        }
        connection.send("ok");
    }

    private Optional<String> rerunAs(QueueMessage message, RunningProcess client) throws CommandException {
        return job(message, client)
                .map(job -> job.labels().stored())
                .map(stored -> stored.rerunAs())
                .filter(id -> !id.isEmpty());
    }

    /** The job that a submission replaces; null for none, or if its record has expired. */
    QueueEvent.@Nullable Replaced replaced(QueueMessage message, String user) throws CommandException {
        JobRecord job = message.has("replaces") ? records.find(message.number("replaces")) : null;
        String state = message.text("replaces-state");
        return job != null && job.hasFile(user, message.text("replaces-file"))
                ? new QueueEvent.Replaced(job.number(), state.equals("queued"), !state.equals("over"))
                : null;
    }

    void onReply(QueueEvent.Replaced replaced, Reply reply) throws CommandException {
        if (reply.outcome() == Outcome.CONFLICT) {
            throw replaced.isQueued() ? noLongerQueued(replaced.number()) : skipped(replaced.number());
        }
        if (replaced.isQueued() && !reply.numbers().isEmpty()) {
            Optional.ofNullable(records.find(replaced.number())).ifPresent(queue::auditCancellation);
        }
    }

    private void withdraw(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        long number = message.number("job");
        JobRecord job = job(message, client).filter(JobRecord::isQueued).orElseThrow(() -> noLongerQueued(number));
        if (queue.snapshot().isStorageFailing()) {
            throw queue.messages.refusal(Outcome.NOT_STORED);
        }
        Reply reply = queue.cancel(List.of(number));
        if (reply.numbers().isEmpty()) {
            throw noLongerQueued(number);
        }
        queue.auditCancellation(job);
        respond(reply, "the cancellation of " + queue.messages.id(number), connection);
    }

    private void link(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        long number = message.number("job");
        if (job(message, client)
                .filter(job -> job.isOver() && job.labels().stored() != null)
                .isEmpty()) {
            throw new CommandException(
                    CommandException.FAILED, "Job " + number + " has expired, so it doesn't name its rerun.");
        }
        respond(
                queue.thread.call(call -> new QueueEvent.Link(call, number, message.text("rerun-as"))),
                "the note that " + queue.messages.id(number) + " was rerun",
                connection);
    }

    private static void respond(Reply reply, String change, LocalConnection connection)
            throws IOException, CommandException {
        if (reply.outcome() != Outcome.DONE) {
            throw unconfirmed(change);
        }
        connection.send("ok");
    }

    static CommandException unconfirmed(String change) {
        return new CommandException(
                UNKNOWN_OUTCOME,
                "CoreLink can't store " + change + " yet, because " + RunMessages.STORAGE
                        + ". It keeps trying. Once the disk works, check the outcome: corelink jobs mine");
    }

    private CommandException skipped(long number) {
        return new CommandException(
                0, "Skipping " + queue.messages.id(number) + ", which another command has taken for a rerun.");
    }

    private CommandException noLongerQueued(long number) {
        return new CommandException(
                CommandException.NO_EXIT_CODE,
                queue.messages.id(number) + " is no longer queued, so it wasn't submitted again.");
    }
}
