package org.corelink.job.reservation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.PrintableText;
import org.corelink.ui.terminal.TerminalTime;

/**
 * Tells somebody in a terminal who holds a node's GPUs.
 *
 * @param showsNames whether the reader may see users and their jobs
 * @param jobStart when the {@code corelink run} job on the GPU with this index started; empty if that is unknown
 */
public record GpuHolders(
        NodeView node, TerminalTime time, boolean showsNames, IntFunction<Optional<Instant>> jobStart) {
    private static final int MAX_LINE = 200;

    /** A line for each group of these GPUs that isn't free: {@code GPUs 0, 1: in use by anna (train.py) since 14:02}. */
    public List<String> describe(Predicate<Gpu> chosen) {
        Map<String, List<Integer>> groups = new LinkedHashMap<>();
        for (Gpu gpu : node.state().gpus()) {
            if (!node.isFree(gpu) && chosen.test(gpu)) {
                groups.computeIfAbsent(describe(gpu), _ -> new ArrayList<>()).add(gpu.index());
            }
        }
        return groups.entrySet().stream()
                .map(group ->
                        PrintableText.clean(Reservation.names(group.getValue()) + ": " + group.getKey(), MAX_LINE))
                .toList();
    }

    private String describe(Gpu gpu) {
        Row row = new Row(node, gpu);
        Reservation held = row.reservations().stream()
                .filter(each -> !each.isUnidentified())
                .findFirst()
                .orElse(null);
        if (held != null && held.job()) {
            return "in use" + by(held.user() + note(held)) + since(row) + until(held, ", until ");
        }
        String reserved = held == null ? "" : "reserved" + by(held.user() + note(held)) + until(held, " until ");
        if (row.users().isEmpty()) {
            Optional<Reservation> closed = node.state()
                    .host()
                    .reservations()
                    .of(gpu.index())
                    .filter(each -> each.scheduler() == Reservation.Scheduler.CLOSED);
            return held != null
                    ? reserved
                    : closed.isPresent()
                            ? closed.get().purpose()
                            : node.availability(gpu)
                                            .reason()
                                            .map(reason -> reason.describe(gpu))
                                            .orElseThrow()
                                    + since(row);
        }
        return "in use" + by(users(row)) + since(row) + (row.isIdle() ? " but idle" : "")
                + (held == null ? "" : ", " + reserved);
    }

    /** {@code "anna (train.py), ben"}. */
    private static String users(Row row) {
        return row.users().stream().map(user -> user + programs(row, user)).collect(Collectors.joining(", "));
    }

    private static String programs(Row row, String user) {
        List<String> names = row.reading()
                .jobs()
                .filter(process -> user.equals(process.owner().user()))
                .flatMap(process -> Optional.ofNullable(process.owner().program()).stream())
                .distinct()
                .toList();
        return names.isEmpty() ? "" : " (" + String.join(", ", names) + ")";
    }

    private static String note(Reservation reservation) {
        String note = reservation.isOfSlurm() ? ("Slurm job " + reservation.jobId()).strip() : reservation.purpose();
        return note.isEmpty() ? "" : " (" + note + ")";
    }

    private String by(String who) {
        return showsNames ? " by " + who : "";
    }

    private String since(Row row) {
        return Optional.ofNullable(row.gpu())
                .flatMap(gpu -> jobStart.apply(gpu.index()))
                .or(() -> Optional.ofNullable(row.runningSeconds()).map(time.now()::minusSeconds))
                .map(start -> " since " + time.format(start))
                .orElse("");
    }

    private String until(Reservation reservation, String prefix) {
        return reservation.end() == null ? "" : prefix + time.format(reservation.end());
    }
}
