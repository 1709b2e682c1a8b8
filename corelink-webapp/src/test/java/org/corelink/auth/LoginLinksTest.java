package org.corelink.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.LoginLinks.Created;
import org.corelink.auth.LoginLinks.Refused;
import org.corelink.auth.LoginLinks.Requester;
import org.corelink.auth.SignIn.SignInOutcome;
import org.corelink.auth.SignIn.SignInOutcome.Welcome;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.Roles;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.auth.pam.PasswordState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginLinksTest {
    private static final String ADDRESS = "10.1.2.3";
    private static final long UID = 20_000;
    private static final Requester ANNA = new Requester(UID, "anna", Optional.empty(), false);
    private static final Requester OWNER = new Requester(UID, "anna", Optional.empty(), true);
    private static final Requester SUDO = new Requester(0, "root", Optional.of("anna"), true);
    private static final Requester ROOT = new Requester(0, "root", Optional.empty(), true);

    @TempDir
    private Path directory;

    private final Map<String, PamAnswer> answers = new HashMap<>();
    private final AccountCheck accounts = question -> answers.getOrDefault(question.user(), new PamAnswer.Refused());
    private final Roles roles = granted -> Role.of(granted.account().groups(), true);
    private final List<String> audit = new ArrayList<>();
    private LoginLinkMode mode = LoginLinkMode.AUTO;
    private boolean customPam;
    private final LoginLinks links =
            new LoginLinks(accounts, roles, this::allows, event -> audit.add(event.line(Instant.EPOCH)));

    private boolean allows(SignInMethod method) {
        return mode.allows(method, customPam);
    }

    @BeforeEach
    void addAnna() {
        anna("/bin/sh", false, "corelink-operator");
    }

    private void anna(String shell, boolean locked, String... groups) {
        answers.put(
                "anna",
                new PamAnswer.Granted(
                        new UnixAccount("anna", UID, shell, Set.of(groups)),
                        true,
                        "f",
                        locked ? PasswordState.LOCKED : PasswordState.SET));
    }

    private LoginLinks.Result create(Requester requester) throws InterruptedException {
        return links.create(requester, Instant.now());
    }

    private String token(Requester requester) throws InterruptedException {
        return ((Created) create(requester)).token();
    }

    private SignInOutcome redeem(String link) throws InterruptedException {
        return links.redeem(link, ADDRESS, _ -> true);
    }

    private String grant(Requester requester) throws InterruptedException {
        return switch (create(requester)) {
            case Created link -> link.user() + " " + link.role().roleName();
            case Refused(AccessRefusal reason) -> reason.name();
        };
    }

    @Test
    void callerDecidesTheAccountAndTheRole() throws Exception {
        assertThat(grant(ANNA)).isEqualTo("anna viewer");
        assertThat(grant(OWNER)).isEqualTo("anna operator");
        assertThat(grant(SUDO)).isEqualTo("anna admin");
        assertThat(grant(ROOT)).isEqualTo("root admin");
        assertThat(grant(new Requester(0, "root", Optional.of("root"), false))).isEqualTo("root admin");
    }

    @Test
    void onlyRootCanNameAnotherAccount() throws Exception {
        assertThat(grant(new Requester(UID, "anna", Optional.of("root"), false)))
                .isEqualTo("anna viewer");
        assertThat(grant(new Requester(UID + 1, "anna", Optional.empty(), false)))
                .isEqualTo("ACCOUNT_CHECK_FAILED");
    }

    @Test
    void unusableAccountsGetNoLinkEvenThroughSudo() throws Exception {
        for (Requester requester : List.of(ANNA, OWNER, SUDO)) {
            anna("/bin/sh", true, "corelink-admin");
            assertThat(grant(requester)).isEqualTo("LOCKED");
            anna("/usr/sbin/nologin", false, "corelink-admin");
            assertThat(grant(requester)).isEqualTo("NO_LOGIN");
            anna("/bin/sh", false);
            assertThat(grant(requester)).isEqualTo("NO_ROLE");
            answers.clear();
            assertThat(grant(requester)).isEqualTo("ACCOUNT_CHECK_FAILED");
            answers.put("anna", new PamAnswer.Busy());
            assertThat(grant(requester)).isEqualTo("PAM_UNAVAILABLE");
        }
    }

    @Test
    void customPamRulesLeaveLinksToRootUnlessTheOptionOverrides() throws Exception {
        customPam = true;
        assertThat(List.of(grant(ANNA), grant(OWNER), grant(SUDO), grant(ROOT), links.command()))
                .containsExactly("ROOT_ONLY", "ROOT_ONLY", "anna admin", "root admin", "sudo corelink login");
        mode = LoginLinkMode.YES;
        assertThat(grant(ANNA)).isEqualTo("anna viewer");
        mode = LoginLinkMode.NO;
        customPam = false;
        assertThat(List.of(grant(ANNA), grant(SUDO), grant(ROOT))).containsOnly("TURNED_OFF");
        assertThat(links.command()).isEmpty();
    }

    @Test
    void linkWorksOnceAndInspectingItDoesNotUseItUp() throws Exception {
        String token = token(ANNA);

        assertThat(links.inspect(token, ADDRESS)).isInstanceOf(Welcome.class);
        assertThat(links.redeem(token, ADDRESS, _ -> false)).isInstanceOf(SignInOutcome.Refused.class);
        assertThat(redeem(" https://ws1:8443/login#" + token + "\nFor anna")).isInstanceOf(Welcome.class);
        assertThat(redeem(token)).isInstanceOf(SignInOutcome.Refused.class);
        assertThat(audit)
                .noneMatch(line -> line.contains(token))
                .map(line -> line.substring(line.indexOf("audit ") + "audit ".length()))
                .containsExactly(
                        "login-link-created address=- user=\"anna\" uid=\"20000\" method=\"viewer-link\""
                                + " role=\"viewer\"",
                        "sign-in-failed address=10.1.2.3 user=\"anna\" reason=\"link for another user or role\"",
                        "sign-in address=10.1.2.3 user=\"anna\" method=\"viewer-link\"",
                        "sign-in-failed address=10.1.2.3 user=\"\" reason=\"invalid link\"");
    }

    @Test
    void linkSurvivesAPamOutageButNotALock() throws Exception {
        String token = token(ANNA);
        answers.put("anna", new PamAnswer.Failed("down"));
        assertThat(redeem(token)).isInstanceOf(SignInOutcome.Unavailable.class);
        addAnna();
        assertThat(links.inspect(token, ADDRESS)).isInstanceOf(Welcome.class);

        anna("/bin/sh", true, "corelink-operator");
        assertThat(redeem(token)).isInstanceOf(SignInOutcome.Refused.class);
        addAnna();
        assertThat(redeem(token)).isInstanceOf(SignInOutcome.Refused.class);
    }

    @Test
    void creatingAndGuessingAreRateLimited() throws Exception {
        List<String> grants = new ArrayList<>();
        List<SignInOutcome> guesses = new ArrayList<>();
        for (int i = 0; i < 10 * LoginLinks.BURST; i++) {
            grants.add(grant(ANNA));
            guesses.add(redeem("guess" + i));
        }
        assertThat(grants.subList(0, LoginLinks.BURST)).containsOnly("anna viewer");
        assertThat(grants).contains("RATE_LIMITED");
        assertThat(guesses).hasAtLeastOneElementOfType(SignInOutcome.TooMany.class);
        assertThat(links.redeem(token(ROOT), "10.1.2.4", _ -> true)).isInstanceOf(Welcome.class);
    }

    private SessionGuard restart() {
        return new SessionGuard(directory.resolve("sessions"), Optional.empty(), _ -> {});
    }

    private SessionGuard signInEveryone() throws InterruptedException {
        SessionGuard sessions = restart();
        for (Requester requester : List.of(ANNA, OWNER, SUDO, ROOT)) {
            Welcome welcome = (Welcome) redeem(token(requester));
            sessions.onSignedIn(requester.method().key(), welcome.user(), welcome.roles(), ADDRESS);
        }
        return sessions;
    }

    private List<String> review(SessionGuard sessions) throws InterruptedException {
        new AccountReview(accounts, roles, sessions, this::allows).run();
        return sessions.list().stream()
                .map(session ->
                        session.user().method().key() + " " + session.roles().size())
                .sorted()
                .toList();
    }

    @Test
    void sessionsKeepTheirRoleThroughRestartAndReview() throws Exception {
        signInEveryone();

        assertThat(review(restart())).containsExactly("owner-link 2", "root-link 3", "sudo-link 3", "viewer-link 1");
    }

    @Test
    void groupChangeRaisesOnlyTheOwnerAndEndsTheSudoSession() throws Exception {
        SessionGuard sessions = signInEveryone();
        anna("/bin/sh", false, "corelink-admin");

        assertThat(review(sessions)).containsExactly("owner-link 3", "root-link 3", "viewer-link 1");
    }

    @Test
    void turningLinksOffEndsTheirSessions() throws Exception {
        SessionGuard sessions = signInEveryone();
        customPam = true;
        assertThat(review(sessions)).containsExactly("root-link 3", "sudo-link 3");
        mode = LoginLinkMode.NO;
        assertThat(review(sessions)).isEmpty();
    }

    /** Earlier releases accept exactly these fields, and end a session whose fingerprint isn't that of its account. */
    @Test
    void savedSessionHasNoFingerprintThatAnEarlierReleaseWouldAccept() throws Exception {
        signInEveryone();

        assertThat(Files.readString(directory.resolve("sessions")))
                .startsWith("{\"version\":1,")
                .contains("\"user\":\"anna\",\"fingerprint\":\"viewer-link:f\",\"role\":\"viewer\",\"address\"")
                .doesNotContain("\"fingerprint\":\"f\"");
    }
}
