package org.corelink.job.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.corelink.auth.access.Role;
import org.corelink.cluster.NodeView;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.local.JobName;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.ReservationBook;
import org.corelink.job.reservation.ReservationService.Accounts;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.node.owner.ProcessAccount;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.text.PeriodEnd;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalConnection;
import org.corelink.ui.terminal.TerminalTime;

/**
 * Takes the questions of {@code corelink run}, and passes them to the queue. A response has lines: {@code say TEXT}, {@code for END},
 * {@code id ID}, {@code set VARIABLE=VALUE}, {@code run}, or {@code end CODE TEXT}.
 */
@Impure
public final class RunService {
    /** The wrapper of a detached job sends its process ID, the exit code, and the uptime of the exit in seconds. It gets {@code ok}. */
    private static final String EXIT_REPORT = "corelink-run-exit-1";

    private static final Duration POLL = Duration.ofMillis(20);

    /** A driver can take a minute to wake its GPUs. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** How long {@code --no-wait} waits for a sample of GPUs that were just returned. */
    private static final Duration SAMPLE_TIMEOUT = Duration.ofSeconds(5);

    /** Commands that were queued at an earlier release have no record. They try each second to connect again. */
    public static final Duration RETURN = Duration.ofSeconds(3);

    private static final int MAX_EXIT_CODE = 255;

    private final ReservationBook book;
    private final RunQueue queue;
    private final JobRecorder recorder;
    private final RunMessages messages;
    private final Accounts accounts;

    public RunService(RunQueue queue, JobRecorder recorder, RunMessages messages, Accounts accounts) {
        this.queue = queue;
        this.recorder = recorder;
        this.messages = messages;
        this.accounts = accounts;
        book = messages.book();
    }

    public List<LocalCommand> commands() {
        return List.of(
                new LocalCommand.Queued(RunQuestion.WITH_SUBMISSION, this::serve),
                new LocalCommand.Queued(RunQuestion.FIRST, this::serve),
                new LocalCommand.Queued(RunQuestion.FLAG_FORM, this::serve),
                new LocalCommand.Queued(RunQuestion.FORMER, this::serve),
                new LocalCommand.Queued(EXIT_REPORT, this::takeReport));
    }

    private void takeReport(LocalConnection connection) throws IOException {
        String _ = connection.readField();
        Optional<RunningProcess> wrapper = connection.process(connection.readNumber());
        int code = (int) Math.min(MAX_EXIT_CODE, connection.readNumber());
        Duration uptime = Duration.ofSeconds(connection.readNumber());
        wrapper.ifPresent(process -> recorder.onReport(process, code, uptime));
        connection.send("ok");
    }

    private void serve(LocalConnection connection) throws IOException, InterruptedException {
        try {
            answer(connection);
        } catch (CommandException e) {
            connection.send("end " + e.code() + " " + e.getMessage());
        } catch (IllegalArgumentException e) {
            connection.send("end " + CommandException.USAGE + " " + e.getMessage());
        }
    }

    private void answer(LocalConnection connection) throws IOException, InterruptedException, CommandException {
        RunQuestion question = RunQuestion.read(connection.input());
        RunRequest job = job(question, process(question, connection));
        GpuSearch search = new GpuSearch(question.query(), job.user(), messages.view());
        boolean hasWaited = question.waits()
                && !question.submission().isDetached()
                && question.waited().compareTo(RETURN) >= 0;
        boolean isNew = !recorder.isOpen(job.process()) && (!hasWaited || queue.isReady());
        awaitStart(isNew ? queue::isReady : () -> messages.view().get().self().isPresent());
        if (isNew) {
            check(question, job, search, hasWaited);
        }
        if (question.end() != null) {
            connection.send("say The GPUs will be held " + (question.end() instanceof PeriodEnd.At ? "until " : "for ")
                    + question.endText() + " at most.\nfor " + question.endText());
        }
        WaitingRun run = new WaitingRun(question, job, search, connection.handOver());
        OptionalLong number = queue.add(run);
        if (number.isPresent() && run.isDetached()) {
            if (isNew) {
                recorder.store();
            }
            run.sendId(queue.id(number.getAsLong()));
        } else if (number.isPresent() && isNew) {
            queue.introduce(run);
            run.say(messages.details(question, search, mayView(job)));
        } else if (!question.waits()) {
            giveUp(run);
        }
    }

    private static RunningProcess process(RunQuestion question, LocalConnection connection) throws CommandException {
        return connection
                .process(question.pid())
                .orElseThrow(() -> new CommandException(
                        CommandException.FAILED,
                        "CoreLink can't see this process. Run CoreLink as root, or mount /proc without hidepid. In a"
                                + " container, run this command on the host."));
    }

    private static RunRequest job(RunQuestion question, RunningProcess process) {
        LinuxProcess source = LinuxProcess.of(process.pid());
        RunQuestion.Submission submission = question.submission();
        String user = Objects.requireNonNullElse(ProcessAccount.of(source), Long.toString(process.uid()));
        List<String> words = question.command(source.arguments());
        JobCommand command = new JobCommand(
                words.stream().map(ShellWord::of).collect(Collectors.joining(" ")),
                source.workingDirectory().map(Path::toString).orElse(""),
                submission.log());
        String script =
                words.isEmpty() ? RunRequest.SHELL : PrintableText.clean(JobName.of(words), Reservation.MAX_PURPOSE);
        // If its wrapper was killed, the job still runs, and only the kernel has its result.
        RunningProcess wrapper = !submission.isDetached()
                ? null
                : source.stat()
                        .flatMap(stat -> RunningProcess.find(stat.parent()))
                        .filter(parent -> parent.uid() == process.uid()
                                && LinuxProcess.of(parent.pid()).arguments().equals(source.arguments()))
                        .orElse(process);
        return new RunRequest(
                process,
                user,
                submission.name().isEmpty() ? script : submission.name(),
                question.count(),
                question.since(Uptime.now()),
                command,
                wrapper);
    }

    private static void awaitStart(BooleanSupplier isStarted) throws InterruptedException, CommandException {
        if (!await(START_TIMEOUT, isStarted)) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    "CoreLink hasn't been able to read this node's GPUs. Check them with nvidia-smi.");
        }
    }

    private static boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    /** Refuses what this node can't give. A command that was already queued keeps its position during maintenance. */
    private void check(RunQuestion question, RunRequest job, GpuSearch search, boolean hasWaited)
            throws CommandException, InterruptedException {
        NodeView node = messages.self();
        Optional<String> drained = node.maintenance(Instant.now())
                .filter(_ -> !hasWaited
                        && !question.waitsForMaintenance()
                        && !node.state().gpus().isEmpty())
                .map(maintenance ->
                        maintenance.describe(node.name(), new TerminalTime(Instant.now(), question.zone())::format)
                                + " It takes no new jobs.");
        Optional<String> reason = drained.or(() -> messages.impossibility(question, search));
        if (reason.isPresent()) {
            throw new CommandException(
                    drained.isPresent() ? CommandException.NONE_FREE : CommandException.TOO_MANY,
                    (reason.get() + " " + (mayView(job) ? messages.others(question, search) : "")).strip());
        }
    }

    private void giveUp(WaitingRun run) throws InterruptedException {
        var _ = await(SAMPLE_TIMEOUT, () -> !queue.isWaiting(run) || !book.isOutdated());
        if (queue.withdraw(run)) {
            run.say(messages.details(run.question, run.search, mayView(run.job)));
            run.refuse(
                    CommandException.NONE_FREE,
                    "Not enough free GPUs on " + messages.self().name() + " right now.");
        }
    }

    private boolean mayView(RunRequest job) throws InterruptedException {
        return job.process().uid() == 0 || accounts.rolesOf(job.user()).contains(Role.VIEWER);
    }
}
