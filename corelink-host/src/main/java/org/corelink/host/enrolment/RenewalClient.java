package org.corelink.host.enrolment;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.KeyPair;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.RenewalMessages.RenewalRequest;
import org.corelink.host.enrolment.RenewalMessages.RenewalResponse;
import org.corelink.host.enrolment.TrustManagers.IssuerTrust;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.ErrorText;

/** Sends the requests of a joined node to the CA. Each request blocks until its deadline at most. */
@Impure
public final class RenewalClient {
    private final Endpoint server;
    private final CaMembership membership;
    private final InstantSource clock;

    public RenewalClient(Endpoint server, CaMembership membership, InstantSource clock) {
        this.server = server;
        this.membership = membership;
        this.clock = clock;
    }

    /**
     * The present keys of the cluster.
     *
     * @throws JoinException if the request fails, with the cause and the next step
     */
    public Keyring keys() throws JoinException {
        return fetch(false).keyring();
    }

    /** The cluster's present keys and CA certificate. The CA's history is empty unless it was requested and the CA node keeps one. */
    record Fetched(Keyring keyring, X509Certificate ca, List<X509Certificate> caHistory) {}

    Fetched fetch(boolean withCaHistory) throws JoinException {
        return connected(withCaHistory, socket -> {
            Certificate[] chain = socket.getSession().getPeerCertificates();
            Keyring keyring = send(socket, Optional.empty()).keyring();
            boolean hasHistory = RenewalMessages.WITH_CA_HISTORY.equals(socket.getApplicationProtocol());
            return new Fetched(
                    keyring,
                    (X509Certificate) chain[chain.length - 1],
                    hasHistory ? Tls.receiveCertificates(socket) : List.of());
        });
    }

    /**
     * A new certificate.
     *
     * @param self the present names of this node
     * @param keys the key for the certificate
     * @throws JoinException if the request fails, with the cause and the next step
     */
    public KeyedCertificate renew(HostNames self, KeyPair keys) throws JoinException {
        return request(membership.namesToRequest(self), keys);
    }

    KeyedCertificate request(CertificateNames names, KeyPair keys) throws JoinException {
        return connected(false, socket -> {
            RenewalResponse response = send(socket, Optional.of(Bytes.of(SigningRequest.encode(names, keys))));
            byte[] chain = response.chain()
                    .orElseThrow(() -> new RejectedException("The response has no certificate."))
                    .toArray();
            return CertificateValidation.readIssued(chain, membership.ca(), keys, names, clock.instant());
        });
    }

    /**
     * Checks that the CA answers, without a request.
     *
     * @throws JoinException if it does not
     */
    public void ping() throws JoinException {
        connected(false, _ -> true);
    }

    private interface Exchange<T> {
        T run(SSLSocket socket) throws IOException, RejectedException;
    }

    private <T> T connected(boolean withCaHistory, Exchange<T> exchange) throws JoinException {
        try (TaskThread timer = new TaskThread("renewal-deadline");
                SSLSocket socket = connect();
                Tls.Deadline _ = Tls.closeAtDeadline(socket, timer)) {
            if (withCaHistory) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {RenewalMessages.WITH_CA_HISTORY});
                socket.setSSLParameters(parameters);
            }
            Tls.handshake(socket);
            return exchange.run(socket);
        } catch (RejectedException e) {
            throw new JoinException(
                    "Can't renew this node's keys and certificate from " + membership.issuer() + ". " + e.getMessage(),
                    e);
        } catch (SSLException e) {
            throw new JoinException(
                    "The server at " + server + " isn't the CA node " + membership.issuer() + " (" + ErrorText.of(e)
                            + "). Nothing was sent. If " + membership.issuer()
                            + " has moved, run 'corelink regen-cert --ca-server HOST'. If a clock is wrong, run"
                            + " 'timedatectl set-ntp true'.",
                    e);
        } catch (IOException e) {
            throw new JoinException(
                    "The connection to " + membership.issuer() + " at " + server + " was interrupted ("
                            + ErrorText.of(e) + ").",
                    e);
        }
    }

    private RenewalResponse send(SSLSocket socket, Optional<Bytes> signingRequest)
            throws IOException, RejectedException {
        Tls.send(socket, new RenewalRequest(clock.instant(), signingRequest).encode());
        return RenewalResponse.decode(Tls.receive(socket));
    }

    private SSLSocket connect() throws JoinException, IOException {
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(server.host(), server.port()), (int) Tls.DEADLINE.toMillis());
        } catch (IOException e) {
            plain.close();
            throw JoinException.noCaAt(server, membership.issuer(), e);
        }
        return (SSLSocket) Tls.context(membership.pair(), new IssuerTrust(membership.ca(), membership.issuer(), clock))
                .getSocketFactory()
                .createSocket(plain, server.host(), server.port(), true);
    }
}
