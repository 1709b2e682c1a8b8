package org.corelink.feature.admin;

import java.util.ArrayList;
import java.util.List;
import org.corelink.feature.admin.Eviction.RefusedEvictionException;
import org.corelink.gossip.Mode;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that puts a node out of the cluster. */
final class EvictionCommand {
    private static final Parameter NODE = Parameter.required("node", "the name that the node joined with");

    private final ClusterControl cluster;
    private final Eviction eviction;

    private EvictionCommand(ClusterControl cluster, Eviction eviction) {
        this.cluster = cluster;
        this.eviction = eviction;
    }

    static List<AdminCommand> of(ClusterControl cluster, Eviction eviction) {
        EvictionCommand command = new EvictionCommand(cluster, eviction);
        return List.of(new AdminCommand(
                        "evict",
                        Effect.CHANGES,
                        "Evicts a node from an encrypted cluster and sends new keys to all other nodes.",
                        List.of(NODE),
                        command::evict)
                .onPage("/manager/nodes"));
    }

    private CommandResult evict(Arguments arguments) {
        Mode mode = cluster.gossip().mode();
        if (mode == Mode.OPEN) {
            return CommandResult.failed(
                    "Nodes can't be evicted from an unencrypted cluster, because any machine on the LAN can join it."
                            + " Turn on encryption first: corelink encrypt");
        }
        String node = arguments.required(NODE.name());
        try {
            Eviction.Evicted evicted = eviction.evict(node);
            return CommandResult.ok(
                    "Evicted [" + node + "] and rotated the cluster keys to epoch [" + evicted.epoch() + "]"
                            + missing(evicted),
                    consequences(evicted, mode));
        } catch (RefusedEvictionException e) {
            return CommandResult.failed(e.getMessage());
        }
    }

    /** Part of the first line, because many scripts only read that line. */
    private static String missing(Eviction.Evicted evicted) {
        List<String> names =
                evicted.missing().stream().map(Eviction.WithoutKeys::name).toList();
        return names.isEmpty() ? "" : "; not yet fetched by [" + String.join(", ", names) + "]";
    }

    private static List<String> consequences(Eviction.Evicted evicted, Mode mode) {
        List<String> lines = new ArrayList<>(evicted.consequences());
        if (mode == Mode.MIXED) {
            lines.add("This node also accepts unencrypted traffic, so the evicted node can still appear as unverified."
                    + " To prevent that, run: corelink encrypt --gossip encrypted");
        }
        return lines;
    }
}
