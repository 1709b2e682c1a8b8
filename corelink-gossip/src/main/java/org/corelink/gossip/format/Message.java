package org.corelink.gossip.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.Inet4Address;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.corelink.gossip.Evidence;
import org.corelink.gossip.Hearing;
import org.corelink.gossip.MessageType;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;

/** The content of one datagram, in either format. */
public sealed interface Message {
    Origin origin();

    default MessageType type() {
        return switch (this) {
            case Heartbeat _ -> MessageType.HEARTBEAT;
            case Beat _ -> MessageType.BEAT;
            case Probe _ -> MessageType.PROBE;
            case ProbeRequest _ -> MessageType.PROBE_REQUEST;
            case Ack _ -> MessageType.ACK;
            case Claim _ -> MessageType.ACCUSATION;
            case Leave _ -> MessageType.LEAVE;
            case Hello _ -> MessageType.HELLO;
            case HelloAck _ -> MessageType.HELLO_ACK;
            case Inventory _ -> MessageType.INVENTORY;
            case InventoryRequest _ -> MessageType.INVENTORY_REQUEST;
            case DigestRequest _ -> MessageType.DIGEST_REQUEST;
            case DigestResponse _ -> MessageType.DIGEST_RESPONSE;
            case BucketDigest _ -> MessageType.BUCKET_DIGEST;
            case Pull _ -> MessageType.PULL;
            case Update _ -> MessageType.UPDATE;
            case KeyNotice _ -> MessageType.KEY_NOTICE;
            case Note _ -> MessageType.NOTE;
            case Direct _ -> MessageType.DIRECT;
        };
    }

    /**
     * The state of a node, multicast every few seconds. Both formats.
     *
     * <p>The field {@code timestamp} of the open format repeats {@code epoch} for human readers and is not kept.
     *
     * @param name its host name; empty in the sealed format, where the signed {@link Inventory} has it
     * @param sequence number of the heartbeat, 0 to {@link WireFormat#MAX_INTEGER}, greater than that of any earlier one of
     *     the run; in the sealed format the number of the datagram
     * @param epochSeconds the sender's wall clock, seconds since 1970, with milliseconds
     * @param reading in the open format all other fields of the object, as one compact JSON object; in the sealed format
     *     the values that change all the time
     * @param inventoryHash {@link Inventory#hash} of the sender's inventory; 0 in the open format
     * @param hearing the nodes that the sender receives; in some heartbeats only
     */
    record Heartbeat(
            Origin origin,
            String name,
            long sequence,
            double epochSeconds,
            Payload reading,
            int inventoryHash,
            Optional<Hearing> hearing)
            implements Message {
        public Heartbeat withoutHearing() {
            return new Heartbeat(origin, name, sequence, epochSeconds, reading, inventoryHash, Optional.empty());
        }
    }

    /**
     * A sign of life without a state. Sent every 400 ms by unicast to the nodes that watch the sender; multicast when a
     * node has just started, and with a raised incarnation when it refutes a {@link Claim}. Both formats.
     */
    record Beat(Origin origin) implements Message {}

    /**
     * A question whether the receiver is alive, answered at once with an {@link Ack}. Both formats.
     *
     * @param nonce returns with the answer; 0 to 2^53 - 1
     */
    record Probe(Origin origin, long nonce) implements Message {
        /** The nonce of a probe to a node that the sender does not receive or does not know. */
        public static final long WHO_IS_THERE = 0;
    }

    /**
     * A request to probe another node: the indirect probe of SWIM. The receiver answers at once with an {@link Ack} if it
     * has just received that node; otherwise it probes the node and forwards the answer. Both formats.
     *
     * @param subject the node to probe
     * @param nonce returns with the answer; 0 to 2^53 - 1
     */
    record ProbeRequest(Origin origin, NodeId subject, long nonce) implements Message {}

    /**
     * The answer to {@link Probe} and {@link ProbeRequest}, and the objection to a {@link Claim}. Both formats.
     *
     * @param subject the node that is alive: the sender itself, or a node that it has just received
     * @param nonce that of the question; 0 for an objection
     */
    record Ack(Origin origin, NodeId subject, long nonce) implements Message {}

    /**
     * The suspect and confirm messages of SWIM: another node does not answer. Multicast and repeated; the subject refutes
     * it by a {@link Beat} with a greater incarnation. Both formats, where it is called an accusation.
     *
     * @param subject the silent node
     * @param incarnation the incarnation of the subject that this is about: a greater one is not affected
     * @param state the state that the sender claims
     * @param evidence the reason
     */
    record Claim(Origin origin, NodeId subject, long incarnation, State state, Evidence evidence) implements Message {
        /** The claimed state. The order is that of the sealed format, the names are those of the open format. */
        public enum State {
            /** Signs of life are missing, and the sender continues to probe. */
            SUSPECT,
            DOWN
        }

        /** The same from the sender's present incarnation, which may have grown since. */
        public Claim by(Origin sender) {
            return new Claim(sender, subject, incarnation, state, evidence);
        }
    }

    /** The sender stops. Both formats; signed in the sealed one. */
    record Leave(Origin origin) implements Message {}

    /**
     * The answer to a first contact, with the sender's own state, and a challenge that proves that the receiver is live.
     * Sealed format only; by unicast.
     *
     * @param state the heartbeat of the sender
     * @param echo the boot number of the receiver, which no recording from before its start can contain
     * @param nonce to be returned; 0 to 2^64 - 1, as unsigned
     */
    record Hello(Origin origin, Heartbeat state, long echo, long nonce) implements Message {}

    /**
     * The answer to the challenge of a {@link Hello}. Sealed format only; by unicast.
     *
     * @param state the heartbeat of the sender
     * @param nonce that of the challenge
     */
    record HelloAck(Origin origin, Heartbeat state, long nonce) implements Message {}

    /**
     * The part of a node's state that seldom changes. Sealed format only, signed by the node; multicast after a change and
     * from time to time, by unicast on request.
     *
     * @param name the node's host name
     * @param version greater for a later inventory of the same run, from 1
     * @param payload opaque
     */
    record Inventory(Origin origin, String name, long version, Payload payload) implements Message {
        /** CRC-32C of name, line feed and payload: heartbeats name the current inventory by it. */
        public static int hash(String name, Payload payload) {
            CRC32C crc = new CRC32C();
            crc.update((name + "\n").getBytes(UTF_8));
            crc.update(payload.toByteArray());
            return (int) crc.getValue();
        }

        public int hash() {
            return hash(name, payload);
        }
    }

    /** A request for the {@link Inventory} of the receiver. Sealed format only; by unicast. */
    record InventoryRequest(Origin origin) implements Message {}

    /**
     * A question whether the target has a newer state than the sender knows. Open format only, as 0.01.x defined it. A
     * 0.01.x node sends its complete list, which is too long for a datagram with more than about fifty nodes.
     *
     * @param name host name of the sender
     * @param target host name of the node that is asked
     * @param known the newest sequence that the sender knows, by host name
     */
    record DigestRequest(Origin origin, String name, String target, Map<String, Long> known) implements Message {
        /** Takes an immutable copy of the map, in the order of the names: equal messages are equal bytes, in every JVM. */
        public DigestRequest {
            known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
        }
    }

    /**
     * The answer to a {@link DigestRequest}, and the greeting of a new node: the sender's newest heartbeat. The format
     * has a list here, in which states of other nodes are ignored. Open format only.
     *
     * @param state the sender's newest heartbeat
     * @param greets whether it is a greeting, which is repeated until an answer comes; 0.01.x ignores this field
     */
    record DigestResponse(Heartbeat state, boolean greets) implements Message {
        @Override
        public Origin origin() {
            return state.origin();
        }
    }

    /**
     * A summary of all members that the sender knows. A member belongs to the bucket CRC-32C(id) modulo {@link #BUCKETS}.
     * The hash of a bucket is the exclusive or, over its members, of the CRC-32C of id, incarnation and inventory hash, in
     * decimal and separated by line feeds. The receiver asks for different buckets by {@link Pull}. Sealed format only; by
     * unicast.
     *
     * @param hashes {@link #BUCKETS} hashes
     */
    record BucketDigest(Origin origin, List<Integer> hashes) implements Message {
        /** Number of buckets: one bit each in a {@link Pull}, and 128 B in a digest. */
        public static final int BUCKETS = 32;

        /**
         * Takes an immutable copy of the list.
         *
         * @throws IllegalArgumentException if there are not {@link #BUCKETS} hashes
         */
        public BucketDigest {
            hashes = List.copyOf(hashes);
            if (hashes.size() != BUCKETS) {
                throw new IllegalArgumentException("a digest has " + BUCKETS + " buckets");
            }
        }
    }

    /**
     * A request for the members in some buckets of a {@link BucketDigest}. Sealed format only; by unicast.
     *
     * @param buckets a bit for each bucket, bucket 0 is the lowest
     */
    record Pull(Origin origin, int buckets) implements Message {}

    /**
     * The answer to a {@link Pull}: sealed datagrams of other nodes, unchanged. Sealed format only; by unicast.
     *
     * @param relayed the datagrams
     */
    record Update(Origin origin, List<Relayed> relayed) implements Message {
        public Update {
            relayed = List.copyOf(relayed);
        }

        /**
         * A datagram of another node.
         *
         * @param address the address that it came from
         * @param datagram all its bytes
         */
        public record Relayed(Inet4Address address, Payload datagram) {}
    }

    /**
     * The sender uses a new group key from now on. Nodes that have this key as their next one use it too; all other
     * nodes fetch it. Sealed format only.
     *
     * @param epoch number of the key, 0 to 255; 0 follows 255
     */
    record KeyNotice(Origin origin, int epoch) implements Message {}

    /**
     * A short text of the application, for what cannot wait for a heartbeat or has no room there. Sealed format only; multicast once.
     *
     * @param text opaque, 1 to {@link #MAX_BYTES} bytes
     */
    record Note(Origin origin, Payload text) implements Message {
        /** With the short header, the datagram has at most 200 B. */
        public static final int MAX_BYTES = 173;
    }

    /**
     * Data of the application for one member. Sealed format only; unicast once.
     *
     * @param data opaque, 1 to {@link #MAX_BYTES} bytes
     */
    record Direct(Origin origin, Payload data) implements Message {
        /** With the long header, the datagram has less than 1,400 B. */
        public static final int MAX_BYTES = 1_300;
    }
}
