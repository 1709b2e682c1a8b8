package org.corelink.host.enrolment;

import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.JoinedNodes;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.JoinMessages.JoinRequest;
import org.corelink.host.enrolment.MessageFields.Bytes;

/** alpha, which has a CA and a sealed cluster in a folder of the test, and beta, which wants to join. */
final class TwoNodes {
    /** When the tests take place. */
    static final Instant NOW = Instant.parse("2026-11-27T07:00:00Z");

    static final HostNames ALPHA = host("alpha", "10.1.2.3");
    static final HostNames BETA = host("beta", "10.1.2.4");
    static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    final CertificateStore store;
    final Enrolment enrolment;
    final JoinedNodes members;
    final Sealing sealing;
    final JoinToken token = JoinToken.random(new SecureRandom());
    final KeyPair keys;

    TwoNodes(Path folder) throws StoreException {
        store = store(folder, NOW);
        store.ensure(ALPHA);
        enrolment = store.enrolment(ALPHA);
        members = store.joinedNodes(ALPHA);
        sealing = store.groupKeys(ALPHA).seal(Mode.SEALED);
        keys = enrolment.newKeys();
    }

    static CertificateStore store(Path folder, Instant now) {
        return new CertificateStore(
                folder, new CertificateAuthority(new SecureRandom()), InstantSource.fixed(now), FileOwners.OF_PROCESS);
    }

    /** What beta has when it was let in. */
    CaMembership letIn() throws StoreException {
        List<X509Certificate> chain = enrolment.issue(new SigningRequest(profile(), keys.getPublic()));
        return new CaMembership("alpha", Optional.empty(), new KeyedCertificate(keys.getPrivate(), chain));
    }

    /** The CA of a store of alpha. */
    static JoinedNodes ca(CertificateStore store) throws StoreException {
        return store.joinedNodes(ALPHA);
    }

    /** The identity of alpha, from its store. */
    static RenewalServer.Identity identity(CertificateStore store) throws StoreException {
        Enrolment enrolment = store.enrolment(ALPHA);
        return new RenewalServer.Identity(enrolment.identity(), enrolment.rules(ALPHA));
    }

    static HostNames host(String name, String address) {
        return new HostNames(name, null, null, List.of(new Attachment(InetAddress.ofLiteral(address), 24)));
    }

    Invitation invitation(Duration ttl) {
        return new Invitation(token, 1, NOW.plus(ttl));
    }

    JoinService service(Invitation invitation) throws StoreException {
        return service(invitation, enrolment::issue);
    }

    JoinService service(Invitation invitation, JoinService.Issuer issuer) throws StoreException {
        return new JoinService(
                invitation,
                enrolment.rules(ALPHA),
                () -> new JoinService.Cluster(sealing.keyring(), sealing.mode()),
                issuer,
                enrolment::issueSupplement);
    }

    CertificateNames profile() throws StoreException {
        return CertificateNames.of(BETA, enrolment.rules(ALPHA).constraints());
    }

    /** A request of beta over the connection with that binding. */
    byte[] request(CertificateNames profile, Instant clock, JoinToken by, byte[] binding) {
        return new JoinRequest(clock, Bytes.of(SigningRequest.encode(profile, keys))).encode(by, binding);
    }

    CaHash caHash() throws StoreException {
        return CaHash.of(enrolment.identity().chain().getLast());
    }
}
