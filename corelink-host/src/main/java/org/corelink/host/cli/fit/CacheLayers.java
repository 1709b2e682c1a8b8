package org.corelink.host.cli.fit;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.cluster.fit.KvCache;
import org.corelink.cluster.fit.Source;

/** Adds up the KV cache of a model, layer by layer. All sizes are given in values, not bytes. */
final class CacheLayers {
    private static final int CACHE_BYTES = 2;

    /** Servers keep recurrent state in 32 bits. */
    private static final int STATE_BYTES = 4;

    private static final int MAX_INDEXED_RATIO = 4;

    private final Map<String, Integer> kinds = new LinkedHashMap<>();
    private double full;
    private double windowed;
    private double window;
    private double state;

    /** The usual name for attention with these numbers of heads. */
    static String attentionKind(double heads, double kvHeads) {
        return kvHeads < heads ? "GQA" : "MHA";
    }

    /** The state of a Mamba or Gated DeltaNet layer: a matrix, and the last inputs of its convolution. */
    static double ssmState(double inner, double stateSize, double groups, double kernel) {
        return inner * stateSize + Math.max(0, kernel - 1) * (inner + 2 * groups * stateSize);
    }

    /** The same for Kimi Delta Attention, which convolves queries, keys and values. */
    static double kdaState(double heads, double headSize, double kernel) {
        return heads * headSize * (headSize + 3 * Math.max(0, kernel - 1));
    }

    void attention(String kind, double valuesPerToken) {
        full += valuesPerToken;
        count(kind);
    }

    /** More values per token in a layer that has been counted, such as the keys of a sparse attention index. */
    void index(double valuesPerToken) {
        full += valuesPerToken;
    }

    void sliding(double valuesPerToken, double tokens) {
        windowed += valuesPerToken;
        window = Math.max(window, tokens);
        count(String.format(Locale.ROOT, "sliding-window (%,.0f tokens)", tokens));
    }

    /**
     * A layer of DeepSeek V4, which keeps a window and one entry for every {@code ratio} tokens. The layers that compress least search
     * their entries through an index.
     */
    void compressed(double values, double indexValues, double ratio, double tokens) {
        windowed += values;
        window = Math.max(window, tokens);
        attention("compressed", ratio == 0 ? 0 : (values + (ratio <= MAX_INDEXED_RATIO ? indexValues : 0)) / ratio);
    }

    void recurrent(double values) {
        state += values;
        count("recurrent");
    }

    private void count(String kind) {
        kinds.merge(kind, 1, Integer::sum);
    }

    /**
     * The sum of all layers; empty if none of them had a size.
     *
     * @param passes how often a token runs through the layers. Each pass has its own cache
     */
    Optional<KvCache> total(double passes, double maxContext, Source source) {
        String layout = kinds.entrySet().stream()
                .map(kind -> kind.getValue() + " " + kind.getKey())
                .collect(Collectors.joining(" + ", "", " layers"));
        return full + windowed + state <= 0
                ? Optional.empty()
                : Optional.of(new KvCache(
                        passes * full * CACHE_BYTES,
                        passes * windowed * CACHE_BYTES,
                        (long) window,
                        passes * state * STATE_BYTES,
                        layout,
                        (long) maxContext,
                        source));
    }
}
