package org.corelink.feature.admin.users;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.corelink.auth.SignedInSession;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.RoleFile;
import org.corelink.auth.access.RoleGrant;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.feature.admin.SessionCommands;
import org.corelink.feature.admin.SessionControl;
import org.corelink.feature.admin.SessionEntry;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.jspecify.annotations.Nullable;

/** The page of people: role, last sign-in and sessions of each. */
@Named
@RequestScoped
public class PeoplePage {
    private static final String SIMULATED = "simulated";
    private static final List<String> ROLES =
            Arrays.stream(Role.values()).map(Role::roleName).toList();

    private final Console console;
    private final HttpServletRequest request;
    private @Nullable List<PersonLine> lines;

    @Inject
    public PeoplePage(Console console, HttpServletRequest request) {
        this.console = console;
        this.request = request;
    }

    /**
     * A line of the table.
     *
     * @param own whether it is the person who looks at the page
     * @param state {@code "closed"} for an account that was deleted or locked, {@code "unknown"} without an answer of PAM,
     *     {@code "simulated"}, {@code "root"}, or {@code "open"}
     * @param role the present one; empty for none
     * @param group that grants the role; empty for none
     * @param signedIn the last sign-in; empty if there was none, or it is older than the audit log
     * @param sessions that of this page first, then those that were used last
     */
    public record PersonLine(
            String name,
            boolean own,
            String state,
            String role,
            String group,
            String signedIn,
            List<SessionEntry> sessions) {
        /** Whether the page offers this role: not below the role of a group, nor below the own role. */
        public boolean canBe(String other) {
            return !state.equals(SIMULATED)
                    && ((group.isEmpty() && !own) || ROLES.indexOf(other) >= ROLES.indexOf(role));
        }
    }

    /** Everybody by name. */
    public List<PersonLine> getLines() throws InterruptedException {
        List<PersonLine> known = lines;
        if (known == null) {
            String own = getOwnSession();
            Map<String, List<SessionEntry>> sessions =
                    SessionCommands.listed(console.get(SessionControl.class)).stream()
                            .sorted(Comparator.comparing((SessionEntry session) ->
                                            !session.id().equals(own))
                                    .thenComparing(SessionEntry::idle))
                            .collect(Collectors.groupingBy(SessionEntry::user));
            known = console.get(People.class).all().stream()
                    .map(person -> line(person, sessions.getOrDefault(person.name(), List.of())))
                    .toList();
            lines = known;
        }
        return known;
    }

    /** The same, and then the users of simulated nodes. They have no accounts, so their roles cannot be changed. */
    public List<PersonLine> getRows() throws InterruptedException {
        List<String> users = console.find(SimulatedNodes.class).isPresent() ? SimulatedNodes.USERS : List.of();
        List<PersonLine> rows = new ArrayList<>(getLines());
        for (int i = 0; i < users.size(); i++) {
            if (!unlisted(users.get(i)).isEmpty()) {
                String role = ROLES.get(Math.max(0, ROLES.size() - 1 - i));
                rows.add(new PersonLine(users.get(i), false, SIMULATED, role, "", "", List.of()));
            }
        }
        return rows;
    }

    private PersonLine line(Person person, List<SessionEntry> sessions) {
        return new PersonLine(
                person.name(),
                person.name().equals(request.getRemoteUser()),
                EnumWords.of(person.state()),
                person.state() == Person.AccountState.ROOT
                        ? Role.ADMIN.roleName()
                        : person.grant().map(grant -> grant.role().roleName()).orElse(""),
                person.grant().filter(RoleGrant::isByGroup).map(RoleGrant::name).orElse(""),
                person.signedIn().map(Quantity::time).orElse(""),
                sessions);
    }

    /** A name that was typed and not accepted; empty if the table has it. */
    public String unlisted(String typed) throws InterruptedException {
        return getLines().stream().anyMatch(line -> line.name().equals(typed)) ? "" : typed;
    }

    /** All roles, the least first. */
    public List<String> getRoles() {
        return ROLES;
    }

    /** The id of the session that looks at the page. */
    public String getOwnSession() {
        HttpSession session = Objects.requireNonNull(request.getSession(false));
        return SessionCommands.idOf(SignedInSession.keyOf(session.getId()));
    }

    /** Where the roles are written. */
    public String getFile() {
        return console.get(RoleFile.class).path().toString();
    }
}
