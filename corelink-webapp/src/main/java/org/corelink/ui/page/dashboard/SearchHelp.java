package org.corelink.ui.page.dashboard;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Contradiction;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.QueryHints;
import org.corelink.cluster.search.QueryHints.Hint;
import org.corelink.cluster.search.QueryWords;
import org.corelink.ui.page.Labels;
import org.corelink.ui.page.TableAddress;

/** The text below the search box: how the search was read, and similar searches. */
public final class SearchHelp {
    private final ClusterSearch search;
    private final Query query;
    private final QueryWords words;
    private final QueryHints hints;

    private SearchHelp(ClusterSearch search, List<Row> rows) {
        this.search = search;
        words = new QueryWords(rows);
        query = search.selection().query();
        hints = new QueryHints(rows, search.context());
    }

    static SearchHelp of(ClusterView view, ClusterSearch search) {
        return new SearchHelp(search, Row.of(view));
    }

    /** How the search was read; empty without one. */
    public String getReading() {
        return Stream.concat(Stream.of(words.of(query)), Contradiction.of(query).stream())
                .collect(Collectors.joining(". "));
    }

    /** Searches in which the last word is complete. */
    public List<SearchLink> getCompletions() {
        return links(hints.completions(query));
    }

    /** Searches with a result, for one that has none. */
    public List<SearchLink> getClosest() {
        return Stream.of(getCompletions(), links(hints.closest(query)))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** {@code "Most free GPUs: ws12 with 4"}; empty for a search that counts no free GPUs. */
    public String getMost() {
        return hints.most(query)
                .map(most -> Labels.text("search.most", most.node(), most.free()))
                .orElse("");
    }

    /** The model that the search names, for which the Models page can list nodes; empty if there is none. */
    public String getModel() {
        return QueryHints.model(query).orElse("");
    }

    public String getModelLink() {
        return "models" + TableAddress.query(new TreeMap<>(Map.of("fit", getModel())));
    }

    /** Address of the incidents with the same words, which also finds times such as "last night". */
    public String getIncidents() {
        return "alerts" + TableAddress.query(new TreeMap<>(Map.of("view", "history", "text", search.getQuery())));
    }

    private List<SearchLink> links(List<Hint> near) {
        return near.stream()
                .map(hint -> new SearchLink(
                        hint.isShorter() ? words.of(hint.query()) : hint.part().toString(),
                        search.linkTo(hint.query()),
                        Labels.text("search.found", hint.found())))
                .toList();
    }

    /**
     * A link to another search.
     *
     * @param found how many GPUs it finds
     */
    public record SearchLink(String text, String link, String found) {}
}
