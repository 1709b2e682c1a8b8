package org.corelink.cluster.fit;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A number format for weights, as model names state it.
 *
 * @param bits per quantized weight, including its share of the scales
 * @param keepsEmbeddings whether the embedding and output layers keep 16 bits. The bits of a GGUF format already are an average
 */
public record Quantization(double bits, boolean keepsEmbeddings, Source source) {
    static final double FULL = 16;
    static final double Q8_0 = 8.5;
    static final double Q4_K_M = 4.85;

    /** A 16-bit scale and a zero point for each group of 128 weights. */
    private static final double GROUP_SCALES = 0.16;

    /** Unsloth's "UD" files keep more layers at a higher precision, which matters at the lowest sizes. */
    private static final double DYNAMIC_EXTRA = 0.45;

    private static final Pattern DYNAMIC = word("ud");

    /** {@code int4}, {@code 8bit}, {@code w4a16}, {@code 4.25bpw}. */
    private static final Pattern NUMBERED = word("int([2-8])|([1-8])[-_]?bits?|w([2-8])(?:af?p?[0-9]{1,2}|g[0-9]{2,3})"
            + "|([1-8](?:[._][0-9]{1,3})?)[-_]?bpw");

    /** These methods also exist with other widths, so they count only if the name has no width. */
    private static final Pattern METHOD = word("awq|gptq|qat");

    /** The first match at a position counts. GGUF averages follow the file sizes of large Llama models. */
    private static final List<Format> FORMATS = List.of(
            gguf("iq1_s", 1.75),
            gguf("[it]?q1", 1.95),
            gguf("iq2_xxs", 2.2),
            gguf("iq2_xs|tq2", 2.4),
            gguf("iq2_s", 2.55),
            gguf("iq2", 2.75),
            gguf("q2", 3.1),
            gguf("iq3_xxs", 3.15),
            gguf("iq3_xs", 3.35),
            gguf("iq3|q3_k_s", 3.65),
            gguf("q3_k_x?l", 4.3),
            gguf("q3", 3.95),
            gguf("iq4_xs", 4.35),
            gguf("iq4|q4_0|q4_k_s", 4.6),
            gguf("q4_1", 5.05),
            gguf("q4|q4k[ms]", Q4_K_M),
            gguf("q5_1", 6.05),
            gguf("q5|q5k[ms]", 5.7),
            gguf("q6k?", 6.6),
            gguf("q8_k_xl", 9.5),
            gguf("q8", Q8_0),
            new Format(word("mxfp4|nf4"), 4.25, true),
            new Format(word("(?:nv)?fp4(?:a16)?"), 4.5, true),
            new Format(word("(?:mx)?fp8"), 8.05, true),
            new Format(word("(?:bf|fp|f)16|16[-_]?bit|b?float16"), FULL, false),
            new Format(word("(?:fp|f|float)32"), 2 * FULL, false));

    private record Format(Pattern pattern, double bits, boolean keepsEmbeddings) {}

    private record Match(int start, Quantization quantization) {}

    private static Format gguf(String names, double bits) {
        return new Format(word(names), bits, false);
    }

    private static Pattern word(String words) {
        return Pattern.compile("(?<![a-z0-9])(?:" + words + ")(?![a-z0-9])");
    }

    static Quantization guessed(double bits, String basis) {
        return new Quantization(bits, false, Source.guessed(basis));
    }

    /** The formats in a name, the widest first. 16 bits beside a narrower format only name what it was made from. */
    public static List<Quantization> in(String name) {
        String text = name.toLowerCase(Locale.ROOT);
        List<Match> matches = Stream.concat(named(text), numbered(text)).toList();
        List<Quantization> found = matches.stream()
                .filter(match -> matches.stream()
                        .filter(other -> other.start() == match.start())
                        .findFirst()
                        .orElseThrow()
                        .equals(match))
                .map(Match::quantization)
                .distinct()
                .sorted(Comparator.comparingDouble(Quantization::bits).reversed())
                .toList();
        List<Quantization> narrow =
                found.stream().filter(each -> each.bits() < FULL).toList();
        if (!narrow.isEmpty()) {
            return narrow;
        }
        return METHOD.matcher(text)
                .results()
                .findFirst()
                .map(method -> List.of(new Quantization(
                        4 + GROUP_SCALES, true, Source.guessed(upper(method) + " usually has 4 bits"))))
                .orElse(found);
    }

    private static Stream<Match> named(String text) {
        boolean isDynamic = DYNAMIC.matcher(text).find();
        return FORMATS.stream()
                .flatMap(format -> format.pattern().matcher(text).results().map(match -> {
                    double bits = format.bits() + (isDynamic && format.bits() < 3 ? DYNAMIC_EXTRA : 0);
                    return match(match, bits, format.keepsEmbeddings());
                }));
    }

    private static Stream<Match> numbered(String text) {
        return NUMBERED.matcher(text).results().map(match -> {
            if (match.group(4) != null) {
                return match(match, Double.parseDouble(match.group(4).replace('_', '.')), true);
            }
            String width = match.group(1) != null ? match.group(1) : match.group(match.group(2) != null ? 2 : 3);
            return match(match, Integer.parseInt(width) + GROUP_SCALES, true);
        });
    }

    private static Match match(MatchResult match, double bits, boolean keepsEmbeddings) {
        Source source = Source.read(upper(match) + " in the name");
        return new Match(match.start(), new Quantization(bits, keepsEmbeddings, source));
    }

    private static String upper(MatchResult match) {
        return match.group().toUpperCase(Locale.ROOT);
    }

    /** The average for a model of this size. The two embedding layers have about 1 billion parameters in an 8B model and 2 in a 70B. */
    public double averageBits(double parameters) {
        double embeddings = Math.min(0.35, 1.05e9 * Math.pow(parameters / 8e9, 0.32) / parameters);
        return keepsEmbeddings ? embeddings * FULL + (1 - embeddings) * bits : bits;
    }
}
