package org.corelink.host.enrolment;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.NameConstraints;
import org.corelink.host.certificates.Pem;
import org.corelink.host.certificates.RequestRules;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.JoinMessages.JoinRequest;
import org.corelink.host.enrolment.JoinMessages.JoinResponse;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.TrustManagers.PinnedTrust;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.ErrorText;

/** Lets this node join a cluster. Blocks until the deadline of the connection at most. */
@Impure
public final class JoinClient {
    private static final System.Logger LOG = System.getLogger(JoinClient.class.getName());

    private final Endpoint server;
    private final CaHash expected;
    private final InstantSource clock;

    /**
     * Connects to nothing yet.
     *
     * @param server address of the invitation
     * @param expected hash of the CA's key
     */
    public JoinClient(Endpoint server, CaHash expected, InstantSource clock) {
        this.server = server;
        this.expected = expected;
        this.clock = clock;
    }

    /**
     * The result of a join.
     *
     * @param inviter name of the inviting node
     * @param pair key and default certificate of this node
     * @param withShortName the pair that also has the node's short name. It's the same pair if the CA has issued only one
     * @param caHistory versions of the CA certificate; not validated
     * @param keyring the cluster and its keys
     * @param mode formats of gossip for this node
     */
    public record Joined(
            String inviter,
            KeyedCertificate pair,
            KeyedCertificate withShortName,
            List<X509Certificate> caHistory,
            Keyring keyring,
            Mode mode) {
        /** Stores the certificates. The default one comes last, because it completes the join. */
        public void saveCertificates(Enrolment enrolment) throws StoreException {
            enrolment.adoptForShortName(withShortName);
            enrolment.addCaHistory(pair.chain().getLast(), caHistory);
            enrolment.adopt(inviter, pair);
        }
    }

    /** Stores the result of a join. */
    public interface Storage {
        void save(Joined joined) throws StoreException, IOException;
    }

    /**
     * Joins. Nothing is sent before the CA's hash is compared, and the token is never sent. Until the result is stored, the invitation stays
     * valid for this node.
     *
     * @throws JoinException if it fails, with the cause and the next step
     */
    public Joined join(JoinToken token, HostNames self, KeyPair keys, Storage storage)
            throws JoinException, StoreException {
        try (TaskThread timer = new TaskThread("join-deadline");
                SSLSocket socket = connect();
                Tls.Deadline deadline = Tls.closeAtDeadline(socket, timer)) {
            Tls.handshake(socket);
            deadline.restart(Tls.JOIN_DEADLINE);
            boolean isConfirming = !socket.getApplicationProtocol().isEmpty();
            Joined joined = exchange(socket, token, self, keys, isConfirming);
            save(storage, joined);
            finish(socket, isConfirming);
            return joined;
        } catch (RejectedException e) {
            throw new JoinException("Can't join the cluster at " + server + ". " + e.getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw explain(e);
        }
    }

    /** A failure here isn't one of the connection. */
    private static void save(Storage storage, Joined joined) throws StoreException, JoinException {
        try {
            storage.save(joined);
        } catch (IOException e) {
            throw new JoinException(
                    "Can't store the cluster keys (" + ErrorText.of(e) + "). Fix that, and run the same command again.",
                    e);
        }
    }

    /** This node has joined, whatever happens to the connection now. */
    private static void finish(SSLSocket socket, boolean isConfirming) {
        try (socket) {
            if (isConfirming) {
                Tls.send(socket, new byte[0]);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't confirm the join", e);
        }
    }

    private SSLSocket connect() throws JoinException, IOException {
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(server.host(), server.port()), (int) Tls.DEADLINE.toMillis());
        } catch (ConnectException | NoRouteToHostException | SocketTimeoutException e) {
            plain.close();
            throw JoinException.noInvitationAt(server, e);
        } catch (UnknownHostException e) {
            plain.close();
            throw new JoinException(
                    "Can't resolve " + server.host() + ". Check the spelling, or use its IP address.", e);
        }
        SSLSocket socket = (SSLSocket) Tls.context(null, new PinnedTrust(expected, clock))
                .getSocketFactory()
                .createSocket(plain, server.host(), server.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        // Each joined node has a certificate of this CA. The address identifies the inviting node.
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setApplicationProtocols(new String[] {JoinMessages.WITH_SUPPLEMENT, JoinMessages.CONFIRMING});
        socket.setSSLParameters(parameters);
        return socket;
    }

    private Joined exchange(SSLSocket socket, JoinToken token, HostNames self, KeyPair keys, boolean mayAddShortName)
            throws IOException, RejectedException {
        X509Certificate ca = (X509Certificate) socket.getSession().getPeerCertificates()[1];
        NameConstraints constraints = NameConstraints.of(ca);
        CertificateNames names = RequestRules.permittedNames(
                CertificateNames.of(self, mayAddShortName ? constraints.withShortNameOf(self.name()) : constraints));
        byte[] binding = Tls.binding(socket).toArray();
        JoinRequest request = new JoinRequest(clock.instant(), Bytes.of(SigningRequest.encode(names, keys)));
        Tls.send(socket, request.encode(token, binding));
        JoinResponse response = JoinResponse.decode(Tls.receive(socket), token, binding);
        Instant now = clock.instant();
        Invitation.requireSameTime(now, response.clock());
        KeyedCertificate pair =
                CertificateValidation.readIssued(response.chain().toArray(), ca, keys, names, now);
        List<X509Certificate> supplement = JoinMessages.WITH_SUPPLEMENT.equals(socket.getApplicationProtocol())
                ? Tls.receiveCertificates(socket)
                : List.of();
        X509Certificate newestCa = pair.chain().getLast();
        CertificateNames defaultNames = names.withoutShortNames(newestCa);
        KeyedCertificate defaultPair = supplement.isEmpty() || defaultNames.equals(names)
                ? pair
                : CertificateValidation.readIssued(
                        Pem.encode(List.of(supplement.removeFirst(), newestCa)), ca, keys, defaultNames, now);
        return new Joined(response.inviter(), defaultPair, pair, supplement, response.keyring(), response.mode());
    }

    private JoinException explain(Exception e) {
        boolean isUntrusted = false;
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof PinnedTrust.WrongCaException wrong) {
                return new JoinException(
                        "The server at " + server + " isn't the one that invited this node: " + wrong.getMessage()
                                + ", not " + expected
                                + ". Nothing was sent. Compare your command with the one 'corelink invite' printed. If"
                                + " they match, another machine is intercepting the connection.",
                        e);
            }
            isUntrusted |= cause instanceof CertificateException;
        }
        if (!isUntrusted) {
            return new JoinException(
                    "The connection to " + server + " failed before this node had joined (" + ErrorText.of(e)
                            + "). Nothing has changed here. Try again. The same command works until the invitation"
                            + " expires.",
                    e);
        }
        return new JoinException(
                "The certificate from " + server + " isn't valid for this connection (" + ErrorText.of(e)
                        + "). Nothing was sent. Check both nodes' clocks with timedatectl, and use an address that"
                        + " 'corelink invite' printed.",
                e);
    }
}
