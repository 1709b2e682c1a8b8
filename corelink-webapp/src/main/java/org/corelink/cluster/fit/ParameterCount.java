package org.corelink.cluster.fit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The number of parameters that a model's name states or implies.
 *
 * @param dense the size of a dense model with similar attention layers. Experts add weights, but no KV cache
 */
public record ParameterCount(double total, double dense, Source source) {
    private static final double BILLION = 1e9;
    private static final Source NAME = Source.read("the name");

    /** {@code 70b}, {@code 1.5b}, {@code 8x7b}, {@code 7b1}. The active size in {@code a3b} follows a letter, so it doesn't match. */
    private static final Pattern BILLIONS = Pattern.compile("(?<![\\p{L}\\p{N}])(?<![0-9]\\.)"
            + "(?:([1-9][0-9]{0,2})x)?([0-9]{1,4}(?:\\.[0-9]{1,3})?)b([0-9])?(?![\\p{L}\\p{N}])");

    /** Beside a size in billions, these are a context length or the number of training tokens. */
    private static final Pattern OTHER_UNITS =
            Pattern.compile("(?<![\\p{L}\\p{N}.])(?:([1-9][0-9]{1,3})m|([1-9](?:\\.[0-9]{1,2})?)t)(?![\\p{L}\\p{N}])");

    /** Hugging Face doesn't allow dots in some names, so {@code 1_5b} can mean 1.5. */
    private static final Pattern UNDERSCORE =
            Pattern.compile("(?<![\\p{L}\\p{N}.])([0-9]{1,2})_([0-9])b(?![\\p{L}\\p{N}])");

    private static final Pattern EXPERTS = Pattern.compile("(?<=b[-_])([1-9][0-9]{0,3})e(?![\\p{L}\\p{N}])");

    /** Models whose names understate or overstate their size. The totals are from their model cards. */
    private static final List<Known> KNOWN = List.of(
            known("llama.?4.{0,12}(?:maverick|128e|128x17b)", "Llama 4 Maverick", 402, 17),
            known("llama.?4.{0,12}(?:scout|16e|16x17b)", "Llama 4 Scout", 109, 17),
            known("mixtral.{0,12}8x7b", "Mixtral 8x7B", 46.7, 7),
            known("mixtral.{0,12}8x22b", "Mixtral 8x22B", 141, 22),
            known("gemma.?(?:3n|4).{1,2}e4b", "Gemma E4B", 8, 4),
            known("gemma.?(?:3n|4).{1,2}e2b", "Gemma E2B", 5.4, 2));

    private record Known(Pattern pattern, ParameterCount count) {}

    private static Known known(String pattern, String name, double total, double dense) {
        Source source = Source.guessed("the name looks like " + name);
        return new Known(Pattern.compile(pattern), new ParameterCount(total * BILLION, dense * BILLION, source));
    }

    /** All readings of a name, the likeliest first. Empty if it has no size. */
    public static List<ParameterCount> in(String name) {
        String text = name.toLowerCase(Locale.ROOT);
        for (Known known : KNOWN) {
            if (known.pattern().matcher(text).find()) {
                return List.of(known.count());
            }
        }
        List<ParameterCount> counts = new ArrayList<>(billions(text));
        Matcher decimal = UNDERSCORE.matcher(text);
        if (decimal.find() && !decimal.group(2).equals("0")) {
            // If underscores also separate the words, as in llama_3_8b, the first digit is more likely a version.
            boolean isVersion = decimal.start() > 0 && text.charAt(decimal.start() - 1) == '_';
            ParameterCount count = dense(Double.parseDouble(decimal.group(1) + "." + decimal.group(2)) * BILLION);
            boolean isLikely = !isVersion || decimal.group(1).equals("0");
            counts.add(isLikely && counts.size() <= 1 ? 0 : counts.size(), count);
        }
        return counts.isEmpty() ? otherUnits(text) : counts.stream().distinct().toList();
    }

    /** Whether a word is a size in billions. */
    static boolean isSize(String word) {
        return !billions(word.toLowerCase(Locale.ROOT)).isEmpty();
    }

    private static List<ParameterCount> billions(String text) {
        Matcher experts = EXPERTS.matcher(text);
        String expertCount = experts.find() ? experts.group(1) : "1";
        return BILLIONS.matcher(text)
                .results()
                .map(size -> count(size, size.group(1) == null ? expertCount : size.group(1)))
                .filter(count -> count.total() > 0)
                .sorted(Comparator.comparingDouble(ParameterCount::total).reversed())
                .toList();
    }

    private static ParameterCount count(MatchResult size, String experts) {
        double tenths = size.group(3) == null ? 0 : Integer.parseInt(size.group(3)) / 10.0;
        double each = (Double.parseDouble(size.group(2)) + tenths) * BILLION;
        Source source = Source.guessed(experts + " experts, ignoring the layers that they share");
        return experts.equals("1") ? dense(each) : new ParameterCount(Integer.parseInt(experts) * each, each, source);
    }

    private static List<ParameterCount> otherUnits(String text) {
        return OTHER_UNITS
                .matcher(text)
                .results()
                .map(size -> size.group(1) != null
                        ? dense(Double.parseDouble(size.group(1)) * 1e6)
                        : dense(Double.parseDouble(size.group(2)) * 1e12))
                .limit(1)
                .toList();
    }

    private static ParameterCount dense(double parameters) {
        return new ParameterCount(parameters, parameters, NAME);
    }

    /** The same count as one of several readings. */
    ParameterCount asGuess() {
        return new ParameterCount(total, dense, Source.guessed("the name can be read in several ways"));
    }
}
