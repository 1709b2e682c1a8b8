package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.jspecify.annotations.Nullable;

/** Tells pages what they can't show or offer for a node, and why. Nodes are given by their ids. */
@Named
@RequestScoped
public class NodeNotices {
    private final Map<String, NodeView> nodes;
    private final NodeAccess.Visit visit;
    private final Instant now = Instant.now();

    /**
     * Why a node's users, jobs and reservations are unavailable.
     *
     * @param ownPage the node's page on its own web UI, which has them; empty for none
     * @param needsEncryption whether encryption would make them available here
     */
    public record Notice(String host, String text, String ownPage, boolean needsEncryption) {}

    @Inject
    public NodeNotices(Console console, HttpServletRequest request) {
        nodes = console.view().nodes().stream()
                .collect(Collectors.toMap(node -> node.id().value(), Function.identity()));
        visit = visit(console, request);
    }

    public static NodeAccess.Visit visit(Console console, HttpServletRequest request) {
        return new NodeAccess.Visit(
                request.getServerName(),
                request.getLocalPort(),
                console.get(ConsoleFacts.class).node());
    }

    /** Null if nothing is unavailable, or the node isn't running. */
    public @Nullable Notice access(String id) {
        NodeView node = nodes.get(id);
        if (node == null || !node.isAlive() || NodeAccess.of(node) == NodeAccess.FULL) {
            return null;
        }
        NodeAccess access = NodeAccess.of(node);
        return new Notice(
                node.name(),
                Labels.text("access." + EnumWords.of(access), node.name()),
                access.isBetterOnNode() ? NodeAccess.ownPage(node, visit).orElse("") : "",
                access.isBetterOnNode());
    }

    /** A sentence with an instant for {@link ReaderZone}; empty if the node isn't in maintenance. */
    public String maintenance(String id) {
        return Optional.ofNullable(nodes.get(id))
                .flatMap(node -> node.maintenance(now))
                .map(maintenance -> maintenance
                                .plannedEnd()
                                .map(end -> Labels.text("maintenance.until", Quantity.time(end)))
                                .orElseGet(() -> Labels.text("maintenance.open"))
                        + (maintenance.reason().isEmpty()
                                ? ""
                                : " " + Labels.text("maintenance.reason", maintenance.reason())))
                .orElse("");
    }

    /** Whether a request to reserve its GPUs can succeed. Simulated nodes answer in any cluster. */
    public boolean canReserve(String id) {
        NodeView node = nodes.get(id);
        return node != null
                && node.maintenance(now).isEmpty()
                && (node.state().simulated() || NodeAccess.of(node) == NodeAccess.FULL);
    }
}
