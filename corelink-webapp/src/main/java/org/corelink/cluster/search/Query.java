package org.corelink.cluster.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Criterion.OfAmount;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;
import org.jspecify.annotations.Nullable;

/**
 * A filter for rows: all conditions of at least one alternative must hold. The page "Search" describes the language.
 * Immutable; {@link #toString} is the shortest usual form, which parses to an equal query.
 */
public final class Query {
    public static final Query ALL = new Query(List.of());

    /** Longest text that is read, in characters. */
    public static final int MAX_LENGTH = 500;

    public static final int MAX_TERMS = 32;

    private final List<List<Term>> alternatives;

    /** As a person has typed it; null for a query that was made from another. */
    private final @Nullable String typed;

    /** Wants rows that satisfy any of the alternatives, none of which is empty; every row if there is none. */
    Query(List<List<Term>> alternatives) {
        this(alternatives, null);
    }

    private Query(List<List<Term>> alternatives, @Nullable String typed) {
        this.alternatives = alternatives.stream().map(List::copyOf).toList();
        this.typed = typed;
    }

    /** Reads a text. An unknown key is taken for a label, unless it looks like a misspelled column. Never throws. */
    public static QueryResult parse(String text) {
        return parse(text, (Set<String>) null);
    }

    /** Reads a text for a cluster: {@code key:value} is a label exactly if a node has that key. Never throws. */
    public static QueryResult parse(String text, ClusterView view) {
        QueryResult result = parse(text, text.isBlank() ? Set.of() : LabelQuery.keys(view));
        // Links and saved searches are read again without the cluster.
        return result instanceof QueryResult.Understood(Query query) && !result.equals(parse(text))
                ? new QueryResult.Understood(new Query(query.alternatives))
                : result;
    }

    private static QueryResult parse(String text, @Nullable Set<String> labels) {
        try {
            return new QueryResult.Understood(new Query(QueryReader.alternatives(text, labels), text.strip()));
        } catch (QueryException e) {
            return new QueryResult.Misunderstood(e.getMessage(), Math.min(e.place(), text.length()));
        }
    }

    /** Whether a text that starts with a minus starts with a term, such as {@code -busy} or {@code -u anna}, and not with an unknown option. */
    public static boolean isDashedTerm(String text) {
        try {
            return text.matches("(?s)-[^\\s-]\\S++.*+")
                    || (text.startsWith("-") && JobQueryReader.foreign(text, 0).isPresent());
        } catch (QueryException e) {
            return false;
        }
    }

    /** A sentence for each size in a search that tables show as another number. The size of a card is as it is sold. */
    public static List<String> conversions(String text) {
        return (parse(text) instanceof QueryResult.Understood(Query query) ? query : ALL)
                .alternatives.stream()
                        .flatMap(List::stream)
                        .flatMap(term ->
                                term.criterion() instanceof OfAmount amount && amount.of() != Column.MEMORY_TOTAL
                                        ? amount.magnitude().conversion().stream()
                                        : Stream.empty())
                        .distinct()
                        .toList();
    }

    /** A text in quotes, which a query never reads as anything else. */
    public static String quoted(String text) {
        return TextCase.quoted(text);
    }

    /** Tells the wanted rows. */
    public Predicate<Row> at(SearchContext context) {
        return row -> alternatives.isEmpty() || alternatives.stream().anyMatch(terms -> matches(terms, row, context));
    }

    /**
     * Whether a row satisfies all terms. Terms such as {@code free>=2} count the free GPUs of the node that satisfy the other
     * terms, so that {@code free>=2 memory>=40} finds two free GPUs of that size.
     */
    private static boolean matches(List<Term> terms, Row row, SearchContext context) {
        Predicate<Row> others =
                each -> terms.stream().allMatch(term -> term.isOfFreeGpus() || term.matches(each, context));
        return others.test(row)
                && terms.stream()
                        .filter(Term::isOfFreeGpus)
                        .allMatch(term -> term.negated() != matchesFree((OfAmount) term.criterion(), row, others));
    }

    /** Of the node, only the free GPUs are wanted, unless nodes without a free GPU are wanted too. */
    private static boolean matchesFree(OfAmount comparison, Row row, Predicate<Row> others) {
        long free = Row.of(row.node()).filter(Row::isFree).filter(others).count();
        return comparison.compares((double) free) && (row.isFree() || comparison.compares(0));
    }

    public boolean isAll() {
        return alternatives.isEmpty();
    }

    /** How many free GPUs of a node it wants at least; 0 if it is not about free GPUs. */
    public int wantedFree() {
        return alternatives.stream()
                .flatMap(List::stream)
                .filter(term -> !term.negated())
                .mapToInt(term -> switch (term.criterion()) {
                    case Criterion.OfKeyword(Keyword keyword) when keyword == Keyword.FREE -> 1;
                    case OfAmount amount
                    when term.isOfFreeGpus() && amount.operator() == Operator.GREATER_EQUAL ->
                        (int) amount.magnitude().value();
                    default -> 0;
                })
                .max()
                .orElse(0);
    }

    /** Whether the result depends on who searches. */
    public boolean needsUser() {
        return alternatives.stream()
                .flatMap(List::stream)
                .anyMatch(term -> term.criterion().equals(new Criterion.OfKeyword(Keyword.MINE)));
    }

    /** The columns whose changes change the result. */
    public Set<Column> columns() {
        return alternatives.stream()
                .flatMap(List::stream)
                .flatMap(term -> term.criterion().deciding().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The words that are searched in names, models, addresses and users, not in a column. */
    public Stream<String> texts() {
        return alternatives.stream()
                .flatMap(List::stream)
                .flatMap(term ->
                        term.criterion() instanceof Criterion.Anywhere(String text) ? Stream.of(text) : Stream.empty());
    }

    /** Any of them is enough, and all terms of it must hold. */
    List<List<Term>> alternatives() {
        return alternatives;
    }

    Query replacing(Term old, Term other) {
        return new Query(alternatives.stream()
                .map(terms -> terms.stream()
                        .map(term -> term.equals(old) ? other : term)
                        .toList())
                .toList());
    }

    /** Whether every alternative has all terms of the other query. */
    public boolean has(Query part) {
        return !isAll()
                && part.alternatives.stream()
                        .flatMap(List::stream)
                        .allMatch(term -> alternatives.stream().allMatch(terms -> terms.contains(term)));
    }

    /** The rows that satisfy this query and the other, which has no "or". */
    public Query and(Query part) {
        List<Term> more = part.alternatives.stream().flatMap(List::stream).toList();
        return new Query((alternatives.isEmpty() ? List.of(List.<Term>of()) : alternatives)
                .stream()
                        .map(terms -> Stream.concat(terms.stream(), more.stream())
                                .distinct()
                                .toList())
                        .toList());
    }

    /** The same query without the terms of the other. */
    public Query without(Query part) {
        List<Term> less = part.alternatives.stream().flatMap(List::stream).toList();
        return without(less::contains);
    }

    /** The same query without the terms that these columns decide. */
    public Query without(Set<Column> columns) {
        return without(term -> term.criterion().deciding().stream().anyMatch(columns::contains));
    }

    private Query without(Predicate<Term> removed) {
        List<List<Term>> rest = alternatives.stream()
                .map(terms -> terms.stream().filter(removed.negate()).toList())
                .toList();
        return rest.stream().anyMatch(List::isEmpty) ? ALL : new Query(rest);
    }

    /**
     * The condition on a column without the column's name: {@code ">80"}. Empty without a condition; absent if
     * alternatives have different conditions, which a single filter cannot show.
     */
    public Optional<String> filter(Column column) {
        List<String> parts = alternatives.stream()
                .map(terms -> terms.stream()
                        .filter(term -> term.isOf(column))
                        .map(Term::inColumn)
                        .collect(Collectors.joining(" ")))
                .distinct()
                .toList();
        return switch (parts.size()) {
            case 0 -> Optional.of("");
            case 1 -> Optional.of(parts.getFirst());
            default -> Optional.empty();
        };
    }

    /** The same query with the given filter as the only condition on a column. */
    public QueryResult withFilter(Column column, String filter) {
        if (filter(column).isEmpty()) {
            return new QueryResult.Misunderstood(
                    "The search has different conditions on " + column.key()
                            + " on each side of \"or\". Edit them in the search box",
                    0);
        }
        try {
            List<Term> asked = QueryReader.ofColumn(column, filter);
            List<List<Term>> changed = (alternatives.isEmpty() ? List.of(List.<Term>of()) : alternatives)
                    .stream().map(terms -> replaced(terms, column, asked)).toList();
            // Read again: it may have become too long.
            return changed.stream().anyMatch(List::isEmpty)
                    ? new QueryResult.Understood(ALL)
                    : parse(new Query(changed).toString());
        } catch (QueryException e) {
            return new QueryResult.Misunderstood(e.getMessage(), e.place());
        }
    }

    private static List<Term> replaced(List<Term> terms, Column column, List<Term> asked) {
        List<Term> changed = new ArrayList<>(terms);
        changed.removeIf(term -> term.isOf(column));
        changed.addAll(asked);
        return changed;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Query query && alternatives.equals(query.alternatives);
    }

    @Override
    public int hashCode() {
        return alternatives.hashCode();
    }

    /** The typed text, or else {@link #toString}: what the search box and addresses contain. */
    public String text() {
        return typed == null || isAll() ? toString() : typed;
    }

    /** Parses to an equal query; empty if it wants every row. */
    @Override
    public String toString() {
        return quoting(_ -> false);
    }

    /** The same with quotes around these of its {@link #texts}. */
    public String quoting(Predicate<String> chosen) {
        String usual = text(term -> term.criterion() instanceof Criterion.Anywhere(String text) && chosen.test(text)
                ? term.quoted()
                : term.toString());
        // Words that mean something beside each other, such as "gpu" and "3".
        return parse(usual).equals(new QueryResult.Understood(this)) ? usual : text(Term::quoted);
    }

    private String text(Function<Term, String> written) {
        return alternatives.stream()
                .map(terms -> terms.stream().map(written).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(" " + TextCase.OR + " "));
    }

    /** Result of parsing a query. */
    public sealed interface QueryResult {
        /** It makes sense. */
        record Understood(Query query) implements QueryResult {}

        /**
         * It does not.
         *
         * @param message for a person: what is wrong, where, and what would be right
         * @param place index of the character at which it is wrong, from 0
         */
        record Misunderstood(String message, int place) implements QueryResult {}
    }
}
