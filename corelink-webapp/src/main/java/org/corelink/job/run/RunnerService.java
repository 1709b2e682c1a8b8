package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.job.Exit;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobRecord;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.LogEnd;
import org.corelink.job.local.SystemState;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.job.queue.QueueEvent;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessContext;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Serves the requests of {@code lib/runner}. */
@Impure
record RunnerService(QueueServer queue, JobRecorder recorder) {
    private static final int MAX_SIGNAL = 64;

    /** An uncaught C++ exception raises it, as in NCCL's watchdog. */
    private static final int SIGABRT = 6;

    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of("runner", "context options", this::connect),
                QueueProtocol.Request.of("claim", "job file supervisor program changed", this::claim),
                QueueProtocol.Request.of("skip", "job file outcome reason", this::skip),
                QueueProtocol.Request.of("exit", "code uptime text limited", this::exit));
    }

    private void connect(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        ProcessContext context = ProcessContext.of(LinuxProcess.of(client.pid()));
        if (!message.has("context") && !(connection.isProvenBy(client.pid()) && Runners.isUnconfined(context))) {
            throw new CommandException(
                    CommandException.FAILED,
                    "This runner is in a sandbox, so it gets no jobs. Remove such settings from "
                            + RunnerUnit.name(client.uid()) + ".");
        }
        QueueClient runner = queue.runners.connect(
                client,
                new Runner.Connection(
                        new LineChannel(connection.handOver()),
                        message.text("context"),
                        context,
                        message.has("options"),
                        message.text("options").equals("edits")));
        queue.thread.post(new QueueEvent.Contact(runner, Presence.CONNECTED, ""));
    }

    private void claim(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        long number = message.number("job");
        Admission.awaitStart(queue.messages::isReady);
        // A shutdown frees GPUs by killing jobs, and would kill the next ones too.
        if (!message.has("file") || SystemState.read() == SystemState.STOPPING) {
            connection.send("later");
            return;
        }
        // If its supervisor was killed, the job still runs, and only the kernel has its result.
        RunningProcess supervisor = RunningProcess.find(message.number("supervisor"))
                .filter(found -> found.uid() == client.uid())
                .orElse(client);
        queue.claim(
                new QueueEvent.Claim(number, message.text("file"), client, supervisor, message.has("changed")),
                RunQuestion.fileName(message.text("program")),
                new LineChannel(connection.handOver()));
    }

    private void skip(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        QueueEvent.Skip.Verdict verdict = switch (message.text("outcome")) {
            case "later" -> QueueEvent.Skip.Verdict.LATER;
            case "started" -> QueueEvent.Skip.Verdict.STARTED;
            case "discarded" -> QueueEvent.Skip.Verdict.DISCARDED;
            default -> QueueEvent.Skip.Verdict.FAILED;
        };
        // A runner of 0.03.1 takes the permission to wait for a sign of a boot.
        String note = message.text("reason").replace(" after the reboot.", ".");
        queue.thread.post(
                new QueueEvent.Skip(message.number("job"), message.text("file"), client.uid(), verdict, note));
        connection.send("ok");
    }

    private void exit(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        int code = (int) Math.min(RunService.MAX_EXIT_CODE, message.number("code"));
        boolean isSignal = code > Exit.SIGNAL_OFFSET
                && code <= Exit.SIGNAL_OFFSET + MAX_SIGNAL
                && code != Exit.SIGNAL_OFFSET + SIGABRT;
        LogEnd log = code == 0 ? LogEnd.ofSuccess(message.text("text")) : LogEnd.of(message.text("text"), !isSignal);
        if (message.text("limited").equals("yes")) {
            recorder.onTimeLimit(client, Optional.empty());
        } else if (message.has("limited")) {
            recorder.onTimeLimit(client, Optional.of(Duration.ofSeconds(message.number("limited"))));
        }
        Optional<JobRecord> job = recorder.onReport(client, code, Duration.ofSeconds(message.number("uptime")), log);
        if (job.isPresent()) {
            if (code == 0) {
                queue.pauses.onSuccess(job.get().number());
                queue.output().onText(job.get().number(), message.text("text"));
            }
            recorder.settle();
            for (String advice : advice(job.get())) {
                connection.send(QueueProtocol.line("say " + advice));
            }
        }
        // Without a response, the supervisor keeps the exit code and reports it again.
        if (recorder.store()) {
            connection.send("ok");
        }
    }

    /** The runner adds it to the log. */
    private static List<String> advice(JobRecord job) {
        JobFindings findings = job.findings();
        return Stream.of(
                        job.shareAdvice().stream(),
                        findings.conflicts().stream().map(JobFindings.Conflict::warning),
                        Stream.ofNullable(findings.failure())
                                .filter(failure -> failure.kind() == FailureCause.Kind.PORT_IN_USE)
                                .map(_ -> "Jobs that run side by side need different ports. For torchrun, add"
                                        + " --standalone, and for Accelerate, --main_process_port 0."))
                .flatMap(lines -> lines)
                .toList();
    }
}
