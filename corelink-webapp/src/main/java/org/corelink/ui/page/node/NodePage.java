package org.corelink.ui.page.node;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Column;
import org.corelink.cluster.HeartbeatMatrix;
import org.corelink.cluster.NodeStatusText;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.cluster.history.LastReading;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.NodeState;
import org.corelink.node.RecentViewers;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.label.Label;
import org.corelink.node.machine.HostTrait;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.page.Plot;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.Fact.FactGroup;
import org.jspecify.annotations.Nullable;

/** The page of one node, {@code machine.xhtml?id=ID}: problems, GPUs, the last hour, details. */
@Named
@RequestScoped
public class NodePage {
    /** Most nodes that are named. */
    private static final int NAMES = 6;

    /** Readings of this age have missed several samples. */
    private static final long LATE_MILLIS = 10_000;

    private final @Nullable String asked;
    private final @Nullable NodeView node;
    private final NodeSheet sheet;
    private final Supplier<ZoneId> zone;
    private final long silentMillis;
    private final List<GpuSheet> gpus;

    @Inject
    public NodePage(Console console, HttpServletRequest request, LastValues last) {
        this(
                NodeAddress.asked(request),
                console.view().nodes(),
                last::of,
                console.get(ConsoleGossip.class).status().interfaces(),
                System.nanoTime(),
                () -> ReaderZone.of(request));
        attract(console.get(RecentViewers.class), System.nanoTime());
    }

    /** The page of the node {@code asked}; {@code last} gives the last reading of a GPU that does not work. */
    NodePage(
            @Nullable String asked,
            List<NodeView> nodes,
            BiFunction<NodeView, Gpu, Optional<LastReading>> last,
            List<String> ownAddresses,
            long nowNanos,
            Supplier<ZoneId> zone) {
        this.asked = asked;
        this.zone = zone;
        Optional<NodeView> found =
                nodes.stream().filter(each -> each.id().value().equals(asked)).findFirst();
        node = found.orElse(null);
        silentMillis = found.map(known -> TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - known.heardNanos())))
                .orElse(0L);
        sheet = found.map(known -> NodeSheet.of(
                        known,
                        known.self() ? ownAddresses : List.of(known.address()),
                        heartbeats(known, HeartbeatMatrix.of(nodes)),
                        silentMillis))
                .orElse(NodeSheet.NONE);
        gpus = found.map(known -> withLastValues(known, last)).orElse(List.of());
    }

    /** The sheets have the GPUs in the order of the state. */
    private List<GpuSheet> withLastValues(NodeView known, BiFunction<NodeView, Gpu, Optional<LastReading>> last) {
        List<GpuSheet> sheets = new ArrayList<>();
        for (Gpu gpu : known.state().gpus()) {
            GpuSheet current = sheet.gpus().get(sheets.size());
            sheets.add(last.apply(known, gpu).map(current::with).orElse(current));
        }
        return List.copyOf(sheets);
    }

    /** Which nodes receive its heartbeats: by name if they are few. */
    private static String heartbeats(NodeView sender, HeartbeatMatrix matrix) {
        List<NodeView> missing = matrix.missing(sender);
        List<NodeView> receiving = matrix.receiversOf(sender).stream()
                .filter(node -> !missing.contains(node))
                .toList();
        if (receiving.isEmpty() || receiving.size() + missing.size() > NAMES) {
            return matrix.inWords(sender);
        }
        return "received by " + names(receiving) + (missing.isEmpty() ? "" : ", not by " + names(missing));
    }

    private static String names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).collect(Collectors.joining(", "));
    }

    /** The page of the node that serves it is looked at: it is to be fresh. */
    final void attract(RecentViewers attention, long nowNanos) {
        if (node != null && node.self()) {
            attention.look(nowNanos);
        }
    }

    /** The address that is shared, below the context path; that of the cluster for an unknown node. */
    public String getReadableAddress() {
        return node == null ? "" : NodeAddress.of(node, node.nameTaken() ? List.of() : List.of(node));
    }

    public static String address(NodeId id) {
        return "machine.xhtml?id=" + URLEncoder.encode(id.value(), StandardCharsets.UTF_8);
    }

    /** The same with an open GPU, unless it is null. */
    public static String address(NodeId id, @Nullable Integer gpu) {
        return address(id) + (gpu == null ? "" : "&gpu=" + gpu);
    }

    /** Gives the answer its status, before anything of the page is written. */
    public void answer() {
        if (!isKnown()) {
            FacesContext.getCurrentInstance().getExternalContext().setResponseStatus(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    /** Whether there is such a node. */
    public boolean isKnown() {
        return node != null;
    }

    /** The id that was asked for; empty where there is none, or what was given can be none. */
    public String getAsked() {
        return asked != null && NodeId.isValid(asked) ? asked : "";
    }

    private NodeView node() {
        return Objects.requireNonNull(node, "a page of no node shows nothing of it");
    }

    private Cell cell(Column column) {
        return column.cell(
                new Row(node(), node().state().gpus().stream().findFirst().orElse(null)));
    }

    public String getId() {
        return node().id().value();
    }

    /** Its name, with a mark where another node has the same. */
    public String getName() {
        return cell(Column.NODE).text();
    }

    /** Its name without any mark; empty if there is no such node. */
    public String getHost() {
        return node == null ? "" : node.name();
    }

    /** Its state in a word, for example {@code "offline since 03:12"}. */
    public String getState() {
        return localized(NodeStatusText.of(node()).status());
    }

    /** The reason behind the state, with the dash before it; empty for none. */
    public String getWhy() {
        return localized(NodeStatusText.of(node()).notes());
    }

    private String localized(String text) {
        return ReaderZone.localise(text, zone.get(), Instant.now());
    }

    /** What is wrong, the worst first, and remarks. */
    public List<ProblemCard> getProblems() {
        return ProblemCard.withRemarks(node(), gpus, zone.get());
    }

    /** The last error of the GPU source, if its GPUs have a problem now; empty for none. */
    public String getSourceError() {
        NodeState state = node().state();
        String error = state.host().gpuSource().lastError();
        return state.hasGpuTrouble() ? Objects.requireNonNullElse(error, "") : "";
    }

    /** Class for the style sheet, by its state. */
    public String getStyleClass() {
        String state = "is-" + EnumWords.of(node().membership());
        return isLive() && node().isInTrouble() ? state + " in-trouble" : state;
    }

    /** Whether it needs attention. */
    public boolean isInTrouble() {
        return node().isInTrouble();
    }

    /** Whether it is the node that serves this page. */
    public boolean isSelf() {
        return node().self();
    }

    public List<LabelLink> getLabels() {
        return node().state().host().system().labels().stream()
                // The page has a notice for maintenance.
                .filter(label -> !Label.isOfMaintenance(label.name()))
                .map(LabelLink::of)
                .toList();
    }

    /** Whether it exists only in a simulation. */
    public boolean isSimulated() {
        return node().state().simulated();
    }

    /** Whether CoreLink runs in a container there. */
    public boolean isInContainer() {
        return node().state().host().system().machine().traits().contains(HostTrait.CONTAINER);
    }

    /** Whether its values hold now; else they are the last that are known. */
    public boolean isLive() {
        return node().membership() == MemberState.ONLINE;
    }

    /** How long ago it was heard. */
    public String getSeen() {
        return Quantity.age(TimeUnit.MILLISECONDS.toSeconds(silentMillis));
    }

    /** The values of the node as a whole. */
    public List<FactGroup> getGroups() {
        return sheet.groups().stream().filter(group -> !isFolded(group)).toList();
    }

    /** The rows that only matter when something is wrong, while nothing is. */
    public List<FactGroup> getDiagnostics() {
        return sheet.groups().stream().filter(this::isFolded).toList();
    }

    private boolean isFolded(FactGroup group) {
        return NodeDiagnostics.isFolded(group, node(), isBehind());
    }

    public List<GpuSheet> getGpus() {
        return gpus;
    }

    public boolean isMixed() {
        return !gpus.isEmpty() && getModel().isEmpty();
    }

    /** Indexes of its GPUs, separated by commas. */
    public String getAllGpus() {
        return indexes(_ -> true);
    }

    /** The same of those that are free. */
    public String getFreeGpus() {
        return indexes(GpuSheet::free);
    }

    /** Who uses or has reserved each GPU, a line for each. */
    public String getUses() {
        return Row.of(node())
                .filter(row -> row.gpu() != null)
                .map(row -> row.users().isEmpty() && row.holders().isEmpty()
                        ? row.availability()
                                .flatMap(Availability::reason)
                                .map(Reason::describe)
                                .orElse("free")
                        : Column.USER.cell(row).text())
                .collect(Collectors.joining("\n"));
    }

    private String indexes(Predicate<GpuSheet> choice) {
        return gpus.stream()
                .filter(choice)
                .map(gpu -> Integer.toString(gpu.index()))
                .collect(Collectors.joining(","));
    }

    /** Their number and model, for example {@code "8 × H200"}; empty if there are several models, or no GPU. */
    public String getModel() {
        List<String> models = gpus.stream().map(GpuSheet::model).distinct().toList();
        return models.size() == 1 ? gpus.size() + " × " + models.getFirst() : "";
    }

    /** How old their readings are. */
    public String getAgeOfGpus() {
        return Objects.requireNonNullElse(NodeSheet.ageOfGpus(node(), silentMillis), Cell.UNKNOWN.text());
    }

    /** Whether these readings are late. */
    public boolean isBehind() {
        Long millis = node().state().host().ages().later(silentMillis).of(NodeSource.GPUS);
        return millis != null && millis >= LATE_MILLIS;
    }

    /** Whether the processes of any GPU are known. */
    public boolean isProcessesKnown() {
        return gpus.stream().anyMatch(GpuSheet::processesKnown);
    }

    /** Name of the reader's time zone. */
    public String getZone() {
        return ReaderZone.name(zone.get());
    }

    /** Its id as a part of a path. */
    public String getEncodedId() {
        return URLEncoder.encode(getId(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    public String getAddress() {
        return address(node().id());
    }

    public String getHistory() {
        return "api/v1/nodes/" + getEncodedId() + "/history";
    }

    /** The plots of each GPU. */
    public List<Plot> getPlots() {
        return Plot.ofGpus(node().state());
    }

    /** The plots of the node as a whole. */
    public List<Plot> getOwnPlots() {
        return Plot.ofNode();
    }

    /** The newest value in a plot of the node as a whole. */
    public String own(Plot plot) {
        return TrackedMetric.OF_NODE.stream()
                .filter(metric -> metric.key().equals(plot.key()))
                .map(metric ->
                        Quantity.percent(metric.reading().apply(node().state())).text())
                .findFirst()
                .orElseThrow();
    }
}
