package org.corelink.feature.admin.nodes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.auth.Permission;
import org.corelink.auth.access.Role;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.feature.admin.nodes.Invitations.Issued;
import org.corelink.gossip.Mode;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.Encryption;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.context.NodeEncryption;
import org.corelink.ui.page.NodeNotices;
import org.jspecify.annotations.Nullable;

/** Admin &rsaquo; Nodes, and the banner that leads there. */
@Named
@RequestScoped
@Impure
public class AdminNodesPage {
    private final Console console;
    private final HttpServletRequest request;
    private final Permission permission;
    private final Invitations invitations;
    private final EncryptionStatus status;
    private final EncryptionPlan plan;
    private final Optional<Issued> issued;
    private @Nullable List<NodeRow> rows;

    @Inject
    public AdminNodesPage(Console console, HttpServletRequest request) {
        this.console = console;
        this.request = request;
        permission = console.get(Permission.class);
        invitations = console.get(Invitations.class);
        status = console.get(Encryption.class).status();
        plan = new EncryptionPlan(status);
        issued = invitations.current();
    }

    /**
     * The open invitation.
     *
     * @param commands empty until this admin has confirmed their identity
     */
    public record InvitationView(String creator, String expiry, List<String> endpoints, List<CommandView> commands) {}

    /**
     * The command for one kind of installation.
     *
     * @param isDefault whether this node is installed that way
     */
    public record CommandView(String key, String text, boolean isDefault) {}

    /** Whether to suggest encryption. An admin who has chosen {@code --gossip unencrypted} has decided already. */
    public boolean isBannerShown() {
        return status.mode() == Mode.OPEN
                && status.fixedMode().isEmpty()
                && status.nodes().size() > 1;
    }

    /** {@code "open"}, {@code "mixed"} or {@code "sealed"}. */
    public String getMode() {
        return status.mode().word();
    }

    public int getJoinedCount() {
        return status.nodes().size() - status.notJoined().size();
    }

    public List<String> getNotes() {
        // The obstacle says that it's a simulation.
        return status.notes().stream()
                .filter(note -> !note.equals(EncryptionStatus.SIMULATION)
                        || getObstacle().isEmpty())
                .toList();
    }

    /** Why this server can't invite nodes; empty if it can. */
    public String getObstacle() {
        return plan.whyNoInvitation(invitations.ca()).orElse("");
    }

    public boolean isBesideEncryptedCluster() {
        return plan.isBesideEncryptedCluster();
    }

    /** Null if there is none. */
    public @Nullable InvitationView getInvitation() {
        return issued.map(open -> new InvitationView(
                        open.creator(),
                        Quantity.time(open.invitation().end()),
                        open.invitation().endpoints(),
                        maySee(open) ? commands(open) : List.of()))
                .orElse(null);
    }

    /** Checked for every response, so an unattended page drops the secret. */
    private boolean maySee(Issued open) {
        return request.isUserInRole(Role.ADMIN.roleName())
                && open.viewers().contains(request.getRemoteUser())
                && permission.isPasswordRecent(request);
    }

    private List<CommandView> commands(Issued open) {
        Installation own = invitations.ca().installation();
        return Stream.of(Installation.values())
                .map(kind -> new CommandView(kind.key(), open.invitation().command(kind), kind == own))
                .toList();
    }

    public List<String> getFailures() {
        return invitations.failures(console.view().nodes().stream()
                .filter(node -> node.isAlive() && node.encrypted())
                .map(NodeView::address)
                .toList());
    }

    public boolean isFinishOffered() {
        return plan.canFinish();
    }

    public String getCutOff() {
        return EncryptionPlan.names(plan.cutOff());
    }

    public String getCutOffIds() {
        return plan.cutOffIds();
    }

    public String getCannotFollow() {
        return EncryptionPlan.names(plan.cannotFollow());
    }

    public String getFollowLater() {
        return EncryptionPlan.names(plan.followLater());
    }

    public List<NodeRow> getRows() {
        if (rows == null) {
            List<NodeView> all =
                    status.nodes().stream().map(NodeEncryption::node).toList();
            boolean hasCa = getObstacle().isEmpty();
            Instant now = Instant.now();
            rows = status.nodes().stream()
                    .map(node -> NodeRow.of(node, all, NodeNotices.visit(console, request), hasCa, now))
                    .toList();
        }
        return rows;
    }
}
