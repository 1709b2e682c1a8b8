package org.corelink.host.enrolment;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Pem;
import org.corelink.host.certificates.RequestRules;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.JoinMessages.JoinRequest;
import org.corelink.host.enrolment.JoinMessages.JoinResponse;
import org.corelink.host.enrolment.MessageFields.Bytes;

/** Decides whether a node can join by an invitation. Pure, except for the issuer; safe for any number of threads. */
public final class JoinService {
    private final Invitation invitation;
    private final RequestRules rules;
    private final ClusterSource clusters;
    private final Issuer issuer;
    private final Issuer supplements;

    public JoinService(
            Invitation invitation, RequestRules rules, ClusterSource clusters, Issuer issuer, Issuer supplements) {
        this.invitation = invitation;
        this.rules = rules;
        this.clusters = clusters;
        this.issuer = issuer;
        this.supplements = supplements;
    }

    /**
     * The cluster that an admitted node joins.
     *
     * @param keyring the cluster and its keys
     * @param mode formats of gossip for the node
     */
    public record Cluster(Keyring keyring, Mode mode) {}

    /** Asked for each node, because keys and mode can change while an invitation is open. */
    public interface ClusterSource {
        /**
         * The present keys and mode.
         *
         * @throws RejectedException if the invitation no longer applies
         */
        Cluster read() throws RejectedException, StoreException;
    }

    public interface Issuer {
        /**
         * Issues the certificates for a joining node.
         *
         * @throws StoreException if the CA cannot be used
         */
        List<X509Certificate> issue(SigningRequest request) throws StoreException;
    }

    /**
     * The connection of a joining node.
     *
     * @param address address of the node
     * @param binding value that is unique for the TLS connection, and that both ends know
     * @param wantsSupplement whether {@link JoinMessages#WITH_SUPPLEMENT} was negotiated
     */
    record Connection(InetAddress address, Bytes binding, boolean wantsSupplement) {}

    /**
     * A node that was admitted.
     *
     * @param name name of the node
     * @param response message for the node
     */
    record Admitted(String name, Bytes response, List<X509Certificate> supplement) {}

    boolean isExpired(Instant now) {
        return invitation.isExpired(now);
    }

    /**
     * Admits a node. A request without the token is rejected before any other check, and a rejected request does not use the
     * invitation. {@link #finish} must follow an admission.
     *
     * @throws RejectedException with the reason for the joining node
     * @throws StoreException if the CA cannot be used; the node can try again
     */
    Admitted admit(byte[] bytes, Connection connection, Instant now) throws RejectedException, StoreException {
        byte[] binding = connection.binding().toArray();
        JoinRequest request = JoinRequest.decode(bytes, invitation.token(), binding);
        invitation.check(request.clock(), now);
        SigningRequest signing = SigningRequest.read(request.signingRequest().toArray());
        String name = signing.names().commonName();
        rules.withShortNameOf(name).check(signing.names(), connection.address());
        Cluster cluster = clusters.read();
        invitation.redeem(name, connection.address(), now);
        try {
            Bytes chain = Bytes.of(Pem.encode(issuer.issue(signing)));
            JoinResponse response = new JoinResponse(now, rules.issuerName(), chain, cluster.keyring(), cluster.mode());
            return new Admitted(
                    name,
                    Bytes.of(response.encode(invitation.token(), binding)),
                    connection.wantsSupplement() ? supplements.issue(signing) : List.of());
        } catch (StoreException | RuntimeException e) {
            invitation.finish(name, false);
            throw e;
        }
    }

    /** Records whether an admitted node has stored its keys. If not, it can try again. */
    void finish(Admitted admitted, boolean isComplete) {
        invitation.finish(admitted.name(), isComplete);
    }
}
