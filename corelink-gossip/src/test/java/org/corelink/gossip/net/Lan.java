package org.corelink.gossip.net;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.corelink.gossip.FixedKeys;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.GossipListener;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Identity;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Member;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.gossip.format.Codec;
import org.corelink.gossip.net.Channels.Channel;
import org.corelink.gossip.protocol.Membership;
import org.corelink.gossip.protocol.Moment;

/** Some agents with their real codecs on a network that carries everything at once, and a time for all. */
final class Lan {
    static final long CLUSTER = 0xC0FFEE;

    /** The wall clock at the start. */
    private static final Instant START = Instant.parse("2026-11-23T14:03:59Z");

    private static final Publication PUBLICATION =
            new Publication(Payload.EMPTY, Payload.of(new byte[] {1}), Payload.of(new byte[] {2}));

    final List<Node> nodes = new ArrayList<>();
    private final int firstKeys;
    long millis;

    /** Receives all datagrams with their senders. */
    BiConsumer<Node, RecordingTransport.Sent> ear = (_, _) -> {};

    Lan() {
        this(1);
    }

    /** Nodes with keys from this number on, which differ from the nodes of other networks. */
    Lan(int firstKeys) {
        this.firstKeys = firstKeys;
    }

    /** A note or direct message that has arrived. */
    record Received(NodeId from, Payload text) {}

    /** One agent of the network. */
    final class Node {
        final Identity identity;
        final InetAddress address;
        final RecordingTransport transport = new RecordingTransport();
        final List<MembershipEvent> events = new ArrayList<>();
        final List<Received> notes = new ArrayList<>();
        final List<Received> direct = new ArrayList<>();
        final GossipAgent agent;

        private Node(GossipConfig config, Identity identity, InetAddress address) {
            this.identity = identity;
            this.address = address;
            List<Channel> channels = new ArrayList<>();
            for (Format format : config.mode().formats()) {
                Membership membership = new Membership(
                        format, identity, config, PUBLICATION, new SplittableRandom(nodes.size()), now());
                channels.add(new Channel(format, Codec.of(format, identity, config), membership));
            }
            this.agent = new GossipAgent(
                    identity.id(), config, new Channels(channels), transport, Lan.this::now, listener());
        }

        /** Changes the mode in the next turn, as {@code GossipNode} does. */
        void useMode(Mode mode, Optional<Keyring> keyring) {
            GossipConfig config = GossipConfig.lan(agent.view().name()).withMode(mode, keyring);
            ModeChange.ChannelFactory factory = (format, incarnation) -> {
                Identity run = Identity.of(identity.keys(), incarnation, identity.boot() + 1 + millis);
                Membership membership =
                        new Membership(format, run, config, PUBLICATION, new SplittableRandom(run.boot()), now());
                return new Channel(format, Codec.of(format, run, config), membership);
            };
            agent.use(new ModeChange(mode, keyring, factory), PUBLICATION);
        }

        private GossipListener listener() {
            return new GossipListener() {
                @Override
                public void onChange(MembershipView view, List<MembershipEvent> happened) {
                    events.addAll(happened);
                }

                @Override
                public void onNote(NodeId from, Payload text) {
                    notes.add(new Received(from, text));
                }

                @Override
                public void onDirect(NodeId from, Payload data) {
                    direct.add(new Received(from, data));
                }
            };
        }

        List<Member> members() {
            return agent.view().members();
        }
    }

    static GroupKey key(int epoch) {
        byte[] secret = new byte[GroupKey.SECRET_BYTES];
        secret[0] = (byte) epoch;
        return new GroupKey(epoch, Payload.of(secret));
    }

    static Keyring ring(int current) {
        return Keyring.of(CLUSTER, key(current));
    }

    static Keyring ring(int current, int next) {
        return new Keyring(CLUSTER, Optional.empty(), key(current), Optional.of(key(next)));
    }

    Node start(String name, Mode mode, Optional<Keyring> keyring) {
        InetAddress address = InetAddress.ofLiteral("10.0.0." + (nodes.size() + 2));
        return add(new Node(GossipConfig.lan(name).withMode(mode, keyring), firstRun(), address));
    }

    /** The next run of a node that does not run any more. */
    Node startAgain(Node ended, Mode mode, Optional<Keyring> keyring) {
        long incarnation = wallClock().toEpochMilli();
        Identity run = Identity.of(ended.identity.keys(), incarnation, ended.identity.boot() + 1);
        String name = ended.agent.view().name();
        return add(new Node(GossipConfig.lan(name).withMode(mode, keyring), run, ended.address));
    }

    private Identity firstRun() {
        int number = firstKeys + nodes.size();
        return Identity.of(FixedKeys.keys(number), wallClock().toEpochMilli(), number);
    }

    private Node add(Node node) {
        nodes.add(node);
        return node;
    }

    private Instant wallClock() {
        return START.plusMillis(millis);
    }

    Moment now() {
        return new Moment(millis * 1_000_000, START.toEpochMilli() + millis);
    }

    /** Lets time pass: each node has a turn every 10 ms. */
    void pass(long passing) {
        for (long end = millis + passing; millis < end; millis += 10) {
            for (Node node : nodes) {
                node.agent.doWork();
                carry(node);
            }
        }
    }

    private void carry(Node from) {
        for (RecordingTransport.Sent sent : from.transport.sent) {
            ear.accept(from, sent);
            for (Node to : nodes) {
                if (sent.to() == null || to.address.equals(sent.to())) {
                    to.transport.receive(sent.bytes(), from.address, sent.lane());
                }
            }
        }
        from.transport.sent.clear();
    }
}
