package org.corelink.host.enrolment;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.format.KeyringText;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.MessageFields.Rejection;

/**
 * The request and the response of a renewal. They need no proof, because both nodes identify themselves by certificates
 * in the TLS handshake.
 */
final class RenewalMessages {
    /** Negotiated by ALPN. With it, the response is followed by all versions of the CA certificate. */
    static final String WITH_CA_HISTORY = "corelink-renew/2";

    private RenewalMessages() {}

    /**
     * The request of a joined node for the keys of the cluster, and optionally for a new certificate.
     *
     * @param clock its wall clock
     * @param signingRequest request for the certificate, PKCS #10; empty = none
     */
    record RenewalRequest(Instant clock, Optional<Bytes> signingRequest) {
        private static final int KIND = 2;

        byte[] encode() {
            return new MessageFields(KIND, clock, signingRequest.stream().toList()).encode();
        }

        /**
         * Reads a request. The content is not trusted.
         *
         * @throws RejectedException if it is invalid
         */
        static RenewalRequest decode(byte[] bytes) throws RejectedException {
            MessageFields fields = MessageFields.decode(bytes, KIND, 0, 1);
            return new RenewalRequest(fields.clock(), fields.values().stream().findFirst());
        }
    }

    /**
     * The response of the node with the CA.
     *
     * @param clock its wall clock
     * @param keyring the cluster and its keys
     * @param chain the requested certificate and that of the CA, PEM; empty if none was requested
     */
    record RenewalResponse(Instant clock, Keyring keyring, Optional<Bytes> chain) {
        private static final int KIND = 19;

        byte[] encode() {
            Bytes keys = Bytes.of(KeyringText.format(keyring));
            List<Bytes> values = Stream.concat(Stream.of(keys), chain.stream()).toList();
            return new MessageFields(KIND, clock, values).encode();
        }

        /**
         * Reads a response. The content is not trusted.
         *
         * @throws RejectedException if it is a rejection or invalid
         */
        static RenewalResponse decode(byte[] bytes) throws RejectedException {
            Rejection.throwIfIn(bytes);
            MessageFields fields = MessageFields.decode(bytes, KIND, 1, 2);
            try {
                return new RenewalResponse(
                        fields.clock(),
                        KeyringText.parse(fields.values().getFirst().toText()),
                        fields.values().stream().skip(1).findFirst());
            } catch (IllegalArgumentException e) {
                throw new RejectedException("This version of CoreLink can't read the cluster keys it received.", e);
            }
        }
    }
}
