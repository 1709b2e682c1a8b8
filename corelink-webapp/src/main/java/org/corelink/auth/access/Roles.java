package org.corelink.auth.access;

import java.util.Optional;
import java.util.Set;
import org.corelink.auth.pam.AccountCheck.PamAnswer;

/** Decides which roles an account has now. Any thread. */
@FunctionalInterface
public interface Roles {
    /** The highest role and those below it; empty for a person who may not come in. */
    Set<Role> of(PamAnswer.Granted granted);

    /** The role that was assigned to this user, rather than to a group or to everyone. */
    default Optional<Role> byName(String user) {
        return Optional.empty();
    }
}
