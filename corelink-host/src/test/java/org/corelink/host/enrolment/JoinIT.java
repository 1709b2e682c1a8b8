package org.corelink.host.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLSocket;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.corelink.cluster.history.SeenNodes;
import org.corelink.gossip.Mode;
import org.corelink.host.StallingProxy;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.Pem;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.InviteServer.Outcome;
import org.corelink.host.enrolment.JoinMessages.JoinRequest;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both ends over real sockets, and others between them. */
@NeedsRoot
class JoinIT {
    private static final InstantSource CLOCK = InstantSource.fixed(TwoNodes.NOW);
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private TwoNodes nodes;
    private InviteServer server;

    @BeforeEach
    void invite() throws Exception {
        nodes = new TwoNodes(folder.resolve("store"));
        server = InviteServer.open(
                0,
                nodes.enrolment.identity(),
                nodes.service(nodes.invitation(Duration.ofMinutes(10))),
                CLOCK,
                (address, why) -> refusals.add(why));
    }

    @AfterEach
    void end() {
        server.close();
    }

    @Test
    void nodeJoinsAndOpensslAgreesWithItsCertificate() throws Exception {
        JoinClient.Joined joined = join(server.port());
        assertThat(server.await(LONG)).contains(new Outcome.Joined("beta", "127.0.0.1"));
        assertThat(joined.keyring()).isEqualTo(nodes.sealing.keyring());
        Path chain =
                Files.write(folder.resolve("node.crt"), Pem.encode(joined.pair().chain()));
        Path ca = folder.resolve("store/ca/ca.crt");
        String time = Long.toString(TwoNodes.NOW.getEpochSecond());
        for (String purpose : List.of("sslserver", "sslclient")) {
            assertThat(openssl("verify", "-attime", time, "-purpose", purpose, "-CAfile", "" + ca, "" + chain))
                    .contains(": OK");
        }
        assertThat(openssl("x509", "-in", "" + chain, "-noout", "-text"))
                .contains(
                        "CN = beta",
                        "CA:FALSE",
                        "DNS:beta.local",
                        "IP Address:10.1.2.4",
                        "TLS Web Server Authentication, TLS Web Client Authentication",
                        "prime256v1");
    }

    @Test
    void shortNameIsValidForOpenssl() throws Exception {
        Path chain = Files.write(
                folder.resolve("node.crt"),
                Pem.encode(join(server.port()).withShortName().chain()));
        String time = Long.toString(TwoNodes.NOW.getEpochSecond());
        String ca = folder.resolve("store/ca/ca.crt").toString();
        assertThat(openssl("verify", "-attime", time, "-verify_hostname", "beta", "-CAfile", ca, "" + chain))
                .contains(": OK");
    }

    @Test
    void nodeWhoseResponseWasLostRetriesWithTheSameSingleUseInvitation() throws Exception {
        try (StallingProxy proxy = new StallingProxy("127.0.0.1", server.port());
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Future<?> attempt = threads.submit(() -> refused(proxy.port())
                    .withMessageContainingAll("before this node had joined", "The same command works"));
            eventually(() -> assertThat(nodes.members.names()).containsExactly("beta"));
            proxy.cut();
            attempt.get();
        }
        assertThat(server.await(LONG)).contains(new Outcome.Interrupted("beta", "127.0.0.1"));
        JoinClient.Joined joined = join(server.port());
        assertThat(server.await(LONG)).contains(new Outcome.Joined("beta", "127.0.0.1"));
        assertThat(nodes.members.keysFor(joined.pair().certificate())).isEqualTo(joined.keyring());
        refused(server.port()).withMessageContaining("was already used");
    }

    @Test
    void nodeThatCannotStoreItsKeysRetries() throws Exception {
        CertificateStore unwritable =
                TwoNodes.store(Files.createFile(folder.resolve("file")).resolve("data"), TwoNodes.NOW);
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> new JoinClient(here(server.port()), nodes.caHash(), CLOCK)
                        .join(
                                nodes.token,
                                TwoNodes.BETA,
                                nodes.keys,
                                joined -> unwritable.groupKeys(TwoNodes.BETA).adopt(joined.keyring(), joined.mode())));
        assertThat(server.await(LONG)).contains(new Outcome.Interrupted("beta", "127.0.0.1"));
        assertThat(join(server.port()).inviter()).isEqualTo("alpha");
    }

    @Test
    void connectionLostInTheHandshakeIsNotBlamedOnTheCertificate() throws Exception {
        try (ServerSocket closing = new ServerSocket(0);
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Future<?> attempt = threads.submit(
                    () -> refused(closing.getLocalPort()).withMessageContaining("The same command works"));
            closing.accept().close();
            attempt.get();
        }
    }

    @Test
    void openInvitationGivesTheCurrentModeAndEndsWithAnEviction() throws Exception {
        nodes.store.groupKeys(TwoNodes.ALPHA).seal(Mode.MIXED);
        InviteSession.Terms terms = new InviteSession.Terms(0, Endpoint.CA_PORT, 5, LONG);
        try (InviteSession session = new InviteSession(nodes.store, TwoNodes.ALPHA, terms, CLOCK, (_, _) -> {})) {
            int port =
                    Endpoint.parse(session.endpoints().getFirst()).orElseThrow().port();
            Callable<JoinClient.Joined> join = () -> new JoinClient(here(port), session.caHash(), CLOCK)
                    .join(session.token(), TwoNodes.BETA, nodes.keys, _ -> {});
            nodes.store.groupKeys(TwoNodes.ALPHA).seal(Mode.SEALED);
            assertThat(join.call().mode()).isEqualTo(Mode.SEALED);
            nodes.members.evict("beta");
            assertThatExceptionOfType(JoinException.class)
                    .isThrownBy(join::call)
                    .withMessageContaining("the cluster keys were replaced");
            assertThat(nodes.members.names()).isEmpty();
        }
    }

    @Test
    void caThatHasMovedIsFoundAtThePortThatItsNodePublishes() throws Exception {
        JoinClient.Joined joined = join(server.port());
        CertificateStore beta = TwoNodes.store(folder.resolve("beta"), TwoNodes.NOW);
        beta.groupKeys(TwoNodes.BETA).adopt(joined.keyring(), joined.mode());
        Enrolment enrolment = beta.enrolment(TwoNodes.BETA);
        enrolment.adopt(joined.inviter(), joined.pair());
        enrolment.recordCaResponse(here(server.port()).toString());
        server.close();
        try (RenewalServer moved = RenewalServer.open(
                0, TwoNodes.identity(nodes.store), TwoNodes.ca(nodes.store), CLOCK, new RenewalServer.Events() {
                    @Override
                    public void onRejection(String address, String reason) {
                        refusals.add(reason);
                    }

                    @Override
                    public void onFailure(Exception cause) {
                        refusals.add(cause.toString());
                    }
                })) {
            Reenrolment renewal = new Reenrolment(beta, CLOCK);
            assertThatExceptionOfType(JoinException.class).isThrownBy(() -> renewal.renew(TwoNodes.BETA, null));
            Files.writeString(
                    beta.dataFolder(TwoNodes.BETA).resolve(SeenNodes.FILE),
                    "127.0.0.1 alpha\nca-port " + moved.port() + " 127.0.0.1\n");
            assertThat(renewal.renew(TwoNodes.BETA, null).orElseThrow().newAddress())
                    .contains(here(moved.port()));
        }
        assertThat(refusals).isEmpty();
    }

    @Test
    void hashThatIsWrongIsSaidWithNothingSent() throws Exception {
        CaHash wrong = CaHash.parse("sha256:" + "0".repeat(64)).orElseThrow();
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> new JoinClient(here(server.port()), wrong, CLOCK)
                        .join(nodes.token, TwoNodes.BETA, nodes.keys, _ -> {}))
                .withMessageContainingAll(
                        "isn't the one that invited this node", nodes.caHash() + ", not " + wrong, "Nothing");
        assertThat(join(server.port()).inviter())
                .as("the invitation is still good")
                .isEqualTo("alpha");
        assertThat(refusals).isNotEmpty().noneMatch(why -> why.contains("token"));
    }

    @Test
    void strangerBetweenThemWhoseCaIsAnotherGetsNothing() throws Exception {
        KeyedCertificate stranger = new TwoNodes(folder.resolve("stranger")).enrolment.identity();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (ServerSocket between =
                Tls.context(stranger, null).getServerSocketFactory().createServerSocket(0)) {
            Future<Integer> heard = threads.submit(() -> {
                try (Socket victim = between.accept()) {
                    return victim.getInputStream().read();
                } catch (IOException e) {
                    return -1;
                }
            });
            refused(between.getLocalPort()).withMessageContaining("isn't the one that invited this node");
            assertThat(heard.get()).isEqualTo(-1);
        } finally {
            threads.shutdownNow();
        }
    }

    /** An attacker with a certificate of the CA, as every joined node has, and with the expected address. */
    @Test
    void memberBetweenThemCanNeitherPassARequestOnNorAnswerItself() throws Exception {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (ServerSocket between = Tls.context(nodes.enrolment.identity(), null)
                .getServerSocketFactory()
                .createServerSocket(0)) {
            CompletableFuture<byte[]> passed = new CompletableFuture<>();
            threads.execute(() -> {
                try (SSLSocket victim = (SSLSocket) between.accept();
                        SSLSocket onward = connect()) {
                    byte[] request = Tls.receive(victim);
                    Tls.send(onward, request);
                    byte[] answer = Tls.receive(onward);
                    passed.complete(answer);
                    Tls.send(victim, answer);
                } catch (IOException e) {
                    passed.completeExceptionally(e);
                }
            });
            refused(between.getLocalPort()).withMessageContaining("The token doesn't match this invitation");
            assertThat(new String(passed.get(), StandardCharsets.UTF_8)).contains("The token doesn't match");
        } finally {
            threads.shutdownNow();
        }
        assertThat(nodes.members.names()).isEmpty();
    }

    @Test
    void ofAHundredNodesAtOnceExactlyOneGetsIn() throws Exception {
        List<Callable<Boolean>> crowd = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            crowd.add(() -> {
                try {
                    join(server.port());
                    return true;
                } catch (JoinException e) {
                    return false;
                }
            });
        }
        long admitted = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(100)) {
            for (Future<Boolean> result : threads.invokeAll(crowd)) {
                admitted += result.get() ? 1 : 0;
            }
        }
        assertThat(admitted).isEqualTo(1);
        assertThat(refusals).anyMatch(why -> why.contains("was already used"));
    }

    @Test
    void wrongTokenIsRefusedInWordsOnBothEnds() {
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> new JoinClient(here(server.port()), nodes.caHash(), CLOCK)
                        .join(JoinToken.random(new SecureRandom()), TwoNodes.BETA, nodes.keys, _ -> {}))
                .withMessageContainingAll(
                        "Can't join the cluster at ", "The request was rejected: The token doesn't match");
        assertThat(refusals).singleElement().asString().contains("The token doesn't match");
    }

    @Test
    void clockThatIsAnHourOffIsRefusedInWords() {
        InstantSource ahead = InstantSource.fixed(TwoNodes.NOW.plusSeconds(3_600));
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> new JoinClient(here(server.port()), nodes.caHash(), ahead)
                        .join(nodes.token, TwoNodes.BETA, nodes.keys, _ -> {}))
                .withMessageContainingAll("3600 seconds ahead of", "timedatectl");
        InstantSource behind = InstantSource.fixed(TwoNodes.NOW.minusSeconds(3_601));
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> new JoinClient(here(server.port()), nodes.caHash(), behind)
                        .join(nodes.token, TwoNodes.BETA, nodes.keys, _ -> {}))
                .withMessageContaining("Check both nodes' clocks");
    }

    @Test
    void nobodyThereIsSaidAsSuch() throws Exception {
        int port = server.port();
        server.close();
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> join(port))
                .satisfies(e -> assertThat(e.isUnreachable()).isTrue())
                .withMessageContainingAll("Can't reach an invitation", "corelink invite");
    }

    @Test
    void garbageAndTooLongMessagesAreRefusedAndTheInvitationStays() throws Exception {
        try (Socket plain = new Socket(TwoNodes.LOOPBACK, server.port())) {
            plain.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            InputStream in = plain.getInputStream();
            // A TLS alert, or nothing; and then the end.
            assertThat(in.readAllBytes()).hasSizeLessThan(100);
        }
        try (SSLSocket long1 = connect()) {
            long1.getOutputStream().write(new byte[] {0x7F, -1, -1, -1});
            assertThat(new String(Tls.receive(long1), StandardCharsets.UTF_8)).contains("larger than");
        }
        try (SSLSocket noise = connect()) {
            Tls.send(noise, new byte[500]);
            assertThat(new String(Tls.receive(noise), StandardCharsets.UTF_8)).contains("The token doesn't match");
        }
        assertThat(join(server.port()).inviter()).isEqualTo("alpha");
    }

    @Test
    void silentConnectionsEndAndKeepNobodyOut() throws Exception {
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            silent.add(new Socket(TwoNodes.LOOPBACK, server.port()));
        }
        assertThat(join(server.port()).inviter()).isEqualTo("alpha");
        silent.getFirst().setSoTimeout((int) Tls.DEADLINE.plusSeconds(10).toMillis());
        assertThat(silent.getFirst().getInputStream().readAllBytes().length).isLessThan(100);
        for (Socket socket : silent) {
            socket.close();
        }
    }

    @Test
    void requestWithForeignNamesIsRefusedInWords() throws Exception {
        CertificateNames foreign = new CertificateNames("beta", List.of("gamma.local"), List.of(TwoNodes.LOOPBACK));
        try (SSLSocket socket = connect()) {
            byte[] binding = Tls.binding(socket).toArray();
            JoinRequest request = new JoinRequest(TwoNodes.NOW, Bytes.of(SigningRequest.encode(foreign, nodes.keys)));
            Tls.send(socket, request.encode(nodes.token, binding));
            assertThat(new String(Tls.receive(socket), StandardCharsets.UTF_8))
                    .contains("gamma.local doesn't belong to beta");
        }
    }

    @Test
    void twentyFourNodesJoinAtOnceAndTheNextIsRefused() throws Exception {
        int count = 24;
        Invitation invitation = new Invitation(nodes.token, count, TwoNodes.NOW.plus(LONG));
        try (InviteServer open = InviteServer.open(
                        0,
                        nodes.enrolment.identity(),
                        nodes.service(invitation),
                        CLOCK,
                        (_, why) -> refusals.add(why));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<JoinClient.Joined>> joins = new ArrayList<>();
            for (int i = 0; i <= count; i++) {
                HostNames node = TwoNodes.host("node" + i, "10.1.3." + (i + 1));
                joins.add(threads.submit(() -> new JoinClient(here(open.port()), nodes.caHash(), CLOCK)
                        .join(nodes.token, node, nodes.enrolment.newKeys(), _ -> {})));
            }
            Set<String> names = new HashSet<>();
            for (int i = 0; i < count; i++) {
                names.add(((Outcome.Joined) open.await(LONG).orElseThrow()).name());
            }
            assertThat(names).hasSize(count);
            assertThat(joins).filteredOn(join -> isRefused(join)).hasSize(1);
            assertThat(refusals).singleElement().asString().contains("was already used");
        }
    }

    @Test
    void nodeWaitsForABusyCa() throws Exception {
        JoinService slow = nodes.service(nodes.invitation(LONG), request -> {
            try {
                Thread.sleep(Tls.DEADLINE.plusSeconds(1));
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            return nodes.enrolment.issue(request);
        });
        try (InviteServer busy =
                InviteServer.open(0, nodes.enrolment.identity(), slow, CLOCK, (_, why) -> refusals.add(why))) {
            assertThat(join(busy.port()).inviter()).isEqualTo("alpha");
            assertThat(busy.await(LONG)).contains(new Outcome.Joined("beta", "127.0.0.1"));
        }
    }

    private static boolean isRefused(Future<JoinClient.Joined> join) {
        try {
            join.get();
            return false;
        } catch (ExecutionException e) {
            return e.getCause() instanceof JoinException;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void waitingEndsWithItsTime() throws Exception {
        assertThat(server.await(Duration.ofMillis(10))).isEqualTo(Optional.empty());
    }

    /** The time of waiting stands still while the host sleeps. */
    @Test
    void waitingEndsWithTheInvitationAlsoIfTheHostSlept() throws Exception {
        try (InviteServer expired = InviteServer.open(
                0,
                nodes.enrolment.identity(),
                nodes.service(nodes.invitation(Duration.ofMinutes(10))),
                InstantSource.fixed(TwoNodes.NOW.plus(Duration.ofMinutes(10))),
                (_, _) -> {})) {
            assertThat(expired.await(Duration.ofDays(1))).isEmpty();
        }
    }

    @Test
    void takenPortIsSaidWithTheOption() {
        assertThatExceptionOfType(JoinException.class)
                .isThrownBy(() -> InviteServer.open(
                        server.port(),
                        nodes.enrolment.identity(),
                        nodes.service(nodes.invitation(Duration.ofMinutes(1))),
                        CLOCK,
                        (_, _) -> {}))
                .withMessageContainingAll("Address already in use", "--invite-port");
    }

    private JoinClient.Joined join(int port) throws Exception {
        return new JoinClient(here(port), nodes.caHash(), CLOCK).join(nodes.token, TwoNodes.BETA, nodes.keys, _ -> {});
    }

    private ThrowableAssertAlternative<JoinException> refused(int port) {
        return assertThatExceptionOfType(JoinException.class).isThrownBy(() -> join(port));
    }

    /** A TLS connection without a certificate. */
    private SSLSocket connect() throws IOException {
        try {
            SSLSocket socket = (SSLSocket) Tls.context(null, new TrustManagers.PinnedTrust(nodes.caHash(), CLOCK))
                    .getSocketFactory()
                    .createSocket(TwoNodes.LOOPBACK, server.port());
            socket.setSoTimeout((int) LONG.toMillis());
            Tls.handshake(socket);
            return socket;
        } catch (StoreException e) {
            throw new AssertionError(e);
        }
    }

    private static Endpoint here(int port) {
        return new Endpoint("127.0.0.1", port);
    }

    private static String openssl(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("openssl"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
