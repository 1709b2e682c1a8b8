package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A word between conditions. In quotes, it is text like any other. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
enum Joint {
    /** Separates alternatives. */
    OR("or", "oder", "|", "||"),
    /** Is not needed, since conditions side by side apply together. */
    AND("and", "und", "&", "&&", "+", ","),
    /** Negates the next condition, as a hyphen does. */
    NOT("not");

    private final List<String> words;

    Joint(String... words) {
        this.words = List.of(words);
    }

    static Optional<Joint> of(String word) {
        return Arrays.stream(values())
                .filter(joint -> joint.words.contains(word.toLowerCase(Locale.ROOT)))
                .findFirst();
    }
}
