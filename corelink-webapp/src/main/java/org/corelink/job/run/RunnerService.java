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
import org.corelink.job.JobResult.Cause;
import org.corelink.job.JobState;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.LogEnd;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessContext;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Serves the requests of {@code lib/runner}. */
@Impure
record RunnerService(DetachedQueue queue, JobRecorder recorder) {
    private static final int MAX_SIGNAL = 64;

    /** An uncaught C++ exception raises it, as in NCCL's watchdog. */
    private static final int SIGABRT = 6;

    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of("runner", "context", this::connect),
                QueueProtocol.Request.of("claim", "job file supervisor program changed", this::claim),
                QueueProtocol.Request.of("skip", "job file outcome reason", this::skip),
                QueueProtocol.Request.of("exit", "code uptime text", this::exit));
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
        queue.connect(
                client,
                new Runner.Connection(new LineChannel(connection.handOver()), message.text("context"), context));
    }

    private Optional<QueuedJob> job(QueueMessage message, RunningProcess client) throws CommandException {
        return queue.find(message.number("job"), client, message.text("file"));
    }

    private void claim(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        String program = RunQuestion.fileName(message.text("program"));
        Optional<QueuedJob> job = job(message, client);
        if (job.isEmpty()) {
            connection.send(
                    queue.repeatClaim(message.number("job"), client, program).orElse("later"));
            return;
        }
        // If its supervisor was killed, the job still runs, and only the kernel has its result.
        RunningProcess supervisor = RunningProcess.find(message.number("supervisor"))
                .filter(found -> found.uid() == client.uid())
                .orElse(client);
        String note =
                message.has("changed") ? changed(job.get().stored.request().script()) : "";
        connection.send(queue.claim(job.get(), client, supervisor, program, note)
                .map(lines -> note.isEmpty() ? lines : "say Warning: " + note + "\n" + lines)
                .orElse("later"));
    }

    static String changed(String script) {
        return script + " was changed between the job's submission and its start. The job got the new version.";
    }

    private void skip(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        String reason = message.text("reason");
        job(message, client).ifPresent(job -> {
            switch (message.text("outcome")) {
                case "later" -> queue.postpone(job, reason);
                // It has run, but its record was lost, so its result is unknown.
                case "started" -> queue.skip(job, JobState.FINISHED, Cause.EXIT, reason);
                default -> queue.skip(job, JobState.FAILED, Cause.NOT_STARTED, reason);
            }
        });
        connection.send("ok");
    }

    private void exit(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        int code = (int) Math.min(RunService.MAX_EXIT_CODE, message.number("code"));
        boolean isSignal = code > Exit.SIGNAL_OFFSET
                && code <= Exit.SIGNAL_OFFSET + MAX_SIGNAL
                && code != Exit.SIGNAL_OFFSET + SIGABRT;
        LogEnd log = code == 0 ? LogEnd.NONE : LogEnd.of(message.text("text"), !isSignal);
        Optional<JobRecord> job = recorder.onReport(client, code, Duration.ofSeconds(message.number("uptime")), log);
        if (job.isPresent()) {
            if (code == 0) {
                queue.pauses.onSuccess(job.get().number());
            }
            for (String advice : advice(job.get().findings())) {
                connection.send(QueueProtocol.line("say " + advice));
            }
        }
        connection.send("ok");
    }

    /** The runner adds it to the log. */
    private static List<String> advice(JobFindings findings) {
        return Stream.concat(
                        findings.conflicts().stream().map(JobFindings.Conflict::warning),
                        Stream.ofNullable(findings.failure())
                                .filter(failure -> failure.kind() == FailureCause.Kind.PORT_IN_USE)
                                .map(_ -> "Jobs that run side by side need different ports. For torchrun, add"
                                        + " --standalone, and for Accelerate, --main_process_port 0."))
                .toList();
    }
}
