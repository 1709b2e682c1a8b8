package org.corelink.server.gossip;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.RejectedSource;
import org.corelink.node.HostReading;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.corelink.ui.context.Encryption;
import org.corelink.ui.context.EncryptionStatus;

/** Applies new keys and modes to the running server, and follows the order to turn off unencrypted traffic. */
public final class EncryptionService implements Encryption {
    private static final System.Logger LOG = System.getLogger(EncryptionService.class.getName());

    private final EncryptionFiles files;
    private final Optional<Mode> fixedMode;
    private final boolean isSimulation;
    private final Sources sources;
    private volatile EncryptionSettings settings;
    private volatile long modeNanos = System.nanoTime();
    private Optional<Listener> listener = Optional.empty();

    /**
     * What the service needs to know about the cluster.
     *
     * @param rejected the sources of rejected packets
     * @param caNode name of the node whose cluster this node has joined
     * @param publish makes this node publish its state again
     */
    public record Sources(
            Supplier<ClusterView> view,
            Supplier<List<RejectedSource>> rejected,
            Supplier<Optional<String>> caNode,
            Runnable publish) {}

    /** Applies other settings to gossip. Calls are sequential. */
    @FunctionalInterface
    public interface Listener {
        void onChange(EncryptionSettings before, EncryptionSettings now);
    }

    /**
     * Reads the files, so that a stored order applies before the first packet is sent.
     *
     * @throws StartException if the configured mode needs keys that can't be used
     */
    public EncryptionService(ServerConfig config, Sources sources) throws StartException {
        this.sources = sources;
        files = new EncryptionFiles(config);
        fixedMode = files.fixedMode();
        isSimulation = StoredKeyring.isForSimulation(config.keyring());
        settings = files.read();
    }

    /** Lets {@link #reload} change the settings from now on. */
    public synchronized void start(Listener changes) {
        listener = Optional.of(changes);
    }

    public Mode mode() {
        return settings.mode();
    }

    /** The keys in use; empty in {@link Mode#OPEN}. */
    public Optional<Keyring> keys() {
        return settings.keys();
    }

    /** Adds this node's mode and order to the state that it publishes. */
    public HostReading published(HostReading host) {
        EncryptionSettings now = settings;
        return now.mode() == Mode.OPEN ? host : host.with(EncryptionSection.SECTION, section(now));
    }

    private EncryptionSection section(EncryptionSettings now) {
        return new EncryptionSection(now.mode() == Mode.SEALED, fixedMode.isPresent() && !isSimulation, now.order());
    }

    @Override
    public synchronized void reload() {
        if (listener.isEmpty()) {
            return;
        }
        EncryptionSettings before = settings;
        EncryptionSettings now = followOrders(files.read());
        if (!now.equals(before)) {
            listener.get().onChange(before, now);
            if (now.mode() != before.mode()) {
                modeNanos = System.nanoTime();
            }
            settings = now;
            log(before, now);
            sources.publish().run();
        }
    }

    private EncryptionSettings followOrders(EncryptionSettings read) {
        if (read.keys().isEmpty()) {
            return read;
        }
        long known = read.order().map(EncryptionOrder::number).orElse(0L);
        Optional<Received> newest = received(read.keys().get())
                .filter(found -> found.from().isAlive()
                        && found.order().isActive()
                        && found.order().number() > known)
                .max(Comparator.comparingLong(found -> found.order().number()));
        if (newest.isEmpty()) {
            return read;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "Received the order to turn off unencrypted traffic from {0}.",
                newest.get().from().name());
        files.follow(newest.get().order());
        return files.read();
    }

    private record Received(NodeView from, EncryptionOrder order) {}

    /** Just after a merge, the view can still have nodes of the former cluster. */
    private Stream<Received> received(Keyring keys) {
        return sources.view().get().nodes().stream()
                .filter(node -> !node.self())
                .flatMap(node -> EncryptionSection.of(node)
                        .flatMap(EncryptionSection::order)
                        .filter(order -> order.cluster() == keys.cluster())
                        .map(order -> new Received(node, order))
                        .stream());
    }

    private void log(EncryptionSettings before, EncryptionSettings now) {
        if (now.mode() != before.mode()) {
            boolean isLower = before.mode() == Mode.SEALED || now.mode() == Mode.OPEN;
            LOG.log(
                    isLower ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                    "Cluster traffic changed from {0} to {1}.",
                    GossipModes.label(before.mode()),
                    GossipModes.label(now.mode()));
        }
        if (!now.keys().equals(before.keys())) {
            now.keys()
                    .ifPresent(keys -> LOG.log(
                            System.Logger.Level.INFO,
                            "Loaded new cluster keys (epoch {0}).",
                            keys.current().epoch()));
        }
        if (now.isOrdered() && !before.isOrdered() && now.mode() != Mode.SEALED) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This node still accepts unencrypted traffic, because it was started with --gossip mixed. Remove"
                            + " the option and restart CoreLink.");
        }
    }

    @Override
    public synchronized void turnOffUnencrypted() throws EncryptionException {
        if (isSimulation) {
            throw new EncryptionException(EncryptionStatus.SIMULATION, null);
        }
        reload();
        Keyring keys = settings.keys()
                .orElseThrow(() -> new EncryptionException(
                        "Encryption is off on this node. Turn it on and add the other nodes first: corelink invite",
                        null));
        long previous = Stream.concat(settings.order().stream(), received(keys).map(Received::order))
                .mapToLong(EncryptionOrder::number)
                .max()
                .orElse(0);
        try {
            files.save(EncryptionOrder.after(previous, keys.cluster(), Instant.now()));
        } catch (IOException e) {
            throw new EncryptionException(
                    "Can't save the change: " + FileErrors.describe(e)
                            + ". Free up disk space or fix the permissions, then try again.",
                    e);
        }
        reload();
    }

    @Override
    public EncryptionStatus status() {
        EncryptionSettings now = settings;
        return new EncryptionReport(
                        new EncryptionReport.Self(now, section(now), fixedMode, isSimulation, modeNanos),
                        sources.view().get().nodes(),
                        sources.rejected().get(),
                        System.nanoTime())
                .status(sources.caNode().get());
    }
}
