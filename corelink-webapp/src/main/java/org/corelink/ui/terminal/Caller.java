package org.corelink.ui.terminal;

import java.util.Optional;
import java.util.Set;
import org.corelink.auth.access.Role;

/**
 * The account behind a local command, as the kernel reports it.
 *
 * @param user the account's name, or the uid if it has none
 * @param roles as for a sign-in; empty for root, system accounts, and accounts that fail PAM's account check
 * @param ownsServer whether the server runs with the same uid
 * @param sudoUser who root says has called {@code sudo}; always empty for other callers
 */
public record Caller(long uid, String user, Set<Role> roles, boolean ownsServer, Optional<String> sudoUser) {
    public Caller {
        roles = Set.copyOf(roles);
    }

    public boolean isRoot() {
        return uid == 0;
    }

    /** Root and the server's own user need no role, because they can read its API tokens. */
    public boolean mayView() {
        return isRoot() || ownsServer || roles.contains(Role.VIEWER);
    }

    /** The person at the keyboard: the user who called {@code sudo}, or else the account itself. */
    public String person() {
        return sudoUser.orElse(user);
    }

    /** The server's own user can also change its roles. */
    public boolean isAdmin() {
        return isRoot() || ownsServer || roles.contains(Role.ADMIN);
    }
}
