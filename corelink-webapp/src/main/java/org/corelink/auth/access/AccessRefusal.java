package org.corelink.auth.access;

import org.corelink.shared.text.ShellWord;

/** Why an account has no access, or can't get a sign-in link. */
public enum AccessRefusal {
    /** {@code --login-links no}. */
    TURNED_OFF("links are off"),
    /** The node has its own PAM rules, so only root can create links. */
    ROOT_ONLY("links are for root only"),
    /** The account is unknown or expired, its password has expired, or an access rule denies it. */
    ACCOUNT_CHECK_FAILED("account check failed"),
    LOGINS_CLOSED("account check failed"),
    LOCKED("locked account"),
    /** A system account, or one without a login shell. */
    NO_LOGIN("no login account"),
    NO_ROLE("no group"),
    PAM_UNAVAILABLE("no response from PAM"),
    RATE_LIMITED("too many links");

    private final String auditReason;

    AccessRefusal(String auditReason) {
        this.auditReason = auditReason;
    }

    public String auditReason() {
        return auditReason;
    }

    /** The cause and the next step. */
    public String describe(String user) {
        return switch (this) {
            case TURNED_OFF ->
                "Sign-in links are turned off on this node (--login-links no). Sign in with your password.";
            case ROOT_ONLY ->
                "Sign-in links are off because this node has its own PAM rules for CoreLink, which may require"
                        + " a second factor. Sign in with your password, or run: sudo corelink login";
            case ACCOUNT_CHECK_FAILED ->
                "PAM denied access for " + user
                        + ". The account or its password may have expired, or an access rule such as"
                        + " SSSD's denies it. Ask an admin to check, starting with: chage -l " + user;
            case LOGINS_CLOSED ->
                "Logins are closed on this node, because /run/nologin or /etc/nologin exists. That is normal shortly"
                        + " before a reboot. Try again later.";
            case LOCKED ->
                "The account " + user + " is locked. Ask an admin to unlock it (usermod -U " + user
                        + ") or to remove its password (usermod -p '*' " + user + ").";
            case NO_LOGIN ->
                user + " is a system account or has no login shell, so it can't have a role. Use your own account.";
            case NO_ROLE ->
                user + " has no CoreLink role on this node. Ask an admin to assign one under Admin > Users, or"
                        + " to run: sudo corelink role " + ShellWord.of(user) + " viewer";
            case PAM_UNAVAILABLE ->
                "CoreLink couldn't check the account " + user + ". A server that runs without root can only"
                        + " check the user who started it. Otherwise,"
                        + " PAM is not responding; try again shortly.";
            case RATE_LIMITED -> "Too many sign-in links were requested. Wait a few seconds and try again.";
        };
    }
}
