package org.corelink.server.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.Format;
import org.corelink.gossip.Mode;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;
import org.corelink.node.NodeState;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.context.NodeEncryption;
import org.corelink.ui.context.NodeEncryption.State;

/** Works out each node's encryption from what it publishes, and from the packets that this node rejects. */
final class EncryptionReport {
    /** Releases that only read their keys at startup. 0.01.x doesn't publish its version. */
    private static final Pattern NEEDS_RESTART =
            Pattern.compile("|0\\.02\\.0(?:\\+.*+)?|0\\.02\\.1\\+(?:ee3a351|bfe7d44).*+");

    /** Gossip remembers only this many sources, so a full list may lack some. */
    private static final int MAX_SOURCES = 64;

    private static final int MAX_ADDRESSES = 5;

    private final Self self;
    private final List<NodeView> nodes;
    private final Optional<NodeState> ownState;
    private final Set<String> sendUnencrypted;
    private final Set<String> useOtherKeys;
    private final boolean knowsUnencryptedSenders;

    /**
     * This node.
     *
     * @param modeNanos when its mode last changed
     */
    record Self(
            EncryptionSettings settings,
            EncryptionSection section,
            Optional<Mode> fixedMode,
            boolean isSimulation,
            long modeNanos) {}

    EncryptionReport(Self self, List<NodeView> nodes, List<RejectedSource> rejected, long nowNanos) {
        this.self = self;
        this.nodes = nodes;
        ownState = nodes.stream().filter(NodeView::self).map(NodeView::state).findFirst();
        sendUnencrypted = addresses(rejected, Format.OPEN, nowNanos);
        useOtherKeys = addresses(rejected, Format.SEALED, nowNanos);
        knowsUnencryptedSenders = mode() == Mode.SEALED
                && nowNanos - self.modeNanos() > MissingNodes.OPEN_SILENCE.toNanos()
                && rejected.size() < MAX_SOURCES;
    }

    private static Set<String> addresses(List<RejectedSource> rejected, Format format, long nowNanos) {
        return rejected.stream()
                .filter(source -> source.reason() == RejectReason.NOT_SPOKEN
                        && source.format().equals(Optional.of(format))
                        && MissingNodes.isStillSending(source, nowNanos))
                .map(source -> source.address().getHostAddress())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Mode mode() {
        return self.settings().mode();
    }

    EncryptionStatus status(Optional<String> caNode) {
        return new EncryptionStatus(
                mode(),
                self.fixedMode(),
                self.settings().isOrdered(),
                caNode,
                nodes.stream().map(this::describe).toList(),
                notes(),
                List.copyOf(useOtherKeys));
    }

    private NodeEncryption describe(NodeView node) {
        if (node.self()) {
            return mode() == Mode.OPEN ? done(node, State.NOT_JOINED) : joined(node, self.section());
        }
        if (!node.encrypted()) {
            return notJoined(node);
        }
        return EncryptionSection.of(node).map(section -> joined(node, section)).orElseGet(() -> withoutSection(node));
    }

    private NodeEncryption notJoined(NodeView node) {
        String name = node.name();
        if (useOtherKeys.contains(node.address())) {
            return todo(node, State.OTHER_CLUSTER, otherCluster(name));
        }
        if (NEEDS_RESTART.matcher(node.state().version()).matches()) {
            return todo(
                    node,
                    State.NOT_JOINED_OLD,
                    node.state().version().isEmpty()
                            ? name + " runs a version without encryption. Upgrade CoreLink there, then join."
                            : name + " runs an older version. Restart CoreLink there after joining, or upgrade first.");
        }
        return done(node, State.NOT_JOINED);
    }

    private String otherCluster(String who) {
        return mode() == Mode.OPEN
                ? "Encryption is already on for " + who + ". To add this node to that cluster, run corelink invite on"
                        + " its CA node and paste the command here."
                : "A separate encrypted cluster was found on " + who + ", probably because encryption was turned on"
                        + " twice. To merge it into this one, run the join command there with --merge added. The old"
                        + " keys are backed up.";
    }

    private NodeEncryption joined(NodeView node, EncryptionSection section) {
        if (section.isEncryptedOnly()) {
            return done(node, State.ENCRYPTED_ONLY);
        }
        if (section.isFixed()) {
            return todo(
                    node,
                    State.BLOCKED,
                    node.name() + " was started with --gossip mixed, so it keeps accepting unencrypted traffic. Remove"
                            + " the option from its command line or settings file, and restart CoreLink there.");
        }
        boolean hasWithdrawn = section.order()
                .filter(order -> !order.isActive()
                        && self.settings()
                                .order()
                                .equals(Optional.of(new EncryptionOrder(order.cluster(), order.number(), true))))
                .isPresent();
        return hasWithdrawn
                ? todo(
                        node,
                        State.BLOCKED,
                        node.name() + " was switched back to mixed mode. To undo that, run corelink encrypt --gossip"
                                + " encrypted there.")
                : done(node, State.JOINED);
    }

    /** The section of a current release can be late: it follows the first readings, and on large nodes it comes in parts. */
    private NodeEncryption withoutSection(NodeView node) {
        NodeState state = node.state();
        if (state.simulated()) {
            return done(node, mode() == Mode.SEALED ? State.ENCRYPTED_ONLY : State.JOINED);
        }
        boolean mayBeLate =
                ownState.filter(own -> own.version().equals(state.version())).isPresent()
                        || state.host().isPartial()
                        || !state.hasReadGpus();
        if (mayBeLate && !NEEDS_RESTART.matcher(state.version()).matches()) {
            return done(node, State.JOINED);
        }
        boolean isQuiet = knowsUnencryptedSenders
                && node.isAlive()
                && !sendUnencrypted.contains(node.address())
                && ownState.filter(own -> !own.host().gossip().misses(node.id()))
                        .isPresent();
        return isQuiet
                ? done(node, State.ENCRYPTED_ONLY)
                : todo(
                        node,
                        State.TOO_OLD,
                        node.name() + " runs an older version, which can't turn off unencrypted traffic by itself."
                                + " Upgrade it, or run corelink --seal --gossip sealed there and restart CoreLink.");
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(self.settings().problems());
        if (self.isSimulation()) {
            notes.add(EncryptionStatus.SIMULATION);
        } else if (self.fixedMode().equals(Optional.of(Mode.OPEN))) {
            notes.add("This node was started with --gossip unencrypted, so encryption can't be turned on. Remove the"
                    + " option from the command line or settings file, and restart CoreLink.");
        }
        unlisted(useOtherKeys).map(this::otherCluster).ifPresent(notes::add);
        unlisted(sendUnencrypted)
                .ifPresent(addresses -> notes.add("Ignoring unencrypted traffic from " + addresses
                        + ". To add a node, create an invitation and run its command on that node."));
        return notes;
    }

    /** The addresses that belong to no live node, as text. */
    private Optional<String> unlisted(Set<String> addresses) {
        Set<String> listed =
                nodes.stream().filter(NodeView::isAlive).map(NodeView::address).collect(Collectors.toSet());
        List<String> others =
                addresses.stream().filter(address -> !listed.contains(address)).toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        int more = others.size() - MAX_ADDRESSES;
        return Optional.of(others.stream().limit(MAX_ADDRESSES).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : ""));
    }

    private static NodeEncryption done(NodeView node, State state) {
        return new NodeEncryption(node, state, Optional.empty());
    }

    private static NodeEncryption todo(NodeView node, State state, String nextStep) {
        return new NodeEncryption(node, state, Optional.of(nextStep));
    }
}
