package org.corelink.ui.page.dashboard;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Summary;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.Condition;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.live.LivePush;
import org.corelink.ui.page.PageFrame;
import org.corelink.ui.page.TableAddress.View;
import org.jspecify.annotations.Nullable;

/** The start page: the cluster as a list of nodes, a table of GPUs or a map. All parts show the same moment. */
@Named
@RequestScoped
public class ClusterPage {
    /** More nodes cannot be read on a wall display as a list: see kiosk.js. */
    private static final int NODES_ON_A_WALL = 14;

    /** Parameters of the plots of a single host. All others are about the list of nodes. */
    private static final Set<String> PERIOD = Set.of("from", "to");

    private final ConsoleFacts facts;
    private final ClusterView view;
    private final ClusterSearch search;
    private final Map<String, String> summary;
    private final View shown;
    private final List<String> missing;
    private final StalledPrograms stalled;
    private final boolean alone;

    /** Computed once, although pages ask several times. */
    private @Nullable NodeTable nodes;

    private @Nullable GpuTable table;

    private @Nullable SearchHelp help;

    @Inject
    public ClusterPage(Console console, PageFrame frame, HttpServletRequest request) {
        this.stalled = new StalledPrograms(console);
        this.facts = console.get(ConsoleFacts.class);
        this.missing = console.get(ConsoleGossip.class)
                .missingNodes(console.view(), System.nanoTime())
                .causes();
        // Updates start where this view ends.
        this.view = console.get(LivePush.class).shown();
        this.summary = Summary.of(view);
        boolean isChosen = request.getParameter("view") != null;
        this.search = ClusterSearch.of(
                view,
                name -> parameter(request, name)
                        .or(() -> frame.isKiosk() && isChosen && name.equals(RowSelection.TROUBLE)
                                ? Optional.of(RowSelection.FIRST)
                                : Optional.empty()),
                new SearchContext(System.nanoTime(), request.getRemoteUser()));
        boolean full = frame.isKiosk() && !isChosen && view.nodes().size() > NODES_ON_A_WALL;
        this.shown = full ? View.MAP : search.address().view();
        this.alone =
                view.isSingle() && PERIOD.containsAll(request.getParameterMap().keySet());
    }

    /** A parameter that is given several times, as by checkboxes, is a list. */
    private static Optional<String> parameter(HttpServletRequest request, String name) {
        return Optional.ofNullable(request.getParameterValues(name)).map(values -> String.join(",", values));
    }

    /** Whether the cluster consists of this node, and the address asks for nothing else: then the page shows its GPUs. */
    public boolean isAlone() {
        return alone;
    }

    /** How the page shows the cluster: {@code "nodes"}, {@code "gpus"} or {@code "map"}. */
    public String getShown() {
        return shown.word();
    }

    public ClusterSearch getSearch() {
        return search;
    }

    public SearchHelp getHelp() {
        SearchHelp made = help == null ? SearchHelp.of(view, search) : help;
        help = made;
        return made;
    }

    /** Tells this run of the server from the next. */
    public String getBoot() {
        return facts.boot();
    }

    /** Revision of the view that the page shows. */
    public long getRevision() {
        return view.revision();
    }

    /** The figures above the views, by key. */
    public Map<String, String> getSummary() {
        return summary;
    }

    /** All conditions that limit gossip, in order; live.js shows the active ones. */
    public List<Limit> getLimits() {
        List<String> held = view.limits();
        return Stream.concat(
                        Arrays.stream(Condition.values()).map(EnumWords::underscored), Stream.of(ClusterView.ONE_WAY))
                .map(key -> new Limit(key, held.contains(key)))
                .toList();
    }

    /** Why nodes can be missing, each with the next step; as of the request. */
    public List<String> getMissing() {
        return missing;
    }

    /** Whether any node exists only in a simulation. */
    public boolean isSimulated() {
        return view.nodes().stream().anyMatch(node -> node.state().simulated());
    }

    public List<NodeGroups.Choice> getGroups() {
        return NodeGroups.of(view, search).choices(view, search);
    }

    public NodeTable getNodes() {
        NodeTable made = nodes == null ? NodeTable.of(view, search) : nodes;
        nodes = made;
        return made;
    }

    public GpuTable getTable() {
        GpuTable made = table == null ? GpuTable.of(view, search, stalled) : table;
        table = made;
        return made;
    }

    /** Programs that stand still and whose GPUs the search has found, or that belong to the reader. */
    public List<StalledProgram> getStalled() {
        return shown == View.GPUS
                ? getTable().getStalled()
                : stalled.in(
                        () -> search.selection().rows(Row.of(view), search.context()),
                        search.isFiltered(),
                        search.context().user());
    }

    /**
     * A condition that limits how well this node can determine the state of the cluster.
     *
     * @param key its name in messages
     * @param holds whether it is so now
     */
    public record Limit(String key, boolean holds) {
        /** Key of its words in the message bundle. */
        public String label() {
            return "condition." + key;
        }
    }
}
