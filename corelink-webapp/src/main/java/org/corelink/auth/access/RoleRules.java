package org.corelink.auth.access;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.KnownWords;

/**
 * Which Unix groups and people have which role on this host.
 *
 * @param groups lists of groups and people by role; a role without any is granted to nobody. Words side by side without comma and quotes are one
 *     list, since they may also be a single name with spaces, or a remark
 * @param problems a message for each invalid line
 */
record RoleRules(Map<Role, List<List<String>>> groups, List<String> problems) {
    /** Only members of {@link Role#ROOT_GROUPS} may sign in. */
    static final RoleRules UNREADABLE = new RoleRules(Map.of(), List.of("the file is unreadable"));

    /** No mark of a remark is a name. */
    private static final Pattern NAME =
            Pattern.compile("user:\\*|(?:user:)?[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}_.@+$\\\\-]*");

    /** A group behind an exclamation mark, as in other programs. */
    private static final Pattern EXCLUDED = Pattern.compile("(?:^|[ ,])! ?[\\p{L}\"']");

    /** More words than names of directory groups have. */
    private static final int LONGEST_NAME = 4;

    RoleRules {
        groups = Map.copyOf(groups);
        problems = List.copyOf(problems);
    }

    /**
     * Reads rules of the form {@code operator: gpu-ops, students}, one role per line. A name with spaces is in quotes. In an invalid line,
     * only the names before the invalid word count.
     */
    static RoleRules parse(List<SettingsEntry> entries) {
        Map<Role, List<List<String>>> groups = new EnumMap<>(Role.class);
        List<String> problems = new ArrayList<>();
        for (SettingsEntry entry : entries) {
            try {
                read(entry, groups);
            } catch (SettingsException e) {
                problems.add(e.getMessage());
            }
        }
        if (entries.isEmpty()) {
            problems.add("the file is empty. Delete it to assign roles by groups such as corelink-viewer");
        }
        return new RoleRules(groups, problems);
    }

    private static void read(SettingsEntry entry, Map<Role, List<List<String>>> groups) throws SettingsException {
        String[] parts = entry.text().split("[:=]", 2);
        if (parts.length < 2) {
            throw entry.fault(
                    "\"" + entry.text() + "\" must start with viewer:, operator: or admin:, followed by groups");
        }
        Role role = role(entry, parts[0].strip());
        List<List<String>> lists = new ArrayList<>();
        if (groups.putIfAbsent(role, lists) != null) {
            throw entry.fault("the role " + role.roleName() + " is listed twice. Put all its groups on one line");
        }
        if (EXCLUDED.matcher(parts[1]).find()) {
            throw entry.fault("groups can't be excluded. List only the groups that get the role");
        }
        for (List<String> list : entry.lists(parts[1])) {
            List<String> valid = new ArrayList<>();
            lists.add(valid);
            for (String name : list) {
                if (list.size() > 1 && !NAME.matcher(name).matches()) {
                    throw entry.fault("\"" + name
                            + "\" isn't a valid group name. Start comments with #, and quote names that"
                            + " contain spaces");
                }
                valid.add(composed(name));
            }
        }
    }

    private static Role role(SettingsEntry entry, String name) throws SettingsException {
        return Arrays.stream(Role.values())
                .filter(role -> role.roleName().equals(name.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> entry.unknown(
                        name, Arrays.stream(Role.values()).map(Role::roleName).toList()));
    }

    /** The same letters in one form: some programs save ü as u and two dots. */
    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** All names with these roles. */
    Set<String> groupNames(Set<Role> roles) {
        return roles.stream()
                .map(role -> groups.getOrDefault(role, List.of()))
                .flatMap(List::stream)
                .flatMap(List::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The highest role that any of the names has; empty for a person who may not come in. If an error leaves no administrator, people
     * who can correct the file have this role.
     *
     * @param names of the groups of a person, and {@link RoleGrant#namesOf its own}
     * @param exists whether this host has a group or person
     */
    Optional<RoleGrant> grant(Set<String> names, Predicate<String> exists) {
        Set<String> own = names.stream().map(RoleRules::composed).collect(Collectors.toSet());
        for (Role role : new Role[] {Role.ADMIN, Role.OPERATOR, Role.VIEWER}) {
            Stream<RoleGrant> grants =
                    granting(role, exists).stream().filter(own::contains).map(name -> new RoleGrant(role, name));
            // A group is the reason that remains if the name of the person is removed.
            Optional<RoleGrant> found = grants.min(Comparator.comparing(grant -> !grant.isByGroup()));
            if (found.isPresent()) {
                return found;
            }
            if (role == Role.ADMIN && !Collections.disjoint(own, Role.ROOT_GROUPS) && lacksAdministrators(exists)) {
                return Role.ROOT_GROUPS.stream()
                        .filter(own::contains)
                        .findFirst()
                        .map(name -> new RoleGrant(role, name));
            }
        }
        return Optional.empty();
    }

    /** The same role and those below it. */
    Set<Role> rolesOf(Set<String> names, Predicate<String> exists) {
        return grant(names, exists).map(grant -> grant.role().withThoseBelow()).orElse(Set.of());
    }

    /** Whether the file has an error because of which no group is administrator. */
    private boolean lacksAdministrators(Predicate<String> exists) {
        List<String> names = groups.getOrDefault(Role.ADMIN, List.of()).stream()
                .flatMap(List::stream)
                .toList();
        return names.isEmpty()
                ? !problems.isEmpty()
                : granting(Role.ADMIN, exists).stream().noneMatch(exists);
    }

    /** The names that grant a role. After a list with an unknown word, none does: the rest of the line may be a remark with commas. */
    private List<String> granting(Role role, Predicate<String> exists) {
        List<String> names = new ArrayList<>();
        for (List<String> list : groups.getOrDefault(role, List.of())) {
            IntStream.range(0, list.size())
                    .filter(index ->
                            list.size() == 1 || faultAt(list, index, exists).isEmpty())
                    .mapToObj(list::get)
                    .forEach(names::add);
            if (list.size() > 1 && hasUnknownWord(list, exists)) {
                break;
            }
        }
        return names;
    }

    private static boolean hasUnknownWord(List<String> list, Predicate<String> exists) {
        return IntStream.range(0, list.size())
                .anyMatch(index -> !exists.test(list.get(index))
                        && longerName(list, index, exists).isEmpty());
    }

    /** The group of several words to which a word belongs. */
    private static Optional<String> longerName(List<String> list, int index, Predicate<String> exists) {
        for (int start = Math.max(0, index + 1 - LONGEST_NAME); start <= index; start++) {
            for (int end = Math.max(index + 1, start + 2); end <= Math.min(list.size(), start + LONGEST_NAME); end++) {
                String name = String.join(" ", list.subList(start, end));
                if (exists.test(name)) {
                    return Optional.of(name);
                }
            }
        }
        return Optional.empty();
    }

    /** Why a word in a list grants nothing: a word before it is no group, or it is a part of a longer name. */
    private static Optional<String> faultAt(List<String> list, int index, Predicate<String> exists) {
        Optional<String> longer = longerName(list, index, exists)
                .map(name -> "the group \"" + name + "\" is ignored because it isn't in quotes");
        if (longer.isPresent()) {
            return longer;
        }
        return list.subList(0, index + 1).stream()
                .filter(exists.negate())
                .findFirst()
                .map(name -> missing(name) + ", so the rest of the line is ignored. Separate groups with commas,"
                        + " quote names that contain spaces, and start comments with #");
    }

    /**
     * Messages for the names that no group has.
     *
     * @param exists whether this host has a group
     * @param known names of some groups of this host, which a message may suggest
     */
    List<String> missing(Predicate<String> exists, Set<String> known) {
        List<String> missing = new ArrayList<>();
        groups.forEach((role, lists) -> lists.forEach(list -> (list.size() == 1
                        ? list.stream()
                                .filter(exists.negate())
                                .findFirst()
                                .map(name -> missing(name) + suggestion(name, known))
                        : IntStream.range(0, list.size())
                                .mapToObj(index -> faultAt(list, index, exists))
                                .flatMap(Optional::stream)
                                .findFirst())
                .ifPresent(fault -> missing.add(role.roleName() + ": " + fault))));
        return missing;
    }

    private static String missing(String name) {
        return "this node has no "
                + (name.startsWith(RoleGrant.PERSON)
                        ? "user \"" + name.substring(RoleGrant.PERSON.length())
                        : "group \"" + name)
                + "\"";
    }

    private static String suggestion(String name, Set<String> known) {
        return KnownWords.nearest(name, known)
                .map(near -> ". Did you mean \"" + near + "\"?")
                .orElse("");
    }
}
