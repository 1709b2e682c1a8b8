package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.search.Criterion.OfWords;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;

/** Lists of values in a query, as in {@code node=ws1,ws2}, which become alternatives. */
final class ValueLists {
    /** The conditions for each value, by the condition with the whole list. */
    private final Map<Criterion, List<Criterion>> lists = new HashMap<>();

    /** The values between commas. Those of a label keep its name: {@code rack=r1,r2}. */
    static List<String> values(Column column, String text) {
        String label = column == Column.LABEL ? text.substring(0, text.indexOf('=') + 1) : "";
        List<String> values = Arrays.stream(text.substring(label.length()).split(",", -1))
                .filter(value -> !value.isEmpty())
                .map(value -> label + value)
                .toList();
        return values.size() > 1 ? values : List.of(text);
    }

    Criterion add(Criterion whole, List<Criterion> values) {
        lists.put(whole, values);
        return whole;
    }

    /** The same terms with a value each. Any value of a list is enough; for the opposite, none may match. */
    List<List<Term>> separate(List<Term> terms) {
        List<List<Term>> all = List.of(List.of());
        for (Term term : terms) {
            List<Term> values = lists.getOrDefault(term.criterion(), List.of(term.criterion())).stream()
                    .map(value -> new Term(term.negated(), value))
                    .toList();
            boolean isNone = term.negated()
                    != ((term.criterion() instanceof OfWords words && words.operator() == Operator.NOT_EQUAL)
                            || (term.criterion() instanceof Criterion.Aliased aliased
                                    && aliased.operator() == Operator.NOT_EQUAL));
            List<List<Term>> choices =
                    isNone ? List.of(values) : values.stream().map(List::of).toList();
            all = all.stream()
                    .flatMap(before -> choices.stream()
                            .map(next -> Stream.concat(before.stream(), next.stream())
                                    .toList()))
                    .limit(Query.MAX_TERMS + 1L)
                    .toList();
        }
        return all;
    }
}
