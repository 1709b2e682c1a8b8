package org.corelink.gossip.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.corelink.gossip.Evidence;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.Message.Ack;
import org.corelink.gossip.format.Message.Beat;
import org.corelink.gossip.format.Message.BucketDigest;
import org.corelink.gossip.format.Message.Claim;
import org.corelink.gossip.format.Message.DigestRequest;
import org.corelink.gossip.format.Message.DigestResponse;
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

/** Writes what stands inside a sealed datagram; see {@link BinaryFormat}. */
public final class BinaryEncoder {
    private BinaryEncoder() {}

    /**
     * The bytes of one message, without its origin, and without name and number of a heartbeat: envelope and inventory
     * contain these. Not limited in length.
     *
     * @throws IllegalArgumentException if the format has no such message, or a field is out of its range
     */
    public static byte[] encode(Message message) {
        Writer out = new Writer();
        switch (message) {
            case Beat _ -> type(BinaryFormat.BEAT, out);
            case Heartbeat heartbeat -> state(BinaryFormat.HEARTBEAT, new byte[0], heartbeat, out);
            case Probe probe -> nonce(type(BinaryFormat.PROBE, out), probe.nonce());
            case ProbeRequest request ->
                nonce(type(BinaryFormat.PROBE_REQUEST, out).node(request.subject()), request.nonce());
            case Ack ack -> nonce(type(BinaryFormat.ACK, out).node(ack.subject()), ack.nonce());
            case Claim accusation -> accusation(accusation, out);
            case Leave _ -> type(BinaryFormat.LEAVE, out);
            case Hello hello -> hello(hello, out);
            case HelloAck ack -> {
                byte[] nonce = new Writer().fixed(ack.nonce(), Long.BYTES).toByteArray();
                state(BinaryFormat.HELLO_ACK, nonce, ack.state(), out);
            }
            case Inventory inventory -> inventory(inventory, out);
            case InventoryRequest _ -> type(BinaryFormat.INVENTORY_REQUEST, out);
            case BucketDigest digest -> {
                type(BinaryFormat.BUCKET_DIGEST, out);
                digest.hashes().forEach(hash -> out.fixed(hash, Integer.BYTES));
            }
            case Pull pull -> type(BinaryFormat.PULL, out).fixed(pull.buckets(), Integer.BYTES);
            case Update update -> update(update, out);
            case KeyNotice notice -> {
                Writer.require(notice.epoch() >= 0 && notice.epoch() < GroupKey.EPOCHS, "no such epoch");
                type(BinaryFormat.KEY_NOTICE, out).fixed(notice.epoch(), 1);
            }
            case Note note -> {
                int length = note.text().length();
                Writer.require(length > 0 && length <= Note.MAX_BYTES, "a note of " + length + " B");
                type(BinaryFormat.NOTE, out).payload(note.text());
            }
            case Direct direct -> {
                int length = direct.data().length();
                Writer.require(length > 0 && length <= Direct.MAX_BYTES, "a direct message of " + length + " B");
                type(BinaryFormat.DIRECT, out).payload(direct.data());
            }
            case DigestRequest _, DigestResponse _ ->
                throw new IllegalArgumentException("only the unencrypted format supports this message");
        }
        return out.toByteArray();
    }

    private static Writer type(int type, Writer out) {
        return out.fixed(type, 1);
    }

    private static void nonce(Writer out, long nonce) {
        out.varint(nonce, 0, WireFormat.MAX_INTEGER);
    }

    private static void state(int type, byte[] before, Heartbeat state, Writer out) {
        long millis = Math.round(state.epochSeconds() * 1_000);
        Writer.require(millis >= 0 && millis <= BinaryFormat.MAX_CLOCK_MILLIS, "clock out of its range");
        out.fixed(state.hearing().isPresent() ? type | BinaryFormat.WITH_HEARING : type, 1)
                .raw(before)
                .fixed(millis, BinaryFormat.CLOCK_BYTES)
                .fixed(state.inventoryHash(), Integer.BYTES);
        state.hearing()
                .ifPresent(hearing -> out.fixed(hearing.nodesHash(), Integer.BYTES)
                        .varint(hearing.bits().length(), 0, BinaryFormat.MAX_HEARING_BYTES)
                        .payload(hearing.bits()));
        out.payload(state.reading());
    }

    private static void hello(Hello hello, Writer out) {
        Writer.require(hello.echo() >= 0 && hello.echo() <= WireFormat.MAX_BOOT, "echo out of its range");
        byte[] challenge = new Writer()
                .fixed(hello.echo(), Integer.BYTES)
                .fixed(hello.nonce(), Long.BYTES)
                .toByteArray();
        state(BinaryFormat.HELLO, challenge, hello.state(), out);
    }

    private static void accusation(Claim accusation, Writer out) {
        type(BinaryFormat.ACCUSATION, out)
                .node(accusation.subject())
                .varint(accusation.incarnation(), 1, WireFormat.MAX_INTEGER)
                .constant(accusation.state(), Claim.State.values())
                .constant(accusation.evidence().kind(), Evidence.Kind.values())
                .varint(accusation.evidence().silentMillis(), 0, Evidence.MAX_SILENT_MILLIS)
                .varint(accusation.evidence().probes(), 0, Evidence.MAX_PROBES);
    }

    private static void inventory(Inventory inventory, Writer out) {
        Writer.require(NodeId.isValid(inventory.name()), "a name must be printable");
        byte[] name = inventory.name().getBytes(UTF_8);
        type(BinaryFormat.INVENTORY, out)
                .varint(name.length, 1, BinaryFormat.MAX_NAME_BYTES)
                .raw(name)
                .varint(inventory.version(), 1, WireFormat.MAX_INTEGER)
                .payload(inventory.payload());
    }

    private static void update(Update update, Writer out) {
        Writer.require(!update.relayed().isEmpty(), "an update without a datagram");
        type(BinaryFormat.UPDATE, out);
        update.relayed()
                .forEach(relayed -> out.raw(relayed.address().getAddress())
                        .varint(relayed.datagram().length(), 1, WireFormat.MAX_DATAGRAM_BYTES)
                        .payload(relayed.datagram()));
    }

    /** Appends the fields of {@link BinaryFormat}. */
    private static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);

        /** The lowest {@code length} bytes of {@code value}. */
        Writer fixed(long value, int length) {
            for (int shift = 8 * (length - 1); shift >= 0; shift -= 8) {
                bytes.write((int) (value >>> shift));
            }
            return this;
        }

        /**
         * A varint.
         *
         * @throws IllegalArgumentException if it is not from {@code least} to {@code most}
         */
        Writer varint(long value, long least, long most) {
            require(value >= least && value <= most, "a number is out of its range: " + value);
            long rest = value;
            for (; rest > 0x7F; rest >>>= 7) {
                bytes.write((int) ((rest & 0x7F) | 0x80));
            }
            bytes.write((int) rest);
            return this;
        }

        Writer node(NodeId node) {
            return fixed(BinaryFormat.bitsOf(node), Long.BYTES);
        }

        /** A constant by its place among {@code constants}, in one byte. */
        <E> Writer constant(E value, E[] constants) {
            return fixed(Arrays.asList(constants).indexOf(value), 1);
        }

        Writer raw(byte[] value) {
            bytes.writeBytes(value);
            return this;
        }

        Writer payload(Payload payload) {
            return raw(payload.toByteArray());
        }

        byte[] toByteArray() {
            return bytes.toByteArray();
        }

        static void require(boolean condition, String otherwise) {
            if (!condition) {
                throw new IllegalArgumentException(otherwise);
            }
        }
    }
}
