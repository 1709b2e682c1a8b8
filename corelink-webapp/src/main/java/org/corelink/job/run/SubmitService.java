package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.corelink.cluster.Quantity;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.NodeJobs;
import org.corelink.job.local.RunRequest;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;
import org.corelink.ui.terminal.TerminalTime;

/** Serves the requests of {@code run -d}. The server never opens the job file. */
@Impure
record SubmitService(
        QueueServer queue,
        NodeJobs records,
        RerunService reruns,
        Admission admission,
        SlurmService slurm,
        SweepIds sweeps) {
    /** A job whose GPUs are free should be running when its ID is printed. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);

    List<QueueProtocol.Request> requests() {
        return List.of(QueueProtocol.Request.of(
                "submit",
                RunQuestion.FIELDS
                        + " file log script checksum private port rerun-of repeated needs replaces replaces-file"
                        + " replaces-state sweep "
                        + SlurmService.FIELDS,
                this::submit));
    }

    private void submit(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        RunMessages messages = admission.messages();
        RunQuestion question = RunQuestion.of(message);
        RunRequest request = question.toRequest(client, null);
        GpuSearch search = new GpuSearch(question.query(), request.user(), messages.view());
        if (!RunQuestion.isPath(message.text("file"))) {
            throw CommandException.usage("The job file's path can have at most " + JobCommand.MAX_PATH_LENGTH
                    + " printable characters. Set XDG_STATE_HOME to another directory.");
        }
        if (message.has("repeated") && repeatResponse(message, request.user(), connection)) {
            return;
        }
        String sweep = sweeps.of(message, request);
        if (slurm.slurm().isEngine()) {
            connection.send(QueueProtocol.line("sweep " + sweep));
        }
        if (slurm.handOver(message, question, request, connection)) {
            return;
        }
        Admission.awaitStart(messages::isReady);
        admission.check(question, request, search, false);
        admission.warnOfSlurm(connection);
        Runners.Choice choice = queue.runners.choose(
                client,
                request.user(),
                message.has("private"),
                message.text("port"),
                message.has("time") || message.has("share"),
                connection);
        QueueEvent.Replaced replaced = reruns.replaced(message, request.user());
        StoredRequest stored = new StoredRequest(
                client.uid(),
                choice.runner().client.process(),
                question.search(),
                question.end(),
                PrintableText.clean(message.text("script"), JobCommand.MAX_PATH_LENGTH),
                PrintableText.clean(message.text("checksum"), JobLabels.MAX_NAME),
                Integer.toHexString(message.text("needs").hashCode()),
                replaced == null ? 0 : replaced.number());
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, request.user(), request.name(), "", request.gpus())
                .with(question.options())
                .with(new JobLabels.Stored(
                        question.search(), stored.runner() == null, message.text("rerun-of"), "", sweep));
        GpuRequest gpus = new GpuRequest(
                choice.runner().client,
                labels.user(),
                labels.name(),
                request.gpus(),
                queue.pauses.around(search, labels),
                question.end(),
                request.since(),
                null);
        JobCommand command = request.command().withFile(message.text("file"));
        AtomicInteger outdated = new AtomicInteger();
        Reply reply = queue.thread.call(call -> {
            outdated.set(queue.countOutdatedBy(stored));
            return new QueueEvent.Submit(
                    call, gpus, labels, command, stored, question.waits() || replaced != null, replaced);
        });
        if (replaced != null) {
            reruns.onReply(replaced, reply);
        }
        if (reply.outcome() != Outcome.DONE) {
            say(
                    connection,
                    reply.outcome() == Outcome.NONE_FREE ? admission.details(question, request, search) : List.of());
            throw reply.numbers().isEmpty()
                    ? messages.refusal(reply.outcome())
                    : RerunService.unconfirmed(messages.id(reply.numbers().getFirst()));
        }
        long number = reply.numbers().getFirst();
        var _ = Admission.await(START_TIMEOUT, () -> !isQueued(number) || !queue.thread.isStarting(number));
        say(connection, notes(stored, outdated.get(), question, isQueued(number) ? choice.obstacle() : ""));
        say(
                connection,
                queue.pauses.of(labels.user(), sweep).stream()
                        .filter(_ -> isQueued(number))
                        .limit(1)
                        .map(pause -> pause.explain(new TerminalTime(Instant.now(), question.zone())::format))
                        .toList());
        connection.send(acceptance(number, labels));
    }

    /** Returns whether an earlier submission of this job file is known. */
    private boolean repeatResponse(QueueMessage message, String user, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        Reply reply = NodeQueue.repeatReply(records, user, message.text("file"), message.has("replaces"))
                .orElse(null);
        if (reply == null) {
            return false;
        }
        Admission.awaitStart(queue.messages::isReady);
        if (reply.outcome() != Outcome.DONE) {
            throw queue.messages.refusal(reply.outcome());
        }
        JobRecord job = Objects.requireNonNull(records.find(reply.numbers().getFirst()));
        connection.send(acceptance(job.number(), job.labels()));
        return true;
    }

    private boolean isQueued(long number) {
        JobRecord job = records.find(number);
        return job != null && job.isQueued();
    }

    private static List<String> notes(StoredRequest stored, int outdated, RunQuestion question, String obstacle) {
        return List.of(
                question.end() == null ? "" : RunMessages.limit(question),
                outdated == 0
                        ? ""
                        : "Warning: " + stored.script() + " has changed since " + Quantity.count(outdated)
                                + " of your queued jobs " + (outdated == 1 ? "was" : "were")
                                + " submitted. Jobs run the version that is there when"
                                + " they start, so pass settings as arguments, or give each job its own file.",
                obstacle.isEmpty() ? "" : "Warning: This job won't stay queued in a reboot. " + obstacle);
    }

    private static void say(LocalConnection connection, List<String> lines) throws IOException {
        for (String line : lines) {
            if (!line.isEmpty()) {
                connection.send(QueueProtocol.line("say " + line));
            }
        }
    }

    private String acceptance(long number, JobLabels labels) {
        boolean isOfSystemd = labels.stored() != null && labels.stored().survivesReboot();
        return "accepted " + (isOfSystemd ? "systemd " : "submitter ")
                + admission.messages().id(number);
    }
}
