package org.corelink.gossip.net;

import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipListener;
import org.corelink.gossip.PayloadCheck;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.format.Codec.Decoding;
import org.corelink.gossip.format.Message;
import org.corelink.gossip.format.Message.DigestResponse;
import org.corelink.gossip.format.Message.Direct;
import org.corelink.gossip.format.Message.Heartbeat;
import org.corelink.gossip.format.Message.Hello;
import org.corelink.gossip.format.Message.HelloAck;
import org.corelink.gossip.format.Message.Inventory;
import org.corelink.gossip.format.Message.Note;
import org.corelink.gossip.format.Message.Update;
import org.corelink.gossip.net.Channels.Channel;
import org.corelink.gossip.net.Counters.Outcome;
import org.corelink.gossip.net.Transport.Datagram;
import org.corelink.gossip.protocol.Moment;
import org.corelink.gossip.protocol.Reception;
import org.corelink.gossip.protocol.Reception.Verdict;
import org.corelink.gossip.protocol.Step;
import org.corelink.gossip.protocol.Timing;

/** Receives datagrams, rejects invalid ones, and passes the rest to the protocol. */
final class Inbox {
    /** Largest number of datagrams in one turn: a flood never delays the own heartbeat. */
    static final int BATCH = 256;

    private final PayloadCheck payloadCheck;
    private final Channels channels;
    private final Transport transport;
    private final Counters counters;
    private final BiConsumer<Channel, Step> perform;
    private final GossipListener listener;
    private final SourceShares shares = new SourceShares();
    private final Inflow inflow;

    /**
     * An empty inbox.
     *
     * @param perform handles the consequences of a message
     * @param listener gets the notes and direct messages of other members
     */
    Inbox(
            PayloadCheck payloadCheck,
            Channels channels,
            Transport transport,
            Counters counters,
            BiConsumer<Channel, Step> perform,
            GossipListener listener,
            long nanos) {
        this.payloadCheck = payloadCheck;
        this.channels = channels;
        this.transport = transport;
        this.counters = counters;
        this.perform = perform;
        this.listener = listener;
        this.inflow = new Inflow(nanos);
    }

    /** Handles the waiting datagrams, at most {@link #BATCH}; returns whether more may be waiting. */
    boolean drain(Moment now) {
        channels.all().forEach(channel -> channel.codec().turn(now.nanos()));
        int count = 0;
        Datagram datagram = transport.poll();
        while (datagram != null) {
            count++;
            counters.received(datagram.bytes().length, outcome(datagram, now));
            datagram = count < BATCH ? transport.poll() : null;
        }
        inflow.add(count, now.nanos());
        return count == BATCH;
    }

    /** The time of the next turn, at the latest {@code regularNanos}. */
    long nextNanos(long regularNanos) {
        return inflow.nextNanos(regularNanos);
    }

    private Outcome outcome(Datagram datagram, Moment now) {
        try {
            Outcome outcome = handle(datagram, now);
            if (outcome.verdict() instanceof Verdict.Rejected(RejectReason reason)) {
                counters.rejected(datagram, reason, now.nanos());
            }
            return outcome;
        } catch (RuntimeException e) {
            counters.fault("a packet from " + datagram.from().getHostAddress(), e);
            return Outcome.rejected(RejectReason.INTERNAL_ERROR);
        }
    }

    /** The cheapest checks come first. */
    private Outcome handle(Datagram datagram, Moment now) {
        Optional<Format> format = Format.of(datagram.bytes());
        if (!accepts(datagram.from(), format.orElse(Format.OPEN))) {
            return Outcome.rejected(RejectReason.FOREIGN_SUBNET);
        }
        if (format.isEmpty()) {
            return Outcome.rejected(RejectReason.UNKNOWN_FORMAT);
        }
        Channel channel = channels.of(format.get());
        if (channel == null) {
            return Outcome.rejected(RejectReason.NOT_SPOKEN);
        }
        return shares.admitsDatagram(format.get(), datagram.from(), now.nanos())
                ? handle(datagram, channel, now)
                : Outcome.rejected(RejectReason.RATE_LIMITED);
    }

    /** Datagrams from beyond the local subnets are accepted only with a proof of their sender, and if peers are configured. */
    private boolean accepts(InetAddress from, Format format) {
        return transport.isLocal(from) || (format == Format.SEALED && channels.hasPeers() && transport.isRouted(from));
    }

    private Outcome handle(Datagram datagram, Channel channel, Moment now) {
        return switch (channel.codec().decode(datagram.bytes(), datagram.from())) {
            case Decoding.Rejected(RejectReason reason) -> {
                if (reason == RejectReason.UNKNOWN_SENDER) {
                    perform.accept(channel, channel.membership().onUnknownSender(datagram.from(), now));
                } else if (reason == RejectReason.UNKNOWN_EPOCH) {
                    channel.membership().onUnknownEpoch(now);
                }
                yield Outcome.rejected(reason);
            }
            case Decoding.Decoded(Message message) ->
                new Outcome(message.type(), handle(message, channel, datagram, now));
        };
    }

    private Verdict handle(Message message, Channel channel, Datagram datagram, Moment now) {
        if (!shares.admitsMessage(message, channel.format(), now.nanos())) {
            return new Verdict.Rejected(RejectReason.RATE_LIMITED);
        }
        boolean multicast = datagram.lane().isMulticast();
        if (channels.isShadowed(message, channel)) {
            channel.membership().overhear(multicast, now);
            if (!multicast) {
                Channel trusted = channels.mostTrusted();
                perform.accept(
                        trusted,
                        trusted.membership().reintroduce(message.origin().node(), datagram.from(), now));
            }
            return new Verdict.Rejected(RejectReason.SHADOWED);
        }
        if (!isPayloadValid(message, payloadCheck)) {
            return new Verdict.Rejected(RejectReason.INVALID_PAYLOAD);
        }
        Reception reception = channel.membership().on(message, multicast, datagram.from(), now);
        perform.accept(channel, reception.step());
        if (reception.verdict() instanceof Verdict.Accepted) {
            if (message instanceof Update update) {
                update.relayed().forEach(relayed -> handleRelayed(relayed, channel, now));
            } else if (message instanceof Note note) {
                listener.onNote(note.origin().node(), note.text());
            } else if (message instanceof Direct direct) {
                listener.onDirect(direct.origin().node(), direct.data());
            }
        }
        return reception.verdict();
    }

    private void handleRelayed(Update.Relayed relayed, Channel channel, Moment now) {
        InetAddress address = relayed.address();
        if (accepts(address, channel.format())
                && channel.codec().decode(relayed.datagram().toByteArray(), address)
                        instanceof Decoding.Decoded(Message message)
                && isPayloadValid(message, payloadCheck)) {
            perform.accept(
                    channel,
                    channel.membership().onRelayed(message, address, now).step());
        }
    }

    static boolean isPayloadValid(Message message, PayloadCheck check) {
        return switch (message) {
            case Heartbeat heartbeat -> check.accepts(heartbeat.reading());
            case DigestResponse(Heartbeat state, boolean _) -> check.accepts(state.reading());
            case Hello hello -> check.accepts(hello.state().reading());
            case HelloAck ack -> check.accepts(ack.state().reading());
            case Inventory inventory -> check.acceptsInventory(inventory.payload());
            default -> true;
        };
    }

    /**
     * Decides when many datagrams must be fetched before the next rhythm. The kernel keeps some two hundred for each socket
     * and drops the rest: a flood on a socket that is read only once in a rhythm would silence all members.
     */
    static final class Inflow {
        /**
         * From this number of datagrams in a rhythm on, this node does not wait for the next rhythm. A cluster of 254
         * nodes causes some 30, and the buffer of a socket holds about 200.
         */
        static final int MANY = 128;

        /** The number of datagrams that may wait then. A third of the buffer leaves room for a sudden increase. */
        static final int FEW = 64;

        private static final long RHYTHM_NANOS = Timing.RHYTHM.toNanos();

        private long recent;
        private long atNanos;

        Inflow(long nanos) {
            atNanos = nanos;
        }

        /** Counts the datagrams since the last turn; older ones fade within a rhythm. */
        void add(int datagrams, long nanos) {
            long passedNanos = Math.clamp(nanos - atNanos, 0, RHYTHM_NANOS);
            recent = recent * (RHYTHM_NANOS - passedNanos) / RHYTHM_NANOS + datagrams;
            atNanos = nanos;
        }

        /** The time of the next turn, at the latest {@code regularNanos}. */
        long nextNanos(long regularNanos) {
            return recent < MANY ? regularNanos : Timing.earlier(regularNanos, atNanos + RHYTHM_NANOS * FEW / recent);
        }
    }
}
