package org.corelink.host.enrolment;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.format.KeyringText;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.MessageFields.Bytes;
import org.corelink.host.enrolment.MessageFields.Rejection;

/**
 * The request and the response of a join. Both end with a proof that the sender has the token, which is never sent: an
 * attacker who received it could join or distribute own keys. The proof is valid for a single TLS connection, so it
 * cannot be forwarded.
 */
final class JoinMessages {
    /**
     * Negotiated by ALPN. With it, the joining node may ask for its short name, and sends an empty message once it has stored the response.
     * Earlier releases negotiate nothing.
     */
    static final String CONFIRMING = "corelink-join/2";

    /** Like {@link #CONFIRMING}, but the response is followed by the certificates of {@code Enrolment.issueSupplement}. */
    static final String WITH_SUPPLEMENT = "corelink-join/3";

    private JoinMessages() {}

    /**
     * The request of a joining node.
     *
     * @param clock its wall clock
     * @param signingRequest request for its certificate, PKCS #10
     */
    record JoinRequest(Instant clock, Bytes signingRequest) {
        private static final int KIND = 1;

        byte[] encode(JoinToken token, byte[] binding) {
            byte[] content = new MessageFields(KIND, clock, List.of(signingRequest)).encode();
            return withProof(content, token, JoinToken.Purpose.REQUEST, binding);
        }

        /**
         * Reads a request. The content is not trusted.
         *
         * @throws RejectedException if it is invalid, or the sender does not have this token
         */
        static JoinRequest decode(byte[] bytes, JoinToken token, byte[] binding) throws RejectedException {
            byte[] content = verified(bytes, token, JoinToken.Purpose.REQUEST, binding);
            MessageFields fields = MessageFields.decode(content, KIND, 1);
            return new JoinRequest(fields.clock(), fields.values().getFirst());
        }
    }

    /**
     * The response to a node that was admitted.
     *
     * @param clock wall clock of the inviting node
     * @param inviter name of the inviting node
     * @param chain the certificate of the new node and that of the CA, PEM
     * @param keyring the cluster and its keys
     * @param mode formats of gossip for the new node
     */
    record JoinResponse(Instant clock, String inviter, Bytes chain, Keyring keyring, Mode mode) {
        private static final int KIND = 17;

        byte[] encode(JoinToken token, byte[] binding) {
            List<Bytes> values =
                    List.of(Bytes.of(inviter), chain, Bytes.of(KeyringText.format(keyring)), Bytes.of(mode.word()));
            byte[] content = new MessageFields(KIND, clock, values).encode();
            return withProof(content, token, JoinToken.Purpose.REPLY, binding);
        }

        /**
         * Reads a response. The content is not trusted.
         *
         * @throws RejectedException if it is a rejection or invalid, or the sender does not have this token
         */
        static JoinResponse decode(byte[] bytes, JoinToken token, byte[] binding) throws RejectedException {
            Rejection.throwIfIn(bytes);
            byte[] content = verified(bytes, token, JoinToken.Purpose.REPLY, binding);
            MessageFields fields = MessageFields.decode(content, KIND, 4);
            try {
                return new JoinResponse(
                        fields.clock(),
                        nodeName(fields.values().get(0)),
                        fields.values().get(1),
                        KeyringText.parse(fields.values().get(2).toText()),
                        Mode.named(fields.values().get(3).toText()).orElseThrow(IllegalArgumentException::new));
            } catch (IllegalArgumentException e) {
                throw new RejectedException("This version of CoreLink can't read the cluster keys it received.", e);
            }
        }

        private static String nodeName(Bytes value) {
            String name = value.toText();
            if (!NodeId.isValid(name)) {
                throw new IllegalArgumentException("not the name of a node");
            }
            return name;
        }
    }

    /** {@code content}, followed by a proof that the sender has the token. */
    static byte[] withProof(byte[] content, JoinToken token, JoinToken.Purpose purpose, byte[] binding) {
        byte[] message = Arrays.copyOf(content, content.length + JoinToken.PROOF_BYTES);
        byte[] proof = token.proof(purpose, binding, content);
        System.arraycopy(proof, 0, message, content.length, proof.length);
        return message;
    }

    private static byte[] verified(byte[] message, JoinToken token, JoinToken.Purpose purpose, byte[] binding)
            throws RejectedException {
        int length = Math.max(0, message.length - JoinToken.PROOF_BYTES);
        byte[] content = Arrays.copyOf(message, length);
        byte[] proof = Arrays.copyOfRange(message, length, message.length);
        if (!token.isProven(proof, purpose, binding, content)) {
            throw new RejectedException(
                    "The token doesn't match this invitation. Paste the whole command from the latest 'corelink"
                            + " invite'.");
        }
        return content;
    }
}
