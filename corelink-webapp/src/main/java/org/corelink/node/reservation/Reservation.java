package org.corelink.node.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.node.LegacyText;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * GPUs of a node that are kept for a user: an agreement between colleagues, not a lock.
 *
 * @param gpus indexes of the GPUs, sorted
 * @param user name of the account
 * @param end when it ends, by the clock of its node; null if that is its job's end
 * @param purpose in the user's words, or the name of the job; perhaps empty
 * @param unusedSince since when no process of the user has run on these GPUs; null if that is short, or unknown
 * @param scheduler who allocated the GPUs
 * @param jobId of a Slurm job, as {@code scancel} takes it: {@code 1240}, {@code 1234_5}; empty for others, or if unknown
 */
public record Reservation(
        List<Integer> gpus,
        String user,
        @Nullable Instant end,
        String purpose,
        @Nullable Instant unusedSince,
        Scheduler scheduler,
        String jobId) {

    /** Most reservations by users on a node. Those of jobs do not count. */
    public static final int MOST = 8;

    /** Longest purpose, in characters. */
    public static final int MAX_PURPOSE = 40;

    /** Who allocated the GPUs. Nodes send the position, so new ones go at the end. */
    public enum Scheduler {
        /** A user reserved them. */
        NONE,
        /** A job of {@code corelink run} has them. */
        CORELINK,
        SLURM,
        KUBERNETES,
        /** Jobs that can't be identified may have them. */
        UNKNOWN,
        /** Nobody has them, but their scheduler has taken the node out of service. Earlier releases read this as {@link #UNKNOWN}. */
        CLOSED
    }

    public Reservation {
        gpus = gpus.stream().sorted().toList();
    }

    /** A user's reservation, or with {@code job} that of a job of {@code corelink run}. */
    public Reservation(
            List<Integer> gpus,
            String user,
            @Nullable Instant end,
            String purpose,
            @Nullable Instant unusedSince,
            boolean job) {
        this(gpus, user, end, purpose, unusedSince, job ? Scheduler.CORELINK : Scheduler.NONE, "");
    }

    /** The GPUs of a Slurm job. */
    public static Reservation ofSlurm(Collection<Integer> gpus, String user, @Nullable Instant end, String jobId) {
        return new Reservation(
                List.copyOf(gpus), user, end, LegacyText.slurmPurpose(jobId), null, Scheduler.SLURM, jobId);
    }

    /** The GPUs of a Kubernetes pod, whose name stands in for the user. */
    public static Reservation ofPod(Collection<Integer> gpus, String pod) {
        return new Reservation(List.copyOf(gpus), pod, null, "Kubernetes pod", null, Scheduler.KUBERNETES, "");
    }

    /**
     * GPUs that a job may have, because its files cannot be read or understood. They are not free.
     *
     * @return no reservation without GPUs
     */
    public static List<Reservation> unknown(Collection<Integer> gpus, String purpose) {
        return gpus.isEmpty()
                ? List.of()
                : List.of(new Reservation(
                        List.copyOf(gpus), LegacyText.UNKNOWN_USER, null, purpose, null, Scheduler.UNKNOWN, ""));
    }

    /** The GPUs of a node that is drained or down in its scheduler. */
    public static Reservation closed(List<Integer> gpus, String purpose) {
        return new Reservation(gpus, LegacyText.UNKNOWN_USER, null, purpose, null, Scheduler.CLOSED, "");
    }

    /** Whether no known user has these GPUs: see {@link #unknown} and {@link #closed}. */
    public boolean isUnidentified() {
        return scheduler == Scheduler.UNKNOWN || scheduler == Scheduler.CLOSED;
    }

    /** Whether it belongs to a Slurm job, a pod or a running job, so that nobody can change it here. */
    public boolean job() {
        return scheduler != Scheduler.NONE;
    }

    /** Why its GPUs are not free. */
    public Reason reason() {
        if (isUnidentified()) {
            return scheduler == Scheduler.CLOSED ? Reason.MAINTENANCE : Reason.UNIDENTIFIED_JOB;
        }
        return job() ? Reason.JOB : Reason.RESERVED;
    }

    /** Whether it belongs to a Slurm job. */
    public boolean isOfSlurm() {
        return scheduler == Scheduler.SLURM;
    }

    /** {@code "0, 1"}. */
    public String numbers() {
        return gpus.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** {@code "GPU 3"} or {@code "GPUs 0, 1"}. */
    public static String names(List<Integer> gpus) {
        return (gpus.size() == 1 ? "GPU " : "GPUs ")
                + gpus.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    public boolean isCurrent(Instant now) {
        return end == null || end.isAfter(now);
    }

    public boolean hasAny(List<Integer> others) {
        return gpus.stream().anyMatch(others::contains);
    }

    /** The same without these GPUs; empty if none is left. */
    public Optional<Reservation> without(List<Integer> others) {
        List<Integer> rest = gpus.stream().filter(gpu -> !others.contains(gpu)).toList();
        return rest.isEmpty()
                ? Optional.empty()
                : Optional.of(new Reservation(rest, user, end, purpose, unusedSince, scheduler, jobId));
    }

    /** The same for a user with this name. */
    public Reservation withUser(String name) {
        return name.equals(user) ? this : new Reservation(gpus, name, end, purpose, unusedSince, scheduler, jobId);
    }

    /** The same with a purpose of at most so many characters. Part of a Slurm job's ID would name another job, so it's dropped. */
    Reservation cut(int length) {
        return isOfSlurm() && purpose.length() > length
                ? new Reservation(gpus, user, end, "", unusedSince, scheduler, "")
                : new Reservation(gpus, user, end, PrintableText.cut(purpose, length), unusedSince, scheduler, jobId);
    }

    public Reservation withEnd(@Nullable Instant other) {
        return new Reservation(gpus, user, other, purpose, unusedSince, scheduler, jobId);
    }

    /** The same for a job of {@code corelink run}. */
    public Reservation asJob() {
        return new Reservation(gpus, user, end, purpose, unusedSince, Scheduler.CORELINK, "");
    }

    /** The same by a clock that is ahead by so much. */
    Reservation ahead(Duration time) {
        return new Reservation(
                gpus,
                user,
                end == null ? null : end.plus(time),
                purpose,
                unusedSince == null ? null : unusedSince.plus(time),
                scheduler,
                jobId);
    }

    /** The same, unused since then; null if it is in use. */
    public Reservation withUnusedSince(@Nullable Instant since) {
        return new Reservation(gpus, user, end, purpose, since, scheduler, jobId);
    }
}
