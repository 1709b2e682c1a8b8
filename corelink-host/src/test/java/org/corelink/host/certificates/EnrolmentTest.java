package org.corelink.host.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes, alpha with the CA and beta, and what is in their folders when beta has joined. */
class EnrolmentTest {
    private static final HostNames BETA = Hosts.host("beta", "10.1.2.4");

    @TempDir
    private Path alphaHome;

    @TempDir
    private Path betaHome;

    private final KeyPair keys = new CertificateAuthority(Hosts.RANDOM).newKeys();
    private CertificateNames wanted;
    private List<X509Certificate> chain;

    @BeforeEach
    void issue() throws Exception {
        alpha().ensure(Hosts.ALPHA);
        wanted = CertificateNames.of(
                BETA, alpha().enrolment(Hosts.ALPHA).rules(Hosts.ALPHA).constraints());
        chain = alpha().enrolment(Hosts.ALPHA).issue(new SigningRequest(wanted, keys.getPublic()));
    }

    @Test
    void issuedCertificateIsCheckedAndAcceptedByItsNode() throws Exception {
        KeyedCertificate pair = read(keys, wanted);
        assertThat(pair.key()).isEqualTo(keys.getPrivate());
        assertThat(pair.chain()).isEqualTo(chain);
    }

    @Test
    void certificateForAnotherKeyOrOtherNamesIsRefused() {
        refused(() -> read(new CertificateAuthority(Hosts.RANDOM).newKeys(), wanted), "for a different key");
        CertificateNames less =
                new CertificateNames("beta", wanted.dnsNames(), List.of(InetAddress.ofLiteral("10.1.2.4")));
        refused(() -> read(keys, less), "requested names and addresses");
    }

    @Test
    void certificateOfAnotherCaOrOfACaIsRefused() {
        KeyedCertificate ca =
                new CertificateAuthority(Hosts.RANDOM).create("alpha", NameConstraints.around(Hosts.ALPHA), Hosts.NOW);
        refused(
                () -> CertificateValidation.readIssued(Pem.encode(chain), ca.certificate(), keys, wanted, Hosts.NOW),
                "wasn't issued by the expected CA");
        KeyPair caKeys = new KeyPair(ca.certificate().getPublicKey(), ca.key());
        refused(
                () -> CertificateValidation.readIssued(
                        Pem.encode(List.of(ca.certificate(), chain.getLast())),
                        chain.getLast(),
                        caKeys,
                        wanted,
                        Hosts.NOW),
                "a CA certificate");
    }

    @Test
    void certificateThatIsNotValidNowIsRefused() {
        for (Duration off : List.of(Duration.ofHours(-2), Duration.ofDays(91))) {
            refused(
                    () -> CertificateValidation.readIssued(
                            Pem.encode(chain), chain.getLast(), keys, wanted, Hosts.NOW.plus(off)),
                    "is invalid");
        }
    }

    @Test
    void joinedNodeGoesByTheOtherCaAndKeepsItsOwnAside() throws Exception {
        NodeCertificate own = beta(Duration.ZERO).ensure(BETA);
        beta(Duration.ZERO).enrolment(BETA).adopt("alpha", read(keys, wanted));
        NodeCertificate joined = beta(Duration.ZERO).ensure(BETA);
        assertThat(joined.reason()).isNull();
        assertThat(joined.reminder()).isNull();
        assertThat(joined.ca().certificate()).isEqualTo(chain.getLast());
        assertThat(joined.ca().file()).hasContent(Files.readString(alphaHome.resolve(".corelink/ca/ca.crt")));
        assertThat(beta(Duration.ZERO).ca(BETA)).contains(joined.ca());
        assertThat(own.ca().file()).as("the CA of before").exists();
        assertThat(betaHome.resolve(".corelink/nodes/beta")).isDirectoryNotContaining("glob:**ca.key");
    }

    @Test
    void joinedNodeTellsInTimeThatItHasToJoinAgain() throws Exception {
        beta(Duration.ZERO).enrolment(BETA).adopt("alpha", read(keys, wanted));
        assertThat(beta(Duration.ofDays(59)).ensure(BETA).reminder()).isNull();
        assertThat(beta(Duration.ofDays(61)).ensure(BETA).reminder())
                .contains("expires at", "corelink agent", "on alpha", "setup --new-ca");
        assertThat(beta(Duration.ofDays(91)).ensure(BETA).reminder())
                .as("the node starts nevertheless")
                .contains("expired at", "on alpha", "setup --new-ca");
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> beta(Duration.ZERO).reissue(BETA))
                .withMessageContainingAll("issued by alpha's CA", "run 'corelink invite' on alpha");
    }

    @Test
    void newAddressOfAJoinedNodeIsTold() throws Exception {
        beta(Duration.ZERO).enrolment(BETA).adopt("alpha", read(keys, wanted));
        NodeCertificate moved = beta(Duration.ZERO).ensure(Hosts.host("beta", "10.1.2.9"));
        assertThat(moved.uncovered()).containsExactly("10.1.2.9", "beta");
    }

    @Test
    void joinedNodeLetsNobodyIn() throws Exception {
        beta(Duration.ZERO).enrolment(BETA).adopt("alpha", read(keys, wanted));
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> beta(Duration.ZERO).enrolment(BETA).identity())
                .withMessageContainingAll("Only the CA node", "Run the command on alpha");
    }

    @Test
    void joinedNodeIsRegisteredUntilItsRemoval() throws Exception {
        alpha().groupKeys(Hosts.ALPHA).seal(null);
        JoinedNodes members = alpha().joinedNodes(Hosts.ALPHA);
        assertThat(members.names()).containsExactly("beta");
        members.evict("beta");
        assertThat(members.names()).isEmpty();
    }

    private KeyedCertificate read(KeyPair with, CertificateNames asked) throws RejectedException {
        return CertificateValidation.readIssued(Pem.encode(chain), chain.getLast(), with, asked, Hosts.NOW);
    }

    private static void refused(org.assertj.core.api.ThrowableAssert.ThrowingCallable work, String words) {
        assertThatExceptionOfType(RejectedException.class).isThrownBy(work).withMessageContaining(words);
    }

    private CertificateStore alpha() {
        return store(alphaHome, Duration.ZERO);
    }

    private CertificateStore beta(Duration after) {
        return store(betaHome, after);
    }

    private static CertificateStore store(Path home, Duration after) {
        return new CertificateStore(
                home.resolve(".corelink"),
                new CertificateAuthority(Hosts.RANDOM),
                Hosts.clockAfter(after),
                FileOwners.OF_PROCESS);
    }
}
