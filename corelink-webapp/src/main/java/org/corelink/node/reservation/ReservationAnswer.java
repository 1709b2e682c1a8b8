package org.corelink.node.reservation;

/** How a node answers a {@link ReservationRequest}. The order is that in which answers travel: new ones come last. */
public enum ReservationAnswer {
    DONE,
    /** One of the GPUs is reserved for somebody else, or allocated by Slurm. */
    TAKEN,
    /** The node has no such GPU. */
    UNKNOWN_GPU,
    /** The node has {@value Reservation#MOST} reservations. */
    TOO_MANY,
    /** The user may not do that on this node. */
    DENIED,
    /** None of the GPUs is reserved. */
    NOTHING,
    /** The node could not store it. Its log has the cause. */
    FAILED,
    /** The node is in maintenance at that time. */
    MAINTENANCE,
    /** The node has {@code queue = slurm}. */
    SLURM
}
