package org.corelink.cluster.search;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Criterion.Anywhere;
import org.corelink.cluster.search.Criterion.Known;
import org.corelink.cluster.search.Criterion.OfAmount;
import org.corelink.cluster.search.Criterion.OfKeyword;
import org.corelink.cluster.search.Criterion.OfWords;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;
import org.corelink.node.NodeStatus;
import org.corelink.node.gpu.Unit;
import org.corelink.node.label.Label;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * How a query was read, for a person: {@code "H100, 2 or more free on a node"}.
 *
 * @param rows of the cluster, in which words without a column are looked up
 */
public record QueryWords(List<Row> rows) {
    private static final SearchContext ANYBODY = new SearchContext(0, null);

    /** Columns whose words come and go. */
    private static final Set<Column> NOW = Set.of(Column.RESERVED, Column.RUN, Column.THROTTLE, Column.PCIE);

    private static final ResourceBundle MESSAGES =
            ResourceBundle.getBundle("org.corelink.cluster.search.search", Locale.ROOT);

    /** The query in words; empty if it wants every row. */
    public String of(Query query) {
        return query.alternatives().stream().map(this::of).collect(Collectors.joining(" " + message("or") + " "));
    }

    private String of(List<Term> terms) {
        boolean isCounted = terms.stream().anyMatch(Term::isOfFreeGpus);
        return terms.stream()
                .filter(term -> !isCounted || !term.criterion().equals(new OfKeyword(Keyword.FREE)))
                // Names first, as people say it.
                .sorted(Comparator.comparing(term -> !(term.criterion() instanceof Anywhere)))
                .map(term -> (term.negated() ? message("not") + " " : "") + of(term.criterion()))
                .collect(Collectors.joining(", "));
    }

    private String of(Criterion criterion) {
        String remark = criterion instanceof OfAmount ? "large" : "absent";
        return words(criterion) + (isBeyond(criterion) ? " " + message(remark) : "");
    }

    /** Remarks on conditions that no present node satisfies, because of its name or size; empty for none. */
    public String remarks(Query query) {
        return query.alternatives().stream()
                .flatMap(List::stream)
                .filter(term -> !term.negated())
                .map(Term::criterion)
                .filter(criterion -> isBeyond(criterion)
                        || (criterion instanceof Criterion.Aliased aliased
                                && aliased.operator() != Operator.NOT_EQUAL
                                && labels().noneMatch(aliased.key()::equals)
                                && isBeyond(aliased.meaning()))
                        || (criterion instanceof Anywhere(String text) && !isFound(text)))
                .distinct()
                .map(this::of)
                .collect(Collectors.joining(", "));
    }

    /** Whether no row has such a name, or so large a whole: no card of 80 GB has more than 90 GB in use. */
    private boolean isBeyond(Criterion criterion) {
        return switch (criterion) {
            case OfWords words
            when words.operator() != Operator.NOT_EQUAL
                    && words.meaning().vocabulary().isEmpty() ->
                !NOW.contains(words.of()) && rows.stream().noneMatch(row -> words.matches(row, ANYBODY));
            case OfAmount amount when amount.operator() != Operator.NOT_EQUAL -> isBeyond(amount);
            default -> false;
        };
    }

    private boolean isBeyond(OfAmount amount) {
        if (amount.of() == Column.FREE || amount.of() == Column.GPU) {
            return !rows.isEmpty() && isMoreThanAnyNodeHas(amount);
        }
        Function<Row, @Nullable Double> whole = amount.of() == Column.MEMORY_TOTAL
                ? row -> amount.meaning().value().at(row, 0)
                : amount.meaning().whole();
        return whole != null
                && amount.of() != Column.POWER
                && !amount.magnitude().isShareOf(amount.meaning().unit())
                && amount.operator() != Operator.LESS
                && amount.operator() != Operator.LESS_EQUAL
                && rows.stream().map(whole).anyMatch(Objects::nonNull)
                && rows.stream()
                        .map(whole)
                        .filter(Objects::nonNull)
                        .noneMatch(size -> size >= amount.magnitude().least());
    }

    /** Compares with the number of GPUs, or with their indexes. */
    private boolean isMoreThanAnyNodeHas(OfAmount amount) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.node().id(), Collectors.counting()))
                .values()
                .stream()
                .noneMatch(gpus -> LongStream.range(0, gpus + (amount.of() == Column.FREE ? 1 : 0))
                        .anyMatch(amount::compares));
    }

    private String words(Criterion criterion) {
        return switch (criterion) {
            case Anywhere(String text) -> text(text);
            case OfKeyword(Keyword keyword) -> message(keyword.word());
            case OfAmount amount
            when amount.of() == Column.FREE && amount.operator() == Operator.GREATER_EQUAL ->
                amount.magnitude() + " " + message("count");
            case OfAmount amount -> header(amount.of()) + " " + sign(amount.operator()) + " " + number(amount);
            case OfWords words
            when words.of() == Column.LABEL ->
                (words.operator() == Operator.NOT_EQUAL ? message("not") + " " : "") + message("label") + " "
                        + words.text();
            case OfWords words ->
                header(words.of()) + " " + (words.operator() == Operator.NOT_EQUAL ? "≠ " : "") + words.text();
            case Criterion.OfStatus(NodeStatus status, boolean wanted) ->
                message("node") + " " + (wanted ? "" : message("not") + " ") + status.label();
            case Criterion.OfJob(String text) -> message("job") + " " + text;
            case Criterion.Synonym(String text, Criterion meaning) ->
                words(meaning) + (isFound(text) ? ", " + message("or") + " " + text(text) : "");
            case Criterion.Aliased aliased ->
                (aliased.operator() == Operator.NOT_EQUAL ? message("not") + " " : "")
                        + (labels().anyMatch(aliased.key()::equals)
                                ? message("label") + " " + aliased.key() + "=" + aliased.value()
                                : of(aliased.meaning()));
            case ModelCriterion ofModel -> ofModel.inWords();
            case Known known -> header(known.of()) + " " + message(known.wanted() ? "known" : "unknown");
        };
    }

    /** Where a word was found, in the spelling of that place. */
    private String text(String text) {
        for (Row row : rows) {
            TextPlace place = TextPlace.of(row, text).orElse(null);
            if (place == TextPlace.MODEL) {
                return place.texts(row)
                        .map(model -> spelling(model, text))
                        .findFirst()
                        .orElse(text);
            }
            if (place != null) {
                return message(EnumWords.of(place)) + " " + text;
            }
        }
        return "“" + text + "” "
                + example(text)
                        .map(example -> message("column").formatted(example))
                        .orElseGet(() -> message("nowhere"));
    }

    /** A condition for a word that is only the name of a column. */
    private static Optional<String> example(String word) {
        String name = TextCase.asValue(word);
        if (KeyAliases.find(word).filter(KeyAliases.Target.GPU_TYPE::equals).isPresent()) {
            return Optional.of(name + ":h100");
        }
        return ColumnNames.find(word)
                .map(column -> name
                        + switch (column.meaning()) {
                            case Amount amount ->
                                amount.unit() == Unit.MEMORY
                                        ? ">=40"
                                        : amount.unit() == Unit.PERCENT ? ">80" : ">NUMBER";
                            case Words _ -> column == Column.MODEL ? ":h100" : ":TEXT";
                        });
    }

    private boolean isFound(String text) {
        return rows.stream().anyMatch(row -> TextPlace.of(row, text).isPresent());
    }

    private Stream<String> labels() {
        return rows.stream()
                .flatMap(row -> row.node().state().host().system().labels().stream())
                .map(Label::name);
    }

    private static String spelling(String model, String text) {
        int start = model.toLowerCase(Locale.ROOT).indexOf(text.toLowerCase(Locale.ROOT));
        return start < 0 ? model : model.substring(start, start + text.length());
    }

    private static String number(OfAmount amount) {
        QueryNumber number = amount.magnitude();
        String unit = number.symbol().isEmpty()
                ? ((Amount) amount.of().meaning()).unit().usual().text()
                : number.symbol();
        // Pages write GB.
        return (number.number().toPlainString() + " " + unit.replace("iB", "B")).strip()
                + number.asShown()
                        .filter(_ -> amount.of() != Column.MEMORY_TOTAL)
                        .map(message("shown")::formatted)
                        .map(" "::concat)
                        .orElse("");
    }

    private static String sign(Operator operator) {
        return switch (operator) {
            case GREATER_EQUAL -> "≥";
            case LESS_EQUAL -> "≤";
            case NOT_EQUAL -> "≠";
            case CONTAINS -> Operator.EQUAL.sign();
            default -> operator.sign();
        };
    }

    private static String header(Column column) {
        return ColumnNames.header(column);
    }

    private static String message(String key) {
        return MESSAGES.getString(key);
    }
}
