package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.cluster.GpuTimes;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.SearchContext;
import org.corelink.job.RunPeriod;
import org.corelink.job.queue.GpuSelection;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;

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

    /** How likely a GPU is to be free at the start, the best first. */
    private enum Outlook {
        FREE,
        FREE_IN_TIME,
        IN_USE
    }

    /** The largest group of a node's GPUs that can be reserved and used together, the best first. */
    List<Gpu> available(NodeView node) {
        List<Gpu> gpus = node.state().gpus().stream()
                .filter(gpu -> suits(node, gpu) && isAvailable(node, gpu))
                .sorted(Comparator.comparing((Gpu gpu) -> outlook(node, gpu))
                        .thenComparingInt(gpu -> new Row(node, gpu).severity()))
                .toList();
        return GpuVendor.together(gpus).stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** The best GPUs of a node that has enough. Their outlook matters more than the links between them. */
    List<Gpu> pick(NodeView node, int count) {
        List<Gpu> available = available(node);
        Outlook best = outlook(node, available.getFirst());
        List<Gpu> equals =
                available.stream().filter(gpu -> outlook(node, gpu) == best).toList();
        return new GpuSelection(node.state().gpus(), node::isFree, gpu -> new Row(node, gpu).severity())
                .pick(equals.size() >= count ? equals : available.subList(0, count), count)
                .orElseThrow();
    }

    /** The nodes with enough GPUs. Those whose GPUs will be free come first, then this one, healthy ones, and those with the fewest to spare. */
    List<NodeView> candidates(List<NodeView> nodes, int count) {
        List<Candidate> candidates = new ArrayList<>();
        for (NodeView node : nodes) {
            List<Gpu> available = available(node);
            if (available.size() >= count) {
                candidates.add(new Candidate(node, outlook(node, available.get(count - 1)), available.size()));
            }
        }
        return candidates.stream()
                .sorted(Comparator.comparing((Candidate each) -> each.worst == Outlook.IN_USE)
                        .thenComparing(each -> !each.node.self())
                        .thenComparing(Candidate::worst)
                        .thenComparingInt(each -> each.node.severity())
                        .thenComparingInt(Candidate::availableGpus))
                .map(Candidate::node)
                .toList();
    }

    private record Candidate(NodeView node, Outlook worst, int availableGpus) {}

    /** Future reservations on this GPU that overlap the period, including the user's own. */
    Stream<Plan> conflicts(NodeView node, Gpu gpu) {
        Instant end = start().plus(Duration.ofMinutes(booking.request().minutes()));
        return PlanReading.of(node.state()).plans().stream()
                .filter(plan -> plan.gpus().contains(gpu.index())
                        && plan.start().isBefore(end)
                        && plan.end().isAfter(start()));
    }

    private Instant start() {
        return Objects.requireNonNullElse(booking.start(), now);
    }

    /** A later start only conflicts with other reservations, whatever runs on the GPU now. */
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
        boolean isStillReserved =
                new Row(node, gpu).reservations().stream().anyMatch(each -> !each.job() && !endsInTime(each));
        return !isStillReserved
                && availability
                        .without(Reason.RESERVED, Reason.JOB, Reason.PROCESS, Reason.RECENT_USE)
                        .without(Reason.UNLISTED_LOAD, Reason.UNLISTED_MEMORY)
                        .isFree();
    }

    private Outlook outlook(NodeView node, Gpu gpu) {
        if (node.isFree(gpu)) {
            return Outlook.FREE;
        }
        Row row = new Row(node, gpu);
        if (jobsEndBefore(row, start(), now)) {
            return Outlook.FREE_IN_TIME;
        }
        boolean isReleased = !row.reservations().isEmpty()
                && row.holders().containsAll(row.users())
                && row.reservations().stream().allMatch(this::endsInTime);
        boolean isUnused = node.availability(gpu)
                .without(Reason.RECENT_USE, Reason.MAINTENANCE)
                .isFree();
        return isReleased || isUnused ? Outlook.FREE_IN_TIME : Outlook.IN_USE;
    }

    /** Whether the time limits of all jobs on the GPU end them by then. */
    static boolean jobsEndBefore(Row row, Instant time, Instant now) {
        Duration timeLeft = GpuTimes.of(row).timeLeft();
        return timeLeft != null && !RunPeriod.latestEnd(now, timeLeft).isAfter(time);
    }

    private boolean endsInTime(Reservation reservation) {
        return reservation.end() != null && !reservation.end().isAfter(start());
    }
}
