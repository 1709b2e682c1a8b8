package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.corelink.cluster.Quantity;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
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
import org.jspecify.annotations.Nullable;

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

    private static final String FIELDS =
            RunQuestion.FIELDS + " file log script checksum private port needs sweep settings";

    /** Those of a job in a batch. */
    static final Set<String> BATCH_FIELDS = Set.of(FIELDS.split(" ", -1));

    /** A job as its client has sent it. */
    record Submission(QueueMessage message, RunQuestion question, RunRequest request, GpuSearch search, String sweep) {}

    List<QueueProtocol.Request> requests() {
        return List.of(QueueProtocol.Request.of(
                "submit",
                FIELDS + " rerun-of repeated replaces replaces-file replaces-state " + SlurmService.FIELDS,
                this::submit));
    }

    private void submit(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        RunMessages messages = admission.messages();
        Submission job = read(message, client);
        Optional<Reply> earlier = message.has("repeated") ? earlierReply(job) : Optional.empty();
        if (earlier.isPresent()) {
            repeatResponse(earlier.get(), connection);
            return;
        }
        if (slurm.slurm().isEngine()) {
            connection.send(QueueProtocol.line("sweep " + job.sweep));
        }
        if (slurm.handOver(message, job.question, job.request, connection)) {
            return;
        }
        Admission.awaitStart(messages::isReady);
        Runners.Choice choice = admit(job, client, connection);
        QueueEvent.Replaced replaced = reruns.replaced(message, job.request.user());
        QueueEvent.Submit event = toEvent(job, choice, rank(job), replaced);
        AtomicInteger outdated = new AtomicInteger();
        Reply reply = queue.thread.call(counting(event, outdated));
        if (replaced != null) {
            reruns.onReply(replaced, reply);
        }
        if (reply.outcome() != Outcome.DONE) {
            say(
                    connection,
                    reply.outcome() == Outcome.NONE_FREE
                            ? admission.details(job.question, job.request, job.search)
                            : List.of());
            throw reply.numbers().isEmpty()
                    ? messages.refusal(reply.outcome())
                    : RerunService.unconfirmed(messages.id(reply.numbers().getFirst()));
        }
        long number = reply.numbers().getFirst();
        var _ = Admission.await(START_TIMEOUT, () -> !isQueued(number) || !queue.thread.isStarting(number));
        sendNotes(job, choice, outdated.get(), isQueued(number), connection);
        sendReservationNote(job, number, connection);
        connection.send(acceptance(choice.runner().client.process() == null) + messages.id(number));
    }

    Submission read(QueueMessage message, RunningProcess client) throws CommandException, IOException {
        RunQuestion question = RunQuestion.of(message);
        RunRequest request = question.toRequest(client, null);
        GpuSearch search = new GpuSearch(
                question.query(), request.user(), admission.messages().view());
        if (!RunQuestion.isPath(message.text("file"))) {
            throw CommandException.usage("The job file's path can have at most " + JobCommand.MAX_PATH_LENGTH
                    + " printable characters. Set XDG_STATE_HOME to another directory.");
        }
        return new Submission(message, question, request, search, sweeps.of(message, request));
    }

    /** Empty unless an earlier submission of this job file is known. */
    Optional<Reply> earlierReply(Submission job) {
        return NodeQueue.repeatReply(
                records, job.request.user(), job.message.text("file"), job.message.has("replaces"));
    }

    /** Refuses what this node can't run, and finds the job's runner. */
    Runners.Choice admit(Submission job, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        admission.check(job.question, job.request, job.search, false);
        admission.warnOfSlurm(connection);
        QueueMessage message = job.message;
        return queue.runners.choose(
                client,
                job.request.user(),
                message.has("private"),
                message.text("port"),
                message.has("time") || message.has("share"),
                connection);
    }

    /** The job's {@link JobOptions#first}. Those of a grid get the same, and so keep their order. */
    long rank(Submission job) {
        long own = job.question.options().first();
        if (own == 0 || !SweepIds.isOfGrid(job.sweep)) {
            return own;
        }
        return records.select(other -> other.labels().sweep().equals(job.sweep)).stream()
                .mapToLong(other -> other.labels().options().first())
                .min()
                .orElse(own);
    }

    QueueEvent.Submit toEvent(
            Submission job, Runners.Choice choice, long rank, QueueEvent.@Nullable Replaced replaced) {
        RunQuestion question = job.question;
        RunRequest request = job.request;
        StoredRequest stored = stored(job, choice, replaced == null ? 0 : replaced.number());
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, request.user(), request.name(), "", request.gpus())
                .with(question.options().withFirst(rank))
                .with(new JobLabels.Stored(
                        question.search(), stored.runner() == null, job.message.text("rerun-of"), "", job.sweep));
        GpuRequest gpus = new GpuRequest(
                choice.runner().client,
                labels.user(),
                labels.name(),
                request.gpus(),
                queue.pauses.around(job.search, labels),
                question.end(),
                request.since(),
                null);
        JobCommand command =
                request.command().withFile(job.message.text("file")).withSettings(job.message.text("settings"));
        return new QueueEvent.Submit(0, gpus, labels, command, stored, question.waits() || replaced != null, replaced);
    }

    /** The event for a call. It also counts the queued jobs that have another version of its script. */
    LongFunction<QueueEvent> counting(QueueEvent.Submit event, AtomicInteger outdated) {
        return call -> {
            outdated.set(queue.countOutdatedBy(Objects.requireNonNull(event.stored())));
            return event.withCall(call);
        };
    }

    private static StoredRequest stored(Submission job, Runners.Choice choice, long replaces) {
        return new StoredRequest(
                job.request.process().uid(),
                choice.runner().client.process(),
                job.question.search(),
                job.question.end(),
                PrintableText.clean(job.message.text("script"), JobCommand.MAX_PATH_LENGTH),
                PrintableText.clean(job.message.text("checksum"), JobLabels.MAX_NAME),
                Integer.toHexString(job.message.text("needs").hashCode()),
                replaces);
    }

    void sendNotes(Submission job, Runners.Choice choice, int outdated, boolean isQueued, LocalConnection connection)
            throws IOException {
        say(connection, notes(stored(job, choice, 0), outdated, job.question, isQueued ? choice.obstacle() : ""));
        if (isQueued) {
            say(
                    connection,
                    queue.pauses.of(job.request.user(), job.sweep).stream()
                            .limit(1)
                            .map(pause -> pause.explain(new TerminalTime(Instant.now(), job.question.zone())::format))
                            .toList());
        }
    }

    /** Names the future reservation that the stored job with this number waits for, or may run into. The note is the same for all jobs of a grid, so the client prints it once. */
    void sendReservationNote(Submission job, long number, LocalConnection connection)
            throws IOException, InterruptedException {
        RunMessages messages = admission.messages();
        JobRecord record = records.find(number);
        if (record == null || messages.book().plans().isEmpty()) {
            return;
        }
        ReservationNotes notes = messages.notes(job.question.zone(), admission.mayView(job.request));
        boolean isOfGrid = SweepIds.isOfGrid(job.sweep);
        Duration limit = record.labels().options().timeLimit();
        // One command takes a limited number of IDs.
        String edit = isOfGrid
                ? "corelink jobs -q queued node:" + messages.self().name() + " sweep:" + job.sweep
                        + " | xargs -rn 20 corelink edit"
                : "corelink edit " + messages.id(number);
        String note = notes.waiting(record.findings().waiting(), limit, edit);
        if (note.isEmpty()) {
            List<Integer> gpus = isOfGrid || record.isQueued() ? messages.matching(job.search) : record.givenGpus();
            note = notes.warning(job.request.user(), limit, gpus);
        }
        say(connection, List.of(note));
    }

    private void repeatResponse(Reply reply, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        Admission.awaitStart(queue.messages::isReady);
        if (reply.outcome() != Outcome.DONE) {
            throw queue.messages.refusal(reply.outcome());
        }
        JobRecord job = Objects.requireNonNull(records.find(reply.numbers().getFirst()));
        JobLabels.Stored stored = job.labels().stored();
        connection.send(acceptance(stored != null && stored.survivesReboot())
                + admission.messages().id(job.number()));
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
                                + " they start, so pass settings as arguments, or freeze the code with --snapshot.",
                obstacle.isEmpty() ? "" : "Warning: This job won't stay queued in a reboot. " + obstacle);
    }

    private static void say(LocalConnection connection, List<String> lines) throws IOException {
        for (String line : lines) {
            if (!line.isEmpty()) {
                connection.send(QueueProtocol.line("say " + line));
            }
        }
    }

    /** The start of the last line. */
    static String acceptance(boolean isOfSystemd) {
        return isOfSystemd ? "accepted systemd " : "accepted submitter ";
    }
}
