package org.corelink.host.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.RenewalMessages.RenewalRequest;
import org.corelink.host.enrolment.TrustManagers.IssuerTrust;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A joined node, the node with the CA, and further nodes, over real sockets. */
@NeedsRoot
class ReenrolmentIT {
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private final List<RenewalServer> servers = new ArrayList<>();
    private TwoNodes nodes;
    private CaMembership beta;
    private RenewalServer server;

    @BeforeEach
    void letBetaIn() throws Exception {
        nodes = new TwoNodes(folder.resolve("store"));
        beta = nodes.letIn();
        server = serve(nodes.store, TwoNodes.identity(nodes.store), TwoNodes.NOW);
    }

    @AfterEach
    void end() {
        servers.forEach(RenewalServer::close);
    }

    @Test
    void nodeGetsAnotherCertificateForANewKeyAndGoesOnByIt() throws Exception {
        KeyPair keys = new CertificateAuthority(new SecureRandom()).newKeys();
        KeyedCertificate renewed = client(beta, TwoNodes.NOW).renew(TwoNodes.BETA, keys);
        assertThat(renewed.key()).isEqualTo(keys.getPrivate());
        assertThat(renewed.certificate()).isNotEqualTo(beta.pair().certificate());
        assertThat(renewed.certificate().getSubjectX500Principal())
                .isEqualTo(beta.pair().certificate().getSubjectX500Principal());
        CaMembership after = new CaMembership("alpha", Optional.empty(), renewed);
        assertThat(client(after, TwoNodes.NOW).keys()).isEqualTo(nodes.sealing.keyring());
        assertThat(refusals).isEmpty();
    }

    @Test
    void keysThatAreRotatedAreDelivered() throws Exception {
        assertThat(client(beta, TwoNodes.NOW).keys()).isEqualTo(nodes.sealing.keyring());
        Keyring rotated = nodes.store.groupKeys(TwoNodes.ALPHA).rotate();
        assertThat(client(beta, TwoNodes.NOW).keys()).isEqualTo(rotated);
    }

    @Test
    void nodeThatIsPutOutIsRefusedInWordsOnBothEnds() throws Exception {
        assertThat(client(beta, TwoNodes.NOW).keys()).isNotNull();
        nodes.members.evict("beta");
        refused(
                beta,
                TwoNodes.NOW,
                "Can't renew this node's keys and certificate from alpha",
                "no longer valid because beta was evicted");
        assertThat(refusals).singleElement().asString().contains("no longer valid because beta was evicted");
    }

    @Test
    void certificateOfAnotherCaWithTheSameNamesIsRefused() throws Exception {
        TwoNodes others = new TwoNodes(folder.resolve("others"));
        CaMembership stranger = others.letIn();
        try (SSLSocket socket = connect(stranger.pair())) {
            Tls.send(socket, new RenewalRequest(TwoNodes.NOW, Optional.empty()).encode());
            assertThat(new String(Tls.receive(socket), StandardCharsets.UTF_8)).contains("wasn't issued by this CA");
        }
        assertThat(refusals).singleElement().asString().contains("wasn't issued by this CA");
        assertThat(client(beta, TwoNodes.NOW).keys()).isNotNull();
    }

    @Test
    void nodeThatWasOffForMonthsGetsKeysAndACertificateAndAfterAYearItDoesNot() throws Exception {
        Instant end = beta.pair().certificate().getNotAfter().toInstant();
        for (Instant now : List.of(
                end.minus(Duration.ofDays(1)), end.plus(Duration.ofDays(200)), end.plus(Duration.ofDays(400)))) {
            CertificateStore later = TwoNodes.store(folder.resolve("store"), now);
            later.ensure(TwoNodes.ALPHA);
            server = serve(later, TwoNodes.identity(later), now);
            if (now.isBefore(end.plus(Duration.ofDays(365)))) {
                assertThat(client(beta, now).keys()).isNotNull();
                assertThat(client(beta, now).renew(TwoNodes.BETA, nodes.keys)).isNotNull();
            } else {
                refused(beta, now, "expired at " + end, "corelink invite");
            }
        }
    }

    @Test
    void namesOfOthersAreRefusedInWordsAndItsOwnAreGiven() throws Exception {
        assertThat(said(new CertificateNames("gamma", List.of("gamma.local"), List.of(TwoNodes.LOOPBACK))))
                .contains("belongs to beta, not to gamma");
        assertThat(said(new CertificateNames("beta", List.of("alpha.local"), List.of(TwoNodes.LOOPBACK))))
                .contains("alpha.local doesn't belong to beta");
        assertThat(said(new CertificateNames("beta", List.of("beta.local"), List.of(TwoNodes.LOOPBACK))))
                .contains("BEGIN CERTIFICATE");
    }

    @Test
    void memberInThePlaceOfTheNodeWithTheCaIsNotBelieved() throws Exception {
        RenewalServer.Identity posing = new RenewalServer.Identity(
                beta.pair(), TwoNodes.identity(nodes.store).rules());
        server = serve(nodes.store, posing, TwoNodes.NOW);
        refused(beta, TwoNodes.NOW, "isn't the CA node alpha", "its certificate belongs to beta", "--ca-server");
    }

    @Test
    void caIsFoundAmongOtherNodesByItsCertificate() throws Exception {
        RenewalServer.Identity posing = new RenewalServer.Identity(
                beta.pair(), TwoNodes.identity(nodes.store).rules());
        Endpoint member = new Endpoint(
                "127.0.0.1", serve(nodes.store, posing, TwoNodes.NOW).port());
        RenewalServer ended = serve(nodes.store, posing, TwoNodes.NOW);
        ended.close();
        Endpoint closed = new Endpoint("127.0.0.1", ended.port());
        Endpoint ca = new Endpoint("127.0.0.1", server.port());
        CaSearch search = new CaSearch(beta, InstantSource.fixed(TwoNodes.NOW));
        assertThat(search.find(List.of(closed, member, ca))).contains(ca);
        assertThat(search.find(List.of(closed, member))).isEmpty();
        assertThat(search.find(List.of())).isEmpty();
    }

    @Test
    void deliveryIsRecordedWhenTheNodeHasReadTheKeys() throws Exception {
        assertThat(nodes.members.withoutPresentKeys()).hasSize(1);
        client(beta, TwoNodes.NOW).ping();
        assertThat(nodes.members.withoutPresentKeys()).hasSize(1);
        client(beta, TwoNodes.NOW).keys();
        eventually(() -> assertThat(nodes.members.withoutPresentKeys()).isEmpty());
    }

    @Test
    void onlyClientsWithACertificateAreServed() throws Exception {
        try (SSLSocket stranger = (SSLSocket)
                Tls.context(null, trust()).getSocketFactory().createSocket(TwoNodes.LOOPBACK, server.port())) {
            stranger.setSoTimeout((int) LONG.toMillis());
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> {
                Tls.handshake(stranger);
                Tls.send(stranger, new RenewalRequest(TwoNodes.NOW, Optional.empty()).encode());
                Tls.receive(stranger);
            });
        }
        assertThat(client(beta, TwoNodes.NOW).keys()).isNotNull();
    }

    @Test
    void nodeWithTheCaThatIsAwayIsSaidAsSuch() throws Exception {
        int port = server.port();
        server.close();
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> clientAt(port, beta, TwoNodes.NOW).keys())
                .satisfies(e -> assertThat(e.isUnreachable()).isTrue())
                .withMessageContainingAll(
                        "alpha", "isn't responding", "corelink agent", "keeps its current certificate and keys");
    }

    @Test
    void newCertificateOfTheNodeWithTheCaIsShownFromThenOn() throws Exception {
        X509Certificate before = shown();
        assertThat(shown()).isEqualTo(before);
        nodes.store.reissue(TwoNodes.ALPHA);
        server.update(TwoNodes.identity(nodes.store));
        assertThat(shown()).isNotEqualTo(before);
        assertThat(client(beta, TwoNodes.NOW).keys()).isNotNull();
    }

    @Test
    void addressThatHoldsAllItsConnectionsIsNotHeardAndAnotherIs() throws Exception {
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < RenewalServer.LIMITS.perAddress(); i++) {
            silent.add(new Socket(TwoNodes.LOOPBACK, server.port()));
        }
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> client(beta, TwoNodes.NOW).ping());
        try (Socket other = new Socket(TwoNodes.LOOPBACK, server.port(), InetAddress.ofLiteral("127.0.0.2"), 0)) {
            SSLSocket tls = (SSLSocket) Tls.context(beta.pair(), trust())
                    .getSocketFactory()
                    .createSocket(other, "127.0.0.1", server.port(), true);
            Tls.handshake(tls);
            assertThat(tls.getSession().isValid()).isTrue();
        }
        for (Socket socket : silent) {
            socket.close();
        }
    }

    @Test
    void takenPortIsSaidWithTheOption() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            assertThatExceptionOfType(JoinException.class)
                    .isThrownBy(() -> RenewalServer.open(
                            taken.getLocalPort(),
                            TwoNodes.identity(nodes.store),
                            TwoNodes.ca(nodes.store),
                            InstantSource.fixed(TwoNodes.NOW),
                            new Events()))
                    .withMessageContainingAll("Address already in use", "--ca-port");
        }
    }

    private X509Certificate shown() throws Exception {
        try (SSLSocket socket = connect()) {
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    /** What beta is answered that asks for such a certificate. */
    private String said(CertificateNames wanted) throws Exception {
        try (SSLSocket socket = connect()) {
            Bytes request = Bytes.of(SigningRequest.encode(wanted, nodes.keys));
            Tls.send(socket, new RenewalRequest(TwoNodes.NOW, Optional.of(request)).encode());
            return new String(Tls.receive(socket), StandardCharsets.UTF_8);
        }
    }

    private SSLSocket connect() throws IOException {
        return connect(beta.pair());
    }

    private SSLSocket connect(KeyedCertificate by) throws IOException {
        SSLSocket socket =
                (SSLSocket) Tls.context(by, trust()).getSocketFactory().createSocket(TwoNodes.LOOPBACK, server.port());
        socket.setSoTimeout((int) LONG.toMillis());
        Tls.handshake(socket);
        return socket;
    }

    private IssuerTrust trust() {
        return new IssuerTrust(beta.ca(), "alpha", InstantSource.fixed(TwoNodes.NOW));
    }

    private void refused(CaMembership by, Instant now, String... words) {
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> client(by, now).keys())
                .withMessageContainingAll(words);
    }

    private RenewalClient client(CaMembership by, Instant now) {
        return clientAt(server.port(), by, now);
    }

    private static RenewalClient clientAt(int port, CaMembership by, Instant now) {
        return new RenewalClient(new Endpoint("127.0.0.1", port), by, InstantSource.fixed(now));
    }

    private RenewalServer serve(CertificateStore store, RenewalServer.Identity identity, Instant now)
            throws JoinException, StoreException {
        RenewalServer opened =
                RenewalServer.open(0, identity, TwoNodes.ca(store), InstantSource.fixed(now), new Events());
        servers.add(opened);
        return opened;
    }

    private final class Events implements RenewalServer.Events {
        @Override
        public void onRejection(String address, String why) {
            refusals.add(why);
        }

        @Override
        public void onFailure(Exception why) {
            refusals.add("it ended: " + why);
        }
    }
}
