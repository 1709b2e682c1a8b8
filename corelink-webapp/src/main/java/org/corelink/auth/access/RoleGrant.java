package org.corelink.auth.access;

import java.util.Set;
import java.util.TreeSet;
import org.corelink.auth.pam.AccountCheck.UnixAccount;

/**
 * The role of a person, and why.
 *
 * @param name as the file of roles writes it: a group, {@code user:anna} for a person, or {@code user:*} for everybody
 */
public record RoleGrant(Role role, String name) {
    /** Begins the name of a person. No group has a colon in its name. */
    static final String PERSON = "user:";

    static final String EVERYBODY = PERSON + "*";

    /** Whether a group has the role, and the person is a member. */
    public boolean isByGroup() {
        return !name.startsWith(PERSON);
    }

    /** All names in the file of roles that are about an account. */
    static Set<String> namesOf(UnixAccount account) {
        Set<String> names = new TreeSet<>(account.groups());
        names.add(PERSON + account.name());
        names.add(EVERYBODY);
        return names;
    }

    /** {@code "anna"}, {@code "everyone"} or {@code "group sudo"}. */
    public String holder() {
        if (isByGroup()) {
            return "group " + name;
        }
        return name.equals(EVERYBODY) ? "everyone" : name.substring(PERSON.length());
    }
}
