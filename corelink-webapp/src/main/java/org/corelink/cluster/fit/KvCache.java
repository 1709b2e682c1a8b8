package org.corelink.cluster.fit;

/**
 * The memory in which a server keeps the context of one request, with 16-bit keys and values.
 *
 * @param fullPerToken bytes per token in the layers that keep the whole context
 * @param windowPerToken bytes per token in the layers that keep only the last {@code window} tokens
 * @param state bytes of the recurrent layers, which don't depend on the context
 * @param layout for people, such as {@code "16 GQA layers, 48 recurrent layers"}
 * @param maxContext the longest context that the model declares; 0 if unknown
 */
public record KvCache(
        double fullPerToken,
        double windowPerToken,
        long window,
        double state,
        String layout,
        long maxContext,
        Source source) {
    /** llama.cpp keeps one batch of tokens in addition to the window, and allocates in steps. */
    private static final long BATCH = 512;

    private static final long STEP = 256;

    /** Llama 3 has this many bytes per token at 8 billion parameters, and the exponent leads to its value at 70 billion. */
    private static final double PER_TOKEN_AT_8B = 131_072;

    private static final double GROWTH = 0.42;

    /** The cache of a model whose layers are unknown. */
    public static KvCache guess(double parameters) {
        double perToken = PER_TOKEN_AT_8B * Math.pow(parameters / 8e9, GROWTH);
        return new KvCache(
                perToken, 0, 0, 0, "GQA in all layers", 0, Source.guessed("like a Llama 3 model of this size"));
    }

    public double bytes(long tokens) {
        return bytes(tokens, 1);
    }

    /** The size if several requests share the context. Each needs its own window and recurrent state. */
    public double bytes(long tokens, int requests) {
        long kept = Math.min(tokens, Math.ceilDiv(window * requests + BATCH, STEP) * STEP);
        return fullPerToken * tokens + windowPerToken * kept + state * requests;
    }
}
