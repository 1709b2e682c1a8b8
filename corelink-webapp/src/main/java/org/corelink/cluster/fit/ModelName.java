package org.corelink.cluster.fit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Estimates the size of a model from its name alone. It reads no files, so a visitor's input is safe here. */
public final class ModelName {
    public static final int MAX_LENGTH = 300;

    private static final int MAX_ALTERNATIVES = 3;

    /** Below this size, Ollama's default tags often have 8 bits. */
    private static final double SMALL_MODEL = 1.5e9;

    /** {@code llama3.3:70b}, but no URL. */
    private static final Pattern OLLAMA_TAG = Pattern.compile("[a-z0-9]:[a-z0-9]");

    /** {@code A3B} is the part of a mixture of experts that is active for one token. {@code E4B} is an effective size. */
    private static final Pattern PARTIAL_SIZE =
            Pattern.compile("(?<![a-z0-9])[ae][0-9]{1,3}(?:\\.[0-9]{1,2})?b(?![a-z0-9])");

    /** The released weights of gpt-oss are a mix of MXFP4 and 16 bits, and its GGUF files are no larger. */
    private static final Pattern GPT_OSS = Pattern.compile("gpt[-_ ]?oss");

    private ModelName() {}

    /**
     * The estimates for a name such as {@code llama-3.3-70b-q4}. The first one decides whether the model fits. The others are different
     * readings of an ambiguous name. Empty if the name has no size and is unknown: see {@link #question}.
     */
    public static List<ModelSize> estimate(String name) {
        if (name.length() > MAX_LENGTH || isPath(name)) {
            return List.of();
        }
        String text = withoutOwner(name.toLowerCase(Locale.ROOT));
        List<ParameterCount> counts = ParameterCount.in(text);
        boolean isOllama = OLLAMA_TAG.matcher(text).find();
        if (counts.isEmpty()) {
            text = name.substring(name.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
            isOllama = text.equals(name);
            counts = Architecture.ofBareName(text, isOllama).map(Architecture::count).stream()
                    .toList();
        }
        return counts.isEmpty() ? List.of() : estimate(text, counts, isOllama);
    }

    private static List<ModelSize> estimate(String text, List<ParameterCount> counts, boolean isOllama) {
        ParameterCount count = counts.size() > 1 ? counts.getFirst().asGuess() : counts.getFirst();
        List<Quantization> formats = formats(text, count, isOllama);
        List<ModelSize> sizes = new ArrayList<>();
        sizes.add(size(text, count, formats.getFirst(), notes(counts.size() > 1, formats.size() > 1)));
        counts.stream().skip(1).forEach(other -> sizes.add(size(text, other.asGuess(), formats.getFirst(), List.of())));
        formats.stream().skip(1).forEach(other -> sizes.add(size(text, count, other, List.of())));
        return sizes.stream().limit(1 + MAX_ALTERNATIVES).toList();
    }

    /** What to ask about a name that has no estimate. */
    public static String question(String name) {
        if (name.length() > MAX_LENGTH) {
            return "A model name can have at most " + MAX_LENGTH + " characters.";
        }
        boolean isPartial = PARTIAL_SIZE.matcher(name.toLowerCase(Locale.ROOT)).find();
        return (isPartial ? "The name gives only the active parameters, but all of them need memory. " : "")
                + "How many parameters does the model have? Add the total and the quantization, such as 70b-q4.";
    }

    /** Whether the text can only be a path. {@code Qwen/Qwen3-32B} is a name. */
    public static boolean isPath(String text) {
        return List.of("/", "./", "../", "~").stream().anyMatch(text::startsWith);
    }

    /** Whether a word of a search can continue such a name. */
    public static boolean isPart(String word) {
        return ParameterCount.isSize(word) || !Quantization.in(word).isEmpty();
    }

    /** The last segment that has a size, with all that follows it. An owner such as {@code 3b-labs/} says nothing about the model. */
    private static String withoutOwner(String name) {
        List<String> segments = Arrays.asList(name.split("/", -1));
        for (int i = segments.size() - 1; i > 0; i--) {
            if (!ParameterCount.in(segments.get(i)).isEmpty()) {
                return String.join("/", segments.subList(i, segments.size()));
            }
        }
        return segments.size() == 1 ? name : "";
    }

    private static List<Quantization> formats(String name, ParameterCount count, boolean isOllama) {
        if (GPT_OSS.matcher(name).find() && !name.contains("bf16")) {
            return List.of(Quantization.guessed(count.total() < 50e9 ? 5.5 : 4.35, "gpt-oss is released in MXFP4"));
        }
        List<Quantization> named = Quantization.in(name);
        if (!named.isEmpty()) {
            return named;
        }
        if (isOllama) {
            return List.of(
                    count.total() < SMALL_MODEL
                            ? Quantization.guessed(Quantization.Q8_0, "Ollama's smallest models often use Q8_0")
                            : Quantization.guessed(Quantization.Q4_K_M, "Ollama usually uses Q4_K_M"));
        }
        List<Quantization> released = Architecture.find(name, count.total())
                .map(model -> Quantization.in(model.format()))
                .orElse(List.of());
        if (!released.isEmpty()) {
            return List.of(Quantization.guessed(released.getFirst().bits(), "as the model was released"));
        }
        return List.of(
                Quantization.guessed(Quantization.FULL, "the name has no known quantization"),
                Quantization.guessed(Quantization.Q8_0, "Q8_0"),
                Quantization.guessed(Quantization.Q4_K_M, "Q4_K_M"));
    }

    private static List<String> notes(boolean hasSeveralSizes, boolean hasSeveralFormats) {
        List<String> notes = new ArrayList<>();
        notes.add("This estimate is based on the name only, which can leave out parts such as a vision encoder.");
        if (hasSeveralSizes) {
            notes.add("The parameter count is ambiguous. Give only the total, such as 70b.");
        }
        if (hasSeveralFormats) {
            notes.add("The quantization is ambiguous. Name exactly one, such as q4, fp8 or bf16.");
        }
        return notes;
    }

    private static ModelSize size(String name, ParameterCount count, Quantization format, List<String> notes) {
        double bits = format.averageBits(count.total());
        Weights weights = new Weights(
                count.total() * bits / Byte.SIZE,
                Source.guessed("parameters times bits"),
                count.total(),
                count.source(),
                bits,
                format.source());
        KvCache cache = Architecture.find(name, count.total())
                .map(Architecture::cache)
                .orElseGet(() -> KvCache.guess(count.dense()));
        return new ModelSize(weights, cache, ContextLength.DEFAULT, notes);
    }
}
