package org.corelink.host.setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.setup.Membership.Standing;

/**
 * Which nodes get a copy of the lab's roles and alert settings. No file is replaced. Any node without alert settings gets them, so that it
 * can report the others. Roles only go to a node that is new, because a member's access may differ on purpose.
 */
record SettingsPlan(List<NodeFacts> nodes, Map<String, Standing> standings) {
    static final String ROLES = "roles";
    static final String ALERTS = "alerts";

    /** {@code file} is {@link #ROLES} or {@link #ALERTS}. */
    record Copy(String file, NodeFacts from) {
        String describe() {
            return "copy " + from.target() + "'s " + (file.equals(ROLES) ? "roles" : "alert settings");
        }
    }

    List<Copy> copiesFor(NodeFacts node) {
        List<Copy> copies = new ArrayList<>();
        if (isNewWithoutRoles(node)) {
            newest(ROLES).ifPresent(from -> copies.add(new Copy(ROLES, from)));
        }
        if (!node.has(ALERTS)) {
            newest(ALERTS)
                    .filter(from -> !from.has("local-alerts"))
                    .ifPresent(from -> copies.add(new Copy(ALERTS, from)));
        }
        return copies;
    }

    private boolean isNewWithoutRoles(NodeFacts node) {
        return !node.isMember() && !node.has(ROLES) && !node.has("role-groups");
    }

    private Stream<NodeFacts> members() {
        return nodes.stream()
                .filter(node -> node.isMember()
                        && !Objects.requireNonNull(standings.get(node.target())).needsConfirmation());
    }

    /** In a new cluster, the only alert settings can be those of a node that hasn't joined. */
    private Optional<NodeFacts> newest(String file) {
        boolean hasMembers = members().findAny().isPresent();
        return (hasMembers || file.equals(ROLES) ? members() : nodes.stream())
                .filter(node -> node.has(file))
                .max(Comparator.comparing(node -> node.number(file).orElse(0L)));
    }

    /** What can't be copied. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        String unalerted = targets(node -> !node.has(ALERTS));
        newest(ALERTS)
                .filter(from -> from.has("local-alerts") && !unalerted.isEmpty())
                .ifPresent(from ->
                        notes.add(from.target() + "'s alert settings use a program, file or server on that node,"
                                + " so they aren't copied to " + unalerted + ". Set up a channel there to be told if "
                                + from.target() + " fails."));
        String open = targets(this::isNewWithoutRoles);
        if (open.isEmpty() || newest(ROLES).isPresent()) {
            return notes;
        }
        members()
                .filter(node -> node.has("role-groups"))
                .findFirst()
                .ifPresent(from -> notes.add(from.target() + " only lets in the groups "
                        + from.get("role-groups").replace(" ", ", ") + ". Until you create them on " + open
                        + ", every account can sign in there."));
        return notes;
    }

    private String targets(Predicate<NodeFacts> filter) {
        return nodes.stream().filter(filter).map(NodeFacts::target).collect(Collectors.joining(", "));
    }
}
