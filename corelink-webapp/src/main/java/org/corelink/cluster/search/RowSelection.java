package org.corelink.cluster.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.Column.Shown;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.shared.text.TypedText;

/**
 * Rows, order and columns that a user has selected. Page, downloads and API share it.
 *
 * @param query which rows
 * @param sort in what order; rows that are equal in it stand by node and GPU
 * @param columns what of them, in the order of {@link Column}
 * @param troubleFirst whether rows that need a look come before all others
 */
public record RowSelection(Query query, List<SortKey> sort, Set<Column> columns, boolean troubleFirst) {
    /** Name of the parameter that holds the query. */
    public static final String QUERY = "q";

    /** Name of the parameter that holds the columns to sort by: {@code "-util,node"}. */
    public static final String SORT = "sort";

    /** Name of the parameter that holds the columns to show: {@code "node,util"}. */
    public static final String COLUMNS = "cols";

    /** Name of the parameter that puts trouble first. */
    public static final String TROUBLE = "trouble";

    /** Its one value. */
    public static final String FIRST = "first";

    public static final Set<String> PARAMETERS = Set.of(QUERY, SORT, COLUMNS, TROUBLE);

    /** Columns that a table has at first. */
    public static final Set<Column> USUAL_COLUMNS = columns(column -> column.shown() != Shown.OPTIONAL);

    /** More than this many columns to sort by make no difference that anybody sees. */
    private static final int MAX_SORT = 6;

    private static final Comparator<Row> WORST_FIRST =
            Comparator.comparingInt(Row::severity).reversed();

    public RowSelection {
        sort = List.copyOf(sort);
        columns = columns(columns::contains);
    }

    /**
     * A selection that was read, and what of it makes no sense and was left out, in words.
     *
     * @param faults empty if all is well
     */
    public record Reading(RowSelection selection, List<String> faults) {}

    /** Reads the parameters of these names. Never throws. */
    public static Reading read(Function<String, Optional<String>> parameter) {
        return read(parameter, USUAL_COLUMNS);
    }

    /** The same where {@code usual} are the columns without the parameter. */
    public static Reading read(Function<String, Optional<String>> parameter, Collection<Column> usual) {
        return read(parameter, usual, Query::parse);
    }

    /** The same for a cluster, whose labels tell a label key from a typo. */
    public static Reading read(
            Function<String, Optional<String>> parameter, Collection<Column> usual, ClusterView view) {
        return read(parameter, usual, text -> Query.parse(text, view));
    }

    private static Reading read(
            Function<String, Optional<String>> parameter,
            Collection<Column> usual,
            Function<String, QueryResult> parser) {
        List<String> faults = new ArrayList<>();
        Query query = switch (parser.apply(parameter.apply(QUERY).orElse(""))) {
            case QueryResult.Understood(Query understood) -> understood;
            case QueryResult.Misunderstood(String message, int _) -> {
                faults.add(message);
                yield Query.ALL;
            }
        };
        List<SortKey> sort = sort(parameter.apply(SORT).orElse(""), faults);
        Set<Column> columns = columns(parameter.apply(COLUMNS).orElse(""), usual, faults);
        String trouble = parameter.apply(TROUBLE).orElse("");
        if (!trouble.isEmpty() && !trouble.equals(FIRST)) {
            faults.add(TROUBLE + " can only be \"" + FIRST + "\"");
        }
        return new Reading(new RowSelection(query, sort, columns, trouble.equals(FIRST)), List.copyOf(faults));
    }

    private static List<SortKey> sort(String text, List<String> faults) {
        SequencedMap<Column, SortKey> keys = new LinkedHashMap<>();
        for (String part : parts(text)) {
            SortKey.parse(part)
                    .ifPresentOrElse(
                            key -> keys.putIfAbsent(key.column(), key), () -> faults.add(unknownColumn(SORT, part)));
        }
        return keys.values().stream().limit(MAX_SORT).toList();
    }

    private static Set<Column> columns(String text, Collection<Column> usual, List<String> faults) {
        Set<Column> asked = new LinkedHashSet<>();
        for (String part : parts(text)) {
            ColumnNames.find(part).ifPresentOrElse(asked::add, () -> faults.add(unknownColumn(COLUMNS, part)));
        }
        return asked.isEmpty()
                ? columns(usual::contains)
                : columns(column -> column.shown() == Shown.ALWAYS || asked.contains(column));
    }

    private static List<String> parts(String text) {
        return text.isBlank()
                ? List.of()
                : Arrays.stream(TypedText.syntax(text).split(" ?, ?", -1)).toList();
    }

    private static String unknownColumn(String parameter, String key) {
        return "Unknown column \"" + key + "\" in " + parameter + ". " + Suggestion.to(key);
    }

    private static Set<Column> columns(Predicate<Column> wanted) {
        Set<Column> columns = new LinkedHashSet<>();
        Column.all().stream().filter(wanted).forEach(columns::add);
        return Collections.unmodifiableSet(columns);
    }

    /** The wanted rows of a view, in order. */
    public List<Row> rows(List<Row> all, SearchContext context) {
        List<Row> rows = new ArrayList<>(all.stream().filter(query.at(context)).toList());
        // The view is sorted by node and GPU, and sorting keeps the places of equal rows.
        order().ifPresent(rows::sort);
        return rows;
    }

    private Optional<Comparator<Row>> order() {
        Optional<Comparator<Row>> chosen = sort.stream().map(SortKey::order).reduce(Comparator::thenComparing);
        return troubleFirst ? Optional.of(chosen.map(WORST_FIRST::thenComparing).orElse(WORST_FIRST)) : chosen;
    }

    /** The columns whose change may change which rows are shown, or where. */
    public Set<Column> deciding() {
        Set<Column> deciding = new LinkedHashSet<>();
        deciding.addAll(query.columns());
        sort.forEach(key -> deciding.add(key.column()));
        if (troubleFirst || deciding.contains(Column.TROUBLE)) {
            deciding.addAll(List.of(Column.TROUBLE, Column.STATE));
        }
        return deciding;
    }

    public RowSelection with(Query other) {
        return new RowSelection(other, sort, columns, troubleFirst);
    }

    public RowSelection sortedBy(List<SortKey> other) {
        return new RowSelection(query, other, columns, troubleFirst);
    }

    public RowSelection withTroubleFirst(boolean first) {
        return new RowSelection(query, sort, columns, first);
    }

    /** The parameters that {@link #read} reads, without default values. */
    public SequencedMap<String, String> parameters() {
        return parameters(USUAL_COLUMNS);
    }

    /** The same where {@code usual} are the columns without the parameter. */
    public SequencedMap<String, String> parameters(Collection<Column> usual) {
        SequencedMap<String, String> parameters = new LinkedHashMap<>();
        put(parameters, QUERY, query.text());
        put(parameters, SORT, sort.stream().map(SortKey::toString).collect(Collectors.joining(",")));
        put(
                parameters,
                COLUMNS,
                columns.equals(Set.copyOf(usual))
                        ? ""
                        : columns.stream().map(Column::key).collect(Collectors.joining(",")));
        put(parameters, TROUBLE, troubleFirst ? FIRST : "");
        return parameters;
    }

    private static void put(SequencedMap<String, String> parameters, String name, String value) {
        if (!value.isEmpty()) {
            parameters.put(name, value);
        }
    }

    /**
     * One column by which rows are sorted.
     *
     * @param ascending whether the lowest comes first
     */
    public record SortKey(Column column, boolean ascending) {
        private static final String DESCENDING = "-";

        /** Reads the form of {@link #toString}; empty if there is no such column. */
        static Optional<SortKey> parse(String text) {
            boolean ascending = !text.startsWith(DESCENDING);
            return ColumnNames.find(ascending ? text : text.substring(DESCENDING.length()))
                    .map(column -> new SortKey(column, ascending));
        }

        Comparator<Row> order() {
            return column.order(ascending);
        }

        /** {@code "util"}, and {@code "-util"} if the highest comes first. */
        @Override
        public String toString() {
            return (ascending ? "" : DESCENDING) + column.key();
        }
    }
}
