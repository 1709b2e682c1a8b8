package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.Column.Shown;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.SearchContext;
import org.corelink.ui.page.Labels;
import org.corelink.ui.page.TableAddress;
import org.corelink.ui.page.TableAddress.View;
import org.jspecify.annotations.Nullable;

/** The search of a single request, which all views of the cluster page share. */
public final class ClusterSearch {
    /** What precedes a column's key in the name of the parameter that holds its new filter. */
    private static final String FILTER = "f.";

    /** What the heads of groups sum up. */
    private static final List<Column> TOTALS = List.of(Column.FREE, Column.POWER);

    /** The buttons beside the search box, and the search that each one writes. */
    private static final SequencedMap<String, Query> BUTTONS = buttons();

    private final String query;
    private final List<String> faults;
    private final TableAddress address;
    private final SearchContext context;

    private ClusterSearch(String query, List<String> faults, TableAddress address, SearchContext context) {
        this.query = query;
        this.faults = faults;
        this.address = address;
        this.context = context;
    }

    private static SequencedMap<String, Query> buttons() {
        SequencedMap<String, Query> buttons = new LinkedHashMap<>();
        Map<String, String> queries = new LinkedHashMap<>();
        queries.put("free", "free");
        queries.put("memory", "memfree>=40");
        queries.put("two", "free>=2");
        queries.put("mine", "mine");
        queries.put("problem", "problem");
        queries.forEach((key, text) -> buttons.put(key, ((QueryResult.Understood) Query.parse(text)).query()));
        return buttons;
    }

    /** Reads the parameters of the address. */
    static ClusterSearch of(Function<String, Optional<String>> parameter, SearchContext context) {
        return of(parameter, context, RowSelection.read(parameter, TableAddress.COLUMNS));
    }

    /** The same for a cluster, whose labels tell a label key from a typo. */
    static ClusterSearch of(ClusterView view, Function<String, Optional<String>> parameter, SearchContext context) {
        return of(parameter, context, RowSelection.read(parameter, TableAddress.COLUMNS, view));
    }

    private static ClusterSearch of(
            Function<String, Optional<String>> parameter, SearchContext context, RowSelection.Reading reading) {
        RowSelection selection = reading.selection();
        List<String> faults = new ArrayList<>(reading.faults());
        String written = parameter.apply(RowSelection.QUERY).orElse("");
        if (faults.isEmpty()) {
            selection = filtered(selection, parameter, faults);
            written = selection.query().text();
        }
        return new ClusterSearch(written, faults, TableAddress.of(selection, parameter), context);
    }

    /** Column filters become part of the query. */
    private static RowSelection filtered(
            RowSelection selection, Function<String, Optional<String>> parameter, List<String> faults) {
        Query query = selection.query();
        for (Column column : Column.all()) {
            Optional<String> filter = parameter.apply(FILTER + column.key());
            if (filter.isPresent()) {
                switch (query.withFilter(column, filter.get())) {
                    case QueryResult.Understood(Query understood) -> query = understood;
                    case QueryResult.Misunderstood(String message, int _) -> faults.add(message);
                }
            }
        }
        return selection.with(query);
    }

    TableAddress address() {
        return address;
    }

    RowSelection selection() {
        return address.selection();
    }

    SearchContext context() {
        return context;
    }

    public String getQuery() {
        return query;
    }

    /** What is wrong with the address, in words; null if nothing is. */
    public @Nullable String getFault() {
        return faults.isEmpty() ? null : String.join(". ", faults) + ".";
    }

    /** Whether the nodes are grouped by a label. */
    public boolean isGrouped() {
        return address.kept().containsKey(TableAddress.GROUP);
    }

    boolean isKiosk() {
        return address.kept().containsKey(TableAddress.KIOSK);
    }

    /** Whether rows can be missing because of the query. */
    public boolean isFiltered() {
        return !selection().query().isAll();
    }

    /** Keys of the columns whose changes change which rows are shown, or where; for table.js. */
    public String getDeciding() {
        boolean grouped = address.kept().containsKey(TableAddress.GROUP);
        return Stream.concat(selection().deciding().stream(), grouped ? TOTALS.stream() : Stream.empty())
                .map(Column::key)
                .collect(Collectors.joining(" "));
    }

    /** The address of this page. */
    public String getAddress() {
        return linkTo(address);
    }

    /** The same search in another view: {@code "nodes"}, {@code "gpus"} or {@code "map"}. */
    public String inView(String word) {
        for (View view : View.values()) {
            if (view.word().equals(word)) {
                return linkTo(address.in(view));
            }
        }
        throw new IllegalArgumentException("Unknown view: " + word);
    }

    private String linkTo(TableAddress place) {
        if (faults.isEmpty()) {
            return place.toString();
        }
        // An invalid search stays in the box.
        SequencedMap<String, String> wrong = new LinkedHashMap<>();
        wrong.put(RowSelection.QUERY, query);
        String rest = place.toString().substring(1);
        return TableAddress.query(wrong) + (rest.isEmpty() ? "" : "&" + rest);
    }

    /** Another search in the same view. */
    String linkTo(Query other) {
        return address.with(selection().with(other)).toString();
    }

    /** The same without any condition. */
    public String getAllRows() {
        return linkTo(Query.ALL);
    }

    /** Parameters of a download: the rows of all pages. */
    public String getDownload() {
        return TableAddress.query(selection().parameters(TableAddress.COLUMNS));
    }

    /** What a form without script has to send. */
    public SequencedMap<String, String> getKept() {
        SequencedMap<String, String> kept = new LinkedHashMap<>(address.kept());
        kept.put("view", address.view().word());
        kept.putAll(selection().parameters(TableAddress.COLUMNS));
        kept.remove(RowSelection.QUERY);
        kept.remove(RowSelection.COLUMNS);
        return kept;
    }

    /** All columns that there are, and whether the table of GPUs has them. */
    public List<Choice> getChoices() {
        return Column.all().stream()
                .map(column -> new Choice(
                        column.key(),
                        Labels.hint(column),
                        column.shown() != Shown.ALWAYS,
                        selection().columns().contains(column)))
                .toList();
    }

    /** The buttons beside the search box. */
    public List<FilterButton> getButtons() {
        Query now = selection().query();
        return BUTTONS.entrySet().stream()
                .map(button -> {
                    boolean pressed = now.has(button.getValue());
                    Query next = pressed ? now.without(button.getValue()) : now.and(button.getValue());
                    return new FilterButton(
                            "filter." + button.getKey(),
                            button.getValue().toString(),
                            address.with(selection().with(next)).toString(),
                            pressed);
                })
                .toList();
    }

    /**
     * A column that can be chosen.
     *
     * @param hint its description
     * @param free whether it can be removed
     */
    public record Choice(String key, String hint, boolean free, boolean shown) {}

    /**
     * A button that adds a condition to the search, or removes it.
     *
     * @param label key of its label in the message bundle
     * @param query the condition
     * @param link where it leads
     * @param pressed whether the search has the condition
     */
    public record FilterButton(String label, String query, String link, boolean pressed) {}
}
