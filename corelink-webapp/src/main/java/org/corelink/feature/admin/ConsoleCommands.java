package org.corelink.feature.admin;

import java.util.List;
import java.util.stream.Stream;
import org.corelink.auth.access.TokenFile;
import org.corelink.gossip.NodeId;
import org.corelink.ui.context.Console;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.Commands;

/** The commands that each console has. */
public final class ConsoleCommands {
    private ConsoleCommands() {}

    /** These commands, and then those of its features. */
    public static Commands of(Console console, List<AdminCommand> ofFeatures) {
        ClusterControl cluster = console.get(ClusterControl.class);
        return new Commands(Stream.of(
                        ClusterCommands.of(cluster, "/machine.xhtml?id=" + console.get(NodeId.class)),
                        LabelCommand.of(cluster),
                        EvictionCommand.of(cluster, console.get(Eviction.class)),
                        SessionCommands.of(console.get(SessionControl.class)),
                        TokenCommands.of(console.get(TokenFile.class)),
                        ProcessCommands.of(console.get(ProcessControl.class)),
                        ConnectorCommands.of(console.get(ConnectorControl.class)),
                        ofFeatures)
                .flatMap(List::stream)
                .toList());
    }
}
