package org.corelink.feature.alert;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.ui.page.dashboard.ProblemGroup;

/** One row, or the rows of many nodes with the same alert, which the page folds into one. */
public record AlertGroup(List<AlertRow> rows) {
    public AlertGroup {
        rows = List.copyOf(rows);
    }

    /** Keeps the order. A folded group takes the place of its first row. */
    static List<AlertGroup> of(List<AlertRow> rows) {
        return ProblemGroup.together(rows, AlertRow::topic, AlertRow::link).stream()
                .map(AlertGroup::new)
                .toList();
    }

    public boolean isFolded() {
        return rows.size() > 1;
    }

    /** The row that started first. */
    public AlertRow first() {
        return rows.stream()
                .min(Comparator.comparing(AlertRow::start, Comparator.nullsLast(Comparator.naturalOrder())))
                .orElseThrow();
    }

    /** Its id in the page, which stays the same as nodes come and go. */
    public String id() {
        return rows.getFirst().topic();
    }

    public long nodeCount() {
        return rows.stream().map(AlertRow::link).distinct().count();
    }

    public String hosts() {
        return rows.stream().map(AlertRow::host).distinct().collect(Collectors.joining(", "));
    }

    /** The next step, if it is the same for all nodes; empty otherwise. */
    public String nextStep() {
        List<String> steps = rows.stream().map(AlertRow::sharedStep).distinct().toList();
        return steps.size() == 1 ? steps.getFirst() : "";
    }

    /** What its Silence form sends. */
    public String keys() {
        return rows.stream()
                .filter(row -> !row.isInMaintenance())
                .map(AlertRow::keys)
                .distinct()
                .collect(Collectors.joining(","));
    }

    public boolean isResolvable() {
        return rows.stream().allMatch(AlertRow::isResolvable);
    }

    public boolean isInMaintenance() {
        return rows.stream().allMatch(AlertRow::isInMaintenance);
    }
}
