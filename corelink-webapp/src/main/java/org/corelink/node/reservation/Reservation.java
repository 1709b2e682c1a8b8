package org.corelink.node.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.gpu.Availability.Reason;
import org.jspecify.annotations.Nullable;

/**
 * GPUs of a node that are kept for a user: an agreement between colleagues, not a lock.
 *
 * @param gpus indexes of the GPUs, sorted
 * @param user name of the account
 * @param end when it ends, by the clock of its node; null if that is its job's end
 * @param purpose in the user's words, or the name of the job; perhaps empty
 * @param unusedSince since when no process of the user has run on these GPUs; null if that is short, or unknown
 * @param job whether it belongs to a job of Slurm, a pod or a running program, so that nobody can change it here
 */
public record Reservation(
        List<Integer> gpus,
        String user,
        @Nullable Instant end,
        String purpose,
        @Nullable Instant unusedSince,
        boolean job) {
    /** Most reservations by users on a node. Those of jobs do not count. */
    public static final int MOST = 8;

    /** Longest purpose, in characters. */
    public static final int MAX_PURPOSE = 40;

    private static final String UNKNOWN_USER = "unknown";

    public Reservation {
        gpus = gpus.stream().sorted().toList();
    }

    /**
     * GPUs that a job may have, because its files cannot be read or understood. They are not free.
     *
     * @return no reservation without GPUs
     */
    public static List<Reservation> unknown(Collection<Integer> gpus, String purpose) {
        return gpus.isEmpty()
                ? List.of()
                : List.of(new Reservation(List.copyOf(gpus), UNKNOWN_USER, null, purpose, null, true));
    }

    /** Whether it stands for jobs that may have these GPUs: see {@link #unknown}. */
    public boolean isUnidentified() {
        return job && user.equals(UNKNOWN_USER) && !isOfSlurm();
    }

    /** Why its GPUs are not free. */
    public Reason reason() {
        if (isUnidentified()) {
            return Reason.UNIDENTIFIED_JOB;
        }
        return job ? Reason.JOB : Reason.RESERVED;
    }

    /** Whether it is a job of Slurm, which its purpose names. */
    public boolean isOfSlurm() {
        return job && purpose.matches("job [0-9].*");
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
                : Optional.of(new Reservation(rest, user, end, purpose, unusedSince, job));
    }

    /** The same for a user with this name. */
    public Reservation withUser(String name) {
        return name.equals(user) ? this : new Reservation(gpus, name, end, purpose, unusedSince, job);
    }

    Reservation withPurpose(String other) {
        return new Reservation(gpus, user, end, other, unusedSince, job);
    }

    public Reservation withEnd(@Nullable Instant other) {
        return new Reservation(gpus, user, other, purpose, unusedSince, job);
    }

    /** The same for a job. */
    public Reservation asJob() {
        return new Reservation(gpus, user, end, purpose, unusedSince, true);
    }

    /** The same by a clock that is ahead by so much. */
    Reservation ahead(Duration time) {
        return new Reservation(
                gpus,
                user,
                end == null ? null : end.plus(time),
                purpose,
                unusedSince == null ? null : unusedSince.plus(time),
                job);
    }

    /** The same, unused since then; null if it is in use. */
    public Reservation withUnusedSince(@Nullable Instant since) {
        return new Reservation(gpus, user, end, purpose, since, job);
    }
}
