package org.corelink.job.kill;

import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may kill a process. The page and the request both use it.
 *
 * @param user who asks; null if nobody is signed in
 * @param isAdmin whether that user has the admin role
 * @param firstPerson the lowest user ID of people on this node
 */
record KillRule(@Nullable String user, boolean isAdmin, long firstPerson) {
    enum Verdict {
        ALLOWED,
        /** The process seems to be the user's, but that isn't proven. */
        ONLY_GUESSED,
        FORBIDDEN
    }

    /**
     * @param owner the name that is shown for the process; null if unknown
     * @param evidence how that name was found; null if unknown
     * @param uid of the process. In a container, it can be that of root or of an unrelated account
     */
    Verdict judge(@Nullable String owner, @Nullable Evidence evidence, long uid) {
        boolean isAttributed = evidence != null && evidence != Evidence.UID;
        if (!isAttributed && !UnixAccount.isPerson(uid, firstPerson)) {
            return Verdict.FORBIDDEN;
        }
        if (isAdmin) {
            return Verdict.ALLOWED;
        }
        if (evidence == null || owner == null || !owner.equals(user)) {
            return Verdict.FORBIDDEN;
        }
        return evidence.isProof() ? Verdict.ALLOWED : Verdict.ONLY_GUESSED;
    }
}
