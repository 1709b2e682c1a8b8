package org.corelink.ui.context;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Mode;

/**
 * How far the cluster's traffic is encrypted, as this node sees it.
 *
 * @param mode the mode that this node uses now
 * @param fixedMode the mode from {@code --gossip} or of a simulation, which neither key files nor other nodes can change
 * @param ordered whether unencrypted traffic was turned off for all nodes
 * @param caNode name of the CA node, if this node has joined one
 * @param nodes all known nodes in the order of the view, including this one and those that are offline
 * @param notes what an admin needs to know besides the next steps of the nodes, in complete sentences
 * @param otherCluster IP addresses that send encrypted traffic with keys that this node doesn't have
 */
public record EncryptionStatus(
        Mode mode,
        Optional<Mode> fixedMode,
        boolean ordered,
        Optional<String> caNode,
        List<NodeEncryption> nodes,
        List<String> notes,
        List<String> otherCluster) {
    public static final String SIMULATION =
            "This is a simulation with temporary keys, so its encryption can't be changed.";

    private static final int MAX_STEPS = 5;

    public EncryptionStatus {
        nodes = List.copyOf(nodes);
        notes = List.copyOf(notes);
    }

    /** The nodes that drop out of the cluster when unencrypted traffic is turned off. */
    public List<NodeEncryption> notJoined() {
        return nodes.stream().filter(node -> !node.state().hasJoined()).toList();
    }

    /** The notes and the first manual steps, for a terminal. */
    public List<String> advice() {
        List<String> steps = nodes.stream()
                // Nobody needs to hear about older versions before encryption is turned on.
                .filter(node -> mode != Mode.OPEN || node.state() != NodeEncryption.State.NOT_JOINED_OLD)
                .flatMap(node -> node.nextStep().stream())
                .toList();
        List<String> advice = new ArrayList<>(notes);
        steps.stream().limit(MAX_STEPS).forEach(advice::add);
        if (steps.size() > MAX_STEPS) {
            advice.add("... and " + (steps.size() - MAX_STEPS) + " more. To see all, open Admin > Nodes.");
        }
        return advice;
    }

    /** Whether all known nodes use only encrypted traffic. */
    public boolean isComplete() {
        return mode == Mode.SEALED
                && nodes.stream().allMatch(node -> node.state() == NodeEncryption.State.ENCRYPTED_ONLY);
    }
}
