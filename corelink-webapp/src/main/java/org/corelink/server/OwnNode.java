package org.corelink.server;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.simulation.PretendGpus;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeSampler;
import org.corelink.node.NodeSources;
import org.corelink.node.NodeState;
import org.corelink.node.SamplerTiming;
import org.corelink.node.TrafficMeter;
import org.corelink.node.clock.HostClock;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.label.LabelWatch;
import org.corelink.node.label.Maintenance;
import org.corelink.node.link.KernelLinkSource;
import org.corelink.node.machine.BootWatch;
import org.corelink.node.machine.HostMachine;
import org.corelink.node.machine.KernelLog;
import org.corelink.node.system.DataDisk;
import org.corelink.node.system.OwnProcess;
import org.corelink.node.system.ProcSystem;
import org.corelink.node.system.SystemReading;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.gossip.EncryptionSection;
import org.corelink.shared.RateLimiter;
import org.corelink.shared.files.FolderWatch;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.jspecify.annotations.Nullable;

/** What this node reads, counts and publishes about itself. */
final class OwnNode {
    private final ServerConfig config;
    private final NodeId id;
    private final Console console;
    private final ClusterState cluster;
    private final ConsoleGossip gossip;
    private final PublishedStates states;
    private final LabelWatch labels;
    private final BootWatch boot;

    /** Some programs change their power all the time. */
    private final RateLimiter<NodeId> powerJumps = new RateLimiter<>(2, Duration.ofSeconds(30), 1);

    private final Map<NodeMetric, Double> httpsPort;

    /** Null until it runs. */
    private volatile @Nullable NodeSampler sampler;

    /**
     * A node that counts, but publishes nothing yet.
     *
     * @param console gets all parts with a thread
     */
    OwnNode(
            ServerConfig config,
            Console console,
            ClusterState cluster,
            ConsoleGossip gossip,
            PublishedStates states,
            NodeId id) {
        this.config = config;
        this.id = id;
        this.console = console;
        this.cluster = cluster;
        this.gossip = gossip;
        this.states = states;
        httpsPort = config.port() == 0 ? Map.of() : Map.of(NodeMetric.HTTPS_PORT, (double) config.port());
        labels = console.add(
                LabelWatch.class,
                LabelWatch.start(
                        config.data(),
                        console.get(FolderWatch.class),
                        config.settings().labels(),
                        this::publish));
        boot = console.run(BootWatch.ofThisHost(config.data()));
        KernelLog.start(this::send).ifPresent(log -> console.add(KernelLog.class, console.run(log)));
    }

    private void send(String kernelError) {
        if (isNoteKnown(cluster.view())) {
            gossip.send(Payload.of(kernelError.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    /** Consoles of 0.02.0 would warn about a rejected datagram. */
    static boolean isNoteKnown(ClusterView view) {
        return view.nodes().stream()
                .noneMatch(node -> node.isAlive() && node.state().version().startsWith("0.02.0"));
    }

    /**
     * Publishes the state of this node from now on.
     *
     * @param features adds what features publish
     * @param isWatched whether a person or a program needs the newest readings
     */
    void start(GossipNode node, UnaryOperator<HostReading> features, BooleanSupplier isWatched) {
        TrafficMeter traffic = new TrafficMeter(node::counters, System::nanoTime);
        NodeSources sources = new NodeSources(
                config.simulation().isDemo()
                        ? console.get(PretendGpus.class)
                        : GpuVendor.ofThisHost(
                                config.data(),
                                config.settings().processKinds(),
                                config.settings().gpuActivity()),
                KernelLinkSource.ofThisHost(gossip::reportedInterfaces),
                HostClock.of(config.settings().ntpServer()),
                ProcSystem.ofThisHost(),
                OwnProcess.ofThisProcess(),
                new DataDisk(config.data()),
                HostMachine.ofThisHost(boot),
                host -> features.apply(withOwnValues(host, traffic)),
                isWatched);
        NodeSampler started = console.run(new NodeSampler(
                Version.CURRENT, SamplerTiming.DEFAULT, sources, state -> publish(drainedInMaintenance(state), node)));
        started.start();
        sampler = started;
    }

    private HostReading withOwnValues(HostReading host, TrafficMeter traffic) {
        SystemReading system = host.system();
        // Other nodes detect a reboot by the boot id, and then show its cause.
        SystemReading known = system.machine().previousBoot() == null ? system.withoutBootId() : system;
        return host.with(known.with(labels.labels()).with(traffic.get()).with(httpsPort))
                .with(gossip.reading());
    }

    /** The node marks its own GPUs, so that earlier releases don't offer them either. */
    private static NodeState drainedInMaintenance(NodeState state) {
        return Maintenance.of(state.host().system().labels(), Instant.now()).isEmpty() ? state : state.drained();
    }

    private void publish(NodeState state, GossipNode node) {
        Optional<NodeState> before = cluster.view().self().map(NodeView::state);
        cluster.onSelf(console.get(JobTracker.class).withTitles(id, state));
        boolean isSame = before.filter(state::hasSameGpusAs)
                .filter(state::hasSameSettingsAs)
                .filter(former -> EncryptionSection.in(former).equals(EncryptionSection.in(state)))
                .isPresent();
        boolean hasJumped = before.filter(state::hasPowerJumpSince).isPresent();
        states.publish(state, node, !isSame || (hasJumped && powerJumps.admits(id, System.nanoTime())));
    }

    /** Publishes other values than readings now. */
    void publish() {
        NodeSampler running = sampler;
        if (running != null) {
            running.publish();
        }
    }

    /** Reads the GPUs at once if a person or a program has begun to need the newest readings. */
    void lookForViewers() {
        NodeSampler running = sampler;
        if (running != null) {
            running.lookForViewers();
        }
    }

    /** Reads everything now. */
    void resample() {
        NodeSampler running = sampler;
        if (running != null) {
            running.resample();
        }
    }

    /** Reads the GPUs now. */
    void sampleGpus() {
        NodeSampler running = sampler;
        if (running != null) {
            running.sampleGpus();
        }
    }

    LabelWatch labels() {
        return labels;
    }
}
