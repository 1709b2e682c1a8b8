package org.corelink.job.reservation;

import org.corelink.gossip.NodeId;

/** Reserves GPUs of all nodes for the people who ask. Any thread. */
@FunctionalInterface
public interface ReservationControl {
    /**
     * Brings a request to its node, and waits up to 25 seconds for the response.
     *
     * @param address of the person's computer, for the audit log
     */
    Result request(NodeId node, Booking booking, String address);

    /**
     * What came of a request.
     *
     * @param isDone whether it was done
     * @param text in words, with the next step if it was not done; can contain instants, which pages show in the reader's zone
     */
    record Result(boolean isDone, String text) {}
}
