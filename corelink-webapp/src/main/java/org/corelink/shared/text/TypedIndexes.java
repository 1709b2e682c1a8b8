package org.corelink.shared.text;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Lists of small whole numbers, such as GPU indexes: {@code 0,2} and {@code 0-3}. */
public final class TypedIndexes {

    private static final Pattern RANGE = Pattern.compile("([0-9]{1,3})(?:-([0-9]{1,3}))?");

    private TypedIndexes() {}

    /** The numbers in order, each once; empty if the text is no such list. */
    public static Optional<List<Integer>> parse(String text) {
        Set<Integer> indexes = new TreeSet<>();
        for (String part : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part.strip());
            int first = range.matches() ? Integer.parseInt(range.group(1)) : -1;
            int last = first < 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (first < 0 || last < first) {
                return Optional.empty();
            }
            IntStream.rangeClosed(first, last).forEach(indexes::add);
        }
        return Optional.of(List.copyOf(indexes));
    }
}
