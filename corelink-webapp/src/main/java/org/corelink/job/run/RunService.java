package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.corelink.job.JobOptions;
import org.corelink.job.WaitReason;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.LogEnd;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueSnapshot;
import org.corelink.job.reservation.ReservationService.Accounts;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalConnection;
import org.corelink.ui.terminal.LocalReply;

/**
 * Takes the requests of {@code corelink run} in the foreground, and passes them to the queue. It also serves the greetings of earlier releases,
 * whose detached jobs can wait through an upgrade, and get the line {@code id ID} once they are stored.
 */
@Impure
public final class RunService {
    /** The wrapper of a detached job of 0.03.0 sends its process ID, the exit code, and the uptime of the exit in seconds. It gets {@code ok}. */
    private static final String EXIT_REPORT = "corelink-run-exit-1";

    /** Commands that were queued at an earlier release have no record. They try each second to connect again. */
    public static final Duration RETURN = Duration.ofSeconds(3);

    static final int MAX_EXIT_CODE = 255;

    private final QueueServer queue;
    private final JobRecorder recorder;
    private final RunMessages messages;
    private final Admission admission;
    private final SlurmService slurm;
    private final SweepIds sweeps;

    public RunService(QueueServer queue, JobRecorder recorder, Accounts accounts, SlurmService slurm, SweepIds sweeps) {
        this.sweeps = sweeps;
        this.slurm = slurm;
        this.queue = queue;
        this.recorder = recorder;
        messages = queue.messages;
        admission = new Admission(messages, accounts);
    }

    /** {@code onNotes} gets a user and the lines of {@code lib/job-note}. */
    public List<LocalCommand> commands(BiConsumer<String, String> onNotes) {
        List<QueueProtocol.Request> requests = new ArrayList<>(new RunnerService(queue, recorder).requests());
        RerunService reruns = new RerunService(queue, recorder.records());
        requests.addAll(reruns.requests());
        requests.addAll(new SubmitService(queue, recorder.records(), reruns, admission, slurm, sweeps).requests());
        requests.addAll(new SweepChecks(queue, admission, slurm.slurm()).requests());
        requests.add(new EditService(queue, recorder).request());
        requests.add(sweeps.request());
        requests.add(QueueProtocol.Request.of(
                "options", RunQuestion.FIELDS, (message, _, connection) -> checkOptions(message, connection)));
        requests.add(QueueProtocol.Request.of("note", "text", (message, client, connection) -> {
            onNotes.accept(RunQuestion.user(client), message.text("text"));
            connection.send("ok");
        }));
        requests.add(queue.output().request());
        requests.addAll(slurm.requests());
        requests.add(QueueProtocol.Request.of(
                "run", RunQuestion.FIELDS + " " + SlurmService.FIELDS, (message, client, connection) -> {
                    RunQuestion question = RunQuestion.of(message);
                    RunRequest job = question.toRequest(client, null);
                    // A command that was queued before the setting was changed keeps its position.
                    if (queue.knows(client) || !slurm.handOver(message, question, job, connection)) {
                        answer(question, job, connection);
                    }
                }));
        return List.of(
                new LocalCommand.Queued(QueueProtocol.GREETING, new QueueProtocol(requests)::serve),
                // A server that doesn't know the greeting refuses this command, so no client has to guess from silence.
                LocalCommand.forAnyone("queue-protocol", _ -> LocalReply.ok(Integer.toString(QueueProtocol.VERSION))),
                new LocalCommand.Queued(RunQuestion.WITH_SUBMISSION, this::serve),
                new LocalCommand.Queued(RunQuestion.FIRST, this::serve),
                new LocalCommand.Queued(RunQuestion.FLAG_FORM, this::serve),
                new LocalCommand.Queued(RunQuestion.FORMER, this::serve),
                new LocalCommand.Queued(EXIT_REPORT, this::takeReport));
    }

    /** The client stores the time limit in seconds, because it must keep to that without the server. */
    private void checkOptions(QueueMessage message, LocalConnection connection) throws IOException, CommandException {
        JobOptions options = RunQuestion.of(message).options();
        if (options.isShared() && slurm.slurm().isEngine()) {
            throw CommandException.usage(
                    "Slurm gives each job its own GPUs, so --share can't be used. Start several runs from one job, as"
                            + " with xargs -P 4.");
        }
        connection.send("time " + Objects.toString(options.limitSeconds(), "") + "\nok");
    }

    private void takeReport(LocalConnection connection) throws IOException {
        String _ = connection.readField();
        Optional<RunningProcess> wrapper = connection.process(connection.readNumber());
        int code = (int) Math.min(MAX_EXIT_CODE, connection.readNumber());
        Duration uptime = Duration.ofSeconds(connection.readNumber());
        wrapper.ifPresent(process -> recorder.onReport(process, code, uptime, LogEnd.NONE));
        if (recorder.store()) {
            connection.send("ok");
        }
    }

    private void serve(LocalConnection connection) throws IOException, InterruptedException {
        QueueProtocol.reportRefusal(connection, () -> {
            RunQuestion question = RunQuestion.read(connection.input());
            RunningProcess process = QueueProtocol.client(question.pid(), connection);
            if (!queue.knows(process) && question.waited().compareTo(RETURN) < 0) {
                slurm.refuseNewJob();
            }
            answer(
                    question,
                    question.toRequest(process, question.submission().isDetached() ? wrapperOf(process) : null),
                    connection);
        });
    }

    /** If its wrapper was killed, the job still runs, and only the kernel has its result. */
    private static RunningProcess wrapperOf(RunningProcess process) {
        LinuxProcess source = LinuxProcess.of(process.pid());
        return source.stat()
                .flatMap(stat -> RunningProcess.find(stat.parent()))
                .filter(parent -> parent.uid() == process.uid()
                        && LinuxProcess.of(parent.pid()).arguments().equals(source.arguments()))
                .orElse(process);
    }

    private void answer(RunQuestion question, RunRequest job, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        GpuSearch search = new GpuSearch(question.query(), job.user(), messages.view());
        boolean hasWaited = question.waits()
                && !question.submission().isDetached()
                && question.waited().compareTo(RETURN) >= 0;
        boolean isNew = !queue.knows(job.process()) && (!hasWaited || messages.isReady());
        Admission.awaitStart(isNew ? messages::isReady : messages::hasReadGpus);
        if (isNew) {
            admission.check(question, job, search, hasWaited);
            admission.warnOfSlurm(connection);
        }
        if (question.end() != null) {
            connection.send("say " + RunMessages.limit(question) + "\nfor " + question.endText());
        }
        RunConnection run = new RunConnection(question, job, search, new LineChannel(connection.handOver()));
        run.showsNames = admission.showsReservers(job);
        Reply reply = queue.submit(run);
        QueueSnapshot snapshot = queue.snapshot();
        Integer position = snapshot.positions().get(run.request.client());
        if (reply.outcome() != Outcome.DONE) {
            run.say(reply.outcome() == Outcome.NONE_FREE ? admission.details(question, job, search) : List.of());
            queue.refuse(run, messages.refusal(reply.outcome()));
        } else if (run.isDetached()) {
            run.sendId(messages.id(reply.numbers().getFirst()));
        } else if (isNew && position != null) {
            boolean mayView = admission.mayView(job);
            run.showsNames = mayView;
            run.report(position, snapshot.isStorageFailing(), messages);
            run.say(messages.details(question, search, mayView));
            long ownAhead = snapshot.line().get().stream()
                    .limit(position - 1L)
                    .filter(other ->
                            other.user().equals(job.user()) && !other.client().isCommand())
                    .count();
            run.say(List.of(WaitReason.describeOwnAhead(
                    ownAhead, messages.id(reply.numbers().getFirst()))));
        }
    }
}
