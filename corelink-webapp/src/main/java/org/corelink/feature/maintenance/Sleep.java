package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.auth.access.AuditLog;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.HostReading;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.gpu.source.ProcessKindRule;
import org.corelink.node.label.LabelWatch;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.machine.HardwareAddresses;
import org.corelink.node.machine.WakeReading;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FolderWatch;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.terminal.LocalCommand;

/** Publishes how this node can be woken, wakes others, and has the commands {@code drain} and {@code undrain}. */
@Impure
public final class Sleep implements Feature {
    private static final System.Logger LOG = System.getLogger(Sleep.class.getName());

    private static final Duration STEP = Duration.ofSeconds(4);

    /** Time in which a node that was woken learns that from the state of this node. */
    private static final Duration ANNOUNCEMENT = Duration.ofMinutes(5);

    private final Console console;
    private final WokenHosts woken;
    private final StoredAddresses stored;
    private final GpuUse use;
    private final UseWatch hostUse;
    private final UnreadableGpus unreadableGpus;
    private final Waking waking;
    private Instant looked = Instant.MIN;
    private volatile WakeReading reading = WakeReading.UNKNOWN;

    public Sleep(Console console, Path data, List<ProcessKindRule> rules) {
        this.console = console;
        unreadableGpus = new UnreadableGpus(new GpuOpeners(ProcessTable.OF_HOST, rules), this::hasRunningJob);
        hostUse = UseWatch.start(Path.of("/"), unreadableGpus);
        woken = new WokenHosts(data);
        stored = new StoredAddresses(data);
        use = new GpuUse(data);
        waking = new Waking(WakePacket::send, woken);
        console.get(FolderWatch.class)
                .repeat("Checking on woken nodes", STEP, () -> reading = read(console.view(), Instant.now()));
    }

    @Override
    public HostReading published(HostReading host) {
        return host.with(host.system().with(host.system().machine().with(reading)));
    }

    @Override
    public List<AdminCommand> commands() {
        return List.of(new WakeCommand(this).command());
    }

    @Override
    public List<LocalCommand> localCommands() {
        return new DrainCommands(
                        console.get(LabelWatch.class), console::view, this::queued, console.get(AuditLog.class))
                .commands();
    }

    private List<JobPart> queued() {
        NodeId self = console.get(NodeId.class);
        return console.get(JobTracker.class)
                .records(
                        Instant.now(),
                        part -> part.node().equals(self) && part.record().isQueued());
    }

    private boolean hasRunningJob() {
        NodeId self = console.get(NodeId.class);
        return console
                .get(JobTracker.class)
                .records(Instant.now(), part -> part.node().equals(self))
                .stream()
                .map(JobPart::record)
                .anyMatch(job -> !job.isQueued() && !job.isOver());
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.json(
                "/api/v1/wake",
                call -> call.answer(
                        WakeJson.of(interfaces(), reading.isProven(), use.last(), hostUse.history(), others()))));
    }

    private List<String> interfaces() {
        return console.get(ConsoleGossip.class).reportedInterfaces();
    }

    /** All other nodes, also those that were listed formerly. */
    List<OtherHost> others() {
        List<OtherHost> listed = console.view().nodes().stream()
                .filter(node -> !node.self() && !node.state().simulated())
                .map(OtherHost::of)
                .toList();
        Predicate<OtherHost> isListed =
                host -> listed.stream().anyMatch(other -> other.id().equals(host.id()));
        return Stream.concat(listed.stream(), stored.all().stream().filter(isListed.negate()))
                .toList();
    }

    /** Sends packets until the host runs. Returns the interfaces on which that is possible. */
    List<String> wake(OtherHost host) {
        return waking.begin(host, interfaces(), Instant.now());
    }

    @Override
    public void look(ClusterView view, Moment now) {
        view.self().ifPresent(self -> {
            use.look(self, now.time());
            unreadableGpus.update(self);
        });
        waking.look(view, now.time());
        if (!now.time().isBefore(looked.plus(STEP)) || now.time().isBefore(looked)) {
            looked = now.time();
            stored.look(view);
        }
    }

    @Override
    public void close() {
        hostUse.close();
    }

    private WakeReading read(ClusterView view, Instant now) {
        List<String> own = HardwareAddresses.OF_THIS_HOST.of(interfaces());
        try {
            Map<String, Instant> times = woken.read();
            boolean isStored = own.stream().anyMatch(times::containsKey);
            boolean isProven = isStored || isWoken(view, own);
            if (isProven && !isStored) {
                woken.add(own, now);
            }
            List<String> others = times.entrySet().stream()
                    .filter(each -> !own.contains(each.getKey())
                            && each.getValue().plus(ANNOUNCEMENT).isAfter(now))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toList());
            return new WakeReading(own, isProven, others.reversed());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the list of woken nodes", e);
            return new WakeReading(own, reading.isProven(), List.of());
        }
    }

    /** Whether another node has woken the host with these addresses. */
    private static boolean isWoken(ClusterView view, List<String> own) {
        return view.nodes().stream()
                .filter(NodeView::isAlive)
                .flatMap(node -> node.state().host().system().machine().wake().woken().stream())
                .anyMatch(own::contains);
    }
}
