package org.corelink.job.run;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.corelink.job.JobRecord;
import org.corelink.job.JobState;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.LogEnd;
import org.corelink.job.queue.QueueClient;
import org.corelink.shared.Impure;

/**
 * The latest output of this node's detached jobs. The server opens no log, so it asks a job's runner, and only while somebody looks. The text
 * stays in memory. Callers must only show it to the job's owner and root. Thread-safe.
 */
@Impure
public final class JobOutput {
    private static final int MAX_JOBS = 200;
    private static final Duration MAX_AGE = Duration.ofSeconds(2);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

    /** Each request for a log on a file server that hangs leaves a process behind. Runners of 0.03.1 never respond. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final SequencedMap<Long, Excerpt> excerpts = new LinkedHashMap<>();
    private final Runners runners;
    private final JobRecorder recorder;

    private record Excerpt(String text, long expiryNanos) {}

    JobOutput(Runners runners, JobRecorder recorder) {
        this.runners = runners;
        this.recorder = recorder;
    }

    /** The last lines of a job's log, or those up to its error. Empty if unknown, as for another node's job. Blocks for up to two seconds. */
    public String of(JobRecord job) {
        JobRecord.JobCommand command = job.command();
        if (command == null || command.file().isEmpty() || job.start() == null) {
            return "";
        }
        if (!command.logEnd().isEmpty() || (job.result() != null && job.result().state() != JobState.FINISHED)) {
            return command.logEnd();
        }
        Optional<Runner> runner = Optional.ofNullable(recorder.runProcesses().get(job.number()))
                .flatMap(process -> runners.forReading(
                        QueueClient.runner(
                                process.uid(), recorder.runnerOf(job.number()).orElse(null)),
                        job.labels().user()));
        synchronized (this) {
            Excerpt known = excerpts.getOrDefault(job.number(), new Excerpt("", System.nanoTime()));
            if (runner.isPresent() && System.nanoTime() - known.expiryNanos >= 0) {
                Excerpt pending = put(job.number(), known.text, RETRY);
                runner.get().send("output " + job.number() + " - " + command.file());
                awaitChange(job.number(), pending);
            }
            return excerpts.getOrDefault(job.number(), known).text;
        }
    }

    private synchronized void awaitChange(long number, Excerpt pending) {
        long deadline = System.nanoTime() + RESPONSE_TIMEOUT.toNanos();
        try {
            while (pending.equals(excerpts.get(number)) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    QueueProtocol.Request request() {
        return QueueProtocol.Request.of("output", "job file text", (message, client, connection) -> {
            JobRecord job = recorder.records().find(message.number("job"));
            if (job != null && !job.isOver() && job.hasFile(RunQuestion.user(client), message.text("file"))) {
                onText(job.number(), message.text("text"));
            }
            connection.send("ok");
        });
    }

    void onText(long number, String text) {
        put(number, LogEnd.of(text, false).excerpt(), MAX_AGE);
    }

    private synchronized Excerpt put(long number, String text, Duration life) {
        Excerpt excerpt = new Excerpt(text, System.nanoTime() + life.toNanos());
        excerpts.putLast(number, excerpt);
        if (excerpts.size() > MAX_JOBS) {
            excerpts.pollFirstEntry();
        }
        notifyAll();
        return excerpt;
    }
}
