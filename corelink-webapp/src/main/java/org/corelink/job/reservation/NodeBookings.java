package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.job.QueueOrder;
import org.corelink.job.queue.QueueReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/** The queue and the future reservations of a node, for lists of jobs. */
public final class NodeBookings {
    private NodeBookings() {}

    /**
     * One or more commands in the queue.
     *
     * @param position of the first one, from 1
     * @param user empty if unknown
     * @param program empty if unknown
     * @param gpus how many each command needs; null if unknown
     * @param waited how long the first one has been queued; null if unknown
     */
    public record Queued(
            int position,
            int count,
            String user,
            String program,
            @Nullable Integer gpus,
            @Nullable Duration waited) {}

    /** A reservation that starts later. */
    public record Planned(Instant start, Reservation reservation, boolean isFirm) {}

    /** Commands whose details the node didn't send come last, as one entry. */
    public static List<Queued> queue(NodeView node) {
        Long uptime = node.state().uptimeSeconds();
        List<QueueReading.Group> groups = node.state()
                .host()
                .sections()
                .get(QueueReading.SECTION)
                .map(QueueReading::groups)
                .orElse(List.of());
        List<Queued> queue = new ArrayList<>();
        int listed = 0;
        for (QueueReading.Group group : groups) {
            Duration waited = uptime == null ? null : Duration.ofSeconds(Math.max(0, uptime - group.sinceSeconds()));
            queue.add(new Queued(listed + 1, group.count(), group.user(), group.program(), group.gpus(), waited));
            listed += group.count();
        }
        Double total = node.state().value(NodeMetric.WAITING);
        if (total != null && total > listed) {
            // Earlier releases send only the first few users.
            String users =
                    listed == 0 ? String.join(", ", PlanReading.of(node.state()).waiting()) : "";
            queue.add(new Queued(listed + 1, total.intValue() - listed, users, "", null, null));
        }
        return queue;
    }

    public static QueueOrder order(NodeView node) {
        return node.state()
                .host()
                .sections()
                .get(QueueReading.SECTION)
                .map(QueueReading::order)
                .orElse(QueueOrder.FAIR);
    }

    public static List<Planned> planned(NodeView node) {
        return PlanReading.of(node.state()).plans().stream()
                .map(plan -> new Planned(
                        plan.start(),
                        new Reservation(plan.gpus(), plan.user(), plan.end(), plan.purpose(), null, false),
                        plan.isFirm()))
                .toList();
    }
}
