package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.corelink.job.local.RunRequest;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * GPUs of this node that a program has until it ends.
 *
 * @param process the first one of the program or, if that has ended, another one that still runs
 * @param run identifies the program: see {@link RunRequest#VARIABLE}
 * @param parts unique names of the parts that the program has, if its GPUs are divided (MIG); empty for whole GPUs
 * @param last when it ends, after the start of the host, if the user has named a duration; null otherwise
 */
public record Lease(
        RunningProcess process,
        String run,
        List<String> parts,
        @Nullable Duration last,

        Reservation reservation) {
    /** A smaller change of the clock moves no end. */
    private static final Duration SET = Duration.ofSeconds(5);

    public Lease {
        parts = List.copyOf(parts);
    }

    /** When the program started, in ticks of the kernel after its boot. */
    long start() {
        return Long.parseLong(run.substring(run.indexOf('.') + 1));
    }

    RunningProcess firstProcess() {
        return new RunningProcess(Long.parseLong(run.substring(0, run.indexOf('.'))), process.uid(), start());
    }

    /** When the program started, as time since boot. */
    public Duration startedAfterBoot() {
        return firstProcess().sinceBoot();
    }

    /** The names of all parts of these GPUs. */
    static List<String> partsOf(List<Gpu> gpus) {
        return gpus.stream()
                .filter(gpu -> gpu.isPart() || gpu.inventory().mig().isEnabled())
                .flatMap(gpu -> gpu.parts().stream())
                .map(part -> Objects.requireNonNull(part.inventory().identity().uuid()))
                .toList();
    }

    /** Whether the program has this GPU, or this part of one. */
    boolean has(Gpu gpu) {
        return reservation.gpus().contains(gpu.index())
                && (parts.isEmpty()
                        || parts.contains(
                                String.valueOf(gpu.inventory().identity().uuid())));
    }

    /** What the program has of these GPUs. */
    public List<Gpu> of(List<Gpu> gpus) {
        return gpus.stream()
                .flatMap(gpu -> gpu.parts().stream())
                .filter(this::has)
                .toList();
    }

    /** The same program, whose former process has ended. */
    Lease continuedBy(RunningProcess next) {
        return new Lease(next, run, parts, last, reservation);
    }

    /** The same by the clock of this moment: if somebody has set it, a duration still lasts as long as it says. */
    Lease at(Moment now) {
        if (last == null) {
            return this;
        }
        Instant end = end(last, now);
        boolean isSame = Duration.between(end, Objects.requireNonNull(reservation.end()))
                        .abs()
                        .compareTo(SET)
                < 0;
        return isSame ? this : new Lease(process, run, parts, last, reservation.withEnd(end));
    }

    static Instant end(Duration last, Moment now) {
        return now.time().plus(last.minus(now.uptime())).truncatedTo(ChronoUnit.SECONDS);
    }

    boolean isOver(Moment now) {
        return last == null ? !reservation.isCurrent(now.time()) : last.compareTo(now.uptime()) <= 0;
    }
}
