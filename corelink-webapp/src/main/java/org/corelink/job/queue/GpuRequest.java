package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.corelink.job.JobOptions;
import org.corelink.job.OwnOrder;
import org.corelink.job.RunPeriod;
import org.corelink.job.local.RunRequest;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.Reservation.Scheduler;
import org.corelink.shared.text.PeriodEnd;
import org.jspecify.annotations.Nullable;

/**
 * A command that asks for GPUs of this node, to run a program on them.
 *
 * @param program its name
 * @param count number of GPUs
 * @param choice which GPUs are suitable
 * @param end of the reservation at the latest; null for the end of the program
 * @param since when the command began to wait, after the start of the host
 * @param wrapper the process that waits for a detached job of 0.03.0; null for any other
 * @param first see {@link JobOptions#first}
 * @param timeLimit null for none
 */
public record GpuRequest(
        QueueClient client,
        String user,
        String program,
        int count,
        GpuChoice choice,
        @Nullable PeriodEnd end,
        Duration since,
        @Nullable RunningProcess wrapper,
        long first,
        @Nullable Duration timeLimit) {
    public GpuRequest(
            QueueClient client,
            String user,
            String program,
            int count,
            GpuChoice choice,
            @Nullable PeriodEnd end,
            Duration since,
            @Nullable RunningProcess wrapper) {
        this(client, user, program, count, choice, end, since, wrapper, 0, null);
    }

    /** The same request for a job with these options. */
    GpuRequest with(JobOptions options) {
        return options.first() == first && Objects.equals(options.timeLimit(), timeLimit)
                ? this
                : new GpuRequest(
                        client,
                        user,
                        program,
                        count,
                        choice,
                        end,
                        since,
                        wrapper,
                        options.first(),
                        options.timeLimit());
    }

    RunPeriod periodFrom(Instant start) {
        return RunPeriod.of(user, start, timeLimit);
    }

    OwnOrder.Place<Duration> place() {
        return new OwnOrder.Place<>(user, since);
    }

    /** Whether it waits for a reboot that has been pending since that uptime. A detached job that this would lose doesn't. */
    boolean isAfter(@Nullable Duration reboot) {
        boolean canWait = client.isCommand() ? wrapper == null : client.process() == null;
        return reboot != null && canWait && since.compareTo(reboot) > 0;
    }

    /** The same request, with a position in the queue that is behind the other one's. */
    GpuRequest behind(GpuRequest other) {
        return since.compareTo(other.since) >= 0
                ? this
                : new GpuRequest(client, user, program, count, choice, end, other.since, wrapper, first, timeLimit);
    }

    /** The lease of these GPUs from now on. */
    Lease on(List<Gpu> gpus, RunningProcess process, Moment now) {
        Duration last =
                end instanceof PeriodEnd.After(Duration length) ? now.uptime().plus(length) : null;
        Instant until = end instanceof PeriodEnd.At(Instant time) ? time.truncatedTo(ChronoUnit.SECONDS) : null;
        List<Integer> indexes = gpus.stream().map(Gpu::index).distinct().toList();
        return new Lease(
                process,
                RunRequest.run(process),
                Lease.partsOf(gpus),
                last,
                new Reservation(
                        indexes,
                        user,
                        last == null ? until : Lease.end(last, now),
                        program,
                        null,
                        Scheduler.CORELINK,
                        ""));
    }
}
