package org.corelink.cluster.search;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.cluster.search.Criterion.Operator;

/**
 * An operator in words, as in {@code temp over 80}.
 *
 * @param end index of the character behind it and its space
 */
record SpokenOperator(Operator operator, int end) {
    private static final Map<Operator, Pattern> WORDS = Map.of(
            Operator.GREATER, words("above|over|exceeds|(?:greater|higher|more|hotter|larger) than"),
            Operator.LESS, words("below|under|(?:less|lower|cooler|smaller|fewer) than"),
            Operator.GREATER_EQUAL, words("at least|min"),
            Operator.LESS_EQUAL, words("at most|max"));

    private static Pattern words(String words) {
        return Pattern.compile("(?:is )?(?:" + words + ") +(?=[0-9])", Pattern.CASE_INSENSITIVE);
    }

    /** The one that stands in the text at that place, before a number. */
    static Optional<SpokenOperator> at(String text, int place) {
        return WORDS.entrySet().stream()
                .map(words ->
                        Map.entry(words.getKey(), words.getValue().matcher(text).region(place, text.length())))
                .filter(found -> found.getValue().lookingAt())
                .map(found -> new SpokenOperator(found.getKey(), end(found.getValue())))
                .findFirst();
    }

    private static int end(Matcher found) {
        return found.end();
    }
}
