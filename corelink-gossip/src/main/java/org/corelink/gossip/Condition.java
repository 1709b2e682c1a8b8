package org.corelink.gossip;

/** A condition that limits the view of this node. */
public enum Condition {
    /** There is no network interface to send on. */
    NO_INTERFACE("no usable network interface"),
    /** No message of any node has arrived for the stale time. */
    ALONE("no other nodes found"),
    /** Messages arrive, but only by unicast. */
    MULTICAST_SILENT(
            "receiving unicast but no multicast, usually because a switch has IGMP snooping on and no querier"),
    /**
     * Another host uses this node's id: its disk was copied. This node keeps its id, because in the open format any host
     * could otherwise make it change.
     */
    ID_COPIED("another machine is using this node's ID, probably because its disk was cloned"),
    /**
     * Sealed datagrams of this cluster come under a key that this node does not hold: it has missed a rotation, or the
     * sender has, or was evicted. Who sends them is not known.
     */
    UNKNOWN_KEY(
            "another node uses a cluster key that this node doesn't have, so one of the two missed a change of keys"),
    /** The gossip thread has met an error; the log says which. */
    DEGRADED("cluster traffic is degraded by an internal error (see the log)");

    private final String words;

    Condition(String words) {
        this.words = words;
    }

    /** For a person. */
    public String inWords() {
        return words;
    }
}
