package org.corelink.ui;

import jakarta.servlet.http.HttpServlet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.node.HostReading;
import org.corelink.shared.Impure;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Menu;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.terminal.LocalCommand;

/** A feature: all that it adds to the console. {@code server.Features} lists all of them. */
@Impure
public interface Feature extends AutoCloseable {
    /** Its page in the menu. */
    default Optional<Menu.Entry> menu() {
        return Optional.empty();
    }

    /** Its resources of the API. */
    default List<Route> routes() {
        return List.of();
    }

    /** Its commands of the manager, which the forms of its page use, too. */
    default List<AdminCommand> commands() {
        return List.of();
    }

    /** Its commands for the command line on this node. */
    default List<LocalCommand> localCommands() {
        return List.of();
    }

    /** Its other forms and pages, by path. */
    default Map<String, HttpServlet> servlets() {
        return Map.of();
    }

    /** Adds the data of this feature to the state that this node sends to all others. */
    default HostReading published(HostReading host) {
        return host;
    }

    /** Whether this node should read its GPUs as often as possible now. */
    default boolean needsNewestReadings() {
        return false;
    }

    /** Gets the nodes with new readings, at once. Must not block. */
    default void onNodes(List<NodeView> changed) {}

    /** Gets a direct message from another node. Must not block. */
    default void onDirect(NodeId from, Payload data) {}

    /** Looks at the cluster, about once a second. */
    default void look(ClusterView view, Moment now) {}

    /** The problems that it has found, for the pages of their nodes and for alerts. */
    default Stream<FoundProblem> problems() {
        return Stream.empty();
    }

    @Override
    default void close() {}
}
