package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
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
 * @param process of the command, which becomes the program
 * @param program its name
 * @param count number of GPUs
 * @param choice which GPUs are suitable
 * @param end of the reservation at the latest; null for the end of the program
 * @param since when the command began to wait, after the start of the host
 * @param wrapper the process that waits for a detached job; null in the foreground
 */
public record GpuRequest(
        RunningProcess process,
        String user,
        String program,
        int count,
        GpuChoice choice,
        @Nullable PeriodEnd end,
        Duration since,
        @Nullable RunningProcess wrapper) {
    /** The lease of these GPUs from now on. */
    Lease on(List<Gpu> gpus, Moment now) {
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
