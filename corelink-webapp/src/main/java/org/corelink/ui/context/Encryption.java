package org.corelink.ui.context;

import org.jspecify.annotations.Nullable;

/** The encryption of cluster traffic. It follows this node's key files while the server runs. Any thread. */
public interface Encryption {
    /** The current state of this node and of all nodes that it knows. Doesn't wait for the disk. */
    EncryptionStatus status();

    /** Applies the key files now instead of within the next seconds. Waits for the disk. */
    void reload();

    /**
     * Turns off unencrypted traffic on all nodes, including those that are offline now. Nodes that haven't joined drop out of the cluster,
     * so check {@link EncryptionStatus#notJoined} first.
     *
     * @throws EncryptionException if this node has no keys, or can't store the order
     */
    void turnOffUnencrypted() throws EncryptionException;

    /** Nothing was changed. The message has the cause and the next step. */
    final class EncryptionException extends Exception {
        private static final long serialVersionUID = 1L;

        public EncryptionException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
