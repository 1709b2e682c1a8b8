package org.corelink.cluster.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.Row;
import org.corelink.node.NodeStatus;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.label.Label;
import org.corelink.node.reservation.Reservation.Scheduler;
import org.corelink.shared.text.TypedText;

/** One condition on a row. What is unknown satisfies none but {@link Known}. */
sealed interface Criterion
        permits Criterion.Anywhere,
                Criterion.OfKeyword,
                Criterion.OfWords,
                Criterion.OfAmount,
                Criterion.Known,
                Criterion.OfStatus,
                Criterion.OfJob,
                Criterion.Synonym,
                Criterion.Aliased,
                ModelCriterion {
    /** Stands for an unknown value, as the table shows it. */
    String UNKNOWN = "n/a";

    boolean matches(Row row, SearchContext context);

    /** The column that it is about; empty for several. */
    default Optional<Column> column() {
        return Optional.empty();
    }

    /** The columns whose changes change the result. */
    default Set<Column> deciding() {
        return column().map(Set::of).orElse(Set.of());
    }

    /** How it is written in a query. */
    @Override
    String toString();

    /** How it is written where its column is given. */
    default String inColumn() {
        return toString();
    }

    /** A {@link TextPlace} has the text. */
    record Anywhere(String text) implements Criterion {
        /** Takes the letters of a plain keyboard. */
        public Anywhere {
            text = TypedText.letters(text);
        }

        @Override
        public boolean matches(Row row, SearchContext context) {
            return TextPlace.of(row, text).isPresent();
        }

        @Override
        public String toString() {
            return TextCase.asWord(text);
        }
    }

    record OfKeyword(Keyword keyword) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            return keyword.matches(row, context);
        }

        @Override
        public Set<Column> deciding() {
            return keyword.columns();
        }

        @Override
        public String toString() {
            return keyword.word();
        }
    }

    /** Any of the words of a column contains the text, equals it, or none equals it. */
    record OfWords(Column of, Words meaning, Operator operator, String text) implements Criterion {
        /** Takes the letters of a plain keyboard. */
        public OfWords {
            text = TypedText.letters(text);
        }

        @Override
        public boolean matches(Row row, SearchContext context) {
            List<String> words = meaning.searchable(row);
            if (words == null) {
                return false;
            }
            Stream<String> all = words.stream();
            return switch (operator) {
                case CONTAINS ->
                    LabelQuery.isWhole(this)
                            ? all.anyMatch(word -> TextCase.equal(word, text))
                            : all.anyMatch(word -> TextCase.contain(withVendor(word), text));
                case NOT_EQUAL -> all.noneMatch(this::equal);
                default -> all.anyMatch(this::equal);
            };
        }

        @Override
        public Optional<Column> column() {
            return Optional.of(of);
        }

        @Override
        public String toString() {
            return of.key() + operator.sign() + TextCase.asValue(text);
        }

        private boolean equal(String word) {
            return TextCase.equal(word, text) || TextCase.equal(withVendor(word), text);
        }

        private String withVendor(String word) {
            String vendor = GpuVendor.of(word).name();
            boolean isNamed = text.regionMatches(true, 0, vendor, 0, vendor.length());
            return of == Column.MODEL && isNamed ? GpuVendor.fullName(word) : word;
        }

        @Override
        public String inColumn() {
            return operator == Operator.CONTAINS ? TextCase.asWord(text) : operator.sign() + TextCase.asValue(text);
        }
    }

    /** The number of a column, or its share of the whole, compares so. */
    record OfAmount(Column of, Amount meaning, Operator operator, QueryNumber magnitude) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            Double value = magnitude.isShareOf(meaning.unit())
                    ? meaning.share(row, context.nowNanos())
                    : meaning.value().at(row, context.nowNanos());
            return value != null && compares(value);
        }

        boolean compares(double value) {
            boolean isInclusive = operator == Operator.GREATER_EQUAL || operator == Operator.LESS_EQUAL;
            return operator.holds(value, magnitude) || (isInclusive && isShownSo(value));
        }

        /** Sizes are shown as whole numbers, so that a card of 80 GB with 79.6 GiB has at least 80. */
        private boolean isShownSo(double value) {
            return of == Column.MEMORY_TOTAL && magnitude.isAbout(value);
        }

        @Override
        public Optional<Column> column() {
            return Optional.of(of);
        }

        @Override
        public String toString() {
            return of.key() + inColumn();
        }

        @Override
        public String inColumn() {
            return operator.sign() + magnitude;
        }
    }

    /** The value of a column is known, or is not. */
    record Known(Column of, boolean wanted) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            Object value = switch (of.meaning()) {
                case Amount amount -> amount.value().at(row, context.nowNanos());
                case Words words -> words.words().apply(row);
            };
            return (value != null) == wanted;
        }

        @Override
        public Optional<Column> column() {
            return Optional.of(of);
        }

        @Override
        public String toString() {
            return of.key() + inColumn();
        }

        @Override
        public String inColumn() {
            return (wanted ? Operator.NOT_EQUAL : Operator.EQUAL).sign() + UNKNOWN;
        }
    }

    /** The node has this status, or doesn't. For the names that the column "state" doesn't have. */
    record OfStatus(NodeStatus status, boolean wanted) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            return (row.node().status() == status) == wanted;
        }

        @Override
        public Optional<Column> column() {
            return Optional.of(Column.STATE);
        }

        @Override
        public String toString() {
            return Column.STATE.key() + inColumn();
        }

        @Override
        public String inColumn() {
            return (wanted ? Operator.EQUAL : Operator.NOT_EQUAL).sign() + TextCase.asValue(status.label());
        }
    }

    /** A process on the GPU, or the job that has allocated it, has this name or ID. */
    record OfJob(String text) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            return TextPlace.PROGRAM.texts(row).anyMatch(name -> TextCase.contain(name, text))
                    || row.reservations().stream()
                            .anyMatch(each -> each.isOfSlurm()
                                    ? TextCase.containWhole(each.jobId(), text)
                                    : each.scheduler() == Scheduler.CORELINK && TextCase.contain(each.purpose(), text));
        }

        @Override
        public Set<Column> deciding() {
            return Set.of(Column.RUN, Column.RESERVED);
        }

        @Override
        public String toString() {
            return "job:" + TextCase.asValue(text);
        }
    }

    /** Words that stand for a condition. They also find names that contain them. */
    record Synonym(String words, Criterion meaning) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            return meaning.matches(row, context) || TextPlace.of(row, words).isPresent();
        }

        @Override
        public Set<Column> deciding() {
            return meaning.deciding();
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /** A key of {@link KeyAliases} with its value. */
    record Aliased(String key, Operator operator, String value, Criterion meaning) implements Criterion {
        @Override
        public boolean matches(Row row, SearchContext context) {
            Optional<Label> label = row.node().state().host().system().labels().stream()
                    .filter(each -> each.name().equals(key))
                    .findFirst();
            boolean matches = label.map(found -> TextCase.equal(found.value(), value))
                    .orElseGet(() -> meaning.matches(row, context));
            return matches != (operator == Operator.NOT_EQUAL);
        }

        @Override
        public Set<Column> deciding() {
            return meaning.deciding();
        }

        @Override
        public String toString() {
            return key + operator.sign() + TextCase.asValue(value);
        }
    }

    /**
     * A condition, or its contrary.
     *
     * @param negated whether it must not hold
     */
    record Term(boolean negated, Criterion criterion) {
        boolean matches(Row row, SearchContext context) {
            return criterion.matches(row, context) != negated;
        }

        /** Whether it compares the number of free GPUs of a node: see {@link FreeGpus}. */
        boolean isOfFreeGpus() {
            return criterion instanceof OfAmount amount && amount.of() == Column.FREE;
        }

        boolean isOf(Column column) {
            return criterion.column().filter(column::equals).isPresent();
        }

        String inColumn() {
            return (negated ? "-" : "") + criterion.inColumn();
        }

        /** The same with all text in quotes. */
        String quoted() {
            return criterion instanceof Anywhere(String text)
                    ? (negated ? "-" : "") + TextCase.quoted(text)
                    : toString();
        }

        @Override
        public String toString() {
            return (negated ? "-" : "") + criterion;
        }
    }

    /** How a condition compares. */
    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    enum Operator {
        // Longer signs first: ">=" begins with ">".
        NOT_EQUAL("!=", "<>", "≠"),
        GREATER_EQUAL(">=", "=>", "≥", "≧"),
        LESS_EQUAL("<=", "=<", "≤", "≦"),
        CONTAINS(":"),
        EQUAL("=", "=="),
        GREATER(">"),
        LESS("<");

        private final String sign;
        private final List<String> spellings;

        Operator(String sign, String... others) {
            this.sign = sign;
            this.spellings = Stream.concat(Stream.of(others), Stream.of(sign)).toList();
        }

        String sign() {
            return sign;
        }

        /** The operator that stands in the text at that place. */
        static Optional<Operator> at(String text, int place) {
            for (Operator operator : values()) {
                if (operator.lengthAt(text, place) > 0) {
                    return Optional.of(operator);
                }
            }
            return Optional.empty();
        }

        /** How many characters it has in the text at that place; 0 if it does not stand there. */
        int lengthAt(String text, int place) {
            return spellings.stream()
                    .filter(spelling -> text.startsWith(spelling, place))
                    .findFirst()
                    .map(String::length)
                    .orElse(0);
        }

        boolean holds(double value, QueryNumber bound) {
            return switch (this) {
                case CONTAINS, EQUAL -> bound.isAbout(value);
                case NOT_EQUAL -> !bound.isAbout(value);
                case GREATER -> value > bound.value();
                case GREATER_EQUAL -> value >= bound.value();
                case LESS -> value < bound.value();
                case LESS_EQUAL -> value <= bound.value();
            };
        }

        /** Whether it compares words; the others need an order. */
        boolean isOfWords() {
            return this == CONTAINS || this == EQUAL || this == NOT_EQUAL;
        }
    }
}
