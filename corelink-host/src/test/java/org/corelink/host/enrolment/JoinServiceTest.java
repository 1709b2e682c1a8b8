package org.corelink.host.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.JoinMessages.JoinRequest;
import org.corelink.host.enrolment.JoinMessages.JoinResponse;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.MessageFields.Rejection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions about joining nodes, with a fixed clock and without connections. */
class JoinServiceTest {
    private static final Duration TTL = Duration.ofMinutes(10);
    private static final byte[] BINDING = "one connection, and no other....".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OTHER_BINDING = "another connection..............".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path folder;

    private TwoNodes nodes;
    private JoinService reception;

    @BeforeEach
    void invite() throws Exception {
        nodes = new TwoNodes(folder.resolve("store"));
        reception = nodes.service(nodes.invitation(TTL));
    }

    @Test
    void tokenGivesCertificateKeysAndMode() throws Exception {
        JoinService.Admitted admitted = admit(request(), TwoNodes.NOW);
        assertThat(admitted.name()).isEqualTo("beta");
        JoinResponse admission = JoinResponse.decode(admitted.response().toArray(), nodes.token, BINDING);
        assertThat(admission.inviter()).isEqualTo("alpha");
        assertThat(admission.keyring()).isEqualTo(nodes.sealing.keyring());
        assertThat(admission.mode()).isEqualTo(nodes.sealing.mode());
        assertThat(CertificateValidation.readIssued(
                                admission.chain().toArray(),
                                nodes.enrolment.identity().chain().getLast(),
                                nodes.keys,
                                nodes.profile(),
                                TwoNodes.NOW)
                        .key())
                .isEqualTo(nodes.keys.getPrivate());
        assertThat(nodes.members.names()).containsExactly("beta");
    }

    @Test
    void ofAHundredAtOnceExactlyOneGetsIn() throws Exception {
        List<Callable<Boolean>> crowd = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            crowd.add(() -> {
                try {
                    admit(request(), TwoNodes.NOW);
                    return true;
                } catch (RejectedException e) {
                    assertThat(e).hasMessageContaining("was already used");
                    return false;
                }
            });
        }
        int admitted = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(100)) {
            for (Future<Boolean> result : threads.invokeAll(crowd)) {
                admitted += result.get() ? 1 : 0;
            }
        }
        assertThat(admitted).isEqualTo(1);
    }

    @Test
    void interruptedAttemptIsReservedForThatNodeAlone() throws Exception {
        JoinService.Admitted first = admit(request(), TwoNodes.NOW);
        refused(request(), TwoNodes.NOW, "a moment ago", "try again in 10 seconds");
        reception.finish(first, false);
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> admit("gamma", "10.1.2.4"))
                .withMessageContaining("was already used");
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> admit("beta", "10.1.2.5"))
                .withMessageContaining("was already used");
        reception.finish(admit(request(), TwoNodes.NOW), true);
        refused(request(), TwoNodes.NOW, "someone else has seen the token");
    }

    @Test
    void interruptedAttemptCannotBeRepeatedAfterTheExpiry() throws Exception {
        reception.finish(admit(request(), TwoNodes.NOW), false);
        Instant end = TwoNodes.NOW.plus(TTL);
        refused(nodes.request(nodes.profile(), end, nodes.token, BINDING), end, "expired");
    }

    @Test
    void secondNodeWithTheSameNameDoesNotReplaceTheFirst() throws Exception {
        reception = nodes.service(new Invitation(nodes.token, 2, TwoNodes.NOW.plus(TTL)));
        reception.finish(admit("ubuntu", "10.1.2.4"), true);
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> admit("Ubuntu", "10.1.2.5"))
                .withMessageContainingAll("Another node named Ubuntu (10.1.2.4)", "--hostname");
        assertThat(admit("ws3", "10.1.2.5").name()).isEqualTo("ws3");
    }

    @Test
    void rejectedRequestDoesNotChangeTheCa() throws Exception {
        X509Certificate ca = nodes.enrolment.identity().chain().getLast();
        CertificateNames greedy = new CertificateNames(
                "com", List.of("com", "com.example.com"), List.of(InetAddress.ofLiteral("10.1.2.4")));
        refused(nodes.request(greedy, TwoNodes.NOW, nodes.token, BINDING), TwoNodes.NOW, "isn't allowed to sign");
        assertThat(nodes.enrolment.identity().chain().getLast()).isEqualTo(ca);
    }

    @Test
    void commandHasTheAddressThatTheOtherNodesReach() {
        HostNames host = TwoNodes.ALPHA.attachedTo(List.of(
                new Attachment(InetAddress.ofLiteral("172.17.0.1"), 16, true),
                new Attachment(InetAddress.ofLiteral("fd00::3"), 64),
                new Attachment(InetAddress.ofLiteral("192.168.0.3"), 24),
                new Attachment(InetAddress.ofLiteral("10.1.2.3"), 24)));
        assertThat(InviteSession.addresses(host, List.of(), List.of(InetAddress.ofLiteral("10.1.2.4"))))
                .map(InetAddress::getHostAddress)
                .containsExactly("10.1.2.3", "192.168.0.3", "fd00:0:0:0:0:0:0:3", "172.17.0.1");
    }

    private JoinService.Admitted admit(String name, String address) throws Exception {
        InetAddress from = InetAddress.ofLiteral(address);
        CertificateNames names = new CertificateNames(name, List.of("localhost"), List.of(from));
        return reception.admit(
                nodes.request(names, TwoNodes.NOW, nodes.token, BINDING),
                new JoinService.Connection(from, Bytes.of(BINDING), false),
                TwoNodes.NOW);
    }

    @Test
    void invitationEndsWithItsTime() throws Exception {
        Instant end = TwoNodes.NOW.plus(TTL);
        refused(nodes.request(nodes.profile(), end, nodes.token, BINDING), end, "expired at " + end);
        Instant last = end.minusMillis(1);
        assertThat(admit(nodes.request(nodes.profile(), last, nodes.token, BINDING), last)
                        .name())
                .isEqualTo("beta");
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600, 3_600, -301, 301})
    void clockThatIsFarOffIsRefusedAndTheInvitationStays(long seconds) throws Exception {
        Instant theirs = TwoNodes.NOW.plusSeconds(seconds);
        refused(
                nodes.request(nodes.profile(), theirs, nodes.token, BINDING),
                TwoNodes.NOW,
                Math.abs(seconds) + " seconds " + (seconds < 0 ? "behind" : "ahead of"),
                "timedatectl");
        assertThat(admit(request(), TwoNodes.NOW).name()).isEqualTo("beta");
    }

    @Test
    void anotherTokenIsRefusedAndTheInvitationStays() throws Exception {
        JoinToken guess = JoinToken.random(new SecureRandom());
        refused(
                nodes.request(nodes.profile(), TwoNodes.NOW, guess, BINDING),
                TwoNodes.NOW,
                "The token doesn't match this invitation");
        assertThat(admit(request(), TwoNodes.NOW).name()).isEqualTo("beta");
    }

    @Test
    void requestThatWasOverheardOrIsPassedOnCountsOnNoOtherConnection() throws Exception {
        byte[] overheard = nodes.request(nodes.profile(), TwoNodes.NOW, nodes.token, OTHER_BINDING);
        refused(overheard, TwoNodes.NOW, "The token doesn't match this invitation");
    }

    @Test
    void signingRequestThatIsPutInThePlaceOfAnotherIsRefused() throws Exception {
        byte[] request = request();
        for (int at = 0; at < request.length; at += 7) {
            byte[] changed = request.clone();
            changed[at] ^= 1;
            refused(changed, TwoNodes.NOW, "The token doesn't match this invitation");
        }
    }

    @Test
    void requestIsNoAnswerAndAnAnswerNoRequest() throws Exception {
        byte[] request = request();
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> JoinResponse.decode(request, nodes.token, BINDING));
        byte[] answer = admit(request, TwoNodes.NOW).response().toArray();
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> JoinRequest.decode(answer, nodes.token, BINDING));
    }

    @Test
    void foreignNamesAreRefusedAndTheInvitationStays() throws Exception {
        CertificateNames foreign = new CertificateNames("beta", List.of("alpha.local"), List.of(TwoNodes.LOOPBACK));
        refused(
                nodes.request(foreign, TwoNodes.NOW, nodes.token, BINDING),
                TwoNodes.NOW,
                "alpha.local doesn't belong to beta");
        assertThat(nodes.members.names()).isEmpty();
        assertThat(admit(request(), TwoNodes.NOW).name()).isEqualTo("beta");
    }

    @Test
    void answerOfSomebodyWithoutTheTokenIsNotBelieved() throws Exception {
        byte[] answer = admit(request(), TwoNodes.NOW).response().toArray();
        JoinToken other = JoinToken.random(new SecureRandom());
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> JoinResponse.decode(answer, other, BINDING));
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> JoinResponse.decode(answer, nodes.token, OTHER_BINDING));
        byte[] changed = answer.clone();
        changed[answer.length / 2] ^= 1;
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> JoinResponse.decode(changed, nodes.token, BINDING));
    }

    @Test
    void refusalIsReadAsWordsThatHarmNoTerminal() {
        byte[] refusal = Rejection.encode(TwoNodes.NOW, "no\u001b[2J\n" + "x".repeat(1_000));
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> JoinResponse.decode(refusal, nodes.token, BINDING))
                .withMessageMatching("The request was rejected: no\\?\\[2J\\?x{300,400}");
    }

    @Test
    void garbageIsRefusedAndNeverThrowsAnythingElse() {
        Random random = new Random(7);
        for (int i = 0; i < 2_000; i++) {
            byte[] noise = new byte[random.nextInt(200)];
            random.nextBytes(noise);
            refused(noise, TwoNodes.NOW, "The token doesn't match this invitation");
            byte[] proven = JoinMessages.withProof(noise, nodes.token, JoinToken.Purpose.REQUEST, BINDING);
            refused(proven, TwoNodes.NOW, "received message");
            byte[] answered = JoinMessages.withProof(noise, nodes.token, JoinToken.Purpose.REPLY, BINDING);
            assertThatExceptionOfType(RejectedException.class)
                    .isThrownBy(() -> JoinResponse.decode(answered, nodes.token, BINDING));
            assertThatExceptionOfType(RejectedException.class)
                    .isThrownBy(
                            () -> JoinResponse.decode(Arrays.copyOf(noise, noise.length / 2), nodes.token, BINDING));
        }
    }

    @Test
    void tokenIsShownToNobodyByAccident() {
        assertThat(nodes.token).hasToString("JoinToken");
        assertThat(nodes.token.reveal()).matches("[0-9a-f]{32}");
        assertThat(JoinToken.parse(" " + nodes.token.reveal().toUpperCase(java.util.Locale.ROOT) + "\n"))
                .isPresent();
        for (String none : List.of("", "00", nodes.token.reveal() + "0", "g".repeat(32))) {
            assertThat(JoinToken.parse(none)).isEmpty();
        }
    }

    private byte[] request() throws Exception {
        return nodes.request(nodes.profile(), TwoNodes.NOW, nodes.token, BINDING);
    }

    private JoinService.Admitted admit(byte[] request, Instant now) throws Exception {
        return reception.admit(
                request, new JoinService.Connection(InetAddress.ofLiteral("10.1.2.4"), Bytes.of(BINDING), false), now);
    }

    private void refused(byte[] request, Instant now, String... words) {
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> admit(request, now))
                .withMessageContainingAll(words);
    }
}
