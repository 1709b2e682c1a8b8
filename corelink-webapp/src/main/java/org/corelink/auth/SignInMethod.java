package org.corelink.auth;

import java.util.Set;
import java.util.TreeSet;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.Roles;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.PasswordState;
import org.corelink.shared.Sha256;

/** How a session was opened, which decides its role and how it confirms admin actions. */
public enum SignInMethod {
    PASSWORD("password"),
    /** A link that an account created for itself. Any process of that account can do so, so it only grants the viewer role. */
    VIEWER_LINK("viewer-link"),
    /** The same for an account without a password, which has no other way in. It grants the role that was assigned to it by name. */
    NAMED_LINK("named-link"),
    /** A link of the user who runs the server without root, and so can already change its files. */
    OWNER_LINK("owner-link"),
    /** A link that root created for the account that ran sudo. */
    SUDO_LINK("sudo-link"),
    /** A link that root created for itself. */
    ROOT_LINK("root-link");

    private final String key;

    SignInMethod(String key) {
        this.key = key;
    }

    /** The name in the audit log and in saved sessions. */
    String key() {
        return key;
    }

    public boolean isLink() {
        return this != PASSWORD;
    }

    Set<Role> sessionRoles(AccessDecision.Allowed access, Roles roles) {
        return switch (this) {
            case PASSWORD, OWNER_LINK -> access.roles();
            case NAMED_LINK ->
                roles.byName(access.account().account().name())
                        .filter(_ -> access.account().password() == PasswordState.NONE)
                        .orElse(Role.VIEWER)
                        .withThoseBelow();
            case VIEWER_LINK -> Role.VIEWER.withThoseBelow();
            case SUDO_LINK, ROOT_LINK -> Role.ADMIN.withThoseBelow();
        };
    }

    /** What must stay the same for a session to continue. For sudo, that includes the groups, one of which usually grants sudo. */
    String fingerprint(PamAnswer.Granted granted) {
        return this == SUDO_LINK
                ? Sha256.hex(
                        granted.fingerprint() + new TreeSet<>(granted.account().groups()))
                : granted.fingerprint();
    }
}
