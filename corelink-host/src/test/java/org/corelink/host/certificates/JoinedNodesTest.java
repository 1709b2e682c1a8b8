package org.corelink.host.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.JoinedNodes.JoinedNode;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes that have joined a CA, their valid certificates, and the rights that these grant. */
class JoinedNodesTest {
    private static final String EVICTED = "no longer valid because beta was evicted";
    private static final String UNKNOWN = "The CA has no record of this certificate";

    @TempDir
    private Path home;

    private final CertificateAuthority authority = new CertificateAuthority(Hosts.RANDOM);
    private CertificateNames wanted;
    private X509Certificate first;

    @BeforeEach
    void letBetaIn() throws Exception {
        store().ensure(Hosts.ALPHA);
        store().groupKeys(Hosts.ALPHA).seal(null);
        wanted = CertificateNames.of(
                Hosts.host("beta", "10.1.2.4"), enrolment().rules(Hosts.ALPHA).constraints());
        first = enrolment().issue(request()).getFirst();
    }

    @Test
    void registeredNodeGetsKeysAndANewCertificate() throws Exception {
        assertThat(members().keysFor(first))
                .isEqualTo(store().groupKeys(Hosts.ALPHA).require().keyring());
        X509Certificate second = members().renew(request(), first).getFirst();
        assertThat(second).isNotEqualTo(first);
        assertThat(members().keysFor(second)).isEqualTo(members().keysFor(first));
    }

    @Test
    void certificateOfBeforeStillCountsUntilManyHaveFollowed() throws Exception {
        List<X509Certificate> all = new ArrayList<>(List.of(first));
        for (int i = 0; i < IssuedCertificates.MAX_PER_NODE; i++) {
            all.add(members().renew(request(), all.getLast()).getFirst());
        }
        refused(all.getFirst(), UNKNOWN);
        for (X509Certificate kept : all.subList(1, all.size())) {
            assertThat(members().keysFor(kept)).isNotNull();
        }
    }

    @Test
    void evictedNodeGetsNothingWithAnyCertificate() throws Exception {
        X509Certificate second = members().renew(request(), first).getFirst();
        members().evict("beta");
        refused(first, EVICTED);
        refused(second, EVICTED);
        assertThat(members().names()).as("nothing is entered again").isEmpty();
    }

    @Test
    void nodesWithoutThePresentKeysAreListedWithTheirLastRequest() throws Exception {
        assertThat(members().withoutPresentKeys()).singleElement().satisfies(beta -> {
            assertThat(beta.name()).isEqualTo("beta");
            assertThat(beta.certified()).contains("beta.local", "10.1.2.4");
            assertThat(beta.lastRequest()).isEmpty();
        });
        assertThat(members().recordDelivery(first, members().keysFor(first))).isTrue();
        assertThat(members().recordDelivery(first, members().keysFor(first)))
                .as("the same keys")
                .isFalse();
        assertThat(members().withoutPresentKeys()).isEmpty();
        store().groupKeys(Hosts.ALPHA).rotate();
        assertThat(members().withoutPresentKeys())
                .extracting(JoinedNode::lastRequest)
                .containsExactly(Optional.of(Hosts.NOW));
        assertThat(members().names())
                .as("an older release reads the same names")
                .containsExactly("beta");
    }

    @Test
    void deliveryToAnEvictedNodeIsNotRecorded() throws Exception {
        Keyring received = members().keysFor(first);
        members().evict("beta");
        assertThat(members().recordDelivery(first, received)).isFalse();
        assertThat(home.resolve(".corelink/issued/beta.keys")).doesNotExist();
    }

    @Test
    void newEnrolmentReplacesTheFormerCertificate() throws Exception {
        X509Certificate anew = enrolment().issue(request()).getFirst();
        refused(first, UNKNOWN);
        assertThat(members().keysFor(anew)).isNotNull();
    }

    @Test
    void aNodeThatHasJoinedAgainNoLongerCountsAsEvicted() throws Exception {
        members().evict("beta");
        enrolment().issue(request());

        refused(first, UNKNOWN);
    }

    @Test
    void registerThatIsDamagedIsRefusedInWordsAndLeftAsItIs() throws Exception {
        Path entry = home.resolve(".corelink/issued/beta.crt");
        Files.writeString(entry, "half");
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> members().renew(request(), first))
                .withMessageContainingAll(entry.toString(), "truncated or corrupt", "corelink invite");
        assertThat(entry).hasContent("half");
    }

    private void refused(X509Certificate presented, String cause) {
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> members().keysFor(presented))
                .withMessageContaining(cause);
        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> members().renew(request(), presented))
                .withMessageContaining(cause);
    }

    private SigningRequest request() {
        return new SigningRequest(wanted, authority.newKeys().getPublic());
    }

    private Enrolment enrolment() throws StoreException {
        return store().enrolment(Hosts.ALPHA);
    }

    private JoinedNodes members() throws StoreException {
        return store().joinedNodes(Hosts.ALPHA);
    }

    private CertificateStore store() {
        return new CertificateStore(
                home.resolve(".corelink"), authority, Hosts.clockAfter(Duration.ZERO), FileOwners.OF_PROCESS);
    }
}
