package org.corelink.host.certificates;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.shared.Impure;

/**
 * The nodes that have joined this node's CA. Each request is checked and answered under the same lock, so an evicted node
 * receives no new keys or certificates. Any thread.
 */
@Impure
public final class JoinedNodes {
    private final StoreFolder store;
    private final CaFolder caFolder;
    private final IssuedCertificates issued;
    private final KeyDeliveries deliveries;
    private final GroupKeyStore keys;
    private final CertificateAuthority authority;
    private final InstantSource clock;

    JoinedNodes(
            StoreFolder store,
            CaFolder caFolder,
            IssuedCertificates issued,
            KeyDeliveries deliveries,
            GroupKeyStore keys,
            CertificateAuthority authority,
            InstantSource clock) {
        this.store = store;
        this.caFolder = caFolder;
        this.issued = issued;
        this.deliveries = deliveries;
        this.keys = keys;
        this.authority = authority;
        this.clock = clock;
    }

    /**
     * The names of the nodes, sorted.
     *
     * @throws StoreException if they cannot be read
     */
    public List<String> names() throws StoreException {
        return store.locked(issued::names);
    }

    /** When the first of their certificates expires; empty if no node has joined. */
    public Optional<Instant> firstExpiry() throws StoreException {
        return store.locked(() -> {
            List<Instant> ends = new ArrayList<>();
            for (String name : issued.names()) {
                ends.add(issued.of(name).getFirst().getNotAfter().toInstant());
            }
            return ends.stream().min(Comparator.naturalOrder());
        });
    }

    /**
     * The keys of the cluster.
     *
     * @param presented the certificate of the requesting node
     * @throws RejectedException if this certificate is no longer valid
     * @throws StoreException if the keys or the issued certificates cannot be read
     */
    public Keyring keysFor(X509Certificate presented) throws RejectedException, StoreException {
        String name = name(presented);
        Optional<Keyring> found = store.locked(() ->
                issued.of(name).contains(presented) ? Optional.of(keys.require().keyring()) : Optional.empty());
        return found.orElseThrow(() -> invalid(name));
    }

    /** All known versions of the CA certificate. */
    public List<X509Certificate> caHistory(X509Certificate ca) throws StoreException {
        return store.locked(() -> caFolder.history().versionsOf(ca));
    }

    /**
     * Records that a node has received keys.
     *
     * @param presented the certificate of the node
     * @return whether they differ from the keys that it has received before
     * @throws StoreException if writing fails
     */
    public boolean recordDelivery(X509Certificate presented, Keyring received) throws StoreException {
        Optional<String> name = CertificateValidation.nodeName(presented);
        return store.locked(() -> name.isPresent()
                // The node may have been evicted since.
                && issued.of(name.get()).contains(presented)
                && deliveries.record(name.get(), received, clock.instant()));
    }

    /**
     * A joined node.
     *
     * @param name name of the node
     * @param certified names and addresses in its newest certificate
     * @param lastRequest when it has received keys last; empty if it has never asked
     */
    public record JoinedNode(String name, Set<String> certified, Optional<Instant> lastRequest) {
        public JoinedNode {
            certified = Set.copyOf(certified);
        }
    }

    /**
     * The nodes that have not received the present keys of the cluster, sorted by name.
     *
     * @throws StoreException if there are no keys, or the files must not be used
     */
    public List<JoinedNode> withoutPresentKeys() throws StoreException {
        return store.locked(() -> {
            Keyring present = keys.require().keyring();
            List<JoinedNode> without = new ArrayList<>();
            for (String name : issued.names()) {
                if (!deliveries.has(name, present)) {
                    Set<String> certified =
                            CertificateNames.namesOf(issued.of(name).getFirst());
                    without.add(new JoinedNode(name, certified, deliveries.lastRequest(name)));
                }
            }
            return without;
        });
    }

    /**
     * Issues a new certificate. The presented one remains valid.
     *
     * @param presented the certificate of the requesting node
     * @return the certificate and that of the CA
     * @throws RejectedException if the presented certificate is no longer valid
     * @throws StoreException if the CA must not be used, or writing fails
     */
    public List<X509Certificate> renew(SigningRequest request, X509Certificate presented)
            throws RejectedException, StoreException {
        String name = name(presented);
        Optional<List<X509Certificate>> renewed = store.locked(() -> {
            if (!issued.of(name).contains(presented)) {
                return Optional.empty();
            }
            Instant now = clock.instant();
            KeyedCertificate ca = caFolder.load(now);
            X509Certificate certificate = authority.certify(ca, request.names(), request.key(), now);
            issued.add(name, certificate, presented);
            return Optional.of(List.of(certificate, ca.certificate()));
        });
        return renewed.orElseThrow(() -> invalid(name));
    }

    /**
     * Evicts a node: replaces all keys of the cluster, and invalidates the certificates of the node.
     *
     * @return the new keys
     * @throws StoreException if there are no keys yet, or writing fails
     */
    public Keyring evict(String name) throws StoreException {
        return store.locked(() -> {
            Keyring renewed = keys.replaceAll();
            issued.evict(name);
            deliveries.delete(name);
            return renewed;
        });
    }

    private static String name(X509Certificate presented) throws RejectedException {
        return CertificateValidation.nodeName(presented)
                .orElseThrow(() -> new RejectedException("The certificate has no node name."));
    }

    private RejectedException invalid(String name) {
        String cause = issued.isEvicted(name)
                ? "This certificate is no longer valid because " + name + " was evicted."
                : "The CA has no record of this certificate of " + name
                        + ". Likely cause: the CA was restored from an older backup, or " + name + " has rejoined.";
        return new RejectedException(cause + CertificateValidation.JOIN_AGAIN);
    }
}
