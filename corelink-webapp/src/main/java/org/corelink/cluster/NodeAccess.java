package org.corelink.cluster;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.corelink.node.NodeMetric;

/** Whether this server can show a node's users, jobs and reservations, and reserve its GPUs; and if not, why. */
public enum NodeAccess {
    FULL,
    /** This node's cluster traffic is unencrypted. */
    UNENCRYPTED,
    /** This node has the cluster key, but the other one doesn't. */
    NOT_JOINED,
    /** The node runs with {@code --people no}, or with a release that doesn't publish users. */
    NOT_SHARED;

    private static final int DEFAULT_PORT = 443;

    public static NodeAccess of(NodeView node) {
        if (!node.self() && !node.encrypted()) {
            return node.unverified() ? NOT_JOINED : UNENCRYPTED;
        }
        boolean isComplete = node.state().hasReadGpus() && !node.state().host().isPartial();
        return isComplete && node.state().host().usage() == null ? NOT_SHARED : FULL;
    }

    /** Whether the node's own web UI offers what this one can't. */
    public boolean isBetterOnNode() {
        return this == UNENCRYPTED || this == NOT_JOINED;
    }

    /** The node's page on its own web UI; empty if it has none that can be reached. */
    public static Optional<String> ownPage(NodeView node, Visit visit) {
        return ownSite(node, visit)
                .map(site ->
                        site + "machine.xhtml?id=" + URLEncoder.encode(node.id().value(), StandardCharsets.UTF_8));
    }

    /**
     * How the browser has reached this node.
     *
     * @param port this server's HTTPS port, which is assumed for releases that don't publish theirs
     */
    public record Visit(String host, int port, String nodeName) {
        /** A browser that knows this node by name also knows the other one, and may be signed in there. */
        String hostOf(NodeView node) {
            String[] labels = host.split("\\.", 2);
            if (labels[0].equalsIgnoreCase(nodeName)
                    && !node.nameTaken()
                    && node.name().matches("[A-Za-z][A-Za-z0-9-]{0,62}")
                    && node.encrypted()) {
                return node.name() + (labels.length == 1 ? "" : "." + labels[1]);
            }
            return node.address().contains(":") ? "[" + node.address() + "]" : node.address();
        }
    }

    /** The URL of the node's own web UI, which ends with a slash; empty if it has none that can be reached. */
    public static Optional<String> ownSite(NodeView node, Visit visit) {
        if (!node.isAlive() || node.state().simulated() || node.address().isEmpty()) {
            return Optional.empty();
        }
        Double published = node.state().value(NodeMetric.HTTPS_PORT);
        if (published == null && node.state().host().isPartial()) {
            // The port can still follow, and a guess may be wrong.
            return Optional.empty();
        }
        int port = published == null || published < 1 ? visit.port() : published.intValue();
        return Optional.of("https://" + visit.hostOf(node) + (port == DEFAULT_PORT ? "" : ":" + port) + "/");
    }
}
