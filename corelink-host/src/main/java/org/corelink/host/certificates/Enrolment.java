package org.corelink.host.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * The files of a join, both on the node with the CA and on the joining node. Safe for any number of threads and
 * processes.
 */
@Impure
public final class Enrolment {
    private final StoreFolder store;
    private final CaFolder caFolder;
    private final NodeFolder node;
    private final IssuedCertificates issued;
    private final CertificateAuthority authority;
    private final InstantSource clock;

    Enrolment(
            StoreFolder store,
            CaFolder caFolder,
            NodeFolder node,
            IssuedCertificates issued,
            CertificateAuthority authority,
            InstantSource clock) {
        this.store = store;
        this.caFolder = caFolder;
        this.node = node;
        this.issued = issued;
        this.authority = authority;
        this.clock = clock;
    }

    /**
     * This node's key and certificate, by which the cluster identifies it.
     *
     * @throws StoreException if they must not be used, or the CA is on another node
     */
    public KeyedCertificate identity() throws StoreException {
        requireOwnCa();
        return store.locked(() -> node.load(caFolder.load(clock.instant())));
    }

    /**
     * The name in this node's certificate, by which the cluster identifies it.
     *
     * @throws StoreException if there is no certificate, or it must not be used
     */
    public String name() throws StoreException {
        return CertificateValidation.nodeName(identity().certificate())
                .orElseThrow(() -> new StoreException(
                        "This node's certificate has no name. To create a new one, run: corelink regen-cert", null));
    }

    /**
     * Rules for certificate requests of other nodes.
     *
     * @param self the present names of this node
     * @throws StoreException if the CA or this node's certificate must not be used
     */
    public RequestRules rules(HostNames self) throws StoreException {
        NameConstraints constraints = store.locked(() -> caFolder.constraints(caFolder.load(clock.instant())));
        return new RequestRules(constraints, self, name());
    }

    /**
     * Issues a certificate for a joining node. Previous certificates of the node become invalid. If the node asks for its short name,
     * such as {@code ws2}, that is added to the names that the CA can certify.
     *
     * @return the certificate and that of the CA
     * @throws StoreException if the CA must not be used or is on another node, or writing fails
     */
    public List<X509Certificate> issue(SigningRequest request) throws StoreException {
        requireOwnCa();
        return store.locked(() -> {
            Instant now = clock.instant();
            KeyedCertificate ca = permitShortName(caFolder.load(now), request.names(), now);
            X509Certificate certificate = authority.certify(ca, request.names(), request.key(), now);
            issued.replace(request.names().commonName(), certificate);
            return List.of(certificate, ca.certificate());
        });
    }

    /**
     * What a joining node needs for users with an earlier CA certificate: its certificate without the short name, if it has asked for one,
     * followed by the CA's history. Call it after {@link #issue}.
     */
    public List<X509Certificate> issueSupplement(SigningRequest request) throws StoreException {
        return store.locked(() -> {
            Instant now = clock.instant();
            KeyedCertificate ca = caFolder.load(now);
            List<X509Certificate> supplement =
                    new ArrayList<>(caFolder.history().versionsOf(ca.certificate()));
            CertificateNames names = request.names().withoutShortNames(ca.certificate());
            if (!names.equals(request.names())) {
                supplement.addFirst(authority.certify(ca, names, request.key(), now));
                issued.replace(names.commonName(), supplement.getFirst());
            }
            return supplement;
        });
    }

    private KeyedCertificate permitShortName(KeyedCertificate ca, CertificateNames requested, Instant now)
            throws StoreException, IOException, GeneralSecurityException {
        NameConstraints present = caFolder.constraints(ca);
        NameConstraints wider = present.withShortNameOf(requested.commonName());
        if (requested.dnsNames().stream().noneMatch(name -> wider.permits(name) && !present.permits(name))) {
            return ca;
        }
        KeyedCertificate own = node.load(ca);
        KeyedCertificate reissued = authority.withConstraints(ca, wider);
        caFolder.replaceCertificate(reissued);
        caFolder.updateHistory(reissued.certificate(), node);
        node.history().copyFrom(caFolder.history());
        node.save(withCa(own, reissued.certificate()), now);
        return reissued;
    }

    private static KeyedCertificate withCa(KeyedCertificate pair, X509Certificate ca) {
        return new KeyedCertificate(pair.key(), List.of(pair.certificate(), ca));
    }

    /**
     * Updates a joined node's copy of the CA certificate if more nodes have joined since, so that the copy that browsers download here
     * covers them too.
     *
     * @param presented by the CA node
     * @throws StoreException if the files must not be used, or writing fails
     */
    public void updateCaCertificate(X509Certificate presented) throws StoreException {
        store.locked(() -> {
            Optional<String> issuer = node.issuer();
            KeyedCertificate own = node.loadJoined();
            if (issuer.isPresent()
                    && CertificateValidation.hasMoreShortNames(own.chain().getLast(), presented)) {
                node.saveJoined(issuer.get(), withCa(own, presented), clock.instant());
            }
            return own;
        });
    }

    public KeyPair newKeys() {
        return authority.newKeys();
    }

    /**
     * Installs a certificate from the CA of another node. It replaces the certificate of the local CA.
     *
     * @param issuer name of the node with the CA
     * @throws StoreException if writing fails
     */
    public void adopt(String issuer, KeyedCertificate pair) throws StoreException {
        store.locked(() -> {
            store.createNodes();
            node.saveJoined(issuer, pair, clock.instant());
            node.finishJoin();
            return pair;
        });
    }

    /** Marks the files that are written until {@link #adopt} as those of a join, so that it can be repeated after an interruption. */
    public void beginJoin(CaHash ca) throws StoreException {
        store.locked(() -> {
            store.createNodes();
            node.beginJoin(ca);
            return ca;
        });
    }

    /** Whether a join of this CA was interrupted. */
    public boolean isJoining(CaHash ca) throws StoreException {
        return node.isJoining(ca);
    }

    /** Uses a certificate for clients that ask for this node's short name. Does nothing if it has no such name. */
    public void adoptForShortName(KeyedCertificate pair) throws StoreException {
        if (hasShortName(pair)) {
            store.locked(() -> {
                node.saveShortName(pair);
                return pair;
            });
        }
    }

    private static boolean hasShortName(KeyedCertificate pair) {
        return !NameConstraints.of(pair.chain().getLast())
                .shortNamesIn(pair.certificate())
                .isEmpty();
    }

    /** Whether the certificate for the short name is missing or expires soon. Its IP addresses don't matter. */
    public boolean isShortNameDue(X509Certificate ca) throws StoreException {
        return node.shortNameCertificate(ca)
                .map(found -> Validity.isRenewalDue(
                        found.getNotBefore().toInstant(), found.getNotAfter().toInstant(), clock.instant()))
                .orElse(true);
    }

    /** Whether this node has received the CA's history up to this version. */
    public boolean hasCaHistory(X509Certificate ca) throws StoreException {
        return store.locked(() -> node.history().contains(ca));
    }

    /** Stores those of the received certificates that are versions of {@code ca}. */
    public void addCaHistory(X509Certificate ca, List<X509Certificate> received) throws StoreException {
        if (!received.isEmpty()) {
            store.locked(() -> {
                node.history().add(ca, received);
                return received;
            });
        }
    }

    /**
     * The membership in the CA of another node; empty if this node has not joined a cluster.
     *
     * @throws StoreException if the files must not be used
     */
    public Optional<CaMembership> membership() throws StoreException {
        Optional<String> issuer = node.issuer();
        return issuer.isEmpty()
                ? Optional.empty()
                : store.locked(() -> Optional.of(new CaMembership(issuer.get(), node.caServer(), node.loadJoined())));
    }

    /**
     * Stores the address of the CA that this node has joined.
     *
     * @throws StoreException if writing fails
     */
    public void saveCaServer(String address) throws StoreException {
        store.locked(() -> {
            node.saveCaServer(address);
            return address;
        });
    }

    /**
     * Stores the address of the CA that this node has joined, and that it has answered just now.
     *
     * @throws StoreException if writing fails
     */
    public void recordCaResponse(String address) throws StoreException {
        store.locked(() -> {
            node.recordCaResponse(address, clock.instant());
            return address;
        });
    }

    /**
     * When this node has received keys from the CA last; empty if it never has.
     *
     * @throws StoreException if the time cannot be read
     */
    public Optional<Instant> lastCaResponse() throws StoreException {
        return store.locked(node::lastCaResponse);
    }

    /**
     * Checks that the key of the CA is on this node.
     *
     * @throws StoreException with the name of the node that has it
     */
    public void requireOwnCa() throws StoreException {
        Optional<String> issuer = node.issuer();
        if (issuer.isPresent()) {
            throw new StoreException(
                    "Only the CA node can do this. Run the command on " + issuer.get() + "."
                            + CertificateValidation.IF_CA_IS_LOST,
                    null);
        }
    }

    /**
     * The files that a joined node received from the CA.
     *
     * @param issuer name of the node with the CA
     * @param caServer address of the CA; empty if it is unknown
     * @param pair the node's key and certificate, and the certificate of the CA
     */
    public record CaMembership(String issuer, Optional<String> caServer, KeyedCertificate pair) {
        public X509Certificate ca() {
            return pair.chain().getLast();
        }

        /** The names for the default certificate. */
        public CertificateNames namesToRequest(HostNames self) {
            return namesWithShortName(self).withoutShortNames(ca());
        }

        public CertificateNames namesWithShortName(HostNames self) {
            String name = CertificateValidation.nodeName(pair.certificate()).orElse(self.name());
            return RequestRules.permittedNames(
                    CertificateNames.of(self, NameConstraints.of(ca())).withCommonName(name));
        }

        /** Why a new certificate is due; null if it is not. */
        public @Nullable String reasonToRenew(HostNames self, Instant now) {
            return hasShortName(pair)
                    ? "earlier copies of the CA certificate reject the previous one"
                    : NodeFolder.reasonToIssue(pair.certificate(), namesToRequest(self), now);
        }
    }
}
