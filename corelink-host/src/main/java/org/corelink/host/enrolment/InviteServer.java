package org.corelink.host.enrolment;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.enrolment.MessageFields.Rejection;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;

/** Listens for nodes that join by an invitation. A thread for each connection. */
@Impure
public final class InviteServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(InviteServer.class.getName());
    private static final TlsListener.Limits LIMITS = new TlsListener.Limits(128, 128);

    /** Waiting stands still while the host sleeps, so the end of the invitation is checked as often as this. */
    private static final long CHECK = TimeUnit.SECONDS.toNanos(1);

    private final JoinService service;
    private final InstantSource clock;
    private final RejectionListener rejections;
    private final BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
    private final TlsListener listener;

    private InviteServer(
            int port, KeyedCertificate identity, JoinService service, InstantSource clock, RejectionListener rejections)
            throws JoinException {
        this.service = service;
        this.clock = clock;
        this.rejections = rejections;
        SSLContext context = Tls.context(identity, null);
        this.listener = TlsListener.open(
                port, "--invite-port", LIMITS, () -> context, this::handle, rejections, this::onFailure);
    }

    /**
     * Listens on a port of all interfaces.
     *
     * @param port 0 = any free one
     * @param identity the certificate of this node
     * @throws JoinException if the port cannot be opened
     */
    public static InviteServer open(
            int port, KeyedCertificate identity, JoinService service, InstantSource clock, RejectionListener rejections)
            throws JoinException {
        return new InviteServer(port, identity, service, clock, rejections);
    }

    public int port() {
        return listener.port();
    }

    /** The end of an attempt to join that had the token. */
    public sealed interface Outcome {
        /** The node has its keys. */
        record Joined(String name, String address) implements Outcome {}

        /** The node was admitted, but hasn't confirmed that it stored its keys. It can use the invitation again. */
        record Interrupted(String name, String address) implements Outcome {
            public String describe() {
                return name + " (" + address + ") started to join but didn't confirm. If the command failed there, run"
                        + " it again.";
            }
        }

        /** This node can't admit anybody now. */
        record Failed(JoinException cause) implements Outcome {}
    }

    /**
     * Waits for the next attempt.
     *
     * @return empty if there was none within that time, or before the invitation has expired
     */
    public Optional<Outcome> await(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        Outcome outcome;
        long left;
        do {
            left = end - System.nanoTime();
            outcome = outcomes.poll(Math.min(left, CHECK), TimeUnit.NANOSECONDS);
        } while (outcome == null && left > CHECK && !service.isExpired(clock.instant()));
        return Optional.ofNullable(outcome);
    }

    private void onFailure(Exception e) {
        outcomes.add(new Outcome.Failed(new JoinException("Can't accept connections: " + ErrorText.of(e), e)));
    }

    private void handle(SSLSocket socket, Tls.Deadline deadline) throws IOException {
        Tls.acceptProtocols(socket, JoinMessages.WITH_SUPPLEMENT, JoinMessages.CONFIRMING);
        Tls.handshake(socket);
        try {
            JoinService.Connection connection = new JoinService.Connection(
                    socket.getInetAddress(),
                    Tls.binding(socket),
                    JoinMessages.WITH_SUPPLEMENT.equals(socket.getApplicationProtocol()));
            JoinService.Admitted admitted = admit(Tls.receive(socket), connection, deadline);
            String address = connection.address().getHostAddress();
            boolean isComplete = deliver(socket, admitted);
            service.finish(admitted, isComplete);
            outcomes.add(
                    isComplete
                            ? new Outcome.Joined(admitted.name(), address)
                            : new Outcome.Interrupted(admitted.name(), address));
        } catch (RejectedException | Tls.TooLongException e) {
            reject(socket, String.valueOf(e.getMessage()));
        } catch (StoreException e) {
            reject(socket, "The inviting node can't use its CA.");
            outcomes.add(new Outcome.Failed(new JoinException(String.valueOf(e.getMessage()), e)));
        }
    }

    /** The time that this node takes to issue certificates doesn't count against the other one. */
    private JoinService.Admitted admit(byte[] request, JoinService.Connection connection, Tls.Deadline deadline)
            throws RejectedException, StoreException {
        deadline.restart(Tls.JOIN_DEADLINE);
        try {
            return service.admit(request, connection, clock.instant());
        } finally {
            deadline.restart(Tls.DEADLINE);
        }
    }

    /** Whether the node has the response. For an earlier release, a connection that ends without an error has to count as that. */
    private static boolean deliver(SSLSocket socket, JoinService.Admitted admitted) {
        try {
            Tls.send(socket, admitted.response().toArray());
            if (JoinMessages.WITH_SUPPLEMENT.equals(socket.getApplicationProtocol())) {
                Tls.sendCertificates(socket, admitted.supplement());
            }
            if (!socket.getApplicationProtocol().isEmpty()) {
                var _ = Tls.receive(socket);
            } else {
                TlsListener.finish(socket);
            }
            return true;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A joining node didn't confirm", e);
            return false;
        }
    }

    private void reject(SSLSocket socket, String reason) throws IOException {
        rejections.onRejection(socket.getInetAddress().getHostAddress(), reason);
        Tls.send(socket, Rejection.encode(clock.instant(), reason));
        TlsListener.finish(socket);
    }

    /** Ends the invitation. Open connections have two more seconds. */
    @Override
    public void close() {
        listener.close();
    }
}
