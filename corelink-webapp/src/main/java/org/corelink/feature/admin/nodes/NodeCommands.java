package org.corelink.feature.admin.nodes;

import java.util.List;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.feature.admin.nodes.ClusterCa.InviteException;
import org.corelink.feature.admin.nodes.ClusterCa.OpenInvitation;
import org.corelink.gossip.Mode;
import org.corelink.ui.context.Encryption;
import org.corelink.ui.context.Encryption.EncryptionException;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The admin commands that invite nodes and turn off unencrypted traffic. */
record NodeCommands(Invitations invitations, Encryption encryption) {
    private static final String PAGE = "/manager/nodes";

    private static final Parameter WITHOUT = Parameter.text(
            "without", "comma-separated names of nodes that haven't joined and may drop out of the cluster");

    List<AdminCommand> all() {
        return List.of(
                AdminCommand.plain(
                                "invite",
                                Effect.CHANGES,
                                "Turns on encryption if it's off, and shows the command that adds other nodes.",
                                this::invite)
                        .onPage(PAGE),
                AdminCommand.plain("uninvite", Effect.CHANGES, "Revokes the open invitation.", _ -> revoke())
                        .onPage(PAGE),
                new AdminCommand(
                                "encrypt",
                                Effect.CHANGES,
                                "Turns off unencrypted traffic on all nodes, and revokes the open invitation.",
                                List.of(WITHOUT),
                                this::finish)
                        .onPage(PAGE));
    }

    /** The secret is in the body, which is never audited. */
    private CommandResult invite(Arguments arguments) {
        Optional<String> obstacle = new EncryptionPlan(encryption.status()).whyNoInvitation(invitations.ca());
        if (obstacle.isPresent()) {
            return CommandResult.failed(obstacle.get());
        }
        try {
            boolean isNew = invitations.current().isEmpty();
            OpenInvitation invitation =
                    invitations.open(arguments.caller().user()).invitation();
            String expiry = "invitation that expires at " + Quantity.time(invitation.end());
            return CommandResult.ok(
                    (isNew ? "Created an " : "Showing the ") + expiry,
                    List.of(invitation.command(Installation.COMMAND)));
        } catch (InviteException e) {
            return CommandResult.failed(String.valueOf(e.getMessage()));
        } finally {
            // The keys can be new even if the port was taken.
            encryption.reload();
        }
    }

    private CommandResult revoke() {
        return invitations.revoke()
                ? CommandResult.ok("Revoked the invitation. Nodes that have joined stay in the cluster.")
                : CommandResult.failed(
                        "There's no open invitation. To cancel one from 'corelink invite', press Ctrl-C there.");
    }

    private CommandResult finish(Arguments arguments) {
        EncryptionPlan plan = new EncryptionPlan(encryption.status());
        if (plan.status().mode() == Mode.OPEN) {
            return CommandResult.failed("Encryption is off on this node. Turn it on and add the other nodes first.");
        }
        List<NodeView> unexpected = plan.cutOffExcept(arguments.text(WITHOUT));
        if (!unexpected.isEmpty()) {
            return CommandResult.failed("Nothing was changed, because these nodes haven't joined and would be cut off: "
                    + EncryptionPlan.names(unexpected)
                    + ". Add them first, or confirm again. Scripts confirm with without=NAME,NAME.");
        }
        try {
            encryption.turnOffUnencrypted();
        } catch (EncryptionException e) {
            return CommandResult.failed(String.valueOf(e.getMessage()));
        }
        return CommandResult.ok("Turned off unencrypted traffic."
                + sentence("Cut off until they join: ", plan.cutOff())
                + sentence("Still using it: ", plan.cannotFollow())
                + sentence("Switching when they return: ", plan.followLater())
                + (invitations.revoke() ? " The invitation was revoked." : ""));
    }

    private static String sentence(String start, List<NodeView> nodes) {
        return nodes.isEmpty() ? "" : " " + start + EncryptionPlan.names(nodes) + ".";
    }
}
