package org.corelink.cluster.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.search.Criterion.Anywhere;
import org.corelink.cluster.search.Criterion.OfAmount;
import org.corelink.cluster.search.Criterion.OfKeyword;
import org.corelink.cluster.search.Criterion.OfWords;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.shared.text.KnownWords;

/**
 * Searches near to a query: with its last word complete, or with results where it has none.
 *
 * @param rows of the cluster
 */
public record QueryHints(List<Row> rows, SearchContext context) {
    private static final int MOST = 5;
    private static final Pattern SPACES = Pattern.compile("[ =]+");

    /**
     * Another search.
     *
     * @param part that it adds, or that it leaves out
     * @param isShorter whether it leaves out the part
     * @param found number of its GPUs
     */
    public record Hint(Query part, boolean isShorter, Query query, long found) {}

    /** The node with the most free GPUs of those that a query counts. */
    public record Most(String node, long free) {}

    /** Searches in which the last word is complete, those with the most GPUs first. */
    public List<Hint> completions(Query query) {
        if (query.isAll()) {
            return List.of();
        }
        Term last = query.alternatives().getLast().getLast();
        if (last.negated() || !(last.criterion() instanceof Anywhere(String text))) {
            return List.of();
        }
        String begin = text.toLowerCase(Locale.ROOT);
        return words().entrySet().stream()
                .filter(word -> word.getKey().startsWith(begin) && word.getKey().length() > begin.length())
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MOST)
                .map(word -> hint(of(term(word.getKey())), false, query.replacing(last, term(word.getKey()))))
                .filter(hint -> hint.found() > 0)
                .toList();
    }

    /** Offers searches that have a result, for a query without one: corrects its words, or else removes a condition. */
    public List<Hint> closest(Query query) {
        Query corrected = corrected(query);
        Hint whole = hint(corrected, false, corrected);
        List<Term> terms = corrected.alternatives().stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
        Hint any = hint(corrected, false, anyOf(corrected));
        if (whole.found() == 0 && any.found() > 0) {
            return List.of(any);
        }
        if (whole.found() > 0 || terms.size() < 2) {
            return Stream.of(whole).filter(hint -> hint.found() > 0).toList();
        }
        return terms.stream()
                .map(term -> hint(of(term), true, corrected.without(of(term))))
                .filter(hint -> hint.found() > 0)
                .limit(MOST)
                .toList();
    }

    /** Any of the names, for a list of names such as {@code anna, ben}; otherwise the same query. */
    private static Query anyOf(Query query) {
        List<List<Term>> all = query.alternatives();
        boolean isList = all.size() == 1
                && all.getFirst().stream().allMatch(term -> !term.negated() && term.criterion() instanceof Anywhere);
        return isList ? new Query(all.getFirst().stream().map(List::of).toList()) : query;
    }

    /** The same query with the nearest word in place of each that is nowhere. */
    private Query corrected(Query typed) {
        Query query = meant(typed);
        List<String> unknown = query.texts()
                .filter(text ->
                        rows.stream().noneMatch(row -> TextPlace.of(row, text).isPresent()))
                .toList();
        Set<String> words = unknown.isEmpty() ? Set.of() : words().keySet();
        Query corrected = query;
        for (String text : unknown) {
            Optional<String> word = nearest(text, words);
            if (word.isPresent()) {
                corrected = corrected.replacing(new Term(false, new Anywhere(text)), term(word.get()));
            }
        }
        return corrected;
    }

    /**
     * The same query with a list such as {@code gpu1,gpu2} as alternatives, a condition in quotes without them, and "not" as the
     * opposite of the next word.
     */
    private static Query meant(Query typed) {
        Query query =
                new Query(typed.alternatives().stream().map(QueryHints::negated).toList());
        for (Term term : query.alternatives().stream().flatMap(List::stream).toList()) {
            Query before = query;
            query = new Query(readings(term).stream()
                    .flatMap(reading -> before.replacing(term, reading).alternatives().stream())
                    .distinct()
                    .toList());
        }
        return query;
    }

    private static List<Term> negated(List<Term> terms) {
        List<Term> negated = new ArrayList<>();
        boolean isNot = false;
        for (int i = 0; i < terms.size(); i++) {
            Term term = terms.get(i);
            boolean isWordNot = i + 1 < terms.size()
                    && term.criterion() instanceof Anywhere(String text)
                    && text.equalsIgnoreCase("not");
            if (!isWordNot) {
                negated.add(new Term(isNot != term.negated(), term.criterion()));
            }
            isNot = isWordNot;
        }
        return negated;
    }

    private static List<Term> readings(Term term) {
        return switch (term.criterion()) {
            case OfWords(Column column, Words words, Operator operator, String value)
            when value.contains(",") ->
                Arrays.stream(value.split(","))
                        .map(part -> new Term(term.negated(), new OfWords(column, words, operator, part.strip())))
                        .toList();
            case Anywhere(String text)
            when Query.parse(text) instanceof QueryResult.Understood(Query query)
                    && query.alternatives().size() == 1
                    && query.alternatives().getFirst().size() == 1
                    && query.texts().findAny().isEmpty() -> query.alternatives().getFirst();
            case Anywhere(String text)
            when isModel(text) ->
                List.of(new Term(term.negated(), ModelCriterion.Fits.of(text).orElseThrow()));
            case OfWords(Column column, Words words, Operator operator, String value)
            when column == Column.MODEL && operator == Operator.EQUAL ->
                List.of(new Term(term.negated(), new OfWords(column, words, Operator.CONTAINS, value)));
            default -> List.of(term);
        };
    }

    /** The model that a query names with its size, such as {@code 70b} or {@code llama3.3:70b}. */
    public static Optional<String> model(Query query) {
        return query.alternatives().stream()
                .flatMap(List::stream)
                .filter(term -> !term.negated())
                .map(term -> switch (term.criterion()) {
                    case ModelCriterion.Fits fits -> fits.model();
                    case Criterion.Synonym(String _, ModelCriterion.Fits fits) -> fits.model();
                    case ModelCriterion.Serves(String text) -> text;
                    case Anywhere(String text) when isModel(text) -> text;
                    default -> "";
                })
                .filter(name -> ModelCriterion.Fits.of(name).isPresent())
                .findFirst();
    }

    /** A bare {@code 30m} or {@code 2t} is more likely a duration or a disk size. */
    private static boolean isModel(String text) {
        return ModelName.isPart(text) && ModelCriterion.Fits.of(text).isPresent();
    }

    /** Where a query for several free GPUs on a node comes closest. */
    public Optional<Most> most(Query query) {
        if (query.alternatives().size() != 1) {
            return Optional.empty();
        }
        List<Term> terms = query.alternatives().getFirst();
        Predicate<Row> others = row ->
                row.isFree() && terms.stream().allMatch(term -> term.isOfFreeGpus() || term.matches(row, context));
        boolean isCounted =
                terms.stream().anyMatch(term -> term.criterion() instanceof OfAmount && term.isOfFreeGpus());
        return isCounted
                ? rows.stream()
                        .filter(others)
                        .collect(Collectors.groupingBy(Row::node, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .max(Map.Entry.<NodeView, Long>comparingByValue()
                                .thenComparing(Map.Entry.comparingByKey(NodeView.ORDER.reversed())))
                        .map(node -> new Most(node.getKey().name(), node.getValue()))
                : Optional.empty();
    }

    private static Optional<String> nearest(String text, Set<String> words) {
        String wanted = text.toLowerCase(Locale.ROOT);
        return words.stream()
                .filter(word -> KnownWords.distance(wanted, word) <= Math.max(1, word.length() / 4))
                .filter(word -> wanted.length() > 2)
                .min(Comparator.comparingInt((String word) -> KnownWords.distance(wanted, word))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private Hint hint(Query part, boolean isShorter, Query query) {
        return new Hint(
                part,
                isShorter,
                query,
                rows.stream()
                        .filter(row -> row.gpu() != null)
                        .filter(query.at(context))
                        .count());
    }

    private static Query of(Term term) {
        return new Query(List.of(List.of(term)));
    }

    private static Term term(String word) {
        if (Synonyms.COMPLETED.contains(word) && Query.parse(word) instanceof QueryResult.Understood(Query query)) {
            return query.alternatives().getFirst().getFirst();
        }
        return new Term(false, Keyword.of(word).<Criterion>map(OfKeyword::new).orElseGet(() -> new Anywhere(word)));
    }

    /** What can be searched, and in how many rows it stands. */
    private Map<String, Integer> words() {
        Map<String, Integer> words = new HashMap<>();
        Keyword.WORDS.forEach(keyword -> words.put(keyword.word(), rows.size()));
        Synonyms.COMPLETED.forEach(word -> words.put(word, rows.size()));
        rows.stream()
                .flatMap(row -> Arrays.stream(TextPlace.values())
                        .filter(place -> place != TextPlace.ADDRESS)
                        .flatMap(place -> place.texts(row))
                        .flatMap(text -> Stream.of(SPACES.split(text.toLowerCase(Locale.ROOT))))
                        .filter(word -> word.length() > 2)
                        .distinct())
                .forEach(word -> words.merge(word, 1, Integer::sum));
        return words;
    }
}
