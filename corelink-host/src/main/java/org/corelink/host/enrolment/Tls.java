package org.corelink.host.enrolment;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.Pem;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.jspecify.annotations.Nullable;

/** A connection of TLS 1.3 for one request and its response. */
@Impure
final class Tls {
    static final Duration DEADLINE = Duration.ofSeconds(10);

    /** For a join, from the request on. The CA issues one certificate at a time, and many nodes can join together. */
    static final Duration JOIN_DEADLINE = Duration.ofSeconds(60);

    /** More than two certificates with many names, and the keys, need. */
    static final int MAX_BYTES = 32 * 1024;

    private static final String[] VERSIONS = {"TLSv1.3"};

    /** RFC 9266. */
    private static final String BINDING_LABEL = "EXPORTER-Channel-Binding";

    private static final int BINDING_BYTES = 32;

    private Tls() {}

    /**
     * A TLS context.
     *
     * @param identity the certificate of this end; null = none
     * @param trust decides about the certificate of the other end; null = accepts none
     */
    static SSLContext context(@Nullable KeyedCertificate identity, @Nullable X509TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            KeyStore store = KeyStore.getInstance("PKCS12");
            char[] none = {};
            store.load(null, none);
            if (identity != null) {
                store.setKeyEntry("node", identity.key(), none, identity.chain().toArray(Certificate[]::new));
            }
            keys.init(store, none);
            X509TrustManager[] trusted = trust == null ? new X509TrustManager[0] : new X509TrustManager[] {trust};
            context.init(keys.getKeyManagers(), trusted, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java runtime has no TLS for these keys", e);
        }
    }

    /** Closes the socket at the deadline, even during a read or write. */
    static Deadline closeAtDeadline(Closeable socket, TaskThread timer) {
        return new Deadline(socket, timer);
    }

    /** The time limit of one connection, for the thread that handles it. */
    static final class Deadline implements AutoCloseable {
        private final Closeable socket;
        private final TaskThread timer;
        private Future<?> closing;
        private Duration limit = DEADLINE;

        private Deadline(Closeable socket, TaskThread timer) {
            this.socket = socket;
            this.timer = timer;
            closing = schedule();
        }

        /** Replaces the time that is left. */
        void restart(Duration newLimit) {
            if (closing.cancel(false)) {
                limit = newLimit;
                closing = schedule();
            }
        }

        Duration limit() {
            return limit;
        }

        private Future<?> schedule() {
            return timer.after("closing a slow connection", limit, () -> Tls.close(socket));
        }

        boolean isReached() {
            return closing.isDone() && !closing.isCancelled();
        }

        @Override
        public void close() {
            closing.cancel(false);
        }
    }

    /** Closes a socket that another thread may be using. */
    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            System.getLogger(Tls.class.getName()).log(System.Logger.Level.DEBUG, "Failed to close a socket", e);
        }
    }

    static void handshake(SSLSocket socket) throws IOException {
        socket.setEnabledProtocols(VERSIONS);
        socket.startHandshake();
    }

    /** A value that only the two ends of this connection know: tls-exporter of RFC 9266. */
    static Bytes binding(SSLSocket socket) throws IOException {
        ExtendedSSLSession session = (ExtendedSSLSession) socket.getSession();
        return Bytes.of(session.exportKeyingMaterialData(BINDING_LABEL, new byte[0], BINDING_BYTES));
    }

    /** Sends the length of a message in 4 bytes, and the message. */
    static void send(SSLSocket socket, byte[] message) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        byte[] framed = new byte[Integer.BYTES + message.length];
        ByteBuffer.wrap(framed).putInt(message.length).put(message);
        out.write(framed);
        out.flush();
    }

    /**
     * Receives a message.
     *
     * @throws IOException if it is incomplete or too long
     */
    static byte[] receive(SSLSocket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        try {
            int length = in.readInt();
            if (length < 0 || length > MAX_BYTES) {
                throw new TooLongException();
            }
            byte[] message = new byte[length];
            in.readFully(message);
            return message;
        } catch (EOFException e) {
            // Java gives no reason.
            throw (EOFException) new EOFException("connection closed by peer").initCause(e);
        }
    }

    /** Sends each certificate as a message, and then an empty message. */
    static void sendCertificates(SSLSocket socket, List<X509Certificate> certificates) throws IOException {
        for (X509Certificate certificate : certificates) {
            send(socket, Pem.encode(List.of(certificate)));
        }
        send(socket, new byte[0]);
    }

    /** Receives what {@link #sendCertificates} sends. The certificates aren't validated. */
    static List<X509Certificate> receiveCertificates(SSLSocket socket) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            for (byte[] message = receive(socket); message.length > 0; message = receive(socket)) {
                certificates.add(PemCertificate.parse(message));
            }
        } catch (CertificateException e) {
            throw new IOException("a received certificate is corrupt", e);
        }
        return certificates;
    }

    /** Lets a server negotiate the first of these protocols that the client offers, or none. */
    static void acceptProtocols(SSLSocket socket, String... protocols) {
        socket.setHandshakeApplicationProtocolSelector((_, offered) ->
                Stream.of(protocols).filter(offered::contains).findFirst().orElse(""));
    }

    /** The other end announces a message that is longer than any valid one. */
    static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLongException() {
            super("The message is larger than " + MAX_BYTES + " bytes.");
        }
    }
}
