package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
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

/**
 * Serves the requests of {@code run -d}. Each ID that it sends is a stored job, and a request that is repeated gets the same IDs. The server never
 * opens a job file.
 *
 * <p>A request has a batch of jobs, which share their checks and the journal's writes. {@code submit} has one job in its own fields, and only that
 * can be a rerun or go to Slurm.
 */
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

    private static final int MAX_BATCH_JOBS = 100;

    /** The submitter's clock only counts if it's about right. */
    private static final Duration MAX_CLOCK_OFFSET = Duration.ofMinutes(1);

    private static final String FIELDS =
            RunQuestion.FIELDS + " file log script checksum private port needs sweep settings submitted";

    private static final Set<String> BATCH_FIELDS = Set.of(FIELDS.split(" ", -1));

    private static final List<String> SHARED_FIELDS =
            List.of("gpus search private port sweep time share first max-running".split(" ", -1));

    /** A job as its client has sent it. */
    private record Submission(
            QueueMessage message, RunQuestion question, RunRequest request, GpuSearch search, String sweep) {}

    /** Tells the client the numbers of stored jobs, by their places in the batch. */
    private interface Receipt {
        void send(Map<Integer, Long> numbers) throws IOException;
    }

    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of(
                        "submit",
                        FIELDS + " rerun-of repeated replaces replaces-file replaces-state " + SlurmService.FIELDS,
                        this::submitOne),
                QueueProtocol.Request.of("submit-batch", "jobs repeated", this::submitBatch));
    }

    private void submitOne(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        Submission job = read(message, client);
        boolean isRepeated = message.has("repeated");
        if (!isRepeated || earlierReply(job).isEmpty()) {
            if (slurm.slurm().isEngine()) {
                connection.send(QueueProtocol.line("sweep " + job.sweep));
            }
            if (slurm.handOver(message, job.question, job.request, connection)) {
                return;
            }
        }
        Map<Integer, Long> numbers = new TreeMap<>();
        submit(List.of(job), isRepeated, client, connection, numbers::putAll);
        long number = Objects.requireNonNull(numbers.get(0));
        connection.send(acceptance(number) + queue.messages.id(number));
    }

    private void submitBatch(QueueMessage header, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        List<Submission> jobs = readBatch(header.number("jobs"), client, connection);
        List<Long> stored = new ArrayList<>();
        submit(jobs, header.has("repeated"), client, connection, numbers -> {
            stored.addAll(numbers.values());
            connection.send(numbers.entrySet().stream()
                    .map(each -> "job " + each.getKey() + " " + queue.messages.id(each.getValue()))
                    .collect(Collectors.joining("\n")));
        });
        connection.send(acceptance(stored.getLast()) + "all");
    }

    /** Names each stored job before it throws why another one isn't. */
    private void submit(
            List<Submission> jobs,
            boolean isRepeated,
            RunningProcess client,
            LocalConnection connection,
            Receipt receipt)
            throws IOException, InterruptedException, CommandException {
        Admission.awaitStart(queue.messages::isReady);
        Submission first = jobs.getFirst();
        Map<Integer, Reply> earlier = new TreeMap<>();
        List<Integer> places = new ArrayList<>();
        for (int place = 0; place < jobs.size(); place++) {
            Optional<Reply> reply = isRepeated ? earlierReply(jobs.get(place)) : Optional.empty();
            if (reply.isPresent()) {
                earlier.put(place, reply.get());
            } else {
                places.add(place);
            }
        }
        // These must get their IDs even if the node now refuses the rest.
        report(earlier, first, connection, receipt);
        if (places.isEmpty()) {
            return;
        }
        Runners.Choice choice = admit(first, client, connection);
        QueueEvent.Replaced replaced = reruns.replaced(first.message, first.request.user());
        JobOptions options = options(first);
        AtomicInteger outdated = new AtomicInteger();
        List<LongFunction<QueueEvent>> events = new ArrayList<>();
        for (int place : places) {
            QueueEvent.Submit event = toEvent(jobs.get(place), choice, options, replaced);
            events.add(events.isEmpty() ? counting(event, outdated) : event::withCall);
        }
        List<Reply> replies = queue.thread.callAll(events);
        if (replaced != null) {
            reruns.onReply(replaced, replies.getFirst());
        }
        Map<Integer, Reply> byPlace = new TreeMap<>();
        places.forEach(place -> byPlace.put(place, replies.get(byPlace.size())));
        awaitStarts(replies);
        report(byPlace, first, connection, receipt);
        long last = replies.getLast().numbers().getFirst();
        sendNotes(first, choice, outdated.get(), isQueued(last), connection);
        sendReservationNote(first, last, connection);
    }

    private void awaitStarts(List<Reply> replies) throws InterruptedException {
        List<Long> starting = replies.stream()
                .filter(reply -> reply.outcome() == Outcome.DONE)
                .map(reply -> reply.numbers().getFirst())
                .filter(queue.thread::isStarting)
                .toList();
        var _ = Admission.await(
                START_TIMEOUT,
                () -> starting.stream().noneMatch(number -> isQueued(number) && queue.thread.isStarting(number)));
    }

    private void report(Map<Integer, Reply> replies, Submission first, LocalConnection connection, Receipt receipt)
            throws IOException, InterruptedException, CommandException {
        Map<Integer, Long> numbers = new TreeMap<>();
        replies.forEach((place, reply) -> {
            if (reply.outcome() == Outcome.DONE) {
                numbers.put(place, reply.numbers().getFirst());
            }
        });
        if (!numbers.isEmpty()) {
            receipt.send(numbers);
        }
        for (Reply reply : replies.values()) {
            if (reply.outcome() == Outcome.NONE_FREE) {
                say(connection, admission.details(first.question, first.request, first.search));
            }
            if (reply.outcome() != Outcome.DONE) {
                throw reply.numbers().isEmpty()
                        ? queue.messages.refusal(reply.outcome())
                        : RerunService.unconfirmed(
                                queue.messages.id(reply.numbers().getFirst()));
            }
        }
    }

    /** Reads all of them first, or the client would get a reset instead of a refusal. */
    private List<Submission> readBatch(long count, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        if (count < 1 || count > MAX_BATCH_JOBS) {
            throw CommandException.usage("A batch has 1 to " + MAX_BATCH_JOBS + " jobs.");
        }
        List<QueueMessage> messages = new ArrayList<>();
        while (messages.size() < count) {
            messages.add(QueueMessage.read(connection.input()));
        }
        slurm.refuseNewJob();
        List<Submission> jobs = new ArrayList<>();
        for (QueueMessage message : messages) {
            message.allowOnly(BATCH_FIELDS);
            for (String shared : SHARED_FIELDS) {
                if (!message.text(shared).equals(messages.getFirst().text(shared))) {
                    throw CommandException.usage("The jobs of a batch differ in the field \"" + shared + "\".");
                }
            }
            jobs.add(jobs.isEmpty() ? read(message, client) : readLike(jobs.getFirst(), message));
        }
        return jobs;
    }

    private Submission read(QueueMessage message, RunningProcess client) throws CommandException, IOException {
        RunQuestion question = RunQuestion.of(message);
        RunRequest request = question.toRequest(client, null);
        GpuSearch search = new GpuSearch(
                question.query(), request.user(), admission.messages().view());
        requireFile(message);
        return new Submission(message, question, request, search, sweeps.of(message, request));
    }

    private static Submission readLike(Submission first, QueueMessage message) throws CommandException, IOException {
        requireFile(message);
        RunQuestion question = RunQuestion.of(message);
        return new Submission(message, question, question.toRequestLike(first.request), first.search, first.sweep);
    }

    private static void requireFile(QueueMessage message) throws CommandException {
        if (!RunQuestion.isPath(message.text("file"))) {
            throw CommandException.usage("The job file's path can have at most " + JobCommand.MAX_PATH_LENGTH
                    + " printable characters. Set XDG_STATE_HOME to another directory.");
        }
    }

    /** Empty unless an earlier submission of this job file is known. */
    private Optional<Reply> earlierReply(Submission job) {
        return NodeQueue.repeatReply(
                records, job.request.user(), job.message.text("file"), job.message.has("replaces"));
    }

    /** Refuses what this node can't run, and finds the job's runner. */
    private Runners.Choice admit(Submission job, RunningProcess client, LocalConnection connection)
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

    private JobOptions options(Submission job) throws CommandException {
        JobOptions options = job.question.options().withFirst(rank(job));
        return job.message.has("max-running")
                ? options.with(
                        LimitShares.parse(job.message.text("max-running")).on(queue.messages.self()))
                : options;
    }

    /** The job's {@link JobOptions#first}. Those of a grid get the same, and so keep their order. */
    private long rank(Submission job) {
        long own = job.question.options().first();
        if (own == 0 || !SweepIds.isOfGrid(job.sweep)) {
            return own;
        }
        return records.select(other -> other.labels().sweep().equals(job.sweep)).stream()
                .mapToLong(other -> other.labels().options().first())
                .min()
                .orElse(own);
    }

    private QueueEvent.Submit toEvent(
            Submission job, Runners.Choice choice, JobOptions options, QueueEvent.@Nullable Replaced replaced)
            throws CommandException {
        RunQuestion question = job.question;
        RunRequest request = job.request;
        StoredRequest stored = stored(job, choice, replaced == null ? 0 : replaced.number());
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, request.user(), request.name(), "", request.gpus())
                .with(options)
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
        boolean waits = question.waits() || replaced != null;
        return new QueueEvent.Submit(0, gpus, labels, command, stored, waits, replaced, time(job.message));
    }

    /** Lists sort by this time, so the submitter's keeps the order of a grid on several nodes. */
    private static @Nullable Instant time(QueueMessage message) throws CommandException {
        if (!message.has("submitted")) {
            return null;
        }
        Instant time = Instant.ofEpochMilli(message.number("submitted"));
        return Duration.between(time, Instant.now()).abs().compareTo(MAX_CLOCK_OFFSET) < 0 ? time : null;
    }

    /** The event for a call. It also counts the queued jobs that have another version of its script. */
    private LongFunction<QueueEvent> counting(QueueEvent.Submit event, AtomicInteger outdated) {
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

    private void sendNotes(
            Submission job, Runners.Choice choice, int outdated, boolean isQueued, LocalConnection connection)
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
    private void sendReservationNote(Submission job, long number, LocalConnection connection)
            throws IOException, InterruptedException {
        RunMessages messages = admission.messages();
        JobRecord record = records.find(number);
        if (record == null || messages.book().plans().isEmpty()) {
            return;
        }
        ReservationNotes notes = messages.notes(job.question.zone(), admission.mayView(job.request));
        boolean isOfGrid = SweepIds.isOfGrid(job.sweep);
        Duration limit = record.labels().options().timeLimit();
        String edit = isOfGrid
                ? "corelink edit queued node:" + messages.self().name() + " sweep:" + messages.id(firstOfSweep(job))
                        + "+"
                : "corelink edit " + messages.id(number);
        String note = notes.waiting(record.findings().waiting(), limit, edit);
        if (note.isEmpty()) {
            List<Integer> gpus = isOfGrid || record.isQueued() ? messages.matching(job.search) : record.givenGpus();
            note = notes.warning(job.request.user(), limit, gpus);
        }
        say(connection, List.of(note));
    }

    private long firstOfSweep(Submission job) {
        return records.select(other -> other.labels().sweep().equals(job.sweep)).stream()
                .mapToLong(JobRecord::number)
                .min()
                .orElse(0);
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
    private String acceptance(long number) {
        JobRecord job = records.find(number);
        JobLabels.Stored stored = job == null ? null : job.labels().stored();
        return stored != null && stored.survivesReboot() ? "accepted systemd " : "accepted submitter ";
    }
}
