package org.corelink.cluster.search;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;
import org.corelink.cluster.search.QueryNumber.QueryNumberReader;
import org.corelink.node.NodeStatus;
import org.corelink.node.gpu.Unit;
import org.jspecify.annotations.Nullable;

/** Reads the terms of a search for GPUs. */
final class QueryReader extends ModelConditions {

    /** As in {@code P8}. */
    private static final Pattern PERFORMANCE = Pattern.compile("^[Pp](?=[0-9])");

    private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,6}(?:[.,][0-9]+)?(?: ?[%°][cC]?)?(?!\\S)");

    private static final Pattern GPU_TYPE = Pattern.compile("(?i)gpu types?(?!\\S)");

    private static final Pattern LABEL = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._/-]*");

    /** The node states that the column "state" has under other names. */
    private static final Map<String, NodeStatus> STATUSES = Map.of(
            "offline", NodeStatus.OFFLINE,
            "unreachable", NodeStatus.UNREACHABLE,
            "shutdown", NodeStatus.SHUT_DOWN);

    private final ValueLists lists;

    /** The label keys in the cluster; null if they are unknown. */
    private final @Nullable Set<String> labels;

    private QueryReader(String typed, @Nullable Set<String> labels, ValueLists lists) {
        super(typed);
        this.labels = labels;
        this.lists = lists;
    }

    /** @param labels the label keys in the cluster; null if they are unknown */
    static List<List<Term>> alternatives(String text, @Nullable Set<String> labels) throws QueryException {
        return within(text, labels).alternatives();
    }

    /** A text that is one condition. */
    static Criterion single(String text) throws QueryException {
        return within(text, null).criterion();
    }

    /** The conditions of a text in which the column is not named, and its operator may be missing. */
    static List<Term> ofColumn(Column column, String text) throws QueryException {
        return within(text, null).ofColumn(column);
    }

    private static QueryReader within(String text, @Nullable Set<String> labels) throws QueryException {
        return new QueryReader(withinLimit(text), labels, new ValueLists());
    }

    @Override
    Term term() throws QueryException {
        return new Term(false, criterion());
    }

    @Override
    Term negate(Term term) {
        return new Term(!term.negated(), term.criterion());
    }

    @Override
    boolean isText(Term term) {
        return term.criterion() instanceof Criterion.Anywhere;
    }

    @Override
    QueryReader reader(String other) {
        return new QueryReader(other, labels, lists);
    }

    @Override
    List<List<Term>> separate(List<Term> terms) {
        return lists.separate(terms);
    }

    private List<Term> ofColumn(Column column) throws QueryException {
        List<Term> terms = new ArrayList<>();
        while (skipSpaces()) {
            Optional<Joint> joint = joint();
            if (joint.filter(Joint.OR::equals).isPresent()) {
                throw new QueryException(at, "\"or\" doesn't work in a column filter. Use the search box");
            }
            int start = at;
            if (joint.isPresent() && (bare().isEmpty() || !skipSpaces())) {
                at = start;
            }
            limit(terms.size() + 1);
            boolean negated = isNegated()
                    || (at > start && joint.filter(Joint.NOT::equals).isPresent());
            Optional<Operator> operator = Operator.at(text, at);
            operator.ifPresent(this::skip);
            terms.add(new Term(negated, comparison(column, operator.orElse(usualOperator(column)), at, "")));
        }
        return terms;
    }

    /** "80" below "Utilisation" means at least 80, and "3" below "GPU" means GPU 3. */
    private static Operator usualOperator(Column column) {
        return column.meaning() instanceof Amount amount && amount.unit() != Unit.NUMBER
                ? Operator.GREATER_EQUAL
                : Operator.CONTAINS;
    }

    private Criterion criterion() throws QueryException {
        Optional<ModelCriterion> ofModel = ofModel();
        if (ofModel.isPresent()) {
            return ofModel.get();
        }
        Optional<Criterion> ofModelName = ofModelName();
        if (ofModelName.isPresent()) {
            return ofModelName.get();
        }
        Optional<Phrase.Found> phrase =
                Phrase.at(text, at).filter(found -> !found.condition().isEmpty());
        if (phrase.isPresent()) {
            at = phrase.get().end();
            return single(phrase.get().condition());
        }
        int start = at;
        boolean quoted = text.charAt(at) == TextCase.QUOTE;
        String word = quoted ? quoted() : longName().orElseGet(this::word);
        int end = at;
        skipSpaces();
        Optional<Operator> operator = Operator.at(text, at);
        if (operator.isEmpty()) {
            at = end;
            return quoted ? new Criterion.Anywhere(whole(word)) : ofBareWord(withoutPunctuation(word), start);
        }
        Optional<KeyAliases.Target> alias =
                KeyAliases.find(word).filter(_ -> operator.get().isOfWords());
        if (alias.isPresent()) {
            return ofAlias(word.toLowerCase(Locale.ROOT), alias.get(), operator.get());
        }
        if (isLabel(word, operator.get())) {
            return ofLabel(word, operator.get());
        }
        Column column = column(word, start, operator.get());
        int sign = at;
        if (column == Column.STATE
                && operator.get().isOfWords()
                && isGpuState(sign + operator.get().lengthAt(text, at))) {
            return ofAlias("is", KeyAliases.Target.STATE, operator.get());
        }
        skip(operator.get());
        return comparison(column, operator.get(), sign, SmiNames.isInMib(word) ? "MiB" : "");
    }

    /** Whether a word for the state of a GPU stands here, as in {@code state:free}. In Slurm, "idle" means free. */
    private boolean isGpuState(int start) {
        int end = start;
        while (end < text.length() && !isSpace(end)) {
            end++;
        }
        String value = text.substring(start, end).toLowerCase(Locale.ROOT);
        boolean isOfNode =
                ((Words) Column.STATE.meaning()).vocabulary().stream().anyMatch(word -> word.contains(value))
                        || status(value, true).isPresent();
        return !isOfNode
                && !value.equals(Keyword.IDLE.word())
                && (Keyword.of(value).isPresent() || Synonyms.contains(value));
    }

    /** A word without quotes or an operator, perhaps with the words that follow it. */
    private Criterion ofBareWord(String word, int start) throws QueryException {
        Optional<Keyword> keyword = Keyword.of(word);
        if (keyword.isPresent()) {
            return new Criterion.OfKeyword(keyword.get());
        }
        if (GPU_TYPE.matcher(text).region(start, text.length()).lookingAt()) {
            throw new QueryException(start, "Add a value after \"gpu type\", such as gpu type h100");
        }
        Optional<Criterion> amount = amountBehind(word);
        if (amount.isPresent()) {
            return amount.get();
        }
        Optional<Criterion.Synonym> synonym = Synonyms.at(text, start);
        if (synonym.isEmpty()) {
            return new Criterion.Anywhere(whole(word));
        }
        at = start + synonym.get().words().length();
        bare();
        return synonym.get();
    }

    /** The conditions "temp over 80" and "temp 80", which means as much as 80 in the filter of that column. */
    private Optional<Criterion> amountBehind(String name) throws QueryException {
        int end = at;
        Optional<Column> column = ColumnNames.find(name).filter(each -> each.meaning() instanceof Amount);
        if (column.isPresent() && skipSpaces()) {
            Optional<SpokenOperator> spoken = SpokenOperator.at(text, at);
            at = spoken.map(SpokenOperator::end).orElse(at);
            if (spoken.isPresent()
                    || AMOUNT.matcher(text).region(at, text.length()).lookingAt()) {
                Operator operator = spoken.map(SpokenOperator::operator).orElseGet(() -> usualOperator(column.get()));
                return Optional.of(comparison(column.get(), operator, at, ""));
            }
        }
        at = end;
        return Optional.empty();
    }

    @Override
    boolean isKey(String word) {
        return ColumnNames.find(word).isPresent() || KeyAliases.find(word).isPresent() || isKnownLabel(word);
    }

    private boolean isKnownLabel(String word) {
        return labels != null && labels.contains(word.toLowerCase(Locale.ROOT));
    }

    /** Whether the word is a label key, as in {@code team=robotics} and {@code team:robotics}, and not a misspelled column. */
    private boolean isLabel(String word, Operator operator) {
        if (!operator.isOfWords() || ColumnNames.find(word).isPresent()) {
            return false;
        }
        boolean isPossible = operator != Operator.CONTAINS
                || (labels == null && Keyword.of(word).isEmpty() && !ProblemKind.KEYS.contains(word));
        return isKnownLabel(word)
                || (isPossible
                        && LABEL.matcher(word).matches()
                        && !SmiNames.isWithoutColumn(word)
                        && !Suggestion.isMisspelt(word));
    }

    private Criterion ofAlias(String key, KeyAliases.Target target, Operator operator) throws QueryException {
        skip(operator);
        if (!skipSpaces()) {
            throw missingValue(key, operator);
        }
        int start = at;
        boolean quoted = text.charAt(at) == TextCase.QUOTE;
        String value = quoted ? quoted() : withoutPunctuation(bare());
        List<Criterion> values = new ArrayList<>();
        for (String each : quoted ? List.of(value) : ValueLists.values(Column.NODE, value)) {
            values.add(new Criterion.Aliased(key, operator, each, meaning(key, target, operator, each, start)));
        }
        return values.size() == 1
                ? values.getFirst()
                : lists.add(new Criterion.Aliased(key, operator, value, new Criterion.Anywhere(value)), values);
    }

    /** What an aliased key finds on nodes that have no such label. */
    private Criterion meaning(String key, KeyAliases.Target target, Operator operator, String value, int start)
            throws QueryException {
        Operator comparison = operator == Operator.CONTAINS ? operator : Operator.EQUAL;
        try {
            return switch (target) {
                case GPU_TYPE -> ofWord(Column.MODEL, Operator.CONTAINS, value, start);
                case NODE -> ofWord(Column.NODE, comparison, value, start);
                case USER -> ofWord(Column.USER, comparison, value, start);
                case ALERT -> ofWord(Column.PROBLEM, comparison, value, start);
                case JOB -> new Criterion.OfJob(value);
                case STATE -> ofState(value, start);
            };
        } catch (QueryException e) {
            // Then it can only be a label.
            if (operator != Operator.CONTAINS || isKnownLabel(key)) {
                return ofWord(Column.LABEL, Operator.CONTAINS, key + "=" + value, start);
            }
            throw e;
        }
    }

    /** Any word for the state of a node or a GPU: {@code is:free}, {@code status:offline}. */
    private static Criterion ofState(String value, int start) throws QueryException {
        Optional<Criterion> synonym = Synonyms.at(value, 0).map(Criterion.Synonym::meaning);
        Optional<Criterion> known = status(value, true)
                .or(() -> Keyword.of(value).map(Criterion.OfKeyword::new))
                .or(() -> synonym);
        return known.isPresent() ? known.get() : ofWord(Column.STATE, Operator.EQUAL, value, start);
    }

    private static Optional<Criterion> status(String value, boolean wanted) {
        return Optional.ofNullable(STATUSES.get(value.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "")))
                .map(status -> new Criterion.OfStatus(status, wanted));
    }

    private Criterion ofLabel(String name, Operator operator) throws QueryException {
        skip(operator);
        if (!skipSpaces()) {
            throw missingValue(name, operator);
        }
        int start = at;
        boolean quoted = text.charAt(at) == TextCase.QUOTE;
        String value = name + "=" + (quoted ? quoted() : withoutPunctuation(bare()));
        Operator whole = operator == Operator.NOT_EQUAL ? operator : Operator.CONTAINS;
        return ofWords(Column.LABEL, (Words) Column.LABEL.meaning(), whole, start, value, start, !quoted);
    }

    private Column column(String word, int place, Operator operator) throws QueryException {
        if (word.isEmpty()) {
            throw new QueryException(place, "Add a column before the operator, such as util>80");
        }
        if (SmiNames.isWithoutColumn(word)) {
            throw new QueryException(
                    place, "The nvidia-smi field \"" + word + "\" isn't searchable. " + Suggestion.COMMON);
        }
        return ColumnNames.find(word).orElseThrow(() -> new QueryException(place, noColumn(word, operator)));
    }

    private String noColumn(String word, Operator operator) {
        if (QueryNumberReader.isNumber(word)) {
            return "Put the column before the number, such as util>80 util<90";
        }
        if (Keyword.of(word).isPresent() || Synonyms.contains(word)) {
            return "\"" + word + "\" doesn't take a value. Use it on its own. Alert rules can add a duration, such as"
                    + " idle for 2h";
        }
        if (isKnownLabel(word) || KeyAliases.find(word).isPresent()) {
            return textOperator(word, operator);
        }
        boolean mayBeLabel = operator.isOfWords() && LABEL.matcher(word).matches();
        return (mayBeLabel && labels != null ? "Unknown column or label \"" : "Unknown column \"") + word + "\". "
                + Suggestion.toKey(word, labels == null ? Set.of() : labels)
                + (mayBeLabel && labels == null ? " For a label, use label:" + word + "=VALUE" : "");
    }

    static String textOperator(String key, Operator operator) {
        return key + " is text, so \"" + operator.sign() + "\" doesn't apply. Use \":\", \"=\" or \"!=\"";
    }

    /** @param usualUnit of a number without one; empty for that of the column */
    private Criterion comparison(Column column, Operator operator, int sign, String usualUnit) throws QueryException {
        if (!skipSpaces()) {
            throw missingValue(column.key(), operator);
        }
        int start = at;
        boolean quoted = text.charAt(at) == TextCase.QUOTE;
        String value = quoted ? quoted() : withoutPunctuation(bare());
        if (!quoted && value.equalsIgnoreCase(Criterion.UNKNOWN) && operator.isOfWords()) {
            return new Criterion.Known(column, operator == Operator.NOT_EQUAL);
        }
        return switch (column.meaning()) {
            case Words words -> ofWords(column, words, operator, sign, value, start, !quoted);
            case Amount amount -> {
                Operator exact = operator == Operator.CONTAINS ? Operator.EQUAL : operator;
                List<Criterion> listed = wholeNumbers(exact, value).stream()
                        .filter(_ -> amount.unit() == Unit.NUMBER || amount.unit() == Unit.COUNT)
                        .<Criterion>map(each -> new Criterion.OfAmount(
                                column, amount, exact, QueryNumber.of(BigDecimal.valueOf(each), amount.unit())))
                        .toList();
                String number = column == Column.PERFORMANCE_STATE
                        ? PERFORMANCE.matcher(value).replaceFirst("")
                        : value;
                yield listed.isEmpty()
                        ? new Criterion.OfAmount(
                                column,
                                amount,
                                exact,
                                number(
                                        column.key(),
                                        amount,
                                        number,
                                        start + value.length() - number.length(),
                                        usualUnit))
                        : listed.size() == 1
                                ? listed.getFirst()
                                : lists.add(
                                        new Criterion.Aliased(column.key(), exact, value, listed.getFirst()), listed);
            }
        };
    }

    /** @param isList whether a comma separates values */
    private Criterion ofWords(
            Column column, Words words, Operator operator, int sign, String value, int start, boolean isList)
            throws QueryException {
        if (!operator.isOfWords()) {
            throw new QueryException(sign, textOperator(column.key(), operator));
        }
        List<Criterion> values = new ArrayList<>();
        for (String each : isList ? ValueLists.values(column, value) : List.of(value)) {
            values.add(ofWord(column, operator, each, start));
        }
        return values.size() == 1
                ? values.getFirst()
                : lists.add(new Criterion.OfWords(column, words, operator, value), values);
    }

    private static Criterion ofWord(Column column, Operator operator, String value, int start) throws QueryException {
        Words words = (Words) column.meaning();
        if (!words.vocabulary().isEmpty()
                && words.vocabulary().stream().noneMatch(word -> fits(word, operator, value))) {
            return status(value, operator != Operator.NOT_EQUAL)
                    .filter(_ -> column == Column.STATE)
                    .orElseThrow(() -> new QueryException(start, Suggestion.toValue(column, value)));
        }
        String whole = column == Column.LABEL ? value : whole(value);
        if (whole.equals(value)) {
            return new Criterion.OfWords(column, words, operator, value);
        }
        if (operator == Operator.NOT_EQUAL) {
            throw new QueryException(
                    start, "\"" + value + "\" is truncated. Use -" + column.key() + ":" + TextCase.asValue(whole));
        }
        return new Criterion.OfWords(column, words, Operator.CONTAINS, whole);
    }

    private static boolean fits(String word, Operator operator, String value) {
        return operator == Operator.CONTAINS ? TextCase.contain(word, value) : word.equalsIgnoreCase(value);
    }
}
