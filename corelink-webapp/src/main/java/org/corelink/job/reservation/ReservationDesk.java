package org.corelink.job.reservation;

import java.util.List;
import java.util.function.Predicate;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.node.reservation.Reservation;
import org.corelink.ui.terminal.TerminalTime;

/** What {@code corelink reserve} and {@code release} need from the server. */
interface ReservationDesk {
    ClusterView view();

    /** Whether requests from this node reach that one. */
    boolean canReach(NodeView node);

    /** The reservations that users have made on a node. For this node, that includes those on GPUs that a job is using. */
    List<Reservation> reservations(NodeView node);

    /**
     * Sends a request to its node, and waits for the response.
     *
     * @param isRoot whether root sends it, who needs no role on this node
     */
    Result submit(NodeView node, Booking booking, boolean isRoot, TerminalTime time) throws InterruptedException;

    /** Waits a few seconds at most until the view shows a change, so that the next command sees it. */
    void await(NodeView node, Predicate<NodeView> isShown) throws InterruptedException;
}
