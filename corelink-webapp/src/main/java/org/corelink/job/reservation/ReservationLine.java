package org.corelink.job.reservation;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * A reservation on the page of its node. Times are instants, which the page shows in the reader's zone.
 *
 * @param gpus indexes of the GPUs
 * @param user for whom
 * @param start when it begins; null for one that holds now
 * @param until when it ends; empty for a job without a time limit
 * @param purpose in the user's words, or the job
 * @param unused since when the user has run nothing there; empty if that is short
 * @param others who else uses these GPUs now; empty for nobody
 * @param job whether a program has taken the GPUs, as by Slurm. Those of {@code corelink run} are listed as jobs
 * @param firm whether it is a firm one that has yet to start
 */
public record ReservationLine(
        List<Integer> gpus,
        String user,
        @Nullable Instant start,
        String until,
        String purpose,
        String unused,
        String others,
        boolean job,
        boolean firm) {
    public ReservationLine {
        gpus = List.copyOf(gpus);
    }

    static List<ReservationLine> of(NodeView node) {
        Stream<ReservationLine> plans = PlanReading.of(node.state()).plans().stream()
                .sorted(Comparator.comparing(Plan::start))
                .map(plan -> new ReservationLine(
                        plan.gpus(),
                        plan.user(),
                        plan.start(),
                        Quantity.time(plan.end()),
                        plan.purpose(),
                        "",
                        "",
                        false,
                        plan.isFirm()));
        return Stream.concat(current(node), plans).toList();
    }

    private static Stream<ReservationLine> current(NodeView node) {
        return node.state().host().reservations().reservations().stream()
                .filter(each -> each.scheduler() != Reservation.Scheduler.CORELINK)
                .map(each -> new ReservationLine(
                        each.gpus(),
                        each.user(),
                        null,
                        each.end() == null ? "" : Quantity.time(each.end()),
                        each.purpose(),
                        each.unusedSince() == null ? "" : Quantity.time(each.unusedSince()),
                        others(node, each),
                        each.job(),
                        false));
    }

    private static String others(NodeView node, Reservation reservation) {
        return Row.of(node)
                .filter(row -> row.reservations().contains(reservation))
                .flatMap(row ->
                        row.users().stream().filter(user -> !row.holders().contains(user)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** When it begins; empty for one that holds now. */
    public String from() {
        return start == null ? "" : Quantity.time(start);
    }

    /** {@code "GPUs 0, 1"}. */
    public String name() {
        return Reservation.names(gpus);
    }
}
