package org.corelink.node.gpu;

import java.util.List;
import java.util.Optional;

/**
 * Whether a GPU is free, busy or unknown, with all reasons why it is not free. Each source of evidence can add reasons, so no source
 * can make a GPU free that another one knows to be in use.
 *
 * @param mask one bit for each {@link Reason}, as sent to other nodes
 */
public record Availability(int mask) {
    public static final Availability FREE = new Availability(0);

    private static final List<Reason> REASONS = List.of(Reason.values());
    private static final int KNOWN_BITS = maskOf(Reason.values());

    /** A reason that only a newer release knows still means "not free". */
    public Availability {
        mask = (mask & ~KNOWN_BITS) == 0 ? mask : (mask & KNOWN_BITS) | Reason.UNSPECIFIED.mask;
    }

    public enum State {
        FREE,
        BUSY,
        /** There is no evidence that it could be used, and none that it is in use. */
        UNKNOWN
    }

    /** Why a GPU is not free, the most telling reason first. The names are part of the API, and the bits of the cluster protocol. */
    public enum Reason {
        NODE_OFFLINE(9, State.UNKNOWN, "its node is not online"),
        PROCESS(0, State.BUSY, "in use"),
        JOB(1, State.BUSY, "allocated to a job"),
        RESERVED(2, State.BUSY, "reserved"),
        UNUSABLE(13, State.UNKNOWN, "not set up to run jobs"),
        FAULT(3, State.UNKNOWN, "not usable because of a fault"),

        DESKTOP(12, State.BUSY, "in use by desktop applications"),
        UNLISTED_LOAD(4, State.BUSY, "in use by an unlisted process"),
        UNLISTED_MEMORY(5, State.BUSY, "memory in use by an unlisted process"),
        UNIDENTIFIED_JOB(6, State.UNKNOWN, "possibly allocated to a job whose GPUs can't be identified"),
        NO_DATA(7, State.UNKNOWN, "usage can't be read"),
        MAINTENANCE(11, State.UNKNOWN, "in maintenance"),
        RECENT_USE(8, State.BUSY, "used within the last minute"),
        /** Its source or node says "not free" without a reason. {@link FreeGpu} replaces it with the best reason that it can find. */
        UNSPECIFIED(10, State.UNKNOWN, "not free");

        private final int mask;
        private final State state;
        private final String description;

        Reason(int bit, State state, String description) {
            this.mask = 1 << bit;
            this.state = state;
            this.description = description;
        }

        /** For people: {@code "allocated to a job"}. */
        public String describe() {
            return description;
        }

        /** The same, with the specific cause if this GPU reports one. */
        public String describe(Gpu gpu) {
            return this == UNUSABLE
                    ? CudaObstacle.of(gpu).map(CudaObstacle::describe).orElse(description)
                    : description;
        }
    }

    public static Availability of(Reason... reasons) {
        return new Availability(maskOf(reasons));
    }

    private static int maskOf(Reason... reasons) {
        // Without streams: this runs several times for each GPU of each heartbeat.
        int mask = 0;
        for (Reason reason : reasons) {
            mask |= reason.mask;
        }
        return mask;
    }

    public boolean isFree() {
        return mask == 0;
    }

    public State state() {
        return reason().map(reason -> reason.state).orElse(State.FREE);
    }

    /** The most telling reason; empty if the GPU is free. */
    public Optional<Reason> reason() {
        for (Reason reason : REASONS) {
            if (has(reason)) {
                return Optional.of(reason);
            }
        }
        return Optional.empty();
    }

    public List<Reason> reasons() {
        return REASONS.stream().filter(this::has).toList();
    }

    public boolean has(Reason reason) {
        return (mask & reason.mask) != 0;
    }

    public Availability with(Reason reason) {
        return has(reason) ? this : new Availability(mask | reason.mask);
    }

    /** The reasons of both. */
    public Availability and(Availability other) {
        return other.isFree() ? this : new Availability(mask | other.mask);
    }

    public Availability without(Reason... reasons) {
        return new Availability(mask & ~maskOf(reasons));
    }

    /** Without a fault and the metrics that it has taken away. A reboot is the usual cure, so these must not prevent one. */
    public Availability withoutFault() {
        return has(Reason.FAULT) ? without(Reason.FAULT, Reason.NO_DATA) : this;
    }

    /** Without the reasons that come from reservations and schedulers. */
    public Availability withoutReservations() {
        return without(Reason.JOB, Reason.RESERVED, Reason.UNIDENTIFIED_JOB);
    }
}
