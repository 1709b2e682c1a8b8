package org.corelink.job;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.corelink.node.reservation.Plan;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Why a job is queued, according to its node's queue. Other nodes get it too, so it has no paths.
 *
 * @param user whose reservation it waits for; empty for other kinds
 * @param from the start of that reservation if it's a firm one that the job would run into; null otherwise
 * @param until the end of that reservation; null for other kinds
 * @param keptFor the number of the job for which the GPUs are kept that this one could start on; 0 for none
 */
public record WaitReason(
        Kind kind,
        String user,
        @Nullable Instant from,
        @Nullable Instant until,
        long keptFor) {
    /** The names are part of the API and of the records that nodes exchange. */
    public enum Kind {
        JOBS("Waiting for other jobs to finish."),
        RESERVATION("Waiting for %s's reservation to end."),
        SEARCH("Waiting for GPUs that match its search."),
        UNAVAILABLE("Waiting for GPUs that are missing, faulty or used by a desktop."),
        MAINTENANCE("Waiting for maintenance to end."),
        REBOOT("The node will reboot first, once its running jobs finish."),
        PAUSE("Waiting for a paused GPU."),
        STORAGE("Waiting for CoreLink's data directory, which is full, read-only or not responding."),
        FILES("Waiting for its directory, its program or room for its log."),
        CLIENT("Its runner or command is suspended or not responding."),
        MAX_RUNNING("Waiting for its sweep's --max-running."),
        /** From a newer release. */
        OTHER("Waiting. Its node has the reason.");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    public WaitReason {
        user = PrintableText.clean(user, JobLabels.MAX_NAME);
    }

    public static WaitReason of(Kind kind) {
        return new WaitReason(kind, "", null, null, 0);
    }

    public static WaitReason of(Plan firm) {
        return new WaitReason(Kind.RESERVATION, firm.user(), firm.start(), firm.end(), 0);
    }

    public boolean isFirmReservation() {
        return from != null;
    }

    public WaitReason withUser(String name) {
        return new WaitReason(kind, name, from, until, keptFor);
    }

    public WaitReason withKeptFor(long number) {
        return new WaitReason(kind, user, from, until, number);
    }

    public static String describeKept(String shortId) {
        return "The free GPUs are being kept for " + shortId + ".";
    }

    /** For the job's owner; empty if the count is 0. */
    public static String describeOwnAhead(long count, String shortId) {
        if (count == 0) {
            return "";
        }
        return count + " of your own jobs " + (count == 1 ? "is" : "are")
                + " ahead of it. To let it go first: corelink edit " + shortId + " --first";
    }

    /** Only for those who may see other users. */
    public String describe() {
        return isFirmReservation()
                ? "Waiting because it would run into " + user + "'s firm reservation."
                : kind.text.formatted(user);
    }

    /** When the reservation is; empty for other kinds. */
    public String describePeriod(Function<Instant, String> clock) {
        if (until == null) {
            return "";
        }
        return "Its GPUs are reserved" + (from == null ? "" : " from " + clock.apply(from)) + " until "
                + clock.apply(until) + ".";
    }

    /** The limit that would fit before a firm reservation, after a space; empty if none would. */
    public String describeFit(Instant now) {
        return fittingLimit(now)
                .map(limit -> " It would fit with --time " + limit + ".")
                .orElse("");
    }

    private Optional<String> fittingLimit(Instant now) {
        return Optional.ofNullable(from).flatMap(start -> RunPeriod.fittingLimit(now, start));
    }

    /** Completes a {@code corelink edit} command so that its jobs fit before a firm reservation. It starts with a space, and is empty if they can't. */
    public String advice(String edit, Instant now) {
        return fittingLimit(now)
                .map(limit -> " To fit before it: " + edit + " --time " + limit)
                .orElse("");
    }
}
