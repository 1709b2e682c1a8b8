package org.corelink.feature.terminal;

import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterTotals;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.cluster.GpuTimes;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.EnumWords;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.table.CellText;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.Listing.ListedRow;
import org.corelink.ui.table.Listing.RowAlert;
import org.corelink.ui.table.Listing.Totals;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TableColumns;
import org.corelink.ui.terminal.TerminalTime;

/**
 * Builds listings from one view of the cluster.
 *
 * @param zone the reader's time zone
 */
record ListingBuilder(ClusterView view, List<NodeAlert> alerts, long nowNanos, Instant now, ZoneRules zone) {

    /** Reasons that neither a user nor a job explains. */
    private static final Set<Reason> WITHOUT_JOB = Set.of(Reason.RECENT_USE, Reason.DESKTOP, Reason.UNUSABLE);

    /** @param user whose GPUs the search {@code mine} finds */
    Listing build(RowSelection selection, String user) {
        List<Row> all = Row.of(view);
        Set<Column> columns = TableColumns.needed(selection.columns());
        columns.add(Column.QUEUED);
        Map<NodeId, List<NodeAlert>> byNode = alerts.stream().collect(Collectors.groupingBy(NodeAlert::node));
        List<ListedRow> rows = selection.rows(all, new SearchContext(nowNanos, user)).stream()
                .map(row -> new ListedRow(
                        row.node().id().value(),
                        values(row, columns),
                        alertsOf(row, byNode.getOrDefault(row.node().id(), List.of()))))
                .toList();
        return new Listing(totals(), rows, all.size());
    }

    /** A sentence for each node in maintenance. */
    List<String> maintenance() {
        return view.nodes().stream()
                .flatMap(node -> node.maintenance(now).stream()
                        .map(maintenance -> StyledLine.printable(
                                maintenance.describe(node.name(), new TerminalTime(now, zone)::format))))
                .toList();
    }

    Totals totals() {
        SequencedMap<String, Long> byState = new LinkedHashMap<>();
        for (MemberState state : MemberState.values()) {
            byState.put(EnumWords.of(state), 0L);
        }
        view.nodes().forEach(node -> byState.merge(EnumWords.of(node.membership()), 1L, Long::sum));
        ClusterTotals totals = ClusterTotals.of(view);
        return new Totals(
                totals.nodes(),
                byState,
                view.nodes().stream().filter(NodeView::isAsleep).count(),
                totals.gpus(),
                totals.freeGpus(),
                alerts.stream().map(NodeAlert::node).distinct().count(),
                view.limits().stream().map(limit -> limit.replace('_', '-')).toList());
    }

    private Map<String, Object> values(Row row, Set<Column> columns) {
        Map<String, Object> values = new HashMap<>();
        for (Column column : columns) {
            switch (column.meaning()) {
                case Amount amount -> {
                    Double value = amount.value().at(row, nowNanos);
                    if (value != null && Double.isFinite(value)) {
                        values.put(column.key(), value / amount.unit().usual().factor());
                    }
                }
                case Words words -> {
                    List<String> all = words.words().apply(row);
                    // No users is known, unlike the empty lists of other columns.
                    if (all != null && (!all.isEmpty() || column == Column.USER)) {
                        values.put(column.key(), String.join(", ", all));
                    }
                }
            }
        }
        row.availability().ifPresent(availability -> {
            values.put(ListedRow.GPU_STATUS, GpuStatus.of(row, availability).word());
            if (row.reading().processes() != null) {
                values.put(ListedRow.JOB, row.programText());
            }
            if (row.reading().processes() != null || row.isStarting()) {
                values.put(ListedRow.JOB_TITLE, Column.RUN.cell(row).text());
            }
            GpuTimes.nextPlan(row)
                    .ifPresent(plan -> values.put(
                            ListedRow.PLAN, plan.user() + " from " + time(plan.start()) + plan.firmSuffix()));
            List<String> times = GpuTimes.of(row).describe(ListingBuilder::duration);
            if (!times.isEmpty()) {
                values.put(ListedRow.TIMES, String.join(", ", times));
            }
            if (row.isStarting() && row.reservations().stream().allMatch(Reservation::job)) {
                values.put(ListedRow.STARTING, "starting");
            }
            availability
                    .reason()
                    .filter(WITHOUT_JOB::contains)
                    .ifPresent(
                            reason -> values.put(ListedRow.REASON, reason.describe(Objects.requireNonNull(row.gpu()))));
            String reservation = row.reservations().stream()
                    .filter(each -> !each.isUnidentified())
                    .map(each -> describe(each, row.users()))
                    .filter(text -> !text.isEmpty())
                    .distinct()
                    .collect(Collectors.joining(", "));
            if (!reservation.isEmpty()) {
                values.put(ListedRow.RESERVATION, reservation);
            }
        });
        return values;
    }

    /** These times are only known to the minute. */
    private static String duration(Duration time) {
        return time.toMinutes() == 0 ? "<1m" : CellText.duration(time.toSeconds());
    }

    /** {@code "until 18:00"}, or {@code "ben until 18:00"} if the user column has somebody else. */
    private String describe(Reservation reservation, List<String> users) {
        boolean isOwn = users.contains(reservation.user());
        if (reservation.job() && isOwn && !reservation.isOfSlurm()) {
            // The job column has the program already.
            return "";
        }
        String holder = isOwn || users.isEmpty() ? "" : reservation.user() + " ";
        Instant end = reservation.end();
        String until = end == null ? "" : "until " + time(end) + " ";
        String purpose = until.isEmpty() || reservation.purpose().isEmpty()
                ? reservation.purpose()
                : "(" + reservation.purpose() + ")";
        String text = (holder + until + purpose).strip();
        return text.isEmpty() ? "reserved" : text;
    }

    String time(Instant time) {
        return new TerminalTime(now, zone).format(time);
    }

    /** The alerts of the row's GPU, of its whole node, and of GPUs that have no row because they are missing. */
    private List<RowAlert> alertsOf(Row row, List<NodeAlert> ofNode) {
        Gpu gpu = row.gpu();
        return ofNode.stream()
                .filter(alert -> gpu == null
                        || alert.gpu() == null
                        || alert.gpu() == gpu.index()
                        || row.node().state().gpus().stream().noneMatch(other -> other.index() == alert.gpu()))
                .map(alert -> new RowAlert(text(alert), alert.isCritical()))
                .distinct()
                .toList();
    }

    String text(NodeAlert alert) {
        return ReaderZone.localise(alert.text(), zone.getOffset(now), now);
    }
}
