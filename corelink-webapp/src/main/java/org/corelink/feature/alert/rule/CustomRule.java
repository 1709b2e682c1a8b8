package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Column;
import org.corelink.cluster.Row;
import org.corelink.cluster.health.Delays;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.SearchContext;
import org.corelink.feature.alert.rule.AlertRule.Finding;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;

/** Rules in the search language. */
public final class CustomRule {
    private CustomRule() {}

    /**
     * A rule for the rows that a search finds.
     *
     * @throws IllegalArgumentException with the reason if the search is not valid
     */
    public static AlertRule of(String name, String search, Duration duration) {
        Query query = switch (Query.parse(search)) {
            case QueryResult.Understood(Query understood) -> understood;
            case QueryResult.Misunderstood(String message, int _) -> throw new IllegalArgumentException(message);
        };
        if (query.isAll() || query.needsUser()) {
            throw new IllegalArgumentException(
                    "a rule needs a condition that doesn't depend on who is signed in, such as temp>83");
        }
        return new AlertRule(
                name,
                query.toString(),
                Delays.ofAlert(duration),
                (node, now) -> findings(
                        name,
                        query,
                        Row.of(node)
                                .filter(query.at(new SearchContext(now.nanos(), null)))
                                .toList()));
    }

    /** Free GPUs of a node are a single alert: which of them are free can change. */
    private static List<Finding> findings(String name, Query query, List<Row> rows) {
        if (query.wantedFree() == 0 || rows.isEmpty()) {
            return rows.stream().map(row -> finding(name, row, query.columns())).toList();
        }
        List<Integer> gpus = rows.stream()
                .flatMap(row -> Stream.ofNullable(row.gpu()))
                .map(Gpu::index)
                .toList();
        return List.of(new Finding(null, "Matches the rule " + name + " (" + Reservation.names(gpus) + " free)"));
    }

    private static Finding finding(String name, Row row, Set<Column> columns) {
        Gpu gpu = row.gpu();
        String values = columns.stream()
                .sorted()
                .filter(column -> !column.cell(row).equals(Cell.NONE)
                        && !column.cell(row).text().isEmpty())
                .map(column -> column.key() + " " + column.cell(row).text())
                .collect(Collectors.joining(", "));
        return new Finding(
                gpu == null ? null : (Integer) gpu.index(),
                (gpu == null ? "Matches" : "GPU " + gpu.index() + " matches") + " the rule " + name
                        + (values.isEmpty() ? "" : " (" + values + ")"));
    }
}
