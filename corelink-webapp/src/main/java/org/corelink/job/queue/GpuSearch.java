package org.corelink.job.queue;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.SearchContext;
import org.corelink.job.RunPeriod;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.shared.Impure;

/** Chooses GPUs of this node by a search. */
@Impure
public record GpuSearch(Query query, String user, Supplier<ClusterView> view) implements GpuChoice {
    /** Columns whose values can differ as soon as a GPU is unused. */
    private static final Set<Column> CHANGING = Set.of(
            Column.TEMPERATURE,
            Column.POWER,
            Column.FAN,
            Column.CLOCK,
            Column.CPU,
            Column.RAM,
            Column.UPTIME,
            Column.FREE);

    @Override
    public boolean accepts(Gpu gpu) {
        return view.get().self().stream().anyMatch(node -> matches(node, gpu));
    }

    @Override
    public boolean couldAccept(Gpu gpu) {
        return view.get().self().stream().anyMatch(node -> couldMatch(node, gpu));
    }

    @Override
    public Availability availability(Gpu gpu) {
        return view.get().self().map(node -> node.availability(gpu)).orElse(Availability.of(Reason.NO_DATA));
    }

    @Override
    public int severity(Gpu gpu) {
        return view.get().self().map(node -> new Row(node, gpu).severity()).orElse(0);
    }

    private boolean matches(NodeView node, Gpu gpu) {
        return matches(query, node, gpu);
    }

    private boolean matches(Query query, NodeView node, Gpu gpu) {
        return query.at(new SearchContext(System.nanoTime(), user)).test(new Row(node, gpu));
    }

    /** How many free GPUs of a node match, and can be used together. */
    public long free(NodeView node) {
        return together(node.state().gpus(), gpu -> node.isFree(gpu) && matches(node, gpu));
    }

    /** The same without those that a firm reservation keeps from a job. */
    public long free(NodeView node, RunPeriod job) {
        List<Plan> plans = PlanReading.of(node.state()).plans();
        return together(
                node.state().gpus(),
                gpu -> node.isFree(gpu)
                        && matches(node, gpu)
                        && job.blocker(plans, gpu.index()).isEmpty());
    }

    private static long together(List<Gpu> gpus, Predicate<Gpu> isSuitable) {
        List<Gpu> suitable = gpus.stream().filter(isSuitable).toList();
        return GpuVendor.together(suitable).stream().mapToLong(List::size).max().orElse(0);
    }

    /** How many GPUs of a node can match as soon as they are unused, and be used together. */
    public long possible(NodeView node) {
        Query lasting = query.without(CHANGING);
        List<Gpu> parts = node.state().gpus().stream()
                .flatMap(gpu -> gpu.parts().stream())
                .toList();
        long found = together(parts, gpu -> matches(lasting, node, unused(gpu)));
        // A search for more than a part has finds the whole GPU.
        return found == 0 ? together(node.state().gpus(), gpu -> matches(lasting, node, unused(gpu))) : found;
    }

    /** Whether the GPU, or a part of it, can match as soon as it is unused. */
    public boolean couldMatch(NodeView node, Gpu gpu) {
        Query lasting = query.without(CHANGING);
        return Stream.concat(Stream.of(gpu), gpu.parts().stream())
                .anyMatch(each -> matches(lasting, node, unused(each)));
    }

    private static Gpu unused(Gpu gpu) {
        Integer total = gpu.reading().memoryTotalMiB();
        Gpu unused = gpu.withoutReading().with(GpuMetric.UTILIZATION, 0).with(GpuMetric.MEMORY_USED, 0);
        return (total == null ? unused : unused.with(GpuMetric.MEMORY_TOTAL, total)).withFree(true);
    }
}
