package org.corelink.node.gpu.smi;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/** The values in a row of a table, and the faults that stand where values belong. */
final class NvidiaSmiValues {
    private static final String DENIED = "insufficient permissions";

    private final Map<String, String> row;
    private final Set<String> faults = new LinkedHashSet<>();

    NvidiaSmiValues(Map<String, String> row) {
        this.row = row;
    }

    /** The faults among the values asked for so far, each once. */
    Set<String> faults() {
        return faults;
    }

    /** What stands there without the brackets of a word; empty if the column was not asked for. */
    String word(String column) {
        return NvidiaSmiWord.of(row.getOrDefault(column, "")).text();
    }

    boolean isError(String column) {
        NvidiaSmiWord word = NvidiaSmiWord.of(row.getOrDefault(column, ""));
        return word.number().isEmpty() && !word.isAbsent();
    }

    boolean isDenied(String column) {
        return word(column).equalsIgnoreCase(DENIED);
    }

    /** The number there. A word that is neither number nor absence is a fault. */
    OptionalDouble number(String column) {
        NvidiaSmiWord word = NvidiaSmiWord.of(row.getOrDefault(column, ""));
        OptionalDouble number = word.number();
        if (number.isEmpty() && !word.isAbsent()) {
            faults.add(PrintableText.clean(word.text(), GpuIdentity.MAX_LENGTH));
        }
        return number;
    }

    /** The whole number there, from 0; 0 if there is none. */
    int count(String column) {
        double number = number(column).orElse(0);
        return number >= 0 && number <= Integer.MAX_VALUE ? (int) number : 0;
    }

    /** The text there, printable and bounded; null where there is none. */
    @Nullable
    String text(String column) {
        String raw = row.getOrDefault(column, "");
        NvidiaSmiWord word = NvidiaSmiWord.of(raw);
        // Brackets contain an error, not a value.
        return word.isAbsent() || !word.text().equals(raw) ? null : PrintableText.clean(raw, GpuIdentity.MAX_LENGTH);
    }

    /**
     * What nvidia-smi writes where a value belongs: a value, a word for "this card has no such value", or a word for "this card is
     * failing".
     *
     * @param text without the square brackets that some versions put around words
     */
    record NvidiaSmiWord(String text) {
        /** A whole or decimal number, always with a point, or "P0". */
        private static final Pattern NUMBER = Pattern.compile("P?(-?[0-9]{1,12}(?:\\.[0-9]{1,9})?)");

        private static final Set<String> ABSENT = Set.of(
                "",
                "n/a",
                "not supported",
                "not available",
                "not found",
                "none",
                "function not found",
                DENIED,
                "requested functionality has been deprecated");

        static NvidiaSmiWord of(String cell) {
            boolean bracketed = cell.startsWith("[") && cell.endsWith("]");
            return new NvidiaSmiWord(
                    bracketed ? cell.substring(1, cell.length() - 1).strip() : cell);
        }

        /** Whether it means that there is no such value. */
        boolean isAbsent() {
            return ABSENT.contains(text.toLowerCase(Locale.ROOT));
        }

        /** The number, if it is one. */
        OptionalDouble number() {
            Matcher matcher = NUMBER.matcher(text);
            return matcher.matches() ? OptionalDouble.of(Double.parseDouble(matcher.group(1))) : OptionalDouble.empty();
        }
    }
}
