package org.corelink.gossip.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Evidence;
import org.corelink.gossip.Hearing;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.format.Codec.Decoding;
import org.corelink.gossip.format.Message.Ack;
import org.corelink.gossip.format.Message.Beat;
import org.corelink.gossip.format.Message.BucketDigest;
import org.corelink.gossip.format.Message.Claim;
import org.corelink.gossip.format.Message.Direct;
import org.corelink.gossip.format.Message.Heartbeat;
import org.corelink.gossip.format.Message.Hello;
import org.corelink.gossip.format.Message.HelloAck;
import org.corelink.gossip.format.Message.Inventory;
import org.corelink.gossip.format.Message.InventoryRequest;
import org.corelink.gossip.format.Message.KeyNotice;
import org.corelink.gossip.format.Message.Leave;
import org.corelink.gossip.format.Message.Note;
import org.corelink.gossip.format.Message.Probe;
import org.corelink.gossip.format.Message.ProbeRequest;
import org.corelink.gossip.format.Message.Pull;
import org.corelink.gossip.format.Message.Update;

/** Reads what stands inside a sealed datagram; see {@link BinaryFormat}. */
public final class BinaryDecoder {
    private final Reader in;
    private final Origin origin;
    private final long sequence;

    private BinaryDecoder(byte[] plaintext, Origin origin, long sequence) {
        this.in = new Reader(plaintext);
        this.origin = origin;
        this.sequence = sequence;
    }

    /**
     * The message that the bytes stand for, all of them; never throws.
     *
     * @param plaintext what {@link BinaryEncoder#encode} wrote, or anything else
     * @param origin of the message, by the envelope
     * @param sequence number of a heartbeat, by the envelope
     * @return the message, or {@link RejectReason#MALFORMED} for bytes missing, left over or not in their shortest
     *     form, {@link RejectReason#INVALID_FIELD} or {@link RejectReason#UNKNOWN_TYPE}
     */
    public static Decoding decode(byte[] plaintext, Origin origin, long sequence) {
        if (plaintext.length > WireFormat.MAX_DATAGRAM_BYTES) {
            return new Decoding.Rejected(RejectReason.MALFORMED);
        }
        try {
            BinaryDecoder decoder = new BinaryDecoder(plaintext, origin, sequence);
            Message message = decoder.message();
            Reader.require(decoder.in.isAtEnd(), RejectReason.MALFORMED);
            return new Decoding.Decoded(message);
        } catch (InvalidBytes e) {
            return new Decoding.Rejected(e.reason());
        }
    }

    private Message message() {
        int type = (int) in.fixed(1);
        return switch (type) {
            case BinaryFormat.BEAT -> new Beat(origin);
            case BinaryFormat.HEARTBEAT -> state(false);
            case BinaryFormat.HEARTBEAT | BinaryFormat.WITH_HEARING -> state(true);
            case BinaryFormat.PROBE -> new Probe(origin, nonce());
            case BinaryFormat.PROBE_REQUEST -> new ProbeRequest(origin, in.node(), nonce());
            case BinaryFormat.ACK -> new Ack(origin, in.node(), nonce());
            case BinaryFormat.ACCUSATION -> accusation();
            case BinaryFormat.LEAVE -> new Leave(origin);
            case BinaryFormat.HELLO -> hello(false);
            case BinaryFormat.HELLO | BinaryFormat.WITH_HEARING -> hello(true);
            case BinaryFormat.HELLO_ACK -> helloAck(false);
            case BinaryFormat.HELLO_ACK | BinaryFormat.WITH_HEARING -> helloAck(true);
            case BinaryFormat.INVENTORY ->
                new Inventory(origin, in.name(), in.varint(1, WireFormat.MAX_INTEGER), in.rest());
            case BinaryFormat.INVENTORY_REQUEST -> new InventoryRequest(origin);
            case BinaryFormat.BUCKET_DIGEST -> digest();
            case BinaryFormat.PULL -> new Pull(origin, (int) in.fixed(Integer.BYTES));
            case BinaryFormat.UPDATE -> update();
            case BinaryFormat.KEY_NOTICE -> new KeyNotice(origin, (int) in.fixed(1));
            case BinaryFormat.NOTE -> note();
            case BinaryFormat.DIRECT -> direct();
            default -> throw new InvalidBytes(RejectReason.UNKNOWN_TYPE);
        };
    }

    private long nonce() {
        return in.varint(0, WireFormat.MAX_INTEGER);
    }

    private Heartbeat state(boolean isWithHearing) {
        long millis = in.fixed(BinaryFormat.CLOCK_BYTES);
        Reader.require(millis <= BinaryFormat.MAX_CLOCK_MILLIS, RejectReason.INVALID_FIELD);
        int inventoryHash = (int) in.fixed(Integer.BYTES);
        Optional<Hearing> hearing = isWithHearing ? Optional.of(hearing()) : Optional.empty();
        return new Heartbeat(origin, "", sequence, millis / 1_000.0, in.rest(), inventoryHash, hearing);
    }

    private Hearing hearing() {
        int nodesHash = (int) in.fixed(Integer.BYTES);
        return new Hearing(nodesHash, in.payload((int) in.varint(0, BinaryFormat.MAX_HEARING_BYTES)));
    }

    private Hello hello(boolean isWithHearing) {
        long echo = in.fixed(Integer.BYTES);
        long nonce = in.fixed(Long.BYTES);
        return new Hello(origin, state(isWithHearing), echo, nonce);
    }

    private HelloAck helloAck(boolean isWithHearing) {
        long nonce = in.fixed(Long.BYTES);
        return new HelloAck(origin, state(isWithHearing), nonce);
    }

    private Note note() {
        Payload text = in.rest();
        Reader.require(text.length() > 0 && text.length() <= Note.MAX_BYTES, RejectReason.INVALID_FIELD);
        return new Note(origin, text);
    }

    private Direct direct() {
        Payload data = in.rest();
        Reader.require(data.length() > 0 && data.length() <= Direct.MAX_BYTES, RejectReason.INVALID_FIELD);
        return new Direct(origin, data);
    }

    private Claim accusation() {
        return new Claim(
                origin, in.node(), in.varint(1, WireFormat.MAX_INTEGER), in.constant(Claim.State.values()), evidence());
    }

    private Evidence evidence() {
        Evidence.Kind kind = in.constant(Evidence.Kind.values());
        int silentMillis = (int) in.varint(0, Evidence.MAX_SILENT_MILLIS);
        return new Evidence(kind, silentMillis, (int) in.varint(0, Evidence.MAX_PROBES));
    }

    private BucketDigest digest() {
        List<Integer> hashes = new ArrayList<>(BucketDigest.BUCKETS);
        for (int i = 0; i < BucketDigest.BUCKETS; i++) {
            hashes.add((int) in.fixed(Integer.BYTES));
        }
        return new BucketDigest(origin, hashes);
    }

    private Update update() {
        List<Update.Relayed> relayed = new ArrayList<>();
        do {
            Inet4Address address = address();
            Payload datagram = in.payload((int) in.varint(1, WireFormat.MAX_DATAGRAM_BYTES));
            relayed.add(new Update.Relayed(address, datagram));
        } while (!in.isAtEnd());
        return new Update(origin, relayed);
    }

    private Inet4Address address() {
        try {
            return (Inet4Address) InetAddress.getByAddress(in.bytes(4));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("four bytes are an address", e);
        }
    }

    /** Reads the fields of {@link BinaryFormat} from an array, from left to right. */
    private static final class Reader {
        private final ByteBuffer bytes;

        Reader(byte[] bytes) {
            this.bytes = ByteBuffer.wrap(bytes);
        }

        /** An unsigned number of 1 to 8 bytes; one of 8 may come out negative. */
        long fixed(int length) {
            need(length);
            long value = 0;
            for (int i = 0; i < length; i++) {
                value = (value << 8) | Byte.toUnsignedLong(bytes.get());
            }
            return value;
        }

        long varint(long least, long most) {
            long value = 0;
            int shift = 0;
            long septet;
            do {
                septet = fixed(1);
                // 9 bytes hold 63 bits: more than any field, and never negative.
                require(shift < 63, RejectReason.MALFORMED);
                value |= (septet & 0x7F) << shift;
                shift += 7;
            } while (septet >= 0x80);
            require(septet != 0 || shift == 7, RejectReason.MALFORMED);
            require(value >= least && value <= most, RejectReason.INVALID_FIELD);
            return value;
        }

        NodeId node() {
            return BinaryFormat.nodeOf(fixed(Long.BYTES));
        }

        /** A constant by its place among {@code constants}, of one byte. */
        <E> E constant(E[] constants) {
            long place = fixed(1);
            require(place < constants.length, RejectReason.INVALID_FIELD);
            return constants[(int) place];
        }

        String name() {
            byte[] utf8 = bytes((int) varint(1, BinaryFormat.MAX_NAME_BYTES));
            String name;
            try {
                name = UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8)).toString();
            } catch (CharacterCodingException _) {
                throw new InvalidBytes(RejectReason.MALFORMED);
            }
            require(NodeId.isValid(name), RejectReason.INVALID_FIELD);
            return name;
        }

        byte[] bytes(int length) {
            need(length);
            byte[] taken = new byte[length];
            bytes.get(taken);
            return taken;
        }

        Payload payload(int length) {
            return Payload.of(bytes(length));
        }

        Payload rest() {
            return payload(bytes.remaining());
        }

        boolean isAtEnd() {
            return !bytes.hasRemaining();
        }

        static void require(boolean condition, RejectReason otherwise) {
            if (!condition) {
                throw new InvalidBytes(otherwise);
            }
        }

        private void need(int length) {
            require(bytes.remaining() >= length, RejectReason.MALFORMED);
        }
    }

    /** The bytes are no message. Has no stack trace, since a flood of bad datagrams must be cheap. */
    private static final class InvalidBytes extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final RejectReason reason;

        InvalidBytes(RejectReason reason) {
            super(reason.name(), null, false, false);
            this.reason = reason;
        }

        RejectReason reason() {
            return reason;
        }
    }
}
