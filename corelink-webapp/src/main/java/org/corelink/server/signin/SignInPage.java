package org.corelink.server.signin;

import org.corelink.auth.access.SignInAccess;
import org.corelink.auth.pam.PamPrompt;
import org.jspecify.annotations.Nullable;

/**
 * What the sign-in page shows.
 *
 * @param from the page to which the sign-in leads
 * @param access who may sign in
 * @param problem why the last attempt failed; null if there is nothing to report
 * @param prompt what PAM asks after the password; null if the page asks for name and password
 * @param linkCommand the command that prints a sign-in link; empty if links are off
 * @param link the form for a sign-in link; null if the page asks for a password
 */
public record SignInPage(
        String from,
        SignInAccess access,
        @Nullable Problem problem,
        @Nullable PamPrompt prompt,
        String linkCommand,
        @Nullable LinkForm link) {
    /**
     * The form that asks for a link, or whether to use it.
     *
     * @param token of a valid link; empty if the page asks for one
     * @param user who the link signs in
     * @param role of the new session
     * @param replaces whether it would replace the session of this browser
     */
    public record LinkForm(String token, String user, String role, boolean replaces) {
        static final LinkForm EMPTY = new LinkForm("", "", "", false);

        /** Leaves out the token, so that it can't end up in a log. */
        @Override
        public String toString() {
            return "the sign-in link of " + user;
        }
    }

    /**
     * Why an attempt failed.
     *
     * @param text key of the sentence in the message bundle
     * @param detail a value in that sentence; empty if it has none
     * @param user the name that was typed
     */
    public record Problem(String text, String detail, String user) {
        static Problem of(String text, String user) {
            return new Problem(text, "", user);
        }
    }
}
