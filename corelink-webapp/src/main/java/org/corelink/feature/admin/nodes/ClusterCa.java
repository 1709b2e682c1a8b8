package org.corelink.feature.admin.nodes;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.feature.admin.Eviction;
import org.jspecify.annotations.Nullable;

/** What the server can do with this node's CA. The process that starts the server passes it in. Thread-safe. */
public interface ClusterCa extends Eviction {
    /** Why this server can't invite nodes, and what to do instead. Doesn't block. */
    Optional<String> whyUnavailable();

    /** How CoreLink runs on this node. */
    Installation installation();

    /**
     * Creates the cluster keys if there are none, and lets nodes join. Writes files.
     *
     * @param uses number of nodes that can join
     */
    OpenInvitation invite(int uses, Duration ttl, JoinListener listener) throws InviteException;

    /** An invitation whose port is open until it expires or is closed. */
    interface OpenInvitation extends AutoCloseable {
        /** The command to paste on a node. It contains the secret token. */
        String command(Installation installation);

        /** Where it listens, as {@code HOST:PORT}. The command has the first. */
        List<String> endpoints();

        Instant end();

        boolean isOpen();

        /** Revokes it. Waits a few seconds at most. */
        @Override
        void close();
    }

    /** Told about each attempt to join, on any thread. */
    interface JoinListener {
        void onJoined(String node, String address);

        /** The node was admitted, but hasn't confirmed that it stored the keys. It can try again. */
        void onInterrupted(String node, String address);

        /** Anybody on the network can cause this. */
        void onRejected(String address, String reason);

        /** This node couldn't use its CA or its port. */
        void onFailure(String reason);
    }

    /** No invitation was created. The message has the cause and the next step. */
    final class InviteException extends Exception {
        private static final long serialVersionUID = 1L;

        public InviteException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * For a server that can't change the cluster keys.
     *
     * @param cause why not
     * @param howToInvite what to run instead, and where
     */
    record Unavailable(String cause, String howToInvite, Installation installation) implements ClusterCa {
        @Override
        public Optional<String> whyUnavailable() {
            return Optional.of(cause + " " + howToInvite);
        }

        @Override
        public OpenInvitation invite(int uses, Duration ttl, JoinListener listener) throws InviteException {
            throw new InviteException(whyUnavailable().orElseThrow(), null);
        }

        @Override
        public Evicted evict(String node) throws RefusedEvictionException {
            return Eviction.refusedBecause(cause).evict(node);
        }
    }
}
