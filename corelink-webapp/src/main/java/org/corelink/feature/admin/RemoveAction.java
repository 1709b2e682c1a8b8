package org.corelink.feature.admin;

import java.util.List;
import java.util.Optional;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import org.corelink.ui.terminal.LocalReply;

/** One call of {@code corelink remove}. Each node has its own list, so the others are reached over the caller's SSH. */
@Impure
public record RemoveAction(Console console, Caller caller, CommandArguments arguments) {
    public static final CommandSyntax SYNTAX = new CommandSyntax(
            "remove",
            "Take a retired node off all nodes' lists",
            "Only for a node that is offline or shut down, and that is listed again if it returns. Needs the admin role"
                    + " on each node, and uses your SSH.",
            new Operands("NODE", false, "The retired node."),
            List.of(CommandSyntax.FORWARDED),
            List.of("corelink remove ws3"));

    public LocalReply run() throws CommandException {
        if (arguments.words().size() != 1) {
            throw CommandException.usage("Name the retired node, as in: corelink remove ws3");
        }
        String word = arguments.words().getFirst();
        if (arguments.has(CommandSyntax.FORWARDED)) {
            return removeHere(word).reply();
        }
        ClusterView view = console.view();
        if (word.matches("(?:[\\w.-]++/)?[0-9]++")
                && view.nodes().stream().noneMatch(node -> node.name().equals(word))) {
            throw CommandException.usage("remove is for retired nodes. To stop that job, run: corelink kill " + word);
        }
        // After a failure, only the other nodes still list it.
        ClientSteps steps = removeHere(word);
        for (NodeView node : view.nodes()) {
            if (!node.self() && node.isAlive() && !node.state().simulated()) {
                steps.forward(node, SYNTAX.verb(), List.of(word));
            }
        }
        return steps.reply();
    }

    private ClientSteps removeHere(String name) throws CommandException {
        String here = console.get(ConsoleFacts.class).node();
        if (!caller.isAdmin()) {
            throw new CommandException(
                    CommandException.FAILED, "Only an admin of " + here + " can remove a node there.");
        }
        ClusterControl cluster = console.get(ClusterControl.class);
        List<ClusterControl.MemberEntry> listed = cluster.members().stream()
                .filter(member -> member.name().equalsIgnoreCase(name))
                .toList();
        if (listed.isEmpty()) {
            // Only the caller's own node decides whether the name is a typo.
            if (arguments.has(CommandSyntax.FORWARDED)) {
                return new ClientSteps()
                        .warn("Note: " + here + " has nothing to do, because it doesn't list " + name + ".");
            }
            return new ClientSteps()
                    .warn(here + " doesn't list a node named " + name + ".")
                    .exitCode(CommandException.FAILED);
        }
        Optional<String> obstacle = new NodeRemoval(cluster, listed).run();
        if (obstacle.isPresent()) {
            throw new CommandException(CommandException.FAILED, here + ": " + name + " " + obstacle.get());
        }
        console.get(AuditLog.class)
                .record(AuditEvent.of(SYNTAX.verb(), "", caller.person()).with("node", name));
        return new ClientSteps().print(List.of(here + ": Removed " + name + "."));
    }
}
