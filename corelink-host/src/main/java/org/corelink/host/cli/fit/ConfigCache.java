package org.corelink.host.cli.fit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.fit.KvCache;
import org.corelink.cluster.fit.Source;

/** The KV cache of the model in a Hugging Face {@code config.json} or a Mistral {@code params.json}. */
final class ConfigCache {
    private static final String[] LAYERS = {"num_hidden_layers", "n_layer", "n_layers", "num_layers"};
    private static final String[] HEADS = {"num_attention_heads", "n_head", "n_heads", "num_heads"};
    private static final String[] WIDTH = {"hidden_size", "n_embd", "n_embed", "d_model", "dim"};

    /** Transformers leaves a value out of a nested configuration if it is the default of the family. */
    private static final Map<String, Map<String, Object>> DEFAULTS = Map.of(
            "gemma3_text",
            Map.of("num_attention_heads", 8.0, "num_key_value_heads", 4.0, "head_dim", 256.0),
            "llama",
            Map.of("num_hidden_layers", 32.0, "num_attention_heads", 32.0, "hidden_size", 4_096.0));

    /** Fields that point to caches which this class doesn't size. */
    private static final List<String> UNSIZED =
            List.of("cross_attention_layers", "indexer_head_dim", "decoder_layers", "num_decoder_layers");

    private final Metadata config;
    private final CacheLayers cache = new CacheLayers();
    private boolean isPartial;

    private ConfigCache(Metadata config) {
        this.config = config;
    }

    /** Empty if the file doesn't describe the layers. */
    static Optional<KvCache> of(Metadata file) throws ModelFileException {
        return new ConfigCache(languageModel(file)).total();
    }

    /** Models for images and audio have a configuration for each part. */
    private static Metadata languageModel(Metadata file) {
        Optional<Metadata> nested = Stream.of(
                        file.object("text_config"),
                        file.object("llm_config"),
                        file.object("language_config"),
                        file.object("thinker_config").object("text_config"))
                .filter(part -> part.has(LAYERS) || part.has("model_type"))
                .findFirst();
        if (nested.isEmpty() || (file.has(LAYERS) && !nested.get().has(LAYERS))) {
            return file;
        }
        Map<String, Object> fields =
                new HashMap<>(DEFAULTS.getOrDefault(nested.get().text("model_type"), Map.of()));
        fields.putAll(nested.get().fields());
        return new Metadata(file.file(), fields);
    }

    private Optional<KvCache> total() throws ModelFileException {
        List<?> names = LayerKind.names(config);
        double cached = config.layers(names.size(), LAYERS) - config.count(0, "num_kv_shared_layers");
        for (int layer = 0; layer < cached; layer++) {
            add(layer, layer < names.size() ? LayerKind.named(names.get(layer)) : LayerKind.of(config, layer));
        }
        String file = WeightSets.name(config.file());
        Source source = isPartial || UNSIZED.stream().anyMatch(config::has)
                ? Source.guessed(file + " has layers that CoreLink can't size")
                : Source.read(file);
        // Each layer of LongCat has two attention blocks.
        boolean isDouble = config.has("zero_expert_num");
        double passes = config.positive(isDouble ? 2 : 1, "num_loops", "total_ut_steps");
        return cache.total(passes, config.amount("max_position_embeddings"), source);
    }

    private void add(int layer, LayerKind kind) throws ModelFileException {
        isPartial |= kind == LayerKind.UNKNOWN;
        if (kind == LayerKind.RECURRENT || kind == LayerKind.BOTH) {
            cache.recurrent(state());
        }
        if (kind != LayerKind.RECURRENT && kind != LayerKind.NONE) {
            attention(layer, kind == LayerKind.SLIDING ? window() : 0);
            index(layer);
        }
    }

    private double window() throws ModelFileException {
        return config.isFalse("use_sliding_window")
                ? 0
                : config.count(0, "sliding_window", "attention_chunk_size", "sliding_window_size");
    }

    private void attention(int layer, double window) throws ModelFileException {
        if (config.amount("kv_lora_rank") > 0) {
            cache.attention("MLA", config.positive(0, "kv_lora_rank") + config.count(0, "qk_rope_head_dim"));
            return;
        }
        double heads = config.positive(0, HEADS);
        double key = config.positive(
                heads == 0 ? 0 : config.positive(0, WIDTH) / heads, "head_dim", "attention_head_dim", "kv_channels");
        double kvHeads = kvHeads(layer, heads);
        isPartial |= heads == 0 || key == 0;
        if (config.has("compress_ratios")) {
            cache.compressed(
                    key, config.count(0, "index_head_dim"), config.ofLayer(layer, 0, "compress_ratios"), window());
        } else if (window > 0) {
            double size = config.positive(key, "swa_head_dim");
            cache.sliding(
                    config.positive(kvHeads, "swa_num_key_value_heads")
                            * (size + config.positive(size, "swa_v_head_dim", "v_head_dim")),
                    window);
        } else if (kvHeads > 0) {
            double size = config.positive(key, "global_head_dim");
            double global = config.positive(kvHeads, "num_global_key_value_heads");
            cache.attention(
                    CacheLayers.attentionKind(heads, global), global * (size + config.positive(size, "v_head_dim")));
        }
    }

    /** 0 for a layer whose attention has been pruned. */
    private double kvHeads(int layer, double heads) throws ModelFileException {
        List<?> blocks = config.list("block_configs");
        if (layer < blocks.size() && blocks.get(layer) instanceof Metadata block && block.has("attention")) {
            Metadata attention = block.object("attention");
            boolean isPruned = attention.isTrue("no_op") || attention.isTrue("replace_with_linear");
            return isPruned ? 0 : heads / attention.positive(1, "n_heads_in_group");
        }
        if (config.isTrue("multi_query") && !config.isTrue("new_decoder_architecture")) {
            return 1;
        }
        if (config.isTrue("multi_query_attention")) {
            return config.positive(heads, "multi_query_group_num");
        }
        double nested = config.object("attn_config").positive(heads, "kv_n_heads");
        return config.positive(nested, "num_key_value_heads", "num_kv_heads", "n_kv_heads", "n_head_kv");
    }

    /** Sparse attention keeps a second, small key for each token. */
    private void index(int layer) throws ModelFileException {
        List<?> types = config.list("indexer_types");
        if (!config.has("compress_ratios") && (layer >= types.size() || !"shared".equals(types.get(layer)))) {
            cache.index(config.count(0, "index_head_dim"));
        }
        Metadata sparse = config.object("sparse_attention_config");
        if (sparse.ofLayer(layer, 1, "sparse_attention_freq") > 0) {
            cache.index(sparse.count(0, "sparse_index_dim"));
        }
    }

    private double state() throws ModelFileException {
        double width = config.positive(0, WIDTH);
        if (config.has("linear_num_value_heads")) {
            return CacheLayers.ssmState(
                    config.count(0, "linear_num_value_heads") * config.count(0, "linear_value_head_dim"),
                    config.count(0, "linear_key_head_dim"),
                    config.count(0, "linear_num_key_heads"),
                    config.count(0, "linear_conv_kernel_dim"));
        }
        if (config.has("linear_attn_config")) {
            Metadata linear = config.object("linear_attn_config");
            return CacheLayers.kdaState(
                    linear.count(0, "num_heads"),
                    linear.count(0, "head_dim"),
                    linear.count(4, "short_conv_kernel_size"));
        }
        if (config.has("conv_L_cache")) {
            return width * (config.positive(1, "conv_L_cache") - 1);
        }
        if (config.has("ssm_state_size", "mamba_d_state", "state_size")) {
            return mambaState(width);
        }
        // Lightning attention keeps a square matrix for each head.
        double size = config.positive(0, "head_dim");
        return config.positive(0, HEADS) * size * size;
    }

    private double mambaState(double width) throws ModelFileException {
        double ofHeads = config.count(0, "mamba_num_heads") * config.count(0, "mamba_head_dim");
        double expand = Math.max(config.amount("mamba_expand"), config.amount("expand"));
        return CacheLayers.ssmState(
                config.count(ofHeads > 0 ? ofHeads : width * Math.clamp(expand, 1, 16), "mamba_d_ssm"),
                config.count(0, "ssm_state_size", "mamba_d_state", "state_size"),
                config.count(0, "n_groups", "mamba_n_groups"),
                config.count(4, "conv_kernel", "mamba_d_conv"));
    }
}
