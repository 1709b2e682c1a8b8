package org.corelink.feature.admin.nodes;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.corelink.auth.access.AuditLog;
import org.corelink.feature.admin.nodes.ClusterCa.InviteException;
import org.corelink.feature.admin.nodes.ClusterCa.OpenInvitation;
import org.corelink.shared.Impure;

/** The server's one invitation. It is kept in memory only, so a restart revokes it. Thread-safe; reading never blocks. */
@Impure
final class Invitations {
    /** Enough to log in to every node of a lab. */
    static final Duration TTL = Duration.ofHours(1);

    /** The largest cluster. Nodes that haven't been discovered can join too. */
    private static final int USES = 254;

    private final Supplier<ClusterCa> ca;
    private final AuditLog audit;
    private volatile Optional<Issued> issued = Optional.empty();

    /**
     * An invitation and who knows it.
     *
     * @param creator the admin who created it
     * @param viewers the admins who have asked for it, which the audit log has recorded
     */
    record Issued(OpenInvitation invitation, String creator, Set<String> viewers, JoinLog log) {}

    Invitations(Supplier<ClusterCa> ca, AuditLog audit) {
        this.ca = ca;
        this.audit = audit;
    }

    ClusterCa ca() {
        return ca.get();
    }

    /** The invitation that nodes can use now. */
    Optional<Issued> current() {
        return issued.filter(found -> found.invitation().isOpen());
    }

    /** What went wrong with the current invitation. */
    List<String> failures(Collection<String> joinedAddresses) {
        current().ifPresent(found -> found.log().forgetInterrupted(joinedAddresses));
        return current().map(found -> found.log().failures()).orElse(List.of());
    }

    /** Lets an admin see the current invitation, which is created if there is none. */
    synchronized Issued open(String admin) throws InviteException {
        Issued open = current().orElse(null);
        if (open == null) {
            JoinLog log = new JoinLog(audit, admin);
            open = new Issued(ca().invite(USES, TTL, log), admin, ConcurrentHashMap.newKeySet(), log);
            issued = Optional.of(open);
        }
        open.viewers().add(admin);
        return open;
    }

    /** Returns whether there was an invitation. */
    synchronized boolean revoke() {
        Optional<Issued> open = current();
        issued = Optional.empty();
        open.ifPresent(found -> found.invitation().close());
        return open.isPresent();
    }
}
