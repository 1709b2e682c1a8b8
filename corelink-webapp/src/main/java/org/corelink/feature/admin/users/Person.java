package org.corelink.feature.admin.users;

import java.time.Instant;
import java.util.Optional;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.RoleGrant;

/**
 * A person with an account of this node.
 *
 * @param state whether the account may sign in
 * @param grant the role; empty if the person has none, or it is unknown
 * @param signedIn the last sign-in; empty if there was none, or it is older than the audit log
 */
record Person(String name, AccountState state, Optional<RoleGrant> grant, Optional<Instant> signedIn) {
    enum AccountState {
        OPEN,
        /** Root, which has signed in with a link. It is always admin, and has no role to change. */
        ROOT,
        /** Locked, deleted, or not that of a person. */
        CLOSED,
        /** PAM has not answered yet. */
        UNKNOWN
    }

    boolean is(Role role) {
        return grant.filter(found -> found.role() == role).isPresent();
    }
}
