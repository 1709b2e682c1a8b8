package org.corelink.feature.alert.rule;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.search.Contradiction;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;

/** Finds parts of a valid search that were probably meant in another way, because such a rule never raises an alert. */
public final class SearchDoubt {
    private static final Pattern CONDITION = Pattern.compile("[^<>=]++[<>=]++[^<>=]++");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*+)\"");

    /** With the column and the operator before the first value, if there are any. */
    private static final Pattern LIST =
            Pattern.compile("(?<![^\\s,])([^\\s,:=]++[:=])?([^\\s,:=<>]++), ++([^\\s,:=<>]++)(?![^\\s,])");

    private SearchDoubt() {}

    /** A message about the first such part; empty if the search is clear. */
    public static Optional<String> of(String search) {
        return list(search)
                .or(() -> text(search))
                .or(() -> Query.parse(search) instanceof QueryResult.Understood(Query query)
                        ? Contradiction.of(query)
                        : Optional.empty());
    }

    /** Names between commas, as in "anna, ben" and "user:anna, ben". */
    private static Optional<String> list(String search) {
        List<String> texts = texts(search).toList();
        return LIST.matcher(search)
                .results()
                .filter(list ->
                        texts.contains(list.group(3)) && (list.group(1) != null || texts.contains(list.group(2))))
                .findFirst()
                .map(list -> list.group(1) == null
                        ? "\"" + list.group(2) + "\" and \"" + list.group(3)
                                + "\" must both match. To match either, write " + list.group(2) + " or "
                                + list.group(3)
                        : "\"" + list.group(3) + "\" is treated as plain text. To match several values, write "
                                + list.group(1) + list.group(2) + "," + list.group(3));
    }

    /** A word without a column, as in "temp>83 celsius". In quotes it is right, unless it is a condition. */
    private static Optional<String> text(String search) {
        Set<String> quoted =
                QUOTED.matcher(search).results().map(part -> part.group(1)).collect(Collectors.toSet());
        return texts(search)
                .filter(text -> isCondition(text) || !quoted.contains(text))
                .findFirst()
                .map(text -> "\"" + text
                        + "\" is treated as plain text and matched against node names, GPU types and users. "
                        + (isCondition(text) ? "Write it without quotes" : advice(text)));
    }

    /** Whether the text is a search itself, as in "temp>83" and "two h100 free". */
    private static boolean isCondition(String text) {
        return CONDITION.matcher(text).matches() || texts(text).count() < text.split(" +", -1).length;
    }

    private static String advice(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        if (ProblemKind.KEYS.contains(word)) {
            return "To match this alert, write problem:" + word;
        }
        return "If that's intended, put it in quotes"
                + (Column.ofKey(word).isPresent()
                        ? ". To match the column, write " + word + ":VALUE"
                        : ". Otherwise, name a column: "
                                + (text.chars().anyMatch(Character::isDigit) ? "model:" : "user:") + text);
    }

    private static Stream<String> texts(String search) {
        return Query.parse(search) instanceof QueryResult.Understood(Query query) ? query.texts() : Stream.empty();
    }
}
