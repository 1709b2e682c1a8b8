package org.corelink.server;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Member;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeState;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.corelink.node.wire.NodeStateCodec.StateDecoder;
import org.corelink.node.wire.StateEncoder;
import org.corelink.ui.context.ConsoleGossip;

/** Encodes the state of this node for gossip, and decodes those of other nodes. */
final class PublishedStates {
    private final StateDecoder decoder = new StateDecoder();
    private final boolean people;
    private final PublishedHours hours = new PublishedHours(Clock.systemUTC());
    private final ConsoleGossip gossip;
    private StateEncoder encoder;
    private NodeState last = NodeState.starting(Version.CURRENT);

    /** {@code people} returns whether this node publishes its users. */
    PublishedStates(Mode mode, boolean people, ConsoleGossip gossip) {
        encoder = new StateEncoder(mode);
        this.people = people;
        this.gossip = gossip;
    }

    /** Rejects payloads that cannot be decoded. */
    StateDecoder check() {
        return decoder;
    }

    /** The GPU-hours of all nodes. */
    PublishedHours hours() {
        return hours;
    }

    /** The sampler calls this, and once more the thread that prepares a suspend. */
    synchronized Publication encode(NodeState state) {
        last = state;
        NodeState published = people ? state : state.withoutUsers();
        return encoder.encode(published, System.currentTimeMillis(), StateEncoder.heartbeats(gossip.counters()));
    }

    /** Encodes and publishes in one step, so that a change of the mode can't come between them. */
    synchronized void publish(NodeState state, GossipNode node, boolean isUrgent) {
        if (isUrgent) {
            node.publishNow(encode(state));
        } else {
            node.publish(encode(state));
        }
    }

    /** Switches the encoding and gossip to another mode or cluster. */
    synchronized void useMode(Mode mode, Optional<Keyring> keys, GossipNode node) {
        encoder = new StateEncoder(mode);
        node.useMode(mode, keys, encode(last));
    }

    Optional<NodeState> decode(Member member) {
        return switch (decoder.decode(member)) {
            case DecodedState.Accepted(NodeState state) ->
                Optional.of(hours.add(member.id(), member.name(), withOwnClock(member, state)));
            // Gossip has refused such payloads already.
            case DecodedState.Rejected _ -> Optional.empty();
        };
    }

    /** The end of a reservation by the clock of this node. */
    private static NodeState withOwnClock(Member member, NodeState state) {
        Instant sent = Instant.ofEpochMilli(Math.round(member.epochSeconds() * 1_000));
        Instant received = Instant.now().minusNanos(System.nanoTime() - member.heardNanos());
        return state.with(state.host().reservations().byClock(sent, received));
    }
}
