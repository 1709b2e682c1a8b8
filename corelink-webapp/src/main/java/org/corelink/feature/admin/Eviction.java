package org.corelink.feature.admin;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evicts a node from a sealed cluster. A console can read the cluster's keys but cannot create new keys. The process
 * that starts the console and has access to the CA's files passes this in; the CA's key is not used for it. Any thread;
 * writes files.
 */
@FunctionalInterface
public interface Eviction {
    /**
     * Replaces the cluster's keys, invalidates the certificates of a node, and waits up to half a minute until the other nodes
     * have the new keys.
     *
     * @param node name of the node, as given when it joined
     * @throws RefusedEvictionException if nothing was changed
     */
    Evicted evict(String node) throws RefusedEvictionException;

    /**
     * The result of an eviction.
     *
     * @param epoch of the new key
     * @param updated names of the joined nodes that have the new keys
     * @param missing the joined nodes that only have old keys
     */
    record Evicted(int epoch, List<String> updated, List<WithoutKeys> missing) {
        public Evicted {
            updated = List.copyOf(updated);
            missing = List.copyOf(missing);
        }

        /** The consequences for the other nodes, in lines for users; none if there are no other nodes. */
        public List<String> consequences() {
            return Stream.concat(
                            updated.isEmpty()
                                    ? Stream.empty()
                                    : Stream.of("These nodes have the new keys: " + String.join(", ", updated)),
                            missing.stream().map(WithoutKeys::explanation))
                    .toList();
        }
    }

    /**
     * A node that has not fetched the new keys.
     *
     * @param name name of the node
     * @param explanation the cause, as far as it is known, and the next step
     */
    record WithoutKeys(String name, String explanation) {}

    /** For a console that cannot: where it is done instead. */
    static Eviction refusedBecause(String why) {
        return node -> {
            throw new RefusedEvictionException(
                    why + " Run this on the node that has the CA: corelink evict " + node, null);
        };
    }

    /** The eviction failed and nothing was changed. The message states the cause and the next step. */
    public static final class RefusedEvictionException extends Exception {
        private static final long serialVersionUID = 1L;

        public RefusedEvictionException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
