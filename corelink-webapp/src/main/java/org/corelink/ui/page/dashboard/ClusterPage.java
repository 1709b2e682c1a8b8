package org.corelink.ui.page.dashboard;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final ConsoleFacts facts;
    private final ClusterView view;
    private final ClusterSearch search;
    private final Map<String, String> summary;
    private final View shown;
    private final List<String> missing;
    private final StalledPrograms stalled;
    private final boolean isSmall;

    /** Computed once, although pages ask several times. */
    private @Nullable NodeTable nodes;

    private @Nullable List<GpuListRow> labRows;

    private @Nullable GpuTable table;

    private @Nullable SearchHelp help;

    @Inject
    public ClusterPage(Console console, PageFrame frame, HttpServletRequest request) {
        this.stalled = new StalledPrograms(console);
        this.facts = console.get(ConsoleFacts.class);
        this.missing = frame.isSingle() && !frame.isKiosk()
                ? List.of()
                : console.get(ConsoleGossip.class)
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
        // A row for each GPU can't be read across a room.
        this.isSmall = !frame.isKiosk() && LabTable.fits(view);
    }

    /** A parameter that is given several times, as by checkboxes, is a list. */
    private static Optional<String> parameter(HttpServletRequest request, String name) {
        return Optional.ofNullable(request.getParameterValues(name)).map(values -> String.join(",", values));
    }

    /** Classes of the style sheet, by which smaller clusters get less above the table. */
    public String getSizeClass() {
        if (!isSmall) {
            return "";
        }
        return view.isSingle() ? "small single" : "small";
    }

    /** Whether the list of nodes has a row for each GPU. */
    public boolean isLab() {
        return isSmall && shown == View.NODES && !search.isGrouped();
    }

    /** Whether the cluster consists of this node, whose charts and alerts then follow the table. */
    public boolean isAlone() {
        return isLab() && view.isSingle();
    }

    public List<GpuListRow> getLabRows() {
        List<GpuListRow> made = labRows == null ? LabTable.rows(getNodes(), search) : labRows;
        labRows = made;
        return made;
    }

    /** Whether some of these rows say more about their GPU than its index. */
    public boolean hasNotes(List<GpuListRow> rows) {
        return rows.stream().anyMatch(row -> !row.note().isEmpty());
    }

    public String attentionText(int alerts) {
        return Summary.attentionText(alerts);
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
