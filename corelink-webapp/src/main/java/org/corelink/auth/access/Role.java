package org.corelink.auth.access;

import java.security.Principal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a person may do. A ladder: each role includes those before it. */
public enum Role {
    VIEWER,
    /**
     * May also make this node read its GPUs at once. Events cannot be acknowledged: each console has its own, and open
     * gossip cannot prove which user has sent something.
     */
    OPERATOR,
    /** May administer: manager, invitations, keys. */
    ADMIN;

    /** Members of these groups can become root. */
    static final Set<String> ROOT_GROUPS = Set.of("sudo", "wheel");

    /** The name in {@code web.xml} and in the realm, for example {@code "viewer"}. */
    public String roleName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The role with this name, in any case. */
    public static Optional<Role> named(String word) {
        return Arrays.stream(values())
                .filter(role -> role.roleName().equalsIgnoreCase(word))
                .findFirst();
    }

    /** The groups that grant a role by their name. */
    public static Set<String> groupNames() {
        return Arrays.stream(values()).map(Role::groupName).collect(Collectors.toUnmodifiableSet());
    }

    /** The Unix group that grants this role, for example {@code "corelink-viewer"}. */
    public String groupName() {
        return "corelink-" + roleName();
    }

    /**
     * The role of a person without a file of roles, and its reason.
     *
     * <p>If this host has any of the groups {@code corelink-viewer}, {@code -operator}, {@code -admin}, these decide
     * alone. Otherwise members of {@code sudo}, {@code wheel} or {@code docker} are admin, and other people viewer.
     *
     * @param userGroups names of the person's groups
     * @param hostHasRoleGroups whether any of the three groups exists on this host
     * @return the highest role granted; empty for a person who may not come in
     */
    static Optional<RoleGrant> grant(Set<String> userGroups, boolean hostHasRoleGroups) {
        return usualGrants(hostHasRoleGroups).stream()
                .filter(grant -> !grant.isByGroup() || userGroups.contains(grant.name()))
                .max(Comparator.comparing(RoleGrant::role));
    }

    /** What applies without a file of roles. */
    static List<RoleGrant> usualGrants(boolean hostHasRoleGroups) {
        return hostHasRoleGroups
                ? Arrays.stream(values())
                        .map(role -> new RoleGrant(role, role.groupName()))
                        .toList()
                : Stream.concat(
                                Stream.of(new RoleGrant(VIEWER, RoleGrant.EVERYBODY)),
                                Stream.concat(ROOT_GROUPS.stream(), Stream.of("docker"))
                                        .sorted()
                                        .map(group -> new RoleGrant(ADMIN, group)))
                        .toList();
    }

    /** The same role and those below it; none for a person who may not come in. */
    public static Set<Role> of(Set<String> userGroups, boolean hostHasRoleGroups) {
        return grant(userGroups, hostHasRoleGroups)
                .map(grant -> grant.role().withThoseBelow())
                .orElse(Set.of());
    }

    /** This role and all that it includes. */
    public Set<Role> withThoseBelow() {
        return Set.copyOf(EnumSet.range(VIEWER, this));
    }

    /** A role that a signed-in person holds. */
    public record RolePrincipal(Role role) implements Principal {
        @Override
        public String getName() {
            return role.roleName();
        }
    }
}
