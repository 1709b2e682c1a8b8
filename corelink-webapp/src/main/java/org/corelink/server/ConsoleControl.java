package org.corelink.server;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.HeartbeatMatrix;
import org.corelink.cluster.Summary;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.feature.admin.ClusterControl;
import org.corelink.feature.admin.ClusterControl.GossipReport;
import org.corelink.feature.admin.ClusterControl.MemberEntry;
import org.corelink.gossip.Identity;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.live.LivePush;

/** The commands of the manager for the cluster and this node. */
record ConsoleControl(Console console, Identity identity, OwnNode node, Supplier<Optional<Keyring>> keys)
        implements ClusterControl {
    private ConsoleGossip ofGossip() {
        return console.get(ConsoleGossip.class);
    }

    @Override
    public List<MemberEntry> members() {
        List<MemberEntry> members = new ArrayList<>();
        members.add(new MemberEntry(
                console.get(ConsoleFacts.class).node(),
                identity.id(),
                MemberState.ONLINE,
                Optional.empty(),
                OptionalLong.of(identity.incarnation()),
                Optional.empty()));
        long now = System.nanoTime();
        Stream.concat(ofGossip().members().stream(), console.get(ClusterState.class).gone().stream())
                .forEach(member -> members.add(listed(member, now)));
        return members;
    }

    @Override
    public boolean remove(MemberEntry node) {
        boolean removed = console.get(ClusterState.class).remove(node.id());
        if (removed) {
            console.get(EventRecorder.class).onRemoval(node.id(), node.name());
            console.get(LivePush.class).onChange();
        }
        return removed;
    }

    private static MemberEntry listed(Member member, long nowNanos) {
        return new MemberEntry(
                member.name(),
                member.id(),
                member.state(),
                Optional.of(member.address().getHostAddress()),
                member.incarnation(),
                Optional.of(Duration.ofNanos(nowNanos - member.heardNanos())));
    }

    @Override
    public String traffic() {
        return Summary.traffic(console.view());
    }

    @Override
    public GossipReport gossip() {
        ClusterView view = console.view();
        return new GossipReport(
                console.get(ConsoleFacts.class).mode(),
                keys.get(),
                ofGossip().status(),
                ofGossip().counters(),
                view.limits(),
                ofGossip().missingNodes(view, System.nanoTime()),
                HeartbeatMatrix.of(view.nodes()));
    }

    @Override
    public void resample() {
        node.resample();
    }

    @Override
    public String setLabel(String name, String value) throws IOException {
        return node.labels().set(name, value);
    }
}
