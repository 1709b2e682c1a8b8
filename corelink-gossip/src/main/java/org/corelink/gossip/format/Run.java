package org.corelink.gossip.format;

import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.SecretKey;
import org.corelink.shared.Sha256;
import org.jspecify.annotations.Nullable;

/** A run of a node with a group key. */
final class Run {
    private final Origin origin;
    private final byte[] header;
    private final int keyId;
    private final SecretKey key;
    private final RunHistory history;

    /** The run with this header and this AES key, of which {@code history} has come under other keys. */
    Run(byte[] header, SecretKey key, RunHistory history) {
        this.origin = Envelope.origin(header);
        this.header = header;
        this.keyId = ByteBuffer.wrap(Sha256.of(header)).getInt();
        this.key = key;
        this.history = history;
    }

    Origin origin() {
        return origin;
    }

    long incarnation() {
        return origin.incarnation().orElseThrow();
    }

    int epoch() {
        return Byte.toUnsignedInt(header[Envelope.EPOCH_AT]);
    }

    /** What its datagrams in long form begin with; not to be changed. */
    byte[] header() {
        return header;
    }

    /** Identifies the run in short headers. */
    int keyId() {
        return keyId;
    }

    SecretKey key() {
        return key;
    }

    RunHistory history() {
        return history;
    }

    /**
     * The messages of one run that have arrived, so that none counts twice.
     *
     * <p>Heartbeats and inventories are forwarded long after they were sent, when many datagrams with a greater
     * sequence have already arrived. Each of them counts if its sequence is greater than that of all earlier ones. All
     * other messages are checked by a {@link ReplayWindow}.
     */
    static final class RunHistory {
        private final ReplayWindow others = new ReplayWindow();
        private long heartbeat;
        private long inventory;
        private byte @Nullable [] verified;

        /** Whether a datagram with this sequence, of whatever type, may be new: a cheap question before decryption. */
        boolean mayBeNew(long sequence) {
            return sequence > heartbeat || sequence > inventory || others.isNew(sequence);
        }

        /** Whether a message is a new one. */
        boolean isNew(int type, long sequence) {
            return switch (type) {
                case BinaryFormat.HEARTBEAT -> sequence > heartbeat;
                case BinaryFormat.INVENTORY -> sequence > inventory;
                default -> others.isNew(sequence);
            };
        }

        /** From now on the message is not a new one. */
        void mark(int type, long sequence) {
            switch (type) {
                case BinaryFormat.HEARTBEAT -> heartbeat = sequence;
                case BinaryFormat.INVENTORY -> inventory = sequence;
                default -> others.mark(sequence);
            }
        }

        /** Whether the signature of the run's last inventory was found good, and over these same bytes. */
        boolean isVerified(byte[] signedBytes) {
            return verified != null && Arrays.equals(verified, Sha256.of(signedBytes));
        }

        void verified(byte[] signedBytes) {
            verified = Sha256.of(signedBytes);
        }
    }
}
