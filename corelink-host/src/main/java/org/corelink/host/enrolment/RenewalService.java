package org.corelink.host.enrolment;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.JoinedNodes;
import org.corelink.host.certificates.Pem;
import org.corelink.host.certificates.RequestRules;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.RenewalMessages.RenewalRequest;
import org.corelink.host.enrolment.RenewalMessages.RenewalResponse;
import org.corelink.shared.RateLimiter;

/**
 * Decides about the requests of joined nodes: re-enrolment as in RFC 7030, by the present certificate of the node. Pure,
 * except for the files of the CA; safe for any number of threads.
 */
final class RenewalService {
    /** Certificates that a node can get at once. */
    static final int BURST = 6;

    private final JoinedNodes joinedNodes;
    /** At most 12 certificates of each kind per node and hour: enough for changing addresses, and a limit for a faulty node. */
    private final RateLimiter<String> limiter =
            new RateLimiter<>(BURST, Duration.ofMinutes(10), 2 * GossipConfig.DEFAULT_MAX_MEMBERS);

    RenewalService(JoinedNodes joinedNodes) {
        this.joinedNodes = joinedNodes;
    }

    /**
     * A joined node.
     *
     * @param address address of the node
     * @param certificate its certificate, whose key was proven in the handshake
     */
    record Client(InetAddress address, X509Certificate certificate) {}

    /**
     * The present time.
     *
     * @param wall the wall clock
     * @param nanos the monotonic clock
     */
    record Now(Instant wall, long nanos) {}

    /**
     * The response to a request. The content of the request is not trusted.
     *
     * @param issuer the certificate of the CA
     * @throws RejectedException with the reason for the requesting node
     * @throws StoreException if the CA or the keys cannot be used
     */
    RenewalResponse respond(byte[] bytes, Client client, RequestRules rules, X509Certificate issuer, Now now)
            throws RejectedException, StoreException {
        String name = CertificateValidation.checkNode(client.certificate(), issuer, now.wall());
        RenewalRequest request = RenewalRequest.decode(bytes);
        Keyring keyring = joinedNodes.keysFor(client.certificate());
        Optional<Bytes> chain = Optional.empty();
        if (request.signingRequest().isPresent()) {
            Invitation.requireSameTime(request.clock(), now.wall());
            chain = Optional.of(renew(name, request.signingRequest().get(), client, rules, now));
        }
        return new RenewalResponse(now.wall(), keyring, chain);
    }

    private Bytes renew(String name, Bytes signingRequest, Client client, RequestRules rules, Now now)
            throws RejectedException, StoreException {
        SigningRequest signing = SigningRequest.read(signingRequest.toArray());
        String requested = signing.names().commonName();
        if (!requested.equals(name)) {
            throw new RejectedException("The certificate belongs to " + name + ", not to " + requested + ".");
        }
        rules.check(signing.names(), client.address());
        boolean hasShortName = !Collections.disjoint(
                signing.names().dnsNames(), rules.constraints().shortNames());
        if (!limiter.admits(name + " " + hasShortName, now.nanos())) {
            throw new RejectedException(name
                    + " has requested too many certificates and can get another in 10 minutes. Check its log"
                    + " to see why.");
        }
        return Bytes.of(Pem.encode(joinedNodes.renew(signing, client.certificate())));
    }
}
