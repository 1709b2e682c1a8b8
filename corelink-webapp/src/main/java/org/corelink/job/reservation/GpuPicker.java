package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.SearchContext;
import org.corelink.job.queue.GpuSelection;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;

/**
 * Chooses the GPUs for a reservation.
 *
 * @param booking its user and period; its GPUs don't matter
 * @param query which GPUs are suitable
 */
record GpuPicker(Booking booking, Query query, Instant now, SearchContext context) {
    /** Whether the GPU is suitable, regardless of who has it now. */
    boolean suits(NodeView node, Gpu gpu) {
        return query.at(context).test(new Row(node, gpu));
    }

    /** The largest group of a node's GPUs that can be reserved and used together, the best first. */
    List<Gpu> available(NodeView node) {
        List<Gpu> gpus = node.state().gpus().stream()
                .filter(gpu -> suits(node, gpu) && isAvailable(node, gpu))
                .sorted(Comparator.comparing((Gpu gpu) -> !node.isFree(gpu))
                        .thenComparingInt(gpu -> new Row(node, gpu).severity()))
                .toList();
        return GpuVendor.together(gpus).stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** The best GPUs of a node that has enough. */
    List<Gpu> pick(NodeView node, int count) {
        return new GpuSelection(node.state().gpus(), node::isFree, gpu -> new Row(node, gpu).severity())
                .pick(available(node), count)
                .orElseThrow();
    }

    /** The nodes with enough GPUs: this one first, then healthy ones, then those with the fewest GPUs to spare. */
    List<NodeView> candidates(List<NodeView> nodes, int count) {
        return nodes.stream()
                .filter(node -> available(node).size() >= count)
                .sorted(Comparator.comparing((NodeView node) -> !node.self())
                        .thenComparing(node -> !node.isFree(available(node).get(count - 1)))
                        .thenComparingInt(NodeView::severity)
                        .thenComparingInt(node -> available(node).size()))
                .toList();
    }

    /** Future reservations on this GPU that overlap the period, including the user's own. */
    Stream<Plan> conflicts(NodeView node, Gpu gpu) {
        Instant end = start().plus(Duration.ofMinutes(booking.request().minutes()));
        return PlanReading.of(node).plans().stream()
                .filter(plan -> plan.gpus().contains(gpu.index())
                        && plan.start().isBefore(end)
                        && plan.end().isAfter(start()));
    }

    private Instant start() {
        return Objects.requireNonNullElse(booking.start(), now);
    }

    /** For a later start, a GPU may still be reserved, as long as that reservation ends in time. */
    private boolean isAvailable(NodeView node, Gpu gpu) {
        if (conflicts(node, gpu).findAny().isPresent()) {
            return false;
        }
        Availability availability = node.maintenance(start()).isPresent()
                ? node.availability(gpu).with(Reason.MAINTENANCE)
                : node.availability(gpu).without(Reason.MAINTENANCE);
        if (availability.isFree() || booking.start() == null) {
            return availability.isFree();
        }
        Row row = new Row(node, gpu);
        boolean endsInTime = !row.reservations().isEmpty()
                && row.holders().containsAll(row.users())
                && row.reservations().stream()
                        .allMatch(each -> each.end() != null && !each.end().isAfter(start()));
        return endsInTime
                && availability
                        .without(Reason.RESERVED, Reason.JOB, Reason.PROCESS, Reason.RECENT_USE)
                        .isFree();
    }
}
