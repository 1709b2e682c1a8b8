package org.corelink.feature.admin.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.AccountReview;
import org.corelink.auth.SessionGuard;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.LastSignIns;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.RoleFile;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.feature.admin.users.Person.AccountState;
import org.corelink.ui.context.Console;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeopleTest {
    @TempDir
    private Path folder;

    private final Map<String, PamAnswer> accounts = new HashMap<>();
    private final Console console = new Console();
    private final People people = new People(console);
    private final LastSignIns signIns = new LastSignIns(_ -> {});
    private SessionGuard sessions;

    @BeforeEach
    void start() {
        AccountCheck check = question -> accounts.getOrDefault(question.user(), new PamAnswer.Refused());
        RoleFile roles = new RoleFile(folder.resolve("roles"));
        sessions = new SessionGuard(folder.resolve("sessions"), Optional.empty(), _ -> {});
        console.add(AccountCheck.class, check);
        console.add(RoleFile.class, roles);
        console.add(LastSignIns.class, signIns);
        console.add(AccountReview.class, new AccountReview(check, roles, sessions, _ -> true));
    }

    @AfterEach
    void stop() {
        people.close();
    }

    private void signIn(String name, String... groups) {
        accounts.put(name, new PamAnswer.Granted(new UnixAccount(name, 1_000, "/bin/sh", Set.of(groups)), false, "f"));
        signIns.record(AuditEvent.of("sign-in", "10.1.2.3", name));
    }

    private List<String> names() throws InterruptedException {
        return people.all().stream().map(Person::name).toList();
    }

    @Test
    void listHasPeopleWhoHaveSignedInOrHaveRights() throws Exception {
        signIn("bert");
        signIn("Anna", "gpu-ops");
        signIn("gone");
        accounts.remove("gone");
        Files.writeString(folder.resolve("roles"), "viewer: user:*\noperator: gpu-ops, user:locked\n");
        assertThat(names()).containsExactly("Anna", "bert", "locked");
        assertThat(people.all().getLast().state()).isEqualTo(AccountState.CLOSED);
        assertThat(people.all().getFirst().is(Role.OPERATOR)).isTrue();
    }

    @Test
    void accountWithoutAnAnswerOfPamIsUnknown() throws Exception {
        Files.writeString(folder.resolve("roles"), "viewer: user:*\n");
        signIn("anna");
        accounts.put("anna", new PamAnswer.Failed("it hangs"));
        assertThat(people.all())
                .singleElement()
                .satisfies(anna -> assertThat(anna.state()).isEqualTo(AccountState.UNKNOWN));
    }

    @Test
    void roleAppliesInOpenSessionsAndALowerOneEndsThem() throws Exception {
        signIn("anna");
        signIn("carla", "sudo");
        sessions.onSignedIn("1", new UserPrincipal("anna", "f"), Set.of(Role.VIEWER), "");
        people.set("anna", Role.OPERATOR);
        assertThat(sessions.find("1").orElseThrow().roles()).containsExactlyInAnyOrder(Role.VIEWER, Role.OPERATOR);
        people.set("anna", Role.VIEWER);
        assertThat(sessions.find("1")).isEmpty();
    }

    @Test
    void oneAdministratorRemains() throws Exception {
        signIn("anna");
        signIn("bert");
        Files.writeString(folder.resolve("roles"), "viewer: user:*\nadmin: user:anna\n");
        assertThatThrownBy(() -> people.set("anna", Role.OPERATOR))
                .hasMessage("anna is the only admin. Make someone else an admin first");
        people.set("bert", Role.ADMIN);
        people.set("anna", Role.OPERATOR);
        assertThatThrownBy(() -> people.set("bert", Role.VIEWER)).hasMessageContaining("only admin");
        assertThat(Files.readString(folder.resolve("roles")))
                .isEqualTo("viewer: user:*\nadmin: user:bert\noperator: user:anna\n");
    }

    @Test
    void unknownNameIsExplained() {
        assertThatThrownBy(() -> people.set("ana", Role.ADMIN)).hasMessageContaining("no account \"ana\"");
    }
}
