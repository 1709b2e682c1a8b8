package org.corelink.server;

import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.corelink.auth.Permission;
import org.corelink.auth.StepUp;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.cluster.history.HistoryStore;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.SeenNodesWatch;
import org.corelink.cluster.history.SimulatedEvents;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.feature.admin.ClusterControl;
import org.corelink.feature.alert.AlertService;
import org.corelink.feature.event.CardStore;
import org.corelink.feature.event.SimulatedCards;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.GossipListener;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.Member;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.job.cluster.JobCounts;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.RecentViewers;
import org.corelink.server.config.GossipSettings;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.gossip.PeerResolver;
import org.corelink.server.gossip.StoredIdentity;
import org.corelink.server.process.PeriodicTasks;
import org.corelink.server.process.SuspendWatch;
import org.corelink.server.signin.LoginService;
import org.corelink.shared.LoggedTask;
import org.corelink.shared.SleepMeter;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FolderWatch;
import org.corelink.ui.api.EventStreams;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.context.Menu;
import org.corelink.ui.live.LivePush;
import org.corelink.ui.live.LivePush.LiveChannel;

/** Creates the parts of the console, and starts them. */
final class ConsoleParts {
    private final Console console;
    private final EncryptionWiring encryption;
    private final FolderWatch folder;
    private final RecentViewers attention;
    private final StoredIdentity identity;
    private final PublishedStates states;
    private final ClusterState watch;
    private final EventRecorder events;
    private final ReadingRecorder history;
    private final HistoryStore store;
    private final ReadingStore readings;
    private final OwnNode node;
    private final Diagnosis diagnosis;
    private final Features features;
    private final EventStreams streams;
    private final LivePush push;
    private final ConsoleGossip gossip;

    private ConsoleParts(
            Console console,
            EncryptionWiring encryption,
            ConsoleFacts facts,
            ServerConfig config,
            StoredIdentity identity,
            LiveChannel channel,
            LoginService login) {
        this.console = console;
        this.encryption = encryption;
        console.add(ConsoleFacts.class, facts);
        console.add(AuditLog.class, login.audit());
        console.add(Permission.class, login.permission());
        console.add(StepUp.class, login.stepUp());
        login.processEnder().ifPresent(ender -> console.add(ProcessEnder.class, ender));
        folder = console.add(FolderWatch.class, console.run(new FolderWatch(config.data())));
        attention = console.add(RecentViewers.class, new RecentViewers(System.nanoTime()));
        GossipSettings settings = config.settings().gossip();
        gossip = console.add(
                ConsoleGossip.class,
                new ConsoleGossip(
                        facts.mode(),
                        settings.port(),
                        settings.interfaces(),
                        !settings.peers().isEmpty()));
        states = new PublishedStates(facts.mode(), config.settings().people(), gossip);
        console.add(PublishedHours.class, states.hours());
        this.identity = console.run(identity);
        console.add(NodeId.class, identity.identity().id());
        watch = console.add(
                ClusterState.class,
                new ClusterState(
                        identity.identity().id(),
                        facts.node(),
                        facts.mode(),
                        Clock.systemUTC(),
                        this::decode,
                        this::onChange));
        events = console.add(
                EventRecorder.class,
                new EventRecorder(
                        HistoryStore.eventsIn(config.data()), Clock.systemUTC(), watch::view, gossip::counters));
        history = console.add(
                ReadingRecorder.class, new ReadingRecorder(Clock.systemUTC(), watch::view, this::simulatedBefore));
        diagnosis = new Diagnosis(facts.mode(), watch);
        diagnosis.restore(events.log());
        streams = new EventStreams(view -> ApiWiring.snapshotOf(console, view));
        push = new LivePush(
                facts.boot(),
                new LivePush.Sources(
                        watch::view, this::activeAlerts, () -> jobCounts().figures()),
                channel,
                streams,
                gossip::read);
        watch.restore(HistoryStore.nodesIn(config.data()), events.openProblems());
        node = new OwnNode(
                config, console, watch, gossip, states, identity.identity().id());
        console.add(OwnNode.class, node);
        store = console.run(new HistoryStore(config.data(), events, watch));
        readings = console.add(
                ReadingStore.class,
                console.run(new ReadingStore(
                        config.data(), config.settings().historySize(), Clock.systemUTC(), watch::view)));
        features = console.add(Features.class, Features.start(console, config, login::decide));
        console.add(Menu.class, features.menu());
        console.add(
                ClusterControl.class,
                new ConsoleControl(console, identity.identity(), node, encryption.service()::keys));
    }

    /**
     * Starts everything.
     *
     * @param login of this node, with the roles of its accounts
     * @throws StartException if a gossip port is taken or this node's identity cannot be kept; nothing is left
     *     running then
     */
    static Console start(ServerConfig config, LiveChannel channel, LoginService login) throws StartException {
        String boot = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        Console console = new Console();
        EncryptionWiring encryption = new EncryptionWiring(console, config);
        ConsoleFacts facts = new ConsoleFacts(
                config.settings().siteName(),
                config.name(),
                encryption::ca,
                encryption.service()::mode,
                Version.CURRENT,
                boot);
        ConsoleParts parts = new ConsoleParts(console, encryption, facts, config, identity(config), channel, login);
        try {
            parts.startGossip(config, channel);
        } catch (IOException e) {
            parts.console.close();
            throw StartFailure.ofGossip(e, config);
        }
        parts.startPush(channel, login);
        return parts.console;
    }

    private static StoredIdentity identity(ServerConfig config) throws StartException {
        try {
            return StoredIdentity.in(config.data());
        } catch (IOException e) {
            throw StartFailure.ofIdentity(e);
        }
    }

    private void startGossip(ServerConfig config, LiveChannel channel) throws IOException {
        GossipConfig gossipConfig = GossipConfig.lan(config.name())
                .withMode(encryption.service().mode(), encryption.service().keys())
                .withPort(config.settings().gossip().port())
                .withInterfaces(config.settings().gossip().interfaces())
                .withLoopback(config.simulation().size() > 0)
                .withPayloadCheck(states.check());
        Publication first = states.encode(NodeState.starting(Version.CURRENT));
        GossipNode started = console.run(GossipNode.start(gossipConfig, identity.identity(), first, listener()));
        gossip.use(started);
        if (!config.settings().gossip().peers().isEmpty()) {
            console.run(PeerResolver.start(config.settings().gossip().peers(), started::usePeers));
        }
        encryption.start(started, states, diagnosis.lastMinutes);
        console.add(SeenNodesWatch.class, SeenNodesWatch.start(config.data(), folder, started, this::caPorts));
        node.start(
                started,
                host -> encryption.service().published(features.published(host)),
                () -> channel.hasClients()
                        || streams.isViewRead()
                        || attention.isPaid(System.nanoTime())
                        || features.needNewestReadings());
        console.run(SuspendWatch.start(() -> suspend(started), () -> resume(started)));
        if (config.simulation().size() > 0) {
            SimulatedNodes nodes =
                    SimulatedNodes.start(config.simulation().numbers(), gossipConfig, Version.CURRENT, this::include);
            console.add(SimulatedNodes.class, console.run(nodes));
        }
    }

    private Optional<NodeState> decode(Member member) {
        return states.decode(member)
                .map(state -> console.find(JobTracker.class)
                        .map(jobs -> jobs.withTitles(member.id(), state))
                        .orElse(state));
    }

    private JobCounts jobCounts() {
        return console.get(JobTracker.class).counts(watch.view());
    }

    private void suspend(GossipNode running) {
        NodeState state = watch.view().self().map(NodeView::state).orElse(NodeState.starting(Version.CURRENT));
        running.suspend(states.encode(
                state.withHost(state.host().with(state.host().gossip().beforeSuspend()))));
    }

    private void resume(GossipNode suspended) throws IOException {
        long now = System.nanoTime();
        watch.onResume(now);
        diagnosis.lastMinutes.onResume(now);
        suspended.resume(identity.next());
    }

    /** Simulated nodes have a past, as if this console had recorded it. */
    private void include(SimulatedPast past) {
        readings.include(past);
        events.include(SimulatedEvents.of(past));
        console.get(CardStore.class).include(SimulatedCards.of(past));
        watch.expect(events.openProblems());
        diagnosis.restore(events.log());
    }

    private List<NodeState> simulatedBefore(NodeId id) {
        return console.find(SimulatedNodes.class)
                .map(nodes -> nodes.before(id, ReadingRecorder.STEP))
                .orElse(List.of());
    }

    private Map<NodeId, Integer> caPorts() {
        Map<NodeId, Integer> ports = new HashMap<>();
        for (NodeView known : watch.view().nodes()) {
            Double port = known.state().value(NodeMetric.CA_PORT);
            if (port != null) {
                ports.put(known.id(), port.intValue());
            }
        }
        return ports;
    }

    private GossipListener listener() {
        return new GossipListener() {
            @Override
            public void onChange(MembershipView members, List<MembershipEvent> news) {
                // Stored before the view changes, because the view's change triggers the push that reads both.
                events.onMembership(news);
                watch.onChange(members, news);
                console.find(SeenNodesWatch.class).ifPresent(seen -> seen.onMembership(news));
            }

            @Override
            public void onNote(NodeId from, Payload text) {
                diagnosis.lastMinutes.onKernelError(from, text, System.nanoTime());
            }

            @Override
            public void onDirect(NodeId from, Payload data) {
                features.onDirect(from, data);
            }
        };
    }

    private void startPush(LiveChannel channel, LoginService login) {
        push.start();
        channel.whenOpened(this::lookForViewers);
        console.add(LivePush.class, console.run(push));
        console.add(EventStreams.class, console.run(streams));
        SleepMeter sleep = new SleepMeter();
        console.run(new PeriodicTasks(
                new LoggedTask("checking for viewers", this::lookForViewers),
                new LoggedTask("checking the data directory", folder::look),
                new LoggedTask("expiring sessions", login::sweep),
                new LoggedTask("recording events", () -> events.look(System.nanoTime())),
                new LoggedTask("recording metrics", () -> {
                    history.onSlept(sleep.look());
                    history.look(System.nanoTime());
                }),
                new LoggedTask("checking for removed nodes", () -> watch.look(System.nanoTime())),
                new LoggedTask("saving the history", () -> store.look(System.nanoTime())),
                new LoggedTask("saving metrics", () -> readings.look(System.nanoTime())),
                new LoggedTask("comparing nodes", () -> diagnosis.look(features))));
    }

    /** Sampler and push rest while no person and no program looks. */
    private void lookForViewers() {
        node.lookForViewers();
        push.lookForViewers();
    }

    private int activeAlerts() {
        return console.get(AlertService.class).list().nodeCount();
    }

    private void onChange(List<NodeView> changed) {
        push.onChange();
        console.find(Features.class).ifPresent(running -> running.onNodes(changed));
    }
}
