package org.corelink.auth;

import java.util.Locale;

/** The value of {@code --login-links}. */
public enum LoginLinkMode {
    /** Links are on, unless the node has its own PAM rules, which may require a second factor. Then only root can create them. */
    AUTO,
    YES,
    NO;

    /**
     * Parses the option.
     *
     * @throws IllegalArgumentException with the valid values
     */
    public static LoginLinkMode parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "auto" -> AUTO;
            case "yes", "true", "on", "1" -> YES;
            case "no", "false", "off", "0" -> NO;
            default -> throw new IllegalArgumentException("'" + text + "' must be yes, no or auto");
        };
    }

    /** Whether users can sign in, and stay signed in, with this method. */
    public boolean allows(SignInMethod method, boolean hasCustomPamRules) {
        return switch (method) {
            case PASSWORD -> true;
            case SUDO_LINK, ROOT_LINK -> this != NO;
            case VIEWER_LINK, NAMED_LINK, OWNER_LINK -> this == YES || (this == AUTO && !hasCustomPamRules);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
