package org.corelink.ui.context;

import java.util.Optional;
import org.corelink.cluster.NodeView;

/**
 * The encryption of one node. For a node that is offline, this is the last known state.
 *
 * @param nextStep what an admin has to do by hand, in complete sentences; empty if an invitation or the order is enough
 */
public record NodeEncryption(NodeView node, State state, Optional<String> nextStep) {
    /** How far a node has come. */
    public enum State {
        NOT_JOINED("Not joined", false),
        /** Runs a release that needs a restart after joining. */
        NOT_JOINED_OLD("Not joined (older version)", false),
        /** Has cluster keys that this node doesn't have. */
        OTHER_CLUSTER("In another cluster", false),
        /** Uses both formats, and follows the order to turn off unencrypted traffic. */
        JOINED("Encrypted (mixed)", true),
        /** Has joined, but its release doesn't know the order. */
        TOO_OLD("Encrypted (older version)", true),
        /** Has joined, but an admin has set it to mixed mode. */
        BLOCKED("Encrypted (set to mixed)", true),
        ENCRYPTED_ONLY("Encrypted only", true);

        private final String label;
        private final boolean hasJoined;

        State(String label, boolean hasJoined) {
            this.label = label;
            this.hasJoined = hasJoined;
        }

        public String label() {
            return label;
        }

        /** Whether the node uses the same cluster keys as this node. */
        public boolean hasJoined() {
            return hasJoined;
        }
    }
}
