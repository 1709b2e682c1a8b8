package org.corelink.feature.admin.nodes;

import java.util.List;
import org.corelink.auth.access.AuditLog;
import org.corelink.feature.admin.RemoveAction;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.Encryption;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;

/** Adds nodes to an encrypted cluster from the web UI. */
public final class NodesFeature implements Feature {
    private final Console console;
    private final Invitations invitations;

    /** The {@link ClusterCa} and the {@link Encryption} of the console exist when its commands are asked for. */
    public NodesFeature(Console console) {
        this.console = console;
        invitations = console.add(
                Invitations.class, new Invitations(() -> console.get(ClusterCa.class), console.get(AuditLog.class)));
    }

    @Override
    public List<AdminCommand> commands() {
        return new NodeCommands(invitations, console.get(Encryption.class)).all();
    }

    @Override
    public List<LocalCommand> localCommands() {
        NodeSetup setup = new NodeSetup(
                console.get(ConsoleFacts.class).node(), invitations.ca().installation());
        return List.of(
                LocalCommand.forAnyone(NodeSetup.COMMAND, _ -> LocalReply.ok(setup.format())),
                LocalCommand.forViewers(
                        RemoveAction.SYNTAX,
                        (request, arguments) -> new RemoveAction(console, request.caller(), arguments).run()));
    }

    @Override
    public void close() {
        invitations.revoke();
    }
}
