package org.corelink.auth.access;

import java.util.Collection;
import java.util.List;

/**
 * Who may sign in, for the sign-in page.
 *
 * @param text key of the sentence in the message bundle
 * @param groups the groups whose members may sign in, if access is limited to groups
 */
public record SignInAccess(String text, List<String> groups) {
    /** It cannot be stated: for example, the group database has not answered yet. */
    public static final SignInAccess UNKNOWN = new SignInAccess("signIn.account", List.of());

    /** Every account may sign in. */
    public static final SignInAccess EVERYBODY = new SignInAccess("signIn.everybody", List.of());

    public SignInAccess {
        groups = List.copyOf(groups);
    }

    /** Only members of these groups may sign in. */
    static SignInAccess ofGroups(Collection<String> groups) {
        return new SignInAccess(groups.isEmpty() ? "signIn.nobody" : "signIn.groups", List.copyOf(groups));
    }

    /** The names of the groups, separated by commas. */
    public String names() {
        return String.join(", ", groups);
    }
}
