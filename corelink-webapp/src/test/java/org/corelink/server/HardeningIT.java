package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.server.attack.Attack;
import org.corelink.server.attack.Target;
import org.corelink.server.config.MinimumTls;
import org.corelink.server.signin.BrokenTwin;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Attacks find nothing on the console as people run it, and each finds something on one that was broken for it. */
@NeedsPrograms("openssl")
class HardeningIT extends SharedConsole {
    private static final String SMUGGLING = "requests smuggled in bodies";

    private static TestAccount account;
    private static Target signedIn;

    @TempDir
    Path folder;

    @BeforeAll
    static void makeAccount() throws Exception {
        account = MadeUpAccounts.add("corelink-attack");
    }

    @AfterAll
    static void removeAccount() throws Exception {
        account.close();
    }

    @BeforeEach
    void signInOnce() throws Exception {
        if (signedIn == null || signedIn.port() != console().port()) {
            signedIn = Target.signedIn(console().port(), account.name(), account.password());
        }
    }

    static List<Attack> attacks() {
        return Attack.all();
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void consoleWithstands(Attack attack) throws Exception {
        assertThat(attack.on(signedIn)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void attackIsSeenToFindWhatWasBrokenForIt(BrokenTwin twin) throws Exception {
        String password = MadeUpAccounts.PASSWORD;
        try (TestingConsole server =
                TestingConsole.builder(folder).customizeTomcat(twin::breaks).start()) {
            Target target = Target.signedIn(server.port(), "viewer", password);
            assertThat(Attack.named(twin.attack()).on(target)).isNotEmpty();
        }
    }

    /** Tomcat cannot be made to guess where a request ends. */
    @Test
    void smugglingIsSeenToFindAServerThatGuessesWhereARequestEnds() throws Exception {
        try (GuessingServer server = GuessingServer.start(TestCertificate.in(folder))) {
            Target target = new Target(server.port(), "", List.of());
            assertThat(Attack.named(SMUGGLING).on(target)).isNotEmpty();
        }
    }

    /**
     * The attack on old versions sees that the switch works; the finding on suites means that it accepts no weak
     * suites.
     */
    @Test
    void tls12IsASwitchAndBringsNoWeakSuites() throws Exception {
        try (TestingConsole server = TestingConsole.builder(folder)
                .set("CORELINK_TLS_MIN", MinimumTls.TLS_1_2.word())
                .inProcess()
                .start()) {
            Target target = new Target(server.port(), "", List.of());
            assertThat(Attack.named("old versions of TLS").on(target)).containsExactly("tls1_2 is spoken");
            assertThat(Attack.named("weak suites of TLS").on(target)).isEmpty();
        }
    }

    /** One server for all these cases, because it takes seconds to start. */
    @Test
    @NeedsRoot
    @NeedsPrograms({"setpriv", "unshare"})
    void signInLinksWithstandMisuse() throws Exception {
        try (LinkMisuse links = LinkMisuse.start(folder)) {
            links.accountWithoutAPasswordSignsInAsViewerWhateverItClaims();
            links.secondUseIsRefused();
            links.lateUseIsRefused();
            links.lockedExpiredAndNologinAccountsAreRefused();
            links.accountWithoutARoleIsRefused();
            links.containerWithTheSameUidIsRefused();
            links.secondFactorLeavesLinksToRoot();
            links.noLogOrFileHasAToken();
        }
    }

    @Test
    void everyAttackHasABrokenTwin() {
        Stream<String> attacks = Stream.of(BrokenTwin.values()).map(BrokenTwin::attack);
        assertThat(Stream.concat(attacks, Stream.of(SMUGGLING)).distinct())
                .containsExactlyInAnyOrderElementsOf(
                        Attack.all().stream().map(Attack::name).toList());
    }
}
