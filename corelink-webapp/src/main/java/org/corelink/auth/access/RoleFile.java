package org.corelink.auth.access;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FileCalls;
import org.corelink.shared.files.ForeignFile;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.TimedReads;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;

/**
 * The {@link RoleRules} of a file, or the rules of {@link Role#of} if there is no file. The file is read for each question. While it
 * has an invalid line, the last valid rules apply; after a start, when there are none, the valid lines apply.
 */
@Impure
public final class RoleFile implements Roles {
    private static final System.Logger LOG = System.getLogger(RoleFile.class.getName());
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");
    private static final Path GROUPS = Path.of("/etc/group");
    private static final int GROUP_FIELDS = 4;
    private static final int MAX_BYTES = 1 << 20;

    private final Path path;
    private final OptionalLong owner;
    private final FileCalls folder;
    private final Map<String, Boolean> existing = new ConcurrentHashMap<>();
    private final WatchedFile<RoleRules> file;
    private final AtomicReference<Optional<RoleRules>> last = new AtomicReference<>(Optional.empty());

    /** Who may sign in if there is no file. */
    private volatile SignInAccess withoutFile = SignInAccess.UNKNOWN;

    public RoleFile(Path path) {
        this(path, OptionalLong.empty());
    }

    /** @param owner the uid that runs the server. It's always an admin, because it can edit the file anyway */
    public RoleFile(Path path, OptionalLong owner) {
        this.owner = owner;
        this.path = path;
        folder = new FileCalls(path.toAbsolutePath().getParent());
        file = new WatchedFile<>(path, WhileInvalid.PREVIOUS, RoleRules.UNREADABLE, RoleFile::read);
        current();
    }

    private static Content<RoleRules> read(Path path) throws IOException {
        RoleRules rules = RoleRules.parse(SettingsFile.read(path));
        return new Content<>(rules, rules.problems());
    }

    @Override
    public Set<Role> of(PamAnswer.Granted granted) {
        return grant(granted).map(grant -> grant.role().withThoseBelow()).orElse(Set.of());
    }

    /** The role of an account, and its reason; empty for a person who may not come in. */
    public Optional<RoleGrant> grant(PamAnswer.Granted granted) {
        if (isOwner(granted)) {
            return Optional.of(new RoleGrant(
                    Role.ADMIN, RoleGrant.PERSON + granted.account().name()));
        }
        return current()
                .map(rules -> rules.grant(RoleGrant.namesOf(granted.account()), this::mayExist))
                .orElseGet(() -> Role.grant(granted.account().groups(), granted.roleGroupsExist()));
    }

    private boolean isOwner(PamAnswer.Granted granted) {
        return owner.equals(OptionalLong.of(granted.account().uid()));
    }

    @Override
    public Optional<Role> byName(String user) {
        return current()
                .flatMap(rules -> rules.grant(Set.of(RoleGrant.PERSON + user), this::mayExist))
                .map(RoleGrant::role);
    }

    /** Where the roles are written. */
    public Path path() {
        return path;
    }

    /** The names of people whom the file or a local group gives more rights than a viewer has. */
    public Set<String> privileged() {
        Set<String> names = current()
                .map(rules -> rules.groupNames(EnumSet.of(Role.OPERATOR, Role.ADMIN)))
                .orElseGet(() -> Stream.of(true, false)
                        .flatMap(hasGroups -> Role.usualGrants(hasGroups).stream())
                        .filter(grant -> grant.role() != Role.VIEWER)
                        .map(RoleGrant::name)
                        .collect(Collectors.toUnmodifiableSet()));
        Stream<String> people = names.stream()
                .filter(name -> name.startsWith(RoleGrant.PERSON) && !name.equals(RoleGrant.EVERYBODY))
                .map(name -> name.substring(RoleGrant.PERSON.length()));
        Stream<String> members = localGroups()
                .filter(group -> group.length == GROUP_FIELDS && names.contains(group[0]))
                .flatMap(group -> Stream.of(group[GROUP_FIELDS - 1].split(",")))
                .filter(name -> !name.isBlank());
        return Stream.concat(people, members).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Gives a person this role and no higher one. If the groups of the person have the same role, the file needs no name.
     *
     * @throws IllegalArgumentException if a group has a higher role, or the file has an error
     * @throws IOException if the file cannot be read or written
     */
    public synchronized void set(PamAnswer.Granted person, Role role) throws IOException {
        if (grant(person).filter(grant -> grant.role() == role).isPresent()) {
            return;
        }
        if (isOwner(person)) {
            throw new IllegalArgumentException(
                    person.account().name() + " runs this server, and so is always an admin");
        }
        folder.requireAnswer();
        Optional<byte[]> before = PrivateFile.read(path, MAX_BYTES);
        String name = RoleGrant.PERSON + person.account().name();
        byte[] content = RoleLines.without(before.orElseGet(() -> first(person.roleGroupsExist())), name);
        Optional<RoleGrant> usual = grant(content, person);
        if (usual.isPresent() && usual.get().role().compareTo(role) > 0) {
            throw new IllegalArgumentException(higher(person.account().name(), usual.get()));
        }
        if (usual.isEmpty() || usual.get().role() != role) {
            content = RoleLines.with(content, role, name);
        }
        if (grant(content, person).filter(grant -> grant.role() == role).isEmpty()) {
            throw new IllegalArgumentException(
                    "This username can't be written to " + path + ". Grant the role through a group instead");
        }
        PrivateFile.replace(before.isPresent() ? path.toRealPath() : path, content);
        current();
    }

    /**
     * Makes every account at least a viewer, and keeps all other roles.
     *
     * @throws IllegalArgumentException if the file has an error
     */
    public synchronized void admitEveryone() throws IOException {
        if (grants().stream().anyMatch(grant -> grant.name().equals(RoleGrant.EVERYBODY))) {
            return;
        }
        folder.requireAnswer();
        Optional<byte[]> before = PrivateFile.read(path, MAX_BYTES);
        byte[] content = RoleLines.with(
                before.isPresent() ? before.get() : first(!roleGroups().isEmpty()), Role.VIEWER, RoleGrant.EVERYBODY);
        var _ = parseValid(content);
        PrivateFile.replace(before.isPresent() ? path.toRealPath() : path, content);
        current();
    }

    /** The rules that apply now. */
    public List<RoleGrant> grants() throws IOException {
        Optional<RoleRules> rules = current();
        if (rules.isEmpty()) {
            List<String> groups = roleGroups();
            return Role.usualGrants(!groups.isEmpty()).stream()
                    .filter(grant -> groups.isEmpty() || groups.contains(grant.name()))
                    .toList();
        }
        return Stream.of(Role.values())
                .flatMap(role -> rules.get().groupNames(EnumSet.of(role)).stream()
                        .sorted()
                        .map(name -> new RoleGrant(role, name)))
                .toList();
    }

    /** Lines that say which {@code corelink-*} groups shut everyone else out, and how to undo that. Empty if none does. */
    public List<String> describeGroupLimit() {
        List<String> names;
        try {
            names = grants().stream().map(RoleGrant::name).toList();
        } catch (IOException e) {
            return List.of("Can't tell who has access, because the group database is not responding.");
        }
        List<String> groups =
                names.stream().filter(Role.groupNames()::contains).distinct().toList();
        if (groups.isEmpty() || names.contains(RoleGrant.EVERYBODY)) {
            return List.of();
        }
        String members = "Only members of " + String.join(" or ", groups);
        String admit = "To let everyone in as a viewer: sudo corelink role --everyone viewer";
        if (current().isPresent()) {
            return List.of(members + ", and others in the roles file, have access.", admit);
        }
        return List.of(
                members + " have access, because "
                        + (groups.size() == 1 ? "that group exists." : "these groups exist."),
                admit,
                "Or to return to the default, where members of sudo are admins: "
                        + groups.stream().map("sudo groupdel "::concat).collect(Collectors.joining("; ")));
    }

    private List<String> roleGroups() throws IOException {
        return TimedReads.call(GROUPS, () -> {
            List<String> found = new ArrayList<>();
            for (Role role : Role.values()) {
                if (groupExists(role.groupName())) {
                    found.add(role.groupName());
                }
            }
            return found;
        });
    }

    private byte[] first(boolean hostHasRoleGroups) {
        // The members of a group that was just created would otherwise lose their role.
        existing.clear();
        return RoleLines.first(Role.usualGrants(hostHasRoleGroups).stream()
                .filter(grant -> mayExist(grant.name()))
                .toList());
    }

    private Optional<RoleGrant> grant(byte[] content, PamAnswer.Granted person) throws IOException {
        return parseValid(content).grant(RoleGrant.namesOf(person.account()), this::mayExist);
    }

    private RoleRules parseValid(byte[] content) throws IOException {
        RoleRules rules = RoleRules.parse(SettingsFile.parse(content));
        if (!rules.problems().isEmpty()) {
            throw new IllegalArgumentException(
                    "Fix the errors in " + path + " first: " + SettingsFile.summary(rules.problems()));
        }
        return rules;
    }

    private String higher(String user, RoleGrant grant) {
        String role = grant.role().roleName();
        return grant.isByGroup()
                ? user + " gets the " + role + " role from the group " + grant.name()
                        + ". To remove it, run: sudo gpasswd --delete " + user + " " + grant.name()
                : "Everyone gets the " + role + " role from " + path + ". Remove " + grant.name() + " from that file";
    }

    private Optional<RoleRules> current() {
        Optional<RoleRules> rules = file.read();
        if (!rules.equals(last.getAndSet(rules))) {
            rules.ifPresent(this::checkGroupsLater);
        }
        return rules;
    }

    /** Who may sign in. Does not wait for a directory service: {@link #lookForGroups} does. */
    public SignInAccess access() {
        return current().map(RoleFile::access).orElse(withoutFile);
    }

    /** The page is public, so it names no people. */
    private static SignInAccess access(RoleRules rules) {
        Set<String> names = new TreeSet<>(rules.groupNames(EnumSet.allOf(Role.class)));
        if (names.contains(RoleGrant.EVERYBODY)) {
            return SignInAccess.EVERYBODY;
        }
        boolean hasPeople = names.removeIf(name -> name.startsWith(RoleGrant.PERSON));
        return hasPeople && names.isEmpty() ? SignInAccess.UNKNOWN : SignInAccess.ofGroups(names);
    }

    /** Checks whether this host has any of the groups that grant a role by their name. Blocks; one thread at a time. */
    public void lookForGroups() {
        existing.clear();
        List<String> groups = Arrays.stream(Role.values()).map(Role::groupName).toList();
        try {
            boolean found = false;
            for (String group : groups) {
                found |= groupExists(group);
            }
            withoutFile = found ? SignInAccess.ofGroups(groups) : SignInAccess.EVERYBODY;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The group database is not responding.", e);
        }
    }

    /** On a thread of its own, since a directory service may take long to answer. */
    private void checkGroupsLater(RoleRules rules) {
        Thread.ofPlatform().daemon().name("role-groups").start(() -> checkGroups(rules));
    }

    private void checkGroups(RoleRules rules) {
        List<String> missing = rules.missing(
                this::mayExist, localGroups().map(group -> group[0]).collect(Collectors.toSet()));
        Set<String> names = rules.groupNames(EnumSet.allOf(Role.class));
        if (!names.isEmpty() && names.stream().noneMatch(this::mayExist)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "None of the groups in {0} exist on this node, so only members of sudo or wheel can sign in.",
                    path);
        }
        missing.forEach(problem -> LOG.log(System.Logger.Level.WARNING, "{0}, {1}", path, problem));
    }

    /** The fields of each group: name, password, number, members. */
    private static Stream<String[]> localGroups() {
        return ForeignFile.entries(ForeignFile.readOrEmpty(GROUPS)).stream().map(line -> line.split(":", -1));
    }

    /** Whether this host has a group or a person, or cannot find out. Answers are kept for a minute, since a directory service may be slow. */
    private boolean mayExist(String name) {
        return existing.computeIfAbsent(name, group -> {
            try {
                return group.equals(RoleGrant.EVERYBODY) || groupExists(group);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "The group database is not responding.", e);
                return true;
            }
        });
    }

    private boolean groupExists(String name) throws IOException {
        boolean isPerson = name.startsWith(RoleGrant.PERSON);
        String plain = isPerson ? name.substring(RoleGrant.PERSON.length()) : name;
        if (NUMBER.matcher(plain).matches()) {
            // Java would take it for the number of a group or a person.
            return false;
        }
        UserPrincipalLookupService names = path.getFileSystem().getUserPrincipalLookupService();
        try {
            var _ = isPerson ? names.lookupPrincipalByName(plain) : names.lookupPrincipalByGroupName(plain);
            return true;
        } catch (UserPrincipalNotFoundException e) {
            LOG.log(System.Logger.Level.TRACE, "this host has no {0}", name);
            return false;
        }
    }
}
