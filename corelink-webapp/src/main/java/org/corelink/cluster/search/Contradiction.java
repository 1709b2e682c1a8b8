package org.corelink.cluster.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.search.Criterion.OfAmount;
import org.corelink.cluster.search.Criterion.OfKeyword;
import org.corelink.cluster.search.Criterion.OfWords;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;
import org.corelink.node.gpu.Unit;

/** Finds conditions that no GPU can ever satisfy: {@code util>100}, {@code temp>90 temp<80}, {@code rack=r1 rack=r2}. */
public final class Contradiction {
    private static final double MOST_CELSIUS = 150;
    private static final double WHOLE = 100;

    /** A column in which a row has one word. */
    private static final Set<Column> SINGLE = Set.of(
            Column.NODE, Column.MODEL, Column.STATE, Column.DRIVER, Column.VERSION, Column.ADDRESS, Column.RESERVED);

    /** States in which a GPU is not free. */
    private static final Set<Keyword> NOT_FREE = Set.of(Keyword.BUSY, Keyword.IDLE, Keyword.LOST, Keyword.RESERVED);

    private Contradiction() {}

    /** Says which conditions are never true, or never together; empty if there are none. */
    public static Optional<String> of(Query query) {
        return query.alternatives().stream()
                .flatMap(terms -> of(terms).stream())
                .findFirst();
    }

    private static Optional<String> of(List<Term> terms) {
        Optional<String> impossible = terms.stream()
                .filter(Contradiction::isImpossible)
                .findFirst()
                .map(term -> "\"" + term + "\" is never true");
        return impossible.or(() -> IntStream.range(0, terms.size())
                .boxed()
                .flatMap(i -> terms.subList(i + 1, terms.size()).stream()
                        .filter(other -> exclude(terms.get(i), other) || exclude(other, terms.get(i)))
                        .map(other -> "\"" + terms.get(i) + "\" and \"" + other
                                + "\" are never true together. To match either one, put \"or\" between them"))
                .findFirst());
    }

    private static boolean isImpossible(Term term) {
        if (term.negated() || !(term.criterion() instanceof OfAmount amount)) {
            return false;
        }
        boolean isShare = amount.magnitude().isShareOf(amount.meaning().unit());
        return (most(amount) < 0 && !isSigned(amount)) || least(amount) > highest(amount, isShare);
    }

    private static boolean isSigned(OfAmount amount) {
        return amount.meaning().unit() == Unit.TEMPERATURE || amount.meaning().unit() == Unit.OFFSET;
    }

    /** Fans and power can exceed their nominal values. */
    private static double highest(OfAmount amount, boolean isShare) {
        boolean isPercent = isShare || amount.meaning().unit() == Unit.PERCENT;
        if (isPercent && amount.of() != Column.FAN && amount.of() != Column.POWER) {
            return WHOLE;
        }
        return amount.meaning().unit() == Unit.TEMPERATURE ? MOST_CELSIUS : Double.MAX_VALUE;
    }

    private static boolean exclude(Term one, Term other) {
        if (one.criterion().equals(other.criterion())) {
            return one.negated() != other.negated();
        }
        if (one.negated() || other.negated()) {
            return false;
        }
        return switch (one.criterion()) {
            case OfKeyword(Keyword keyword) ->
                keyword == Keyword.FREE
                        && other.criterion() instanceof OfKeyword(Keyword state)
                        && NOT_FREE.contains(state);
            case OfAmount amount ->
                other.criterion() instanceof OfAmount second
                        && amount.of() == second.of()
                        && amount.magnitude().isShareOf(amount.meaning().unit())
                                == second.magnitude().isShareOf(second.meaning().unit())
                        && least(amount) > most(second);
            case OfWords words -> other.criterion() instanceof OfWords second && areDifferent(words, second);
            default -> false;
        };
    }

    private static boolean areDifferent(OfWords one, OfWords other) {
        if (one.of() != other.of() || TextCase.equal(one.text(), other.text())) {
            return false;
        }
        return (LabelQuery.isWhole(one) && LabelQuery.isWhole(other))
                ? Stream.of(one, other).noneMatch(words -> words.operator() == Operator.NOT_EQUAL)
                        && TextCase.equal(name(one), name(other))
                : SINGLE.contains(one.of()) && one.operator() == Operator.EQUAL && other.operator() == Operator.EQUAL;
    }

    private static String name(OfWords label) {
        return label.text().substring(0, label.text().indexOf('='));
    }

    /** The least value that satisfies a comparison. */
    private static double least(OfAmount amount) {
        double value = amount.magnitude().value();
        return switch (amount.operator()) {
            case GREATER -> Math.nextUp(value);
            case GREATER_EQUAL -> value;
            case EQUAL, CONTAINS -> amount.magnitude().least();
            default -> -Double.MAX_VALUE;
        };
    }

    private static double most(OfAmount amount) {
        double value = amount.magnitude().value();
        return switch (amount.operator()) {
            case LESS -> Math.nextDown(value);
            case LESS_EQUAL -> value;
            case EQUAL, CONTAINS -> 2 * value - amount.magnitude().least();
            default -> Double.MAX_VALUE;
        };
    }
}
