package org.corelink.job.run;

import java.util.List;
import org.corelink.job.JobLabels;
import org.corelink.job.WaitReason;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.Lease;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueEvent;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** The connection of a {@code corelink run} that waits in the foreground. Thread-safe, and never waits for the command. */
@Impure
final class RunConnection {
    /** Further back, a command isn't told about each step. */
    private static final int MAX_REPORTED_POSITION = 10;

    final RunQuestion question;
    final RunRequest job;
    final GpuRequest request;
    final GpuSearch search;
    final LineChannel channel;

    /** Whether its user may see whose reservation it meets. */
    volatile boolean showsNames;

    private boolean hasId;
    private int position;
    private String delay = "";
    private long number;
    private WaitReason reason = WaitReason.of(WaitReason.Kind.JOBS);
    private @Nullable WaitReason reportedFirm;

    RunConnection(RunQuestion question, RunRequest job, GpuSearch search, LineChannel channel) {
        this.question = question;
        this.job = job;
        this.search = search;
        this.channel = channel;
        request = new GpuRequest(
                QueueClient.command(job.process()),
                job.user(),
                job.name(),
                job.gpus(),
                search,
                question.end(),
                job.since(),
                job.wrapper());
    }

    /** A detached job of 0.03.0 waits in a process too. */
    boolean isDetached() {
        return job.wrapper() != null;
    }

    QueueEvent toEvent(long call) {
        JobLabels labels = JobLabels.of(
                        isDetached() ? JobLabels.Starter.DETACHED : JobLabels.Starter.RUN,
                        job.user(),
                        job.name(),
                        "",
                        job.gpus())
                .with(question.options());
        return new QueueEvent.Submit(call, request, labels, job.command(), null, question.waits(), null);
    }

    synchronized void setWaitReason(long jobNumber, WaitReason next) {
        number = jobNumber;
        reason = next;
    }

    /** Tells the command its position, if that is news. */
    synchronized void report(int next, boolean isStorageFailing, RunMessages messages) {
        long keptFor = reason.keptFor();
        String nextDelay = messages.delay(request, isStorageFailing)
                + (keptFor == 0 ? "" : " " + WaitReason.describeKept(messages.id(keptFor)));
        int step = Math.min(next, MAX_REPORTED_POSITION + 1);
        if (step != position || !nextDelay.equals(delay)) {
            say(List.of(
                    messages.position(request, next) + nextDelay + (position > 0 ? "" : " Press Ctrl-C to cancel.")));
        }
        position = step;
        delay = nextDelay;
        if (reason.isFirmReservation() && !reason.equals(reportedFirm)) {
            reportedFirm = reason;
            say(List.of(messages.notes(question.zone(), showsNames)
                    .waiting(reason, question.options().timeLimit(), "corelink edit " + messages.id(number))));
        }
    }

    /** Tells a detached command that its job is accepted, once. */
    synchronized void sendId(String id) {
        if (isDetached() && !hasId) {
            hasId = true;
            channel.send("id " + id);
        }
    }

    /** {@code lines} go before those of the start. */
    synchronized void start(long number, Lease lease, String lines, RunMessages messages) {
        sendId(messages.id(number));
        channel.sendLast(lines + messages.start(number, question.program(), lease, position > 0, question.isFormer()));
    }

    void say(List<String> lines) {
        lines.stream().filter(line -> !line.isEmpty()).forEach(line -> channel.send("say " + line));
    }
}
