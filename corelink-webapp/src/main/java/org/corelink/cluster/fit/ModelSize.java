package org.corelink.cluster.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An estimate of the GPU memory that a model needs. The command line and the web UI both show its texts.
 *
 * @param notes warnings from reading the name or the files
 */
public record ModelSize(Weights weights, KvCache cache, ContextLength context, List<String> notes) {
    /** The buffers of the server and the driver on one GPU. */
    static final long RUNTIME_MIB = 480;

    /** llama-server sets up this many slots for requests by default. */
    private static final int SERVER_SLOTS = 4;

    /** Without GQA, as in Llama 2 7B and Phi-3.5, the cache is this many times the guess. */
    private static final int WORST_GUESS = 4;

    /** With mostly recurrent layers, as in Nemotron 3 Nano, it is this part of the guess. */
    private static final double BEST_GUESS = 1 / 40.0;

    private static final double TOLERANCE = 1.1;
    private static final double MIB = 1 << 20;
    private static final double GIB = 1 << 30;

    public ModelSize {
        notes = List.copyOf(notes);
    }

    /** One row of the assumptions. */
    public record Assumption(String name, String value, Source source) {}

    public ModelSize with(ContextLength length) {
        return new ModelSize(weights, cache, length, notes);
    }

    public ModelSize withNote(String note) {
        List<String> all = new ArrayList<>(notes);
        all.add(note);
        return new ModelSize(weights, cache, context, all);
    }

    public double cacheBytes() {
        return cache.bytes(context.tokens());
    }

    /** The memory that it needs on a single GPU. */
    public long mib() {
        return mib(1);
    }

    /** The least that it can need. The same as {@link #mib} unless the KV cache is a guess. */
    public long leastMib() {
        return mib(cache.source().isRead() ? 1 : BEST_GUESS);
    }

    public long mostMib() {
        return mib(cache.source().isRead() ? 1 : WORST_GUESS);
    }

    private long mib(double cacheFactor) {
        return Math.round((weights.bytes() + cacheFactor * cacheBytes()) / MIB + RUNTIME_MIB);
    }

    /** {@code "45 GB to 80 GB"}. */
    String describeRange() {
        return describe(leastMib()) + " to " + describe(mostMib());
    }

    /** {@code "52 GB"}. */
    public String describeTotal() {
        return describe(mib());
    }

    private static String describe(long mib) {
        return String.format(Locale.ROOT, mib < 10 * 1_024 ? "%.1f GB" : "%,.0f GB", mib / 1_024.0);
    }

    /** {@code "Needs about 52 GB with a context of 32,768 tokens (40.0 GB of weights, 10.0 GB of KV cache)."} */
    public String summary() {
        return String.format(
                Locale.ROOT,
                "Needs about %s with a context of %,d tokens (%s of weights, %s of KV cache).",
                describeTotal(),
                context.tokens(),
                size(weights.bytes()),
                size(cacheBytes()));
    }

    /** {@code "With 70 billion parameters at 4.9 bits, it needs about 42 GB."} */
    public String summaryAsAlternative() {
        return "With " + weights.describeParameters() + " parameters at " + weights.describeBits()
                + " bits, it needs about " + describeTotal() + ".";
    }

    public List<Assumption> assumptions() {
        String tokens = String.format(Locale.ROOT, "%,d tokens, one request", context.tokens());
        return List.of(
                new Assumption("Parameters", weights.describeParameters(), weights.parametersSource()),
                new Assumption("Bits", weights.describeBits() + " per parameter", weights.bitsSource()),
                new Assumption("Weights", size(weights.bytes()), weights.bytesSource()),
                new Assumption("Context", tokens, context.source()),
                new Assumption("KV cache", cache.layout() + ", 16 bits", cache.source()),
                new Assumption(
                        "Overhead", "0.5 GB per GPU, and 10% kept spare", Source.guessed("depends on the server")));
    }

    /** All reasons why the model could need more than the estimate, or not run as asked. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(notes);
        if (!cache.source().isRead()) {
            warnings.add("The KV cache is a guess, so the model can need from " + describeRange()
                    + ", depending on its layers.");
        }
        double parallel = cache.bytes(context.tokens(), SERVER_SLOTS);
        if (parallel > TOLERANCE * cacheBytes()) {
            warnings.add("With " + SERVER_SLOTS + " parallel requests, llama-server's default, the KV cache takes "
                    + size(parallel) + ".");
        }
        if (cache.maxContext() > 0 && context.tokens() > cache.maxContext()) {
            warnings.add(String.format(
                    Locale.ROOT, "The model declares a maximum context of %,d tokens.", cache.maxContext()));
        }

        return warnings;
    }

    /** What makes the estimate's context true. */
    public String setting() {
        return "Servers can default to a much longer context. Set OLLAMA_CONTEXT_LENGTH=" + context.tokens()
                + " for Ollama, or --max-model-len " + context.tokens() + " for vLLM.";
    }

    /** {@code "1.5 GB"} or {@code "36 MB"}, in powers of 1,024 like all GPU memory. */
    public static String size(double bytes) {
        return bytes < GIB / 10
                ? String.format(Locale.ROOT, "%.0f MB", Math.ceil(bytes / MIB))
                : String.format(Locale.ROOT, "%,.1f GB", bytes / GIB);
    }
}
