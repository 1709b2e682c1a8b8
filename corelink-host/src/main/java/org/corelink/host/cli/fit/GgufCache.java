package org.corelink.host.cli.fit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.fit.KvCache;
import org.corelink.cluster.fit.Source;

/** The KV cache that llama.cpp allocates for the model in a GGUF header. */
final class GgufCache {
    private static final Source HEADER = Source.read("the GGUF header");
    private static final String PATTERN = "attention.sliding_window_pattern";

    /**
     * In these architectures, every nth layer sees the whole context, which the header usually doesn't say. Others, such as Phi-3 and
     * Mistral, declare a window that llama.cpp doesn't use for the cache.
     */
    private static final Map<String, Integer> FULL_EVERY = Map.ofEntries(
            Map.entry("gemma2", 2),
            Map.entry("gemma3", 6),
            Map.entry("gemma3n", 5),
            Map.entry("gpt-oss", 2),
            Map.entry("gptoss", 2),
            Map.entry("cohere2", 4),
            Map.entry("cohere2moe", 4),
            Map.entry("llama4", 4),
            Map.entry("olmo2", 4),
            Map.entry("afmoe", 4),
            Map.entry("exaone-moe", 4),
            Map.entry("laguna", 4),
            Map.entry("mellum", 4),
            Map.entry("smallthinker", 4),
            Map.entry("plamo3", 8));

    private static final Set<String> FULL_LAYER_FIRST = Set.of("cohere2moe", "laguna", "smallthinker");
    private static final Set<String> DELTA_NET = Set.of("qwen3next", "qwen35", "qwen35moe");
    private static final Set<String> ONLY_RECURRENT =
            Set.of("mamba", "mamba2", "rwkv6", "rwkv6qwen2", "rwkv7", "arwkv7");
    private static final int LLAMA4_CHUNK = 8_192;
    private static final int GEMMA3N_CACHED_LAYERS = 20;

    private final String architecture;

    /** The keys of this architecture, without its prefix. */
    private final Metadata model;

    private final CacheLayers cache = new CacheLayers();

    private GgufCache(Metadata header) {
        architecture = header.text("general.architecture");
        Map<String, Object> own = new HashMap<>();
        header.fields().forEach((key, value) -> {
            if (key.startsWith(architecture + ".")) {
                own.put(key.substring(architecture.length() + 1), value);
            }
        });
        model = new Metadata(header.file(), own);
    }

    /** Empty if the header doesn't describe the layers. */
    static Optional<KvCache> of(Metadata header) throws ModelFileException {
        return new GgufCache(header).total();
    }

    private Optional<KvCache> total() throws ModelFileException {
        int blocks = model.layers(0, "block_count");
        double maxContext = model.count(0, "context_length");
        if (model.isFalse("attention.causal")) {
            return Optional.of(new KvCache(0, 0, 0, 0, "none in an encoder", (long) maxContext, HEADER));
        }
        // Layers that predict further tokens run only for speculative decoding, and the last layers of Gemma reuse
        // earlier caches.
        double shared = architecture.equals("gemma3n") ? Math.max(0, blocks - GEMMA3N_CACHED_LAYERS) : 0;
        double cached =
                blocks - model.count(0, "nextn_predict_layers") - model.count(shared, "attention.shared_kv_layers");
        for (int layer = 0; layer < cached; layer++) {
            add(layer);
        }
        return cache.total(model.positive(1, "num_loops"), maxContext, HEADER);
    }

    private void add(int layer) throws ModelFileException {
        double heads = model.ofLayer(layer, 0, "attention.head_count");
        double kvHeads = model.ofLayer(layer, heads, "attention.head_count_kv");
        boolean hasAttention = kvHeads > 0 && !ONLY_RECURRENT.contains(architecture) && !isDeltaNet(layer);
        if (hasAttention) {
            attention(layer, heads, kvHeads);
        }
        // Nemotron-H also has layers with nothing but a feed-forward network. Falcon-H1 has both kinds in each layer.
        boolean isFeedForward =
                architecture.startsWith("nemotron_h") && model.ofLayer(layer, 0, "feed_forward_length") > 0;
        double state = (hasAttention && !architecture.equals("falcon-h1")) || isFeedForward ? 0 : state(heads);
        if (state > 0) {
            cache.recurrent(state);
        }
    }

    private boolean isDeltaNet(int layer) throws ModelFileException {
        if (model.has("attention.recurrent_layers")) {
            return model.ofLayer(layer, 0, "attention.recurrent_layers") > 0;
        }
        double interval = model.positive(DELTA_NET.contains(architecture) ? 4 : 1, "full_attention_interval");
        return (layer + 1) % interval != 0;
    }

    private void attention(int layer, double heads, double kvHeads) throws ModelFileException {
        double headSize = heads > 0 ? model.count(0, "embedding_length") / heads : 0;
        double key = model.count(headSize, "attention.key_length");
        double value = model.count(headSize, "attention.value_length");
        double window = window(layer);
        if (model.has("attention.compress_ratios")) {
            double ratio = model.ofLayer(layer, 0, "attention.compress_ratios");
            cache.compressed(
                    key,
                    model.count(0, "attention.indexer.key_length"),
                    ratio,
                    model.count(0, "attention.sliding_window"));
            return;
        }
        if (model.has("attention.key_length_mla")) {
            // Older conversions of the same models lack this key, and llama.cpp then caches every head.
            cache.attention("MLA", model.count(0, "attention.kv_lora_rank") + model.count(0, "rope.dimension_count"));
        } else if (window > 0) {
            double both =
                    model.count(key, "attention.key_length_swa") + model.count(value, "attention.value_length_swa");
            cache.sliding(kvHeads * both, window);
        } else {
            cache.attention(CacheLayers.attentionKind(heads, kvHeads), kvHeads * (key + value));
        }
        if (model.ofLayer(layer, 1, "attention.indexer.types") > 0) {
            cache.index(model.count(0, "attention.indexer.key_length"));
        }
    }

    /** 0 if the layer keeps the whole context. */
    private double window(int layer) throws ModelFileException {
        double window = model.count(architecture.equals("llama4") ? LLAMA4_CHUNK : 0, "attention.sliding_window");
        if (model.fields().get(PATTERN) instanceof List<?>) {
            return model.ofLayer(layer, 0, PATTERN) > 0 ? window : 0;
        }
        // Only the large EXAONE 4 has a window.
        boolean isExaone = architecture.equals("exaone4") && model.layers(0, "block_count") == 64;
        double period = model.count(FULL_EVERY.getOrDefault(architecture, isExaone ? 4 : 1), PATTERN);
        int position = FULL_LAYER_FIRST.contains(architecture) ? layer : layer + 1;
        return period == 0 || position % period != 0 ? window : 0;
    }

    private double state(double heads) throws ModelFileException {
        double width = model.count(0, "embedding_length");
        double kernel = model.count(0, "ssm.conv_kernel");
        if (model.has("wkv.head_size")) {
            return width * (model.count(0, "wkv.head_size") + model.count(2, "token_shift_count"));
        }
        if (model.has("shortconv.l_cache")) {
            return width * (model.positive(1, "shortconv.l_cache") - 1);
        }
        if (model.has("kda.head_dim")) {
            return CacheLayers.kdaState(heads, model.count(0, "kda.head_dim"), kernel);
        }
        return CacheLayers.ssmState(
                model.count(0, "ssm.inner_size"),
                model.count(0, "ssm.state_size"),
                model.count(0, "ssm.group_count"),
                kernel);
    }
}
