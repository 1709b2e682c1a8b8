package org.corelink.feature.admin.nodes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.gossip.NodeId;

/** What commands such as {@code corelink join} ask the running server: its node name, and how it was started. */
public record NodeSetup(String name, Installation installation) {
    /** The local command that replies with a line for each field. */
    public static final String COMMAND = "node-setup";

    /** Reads a reply; empty if it is invalid. */
    public static Optional<NodeSetup> parse(String reply) {
        List<String> lines = reply.lines().toList();
        if (lines.size() < 2 || !NodeId.isValid(lines.getFirst())) {
            return Optional.empty();
        }
        return Stream.of(Installation.values())
                .filter(installation -> installation.key().equals(lines.get(1)))
                .findFirst()
                .map(installation -> new NodeSetup(lines.getFirst(), installation));
    }

    String format() {
        return name + "\n" + installation.key() + "\n";
    }
}
