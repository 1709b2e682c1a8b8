package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.corelink.cluster.Quantity;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobResult.Cause;
import org.corelink.job.JobState;
import org.corelink.job.local.RunRequest;
import org.corelink.job.local.StoredJob;
import org.corelink.job.local.StoredJobs;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Serves the requests of {@code run -d} and {@code rerun}. The server never opens the job file. */
@Impure
record SubmitService(DetachedQueue queue, StoredJobs records, Admission admission, SlurmService slurm) {
    /** A job whose GPUs are free should be running when its ID is printed. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);

    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of(
                        "submit",
                        RunQuestion.FIELDS + " file log script checksum private port rerun-of repeated "
                                + SlurmService.FIELDS,
                        this::submit),
                QueueProtocol.Request.of("withdraw", "job file", this::withdraw),
                QueueProtocol.Request.of("link", "job file rerun-as", this::link));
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
        Optional<JobRecord> earlier =
                message.has("repeated") ? records.find(request.user(), message.text("file")) : Optional.empty();
        if (earlier.isPresent()) {
            Admission.awaitStart(messages::isReady);
            connection.send(acceptance(earlier.get().number(), earlier.get().labels()));
            return;
        }
        if (slurm.handOver(message, question, request, connection)) {
            return;
        }
        Admission.awaitStart(messages::isReady);
        admission.check(question, request, search, false);
        admission.warnOfSlurm(connection);
        Runners.Choice choice =
                queue.runners.choose(client, request.user(), message.has("private"), message.text("port"), connection);
        QueuedJob job = queue.add(describe(message, question, request, choice.runner()), search);
        accept(job, question);
        if (!question.waits() && queue.end(job, JobState.STOPPED, Cause.CANCELLED, messages.noneFree())) {
            say(connection, admission.details(question, request, search));
            throw new CommandException(CommandException.NONE_FREE, messages.noneFree());
        }
        say(connection, notes(job, question, choice.obstacle()));
        connection.send(acceptance(job.number(), job.stored.labels()));
    }

    private StoredJob describe(QueueMessage message, RunQuestion question, RunRequest request, Runner runner) {
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, request.user(), request.name(), "", request.gpus())
                .with(new JobLabels.Stored(question.search(), runner.process == null, message.text("rerun-of"), ""));
        JobCommand command = request.command();
        return new StoredJob(
                records.nextNumber(),
                labels,
                new JobCommand(
                        command.line(),
                        command.directory(),
                        command.log(),
                        message.text("file"),
                        "",
                        "",
                        command.omittedVariables()),
                new StoredRequest(
                        runner.uid,
                        runner.process,
                        question.search(),
                        question.end(),
                        PrintableText.clean(message.text("script"), JobCommand.MAX_PATH_LENGTH),
                        PrintableText.clean(message.text("checksum"), JobLabels.MAX_NAME)),
                request.since());
    }

    /** A job that won't wait gets no record unless its GPUs are free. */
    private void accept(QueuedJob job, RunQuestion question) throws InterruptedException, CommandException {
        if (!question.waits()) {
            admission.awaitSample(() -> queue.isDue(job));
            var _ = admission.messages().book().look();
            if (!queue.isDue(job)) {
                return;
            }
        }
        if (!records.add(job.stored)) {
            String reason = "CoreLink can't store the job, because its data directory is full or not responding.";
            queue.end(job, JobState.FAILED, Cause.NOT_STARTED, reason);
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    reason + " Nothing was started. Ask an admin to check CoreLink's log.");
        }
        boolean isDue = queue.isDue(job);
        queue.accept(job);
        if (isDue) {
            var _ = job.left.await(START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private List<String> notes(QueuedJob job, RunQuestion question, String obstacle) {
        long outdated = queue.countOutdatedBy(job.stored.request());
        return List.of(
                question.end() == null ? "" : RunMessages.limit(question),
                outdated == 0
                        ? ""
                        : "Warning: " + job.stored.request().script() + " has changed since " + Quantity.count(outdated)
                                + " of your queued jobs " + (outdated == 1 ? "was" : "were")
                                + " submitted. Jobs run the version that is there when"
                                + " they start, so pass settings as arguments, or give each job its own file.",
                obstacle.isEmpty() || job.left.getCount() == 0
                        ? ""
                        : "Warning: This job won't stay queued in a reboot. " + obstacle);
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

    private void withdraw(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        long number = message.number("job");
        if (!queue.withdraw(number, client, message.text("file"))) {
            throw new CommandException(
                    CommandException.NO_EXIT_CODE,
                    admission.messages().id(number) + " is no longer queued, so it wasn't submitted again.");
        }
        connection.send("ok");
    }

    private void link(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        long number = message.number("job");
        if (!records.link(number, RunQuestion.user(client), message.text("file"), message.text("rerun-as"))) {
            throw new CommandException(
                    CommandException.FAILED, "Job " + number + " has expired, so it doesn't name its rerun.");
        }
        connection.send("ok");
    }
}
