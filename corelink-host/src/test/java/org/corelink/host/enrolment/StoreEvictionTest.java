package org.corelink.host.enrolment;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.corelink.cluster.history.SeenNodes;
import org.corelink.feature.admin.Eviction.Evicted;
import org.corelink.feature.admin.Eviction.WithoutKeys;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.SigningRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An eviction reports which of the other nodes have the new keys. */
class StoreEvictionTest {
    @TempDir
    private Path folder;

    private TwoNodes nodes;
    private X509Certificate beta;
    private X509Certificate delta;
    private Duration waited = Duration.ZERO;

    @BeforeEach
    void letThreeNodesIn() throws Exception {
        nodes = new TwoNodes(folder);
        beta = letIn("beta", "10.1.2.4");
        letIn("gamma", "10.1.2.5");
        delta = letIn("delta", "10.1.2.6");
        Path seen = nodes.store.dataFolder(TwoNodes.ALPHA).resolve(SeenNodes.FILE);
        Files.writeString(seen, "10.1.2.4 beta\n10.1.2.5 gamma\n10.1.2.6\n");
        Files.setLastModifiedTime(seen, FileTime.from(TwoNodes.NOW));
    }

    @Test
    void evictionEndsAsSoonAsAllOtherNodesHaveTheNewKeys() throws Exception {
        Evicted result = evictGamma(() -> {
            fetchKeys(beta);
            fetchKeys(delta);
        });
        assertThat(result).isEqualTo(new Evicted(2, List.of("beta", "delta"), List.of()));
        assertThat(waited).isEqualTo(KeyDistribution.INTERVAL);
    }

    @Test
    void runningNodeWithoutTheNewKeysIsNamedWithTheNextStep() throws Exception {
        Evicted result = evictGamma(() -> fetchKeys(beta));
        assertThat(result.updated()).containsExactly("beta");
        assertThat(result.missing()).extracting(WithoutKeys::name).containsExactly("delta");
        assertThat(result.consequences().getLast())
                .contains("delta is online but hasn't fetched the new keys", "corelink regen-cert");
        assertThat(waited).isEqualTo(StoreEviction.LIMIT);
    }

    private interface Meanwhile {
        void run() throws StoreException;
    }

    private Evicted evictGamma(Meanwhile meanwhile) throws Exception {
        return new StoreEviction(nodes.store, TwoNodes.ALPHA, InstantSource.fixed(TwoNodes.NOW), time -> {
                    waited = waited.plus(time);
                    try {
                        meanwhile.run();
                    } catch (StoreException e) {
                        throw new AssertionError(e);
                    }
                })
                .evict("gamma");
    }

    private void fetchKeys(X509Certificate node) throws StoreException {
        nodes.members.recordDelivery(
                node, nodes.store.groupKeys(TwoNodes.ALPHA).require().keyring());
    }

    private X509Certificate letIn(String name, String address) throws StoreException {
        CertificateNames names =
                new CertificateNames(name, List.of(name + ".local"), List.of(InetAddress.ofLiteral(address)));
        return nodes.enrolment
                .issue(new SigningRequest(names, nodes.keys.getPublic()))
                .getFirst();
    }
}
