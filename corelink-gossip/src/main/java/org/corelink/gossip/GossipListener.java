package org.corelink.gossip;

import java.util.List;

/** Receives every change of the view. Called on the gossip thread: must return within milliseconds and not block. */
@FunctionalInterface
public interface GossipListener {
    /**
     * The view has changed.
     *
     * @param view the view after the change
     * @param events what happened, in order; empty where only payloads changed
     */
    void onChange(MembershipView view, List<MembershipEvent> events);

    /**
     * Another member has sent a note with {@link GossipNode#send}. It can arrive twice, by multicast and as a copy for a configured
     * peer.
     *
     * @param text opaque for the library; perhaps invalid
     */
    default void onNote(NodeId from, Payload text) {}

    /**
     * Another member has sent data with {@link GossipNode#sendTo}.
     *
     * @param data opaque for the library; perhaps invalid
     */
    default void onDirect(NodeId from, Payload data) {}
}
