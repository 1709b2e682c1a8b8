package org.corelink.auth.pam;

/** What the shadow file says about an account's password. PAM's account check ignores this. */
public enum PasswordState {
    /** The account has a password, or may have one in a directory service. */
    SET,
    LOCKED,
    /** There's no password to sign in with, as for an account with only an SSH key. */
    NONE
}
