package org.corelink.feature.drift;

import java.util.List;
import org.corelink.gossip.NodeId;

/**
 * A value of a node or of its cards that differs from that of their equals.
 *
 * @param host name of the node
 * @param gpus indexes of the cards; empty for the whole node
 * @param value with its unit
 * @param usual value of most of the others
 * @param others number of nodes or cards with the usual value
 * @param accepted whether an administrator has accepted it
 */
public record Difference(
        Trait trait,
        NodeId node,
        String host,
        List<Integer> gpus,
        String value,
        String usual,
        int others,
        boolean accepted) {
    /** Takes an immutable copy of the list. */
    public Difference {
        gpus = List.copyOf(gpus);
    }

    Difference accepted(boolean now) {
        return new Difference(trait, node, host, gpus, value, usual, others, now);
    }

    /** Identifies it after it was accepted. A new driver is a new difference, a new temperature is not. It is stored, so the form of values must stay. */
    public String key() {
        String place = String.join(
                " ",
                trait.word(),
                host,
                String.join(",", gpus.stream().map(String::valueOf).toList()));
        return trait.isMeasured() ? place : place + " " + value;
    }
}
