package org.corelink.feature.model;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.fit.RoomReport;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.node.HostReading;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModelSummary;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.ui.Feature;
import org.corelink.ui.api.ApiResponse;
import org.corelink.ui.api.MetricsText;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.Menu;

/** Finds the model servers on the GPUs of this node, and shows those of all nodes. */
@Impure
public final class Models implements Feature {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Console console;
    private final Supplier<Optional<EnergyPrice>> price;
    private final ModelWatch watch = new ModelWatch(new LocalModelHost(this::clusterInterfaces));
    private final TaskThread thread = new TaskThread("models");

    /** GPUs that have worked since the last look at the servers. */
    private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

    private volatile Own own = new Own(List.of(), List.of());

    private record Own(List<ServedModel> models, List<ServedModel> idleServers) {}

    /**
     * Starts to look for servers.
     *
     * @param price of energy now
     */
    public Models(Console console, Supplier<Optional<EnergyPrice>> price) {
        this.console = console;
        this.price = price;
        thread.repeat("Polling the model servers", PAUSE, this::find);
    }

    /** The models of all nodes. */
    ModelListing listing() {
        return ModelListing.of(console.view(), price.get());
    }

    /** The list of models, their metrics, and the nodes with room for a model. */
    static List<Route> routes(Function<ClusterView, ModelListing> listing) {
        return List.of(
                Route.ofView("/api/v1/models", snapshot -> ModelJson.of(listing.apply(snapshot.view()))),
                Route.json(
                        "/api/v1/models/room",
                        call -> call.answer(RoomReport.of(
                                        call.snapshot().view(),
                                        call.number("mib", 0, Integer.MAX_VALUE, 0),
                                        call.flag("shared"),
                                        call.flag("own") ? call.request().user() : null)
                                .toJson()),
                        "mib",
                        "shared",
                        "own"),
                Route.of(
                        "/api/v1/models/metrics",
                        Stream.of(MetricsText.values())
                                .map(MetricsText::mediaType)
                                .toList(),
                        call -> metrics(
                                call, listing.apply(call.snapshot().view()).models())));
    }

    @Override
    public List<Route> routes() {
        return routes(view -> ModelListing.of(view, price.get()));
    }

    private static ApiResponse metrics(Route.Call call, List<ModelLine> lines) {
        MetricsText format = Stream.of(MetricsText.values())
                .filter(each -> each.mediaType().equals(call.type()))
                .findFirst()
                .orElse(MetricsText.PROMETHEUS);
        return call.answer(format.write(ModelMetrics.of(lines))).with("Content-Type", format.contentType());
    }

    @Override
    public Optional<Menu.Entry> menu() {
        return Optional.of(new Menu.Entry("/models.xhtml", "models.title", () -> true));
    }

    private List<String> clusterInterfaces() {
        return console.view().self().stream()
                .flatMap(node -> node.state().host().links().stream())
                .map(NetworkLink::name)
                .toList();
    }

    private void find() {
        Set<Integer> worked = new HashSet<>(busy);
        busy.removeAll(worked);
        List<Gpu> gpus = console.view().self().map(node -> node.state().gpus()).orElse(List.of());
        try {
            own = new Own(watch.look(gpus, worked, System.nanoTime()), watch.idleServers());
        } catch (InterruptedException e) {
            // The console ends.
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void look(ClusterView view, Moment now) {
        view.self()
                .map(NodeView::state)
                .ifPresent(state -> state.gpus().stream()
                        .filter(gpu -> {
                            Integer percent = gpu.reading().utilizationPercent();
                            return percent != null && percent >= FreeGpu.BUSY_PERCENT;
                        })
                        .forEach(gpu -> busy.add(gpu.index())));
    }

    /** Without the GPU time of users, the node publishes no processes either. */
    @Override
    public HostReading published(HostReading host) {
        Own now = own;
        return host.usage() == null ? host : publish(host, now.models, now.idleServers);
    }

    static HostReading publish(HostReading host, List<ServedModel> models, List<ServedModel> idleServers) {
        HostReading listed = models.isEmpty() ? host : host.with(ServedModel.SECTION, models);
        boolean isCut =
                listed.sections().get(ServedModel.SECTION).orElse(List.of()).size() < models.size();
        return isCut || !idleServers.isEmpty()
                ? listed.with(ServedModelSummary.SECTION, new ServedModelSummary(models.size(), idleServers))
                : listed;
    }

    @Override
    public void close() {
        thread.close();
    }
}
