package org.corelink.host.terminal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.feature.maintenance.OtherHost;
import org.corelink.feature.maintenance.UseHistory;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException.Cause;
import org.corelink.shared.JsonObject;

/**
 * The nodes that can be woken, as the console reports them.
 *
 * @param interfaces of this node that the cluster uses
 * @param wasWoken whether this node was woken once
 * @param gpusUsed when GPUs of this node were last used or reserved; empty if unknown
 * @param hostUse when this node was last used in other ways; empty if the server is of an earlier release
 * @param nodes all other nodes
 */
public record WakeList(
        List<String> interfaces,
        boolean wasWoken,
        Optional<Instant> gpusUsed,
        Optional<UseHistory> hostUse,
        List<OtherHost> nodes) {
    public WakeList {
        interfaces = List.copyOf(interfaces);
        nodes = List.copyOf(nodes);
    }

    public static WakeList of(ClusterSource source) throws ConsoleException, InterruptedException {
        JsonObject answer = source.object("/api/v1/wake", Map.of());
        try {
            return new WakeList(
                    answer.list("interfaces", String.class),
                    Boolean.TRUE.equals(answer.fields().get("wasWoken")),
                    answer.text("gpusUsed").map(Instant::parse),
                    UseHistory.read(answer.object("hostUse")),
                    answer.list("nodes", JsonObject.class).stream()
                            .map(WakeList::host)
                            .toList());
        } catch (RuntimeException e) {
            throw ClusterSource.invalid(e);
        }
    }

    private static OtherHost host(JsonObject node) {
        return new OtherHost(
                node.requiredText("id"),
                node.requiredText("host"),
                node.requiredText("state"),
                node.list("addresses", String.class));
    }

    /**
     * The node with this id or name, if its network cards are known.
     *
     * @throws ConsoleException otherwise; the message states the cause and the next step
     */
    public OtherHost find(String asked) throws ConsoleException {
        List<OtherHost> found = OtherHost.find(nodes, asked);
        if (found.isEmpty()) {
            throw refused("There is no other node named " + asked + ". To list all nodes: corelink nodes");
        }
        if (found.size() > 1) {
            throw refused("Several nodes are named " + asked + ". Use one of their IDs: "
                    + found.stream().map(OtherHost::id).collect(Collectors.joining(", ")));
        }
        OtherHost node = found.getFirst();
        if (!node.isAlive() && node.addresses().isEmpty()) {
            throw refused(node.withoutAddress());
        }
        return node;
    }

    private static ConsoleException refused(String message) {
        return new ConsoleException(Cause.ERROR, message);
    }
}
