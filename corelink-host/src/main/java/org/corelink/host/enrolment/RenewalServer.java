package org.corelink.host.enrolment;

import java.io.EOFException;
import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.JoinedNodes;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.RequestRules;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.enrolment.MessageFields.Rejection;
import org.corelink.host.enrolment.RenewalMessages.RenewalResponse;
import org.corelink.host.enrolment.TrustManagers.AnyClient;
import org.corelink.shared.Impure;

/** Serves joined nodes, on the node with the CA. A thread for each connection. */
@Impure
public final class RenewalServer implements AutoCloseable {
    /** 254 nodes send 17 requests per second, which take some milliseconds each. */
    static final TlsListener.Limits LIMITS = new TlsListener.Limits(64, 8);

    private static final System.Logger LOG = System.getLogger(RenewalServer.class.getName());

    private final JoinedNodes joinedNodes;
    private final RenewalService service;
    private final InstantSource clock;
    private final RejectionListener rejections;
    private final TlsListener listener;
    private volatile ActiveIdentity active;

    private RenewalServer(int port, Identity identity, JoinedNodes joinedNodes, InstantSource clock, Events events)
            throws JoinException {
        this.joinedNodes = joinedNodes;
        this.service = new RenewalService(joinedNodes);
        this.clock = clock;
        this.rejections = events;
        this.active = ActiveIdentity.of(identity);
        this.listener = TlsListener.open(
                port,
                "--ca-port",
                LIMITS,
                () -> active.context(),
                (socket, _) -> handle(socket),
                events,
                events::onFailure);
    }

    /** Receives rejections and the failure of the listener. Any thread. */
    public interface Events extends RejectionListener {
        void onFailure(Exception cause);
    }

    /**
     * The identity of this node.
     *
     * @param pair its key and certificate, and the certificate of the CA
     * @param rules rules for the certificate requests of other nodes
     */
    public record Identity(KeyedCertificate pair, RequestRules rules) {}

    private record ActiveIdentity(Identity identity, SSLContext context) {
        static ActiveIdentity of(Identity identity) {
            return new ActiveIdentity(identity, Tls.context(identity.pair(), new AnyClient()));
        }

        X509Certificate ca() {
            return identity.pair().chain().getLast();
        }
    }

    /**
     * Listens on a port of all interfaces.
     *
     * @param port 0 = any free one
     * @throws JoinException if the port cannot be opened
     */
    public static RenewalServer open(
            int port, Identity identity, JoinedNodes joinedNodes, InstantSource clock, Events events)
            throws JoinException {
        return new RenewalServer(port, identity, joinedNodes, clock, events);
    }

    public int port() {
        return listener.port();
    }

    /** Uses a different identity for new connections. Any thread. */
    public void update(Identity identity) {
        if (!identity.equals(active.identity())) {
            active = ActiveIdentity.of(identity);
        }
    }

    private void handle(SSLSocket socket) throws IOException {
        socket.setNeedClientAuth(true);
        Tls.acceptProtocols(socket, RenewalMessages.WITH_CA_HISTORY);
        Tls.handshake(socket);
        ActiveIdentity current = active;
        try {
            Certificate[] chain = socket.getSession().getPeerCertificates();
            X509Certificate presented = (X509Certificate) chain[0];
            // A node that has just joined can have a newer CA certificate than this server has loaded.
            X509Certificate theirCa = (X509Certificate) chain[chain.length - 1];
            X509Certificate ca =
                    CertificateValidation.hasMoreShortNames(current.ca(), theirCa) ? theirCa : current.ca();
            RenewalService.Client client = new RenewalService.Client(socket.getInetAddress(), presented);
            RenewalService.Now now = new RenewalService.Now(clock.instant(), System.nanoTime());
            byte[] request = Tls.receive(socket);
            RenewalResponse response =
                    service.respond(request, client, current.identity().rules(), ca, now);
            Tls.send(socket, response.encode());
            if (RenewalMessages.WITH_CA_HISTORY.equals(socket.getApplicationProtocol())) {
                Tls.sendCertificates(socket, caHistory(ca, client));
            }
            // Returns as soon as the node has read the response and closed the connection.
            TlsListener.finish(socket);
            recordDelivery(presented, response.keyring());
        } catch (EOFException e) {
            // RenewalClient.ping sends no request.
            LOG.log(System.Logger.Level.DEBUG, "Connection closed without a request", e);
        } catch (RejectedException | Tls.TooLongException e) {
            rejections.onRejection(socket.getInetAddress().getHostAddress(), String.valueOf(e.getMessage()));
            reject(socket, String.valueOf(e.getMessage()));
        } catch (StoreException e) {
            rejections.onRejection(socket.getInetAddress().getHostAddress(), String.valueOf(e.getMessage()));
            reject(socket, "The CA node can't use its key files. Check its log.");
        }
    }

    /** An unreadable history must not keep nodes from getting their keys. */
    private List<X509Certificate> caHistory(X509Certificate ca, RenewalService.Client client) {
        try {
            return joinedNodes.caHistory(ca);
        } catch (StoreException e) {
            rejections.onRejection(client.address().getHostAddress(), String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private void recordDelivery(X509Certificate presented, Keyring keyring) {
        try {
            if (joinedNodes.recordDelivery(presented, keyring)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "{0} fetched the cluster keys (epoch {1})",
                        CertificateValidation.nodeName(presented).orElse("A node"),
                        keyring.current().epoch());
            }
        } catch (StoreException e) {
            LOG.log(System.Logger.Level.WARNING, "Failed to record a key delivery: {0}", e.getMessage());
        }
    }

    private void reject(SSLSocket socket, String reason) throws IOException {
        Tls.send(socket, Rejection.encode(clock.instant(), reason));
        TlsListener.finish(socket);
    }

    /** Stops listening. Open connections have two more seconds. */
    @Override
    public void close() {
        listener.close();
    }
}
