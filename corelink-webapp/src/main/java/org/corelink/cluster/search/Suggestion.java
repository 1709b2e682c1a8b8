package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.node.NodeStatus;
import org.corelink.shared.text.KnownWords;

/** Finds the column or label that somebody may have meant. */
final class Suggestion {
    static final String COMMON = "Common columns are node, user, util, vram, temp and power.";

    /** Shorter names are too close to unrelated words. */
    private static final int MIN_LENGTH = 4;

    private static final int MAX_EXAMPLES = 8;

    private Suggestion() {}

    /** A sentence that names the closest column, or a few common ones if none is close. */
    static String to(String word) {
        return to(word, Stream.empty());
    }

    /** The same for a key in a search, which can also be an alias or one of these labels. */
    static String toKey(String word, Collection<String> labels) {
        return to(
                word,
                Stream.concat(labels.stream(), KeyAliases.SUGGESTED.stream()).sorted());
    }

    private static String to(String word, Stream<String> others) {
        String wanted = word.toLowerCase(Locale.ROOT);
        if (ProblemKind.KEYS.contains(wanted)) {
            return "To find this alert, use alert:" + wanted + ".";
        }
        return nearest(wanted, Stream.concat(columns(), others))
                .map(name -> "Did you mean \"" + name + "\"?")
                .orElse(COMMON);
    }

    /** A message for a value that a column with a fixed set of values never has. */
    static String toValue(Column column, String value) {
        String wanted = value.toLowerCase(Locale.ROOT);
        if (column == Column.STATE && (wanted.equals("idle") || wanted.startsWith("mix"))) {
            return "Search for \"free\" to find unused GPUs, or \"held\" for GPUs that are allocated but idle";
        }
        List<String> values = column == Column.STATE
                ? Arrays.stream(NodeStatus.values()).map(NodeStatus::label).toList()
                : ((Words) column.meaning()).vocabulary();
        String examples = String.join(", ", values.subList(0, Math.min(values.size(), MAX_EXAMPLES)));
        return "Unknown " + (column == Column.STATE ? "state" : "alert") + " \"" + value + "\". "
                + nearest(wanted, values.stream())
                        .map(name -> "Did you mean \"" + name + "\"?")
                        .orElse("Try " + examples + (values.size() > MAX_EXAMPLES ? ", …" : ""));
    }

    /** The name that differs least, in at most a third of its letters or in their order. */
    private static Optional<String> nearest(String word, Stream<String> names) {
        return names.filter(name -> distance(word, name) <= Math.max(1, name.length() / 3))
                // A missing letter is more common than a wrong one.
                .min(Comparator.comparingInt((String name) -> distance(word, name))
                        .thenComparingInt(name -> -name.length()));
    }

    /** Whether the word differs from the name of a column by a letter, or has its letters in another order. */
    static boolean isMisspelt(String word) {
        String wanted = word.toLowerCase(Locale.ROOT);
        return columns()
                .filter(key -> key.length() >= MIN_LENGTH)
                .anyMatch(key -> KnownWords.distance(key, wanted) <= 1 || isAnagram(key, wanted));
    }

    private static int distance(String word, String name) {
        return isAnagram(word, name) ? 1 : KnownWords.distance(word, name);
    }

    private static boolean isAnagram(String one, String other) {
        return Arrays.equals(
                one.chars().sorted().toArray(), other.chars().sorted().toArray());
    }

    private static Stream<String> columns() {
        return Stream.concat(Column.all().stream().map(Column::key), ColumnNames.headers());
    }
}
