package org.corelink.server;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.auth.pam.LoginDefinitions;

/**
 * The account of a {@link Rehearsal}, which exists on no node.
 *
 * @param password what opens it
 */
record OneAccount(String password) implements AccountCheck {
    private static final PamAnswer GRANTED = new PamAnswer.Granted(
            new UnixAccount(
                    Role.VIEWER.roleName(), LoginDefinitions.firstPerson(), "/bin/sh", Set.of(Role.VIEWER.groupName())),
            true,
            "0");

    @Override
    public PamAnswer ask(PamQuestion question) {
        boolean known = question.user().equals(Role.VIEWER.roleName());
        boolean right = question.password().map(this::opens).orElse(true);
        return known && right ? GRANTED : new PamAnswer.Refused();
    }

    private boolean opens(String given) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), password.getBytes(StandardCharsets.UTF_8));
    }

    /** Tells no password, wherever it is written. */
    @Override
    public String toString() {
        return "the account of a rehearsal";
    }
}
