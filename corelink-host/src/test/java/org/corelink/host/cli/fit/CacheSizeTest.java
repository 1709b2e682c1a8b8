package org.corelink.host.cli.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.corelink.cluster.fit.KvCache;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The KV cache according to {@code config.json}. {@code LlamaCppCacheIT} does the same for GGUF headers. */
class CacheSizeTest {
    private static final Path PUBLISHED = Path.of("src/test/resources/fit/published-caches.tsv");

    /** Shorter than any sliding window. */
    private static final int STEP = 128;

    private static KvCache cache(String json) throws IOException {
        return ConfigCache.of(PythonJson.parse(Path.of("config.json"), json.replace('\'', '"'))
                        .orElseThrow())
                .orElseThrow();
    }

    /** Writes the comparison to {@code target/published-caches.txt}. */
    @Test
    void nineOutOfTenAreWithinTenPercentOfPublishedFiguresAndNoneIsTooSmall() throws IOException {
        Map<String, Double> errors = new LinkedHashMap<>();
        StringBuilder table = new StringBuilder();
        for (String line : Files.readAllLines(PUBLISHED)) {
            if (!line.startsWith("#")) {
                List<String> row = List.of(line.split("\t"));
                KvCache cache = cache(row.get(5));
                long tokens = Long.parseLong(row.get(3));
                double estimate = row.get(2).equals("GiB")
                        ? cache.bytes(tokens) / (1 << 30)
                        : (cache.bytes(tokens + STEP) - cache.bytes(tokens)) / STEP / 1_024;
                double error = 100 * (estimate / Double.parseDouble(row.get(1)) - 1);
                assertThat(cache.source().isRead()).as(row.getFirst()).isTrue();
                errors.put(row.getFirst(), error);
                table.append(String.format(
                        Locale.ROOT,
                        "%-20s %7s %8.2f %-9s %+5.1f%%%n",
                        row.get(0),
                        row.get(1),
                        estimate,
                        row.get(2),
                        error));
            }
        }
        Files.writeString(Path.of("target/published-caches.txt"), table);
        assertThat(errors)
                .hasSizeGreaterThanOrEqualTo(20)
                .allSatisfy((_, error) -> assertThat(error).isGreaterThan(-1));
        assertThat(errors.values().stream().filter(error -> error > 10)).hasSizeLessThanOrEqualTo(errors.size() / 10);
        errors.values().removeIf(error -> error < 1);
        assertThat(errors)
                .as("figures that leave something out, as the file explains")
                .containsOnlyKeys("GLM-5", "GLM-5.2", "MiniMax M3", "Gemma 4 26B-A4B", "Gemma 4 31B", "MiMo-V2-Flash");
    }

    /** Values per token in full layers and in sliding-window layers, and values of recurrent state. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'n_layer':2,'n_head':4,'n_embd':40}                                                          | 160 | 0   | 0
        {'n_layer':2,'n_head':4,'n_embd':40,'multi_query':true}                                       | 40  | 0   | 0
        {'n_layers':2,'n_heads':4,'n_kv_heads':2,'dim':40.0}                                          | 80  | 0   | 0
        {'llm_config':{'num_layers':2,'num_heads':4,'hidden_size':40},'text_config':null}             | 160 | 0   | 0
        {'n_layer':2,'n_head':1,'head_dim':5,'sliding_window':9}                                      | 20  | 0   | 0
        {'n_layer':2,'n_head':1,'head_dim':5,'sliding_window':9,'model_type':'gemma2'}                | 10  | 10  | 0
        {'n_layer':4,'n_head':1,'head_dim':5,'sliding_window':9,'sliding_window_pattern':'LLLG'}      | 10  | 30  | 0
        {'n_head':1,'head_dim':5,'layer_types':['sliding_attention'],'sliding_window':null}           | 10  | 0   | 0
        {'text_config':{'model_type':'gemma3_text','num_hidden_layers':6,'sliding_window':9}}         | 2048 | 10240 | 0
        {'n_layer':5,'n_head':1,'head_dim':5,'num_kv_shared_layers':2}                                | 30  | 0   | 0
        {'n_layer':2,'n_head':1,'head_dim':5,'total_ut_steps':4}                                      | 80  | 0   | 0
        {'n_layer':3,'n_head':1,'dim':5,'full_attn_idxs':[1],'conv_L_cache':3}                        | 10  | 0   | 20
        {'n_layer':2,'n_head':1,'dim':5,'attn_layer_period':2,'mamba_d_state':2,'mamba_expand':2}     | 10  | 0   | 50
        {'n_layer':2,'n_head':2,'head_dim':5,'attn_type_list':[0,1]}                                  | 20  | 0   | 50
        {'n_layer':1,'n_head':4,'dim':20,'block_configs':[{'attention':{'n_heads_in_group':2}}]}      | 20  | 0   | 0
        {'n_layer':1,'n_head':1,'dim':5,'a':[Infinity,-Infinity,NaN,null],'dim':6,}                   | 12  | 0   | 0
        """)
    void familiesNameTheirLayersDifferently(String json, int full, int window, int state) throws IOException {
        KvCache cache = cache(json);
        assertThat(List.of(cache.fullPerToken() / 2, cache.windowPerToken() / 2, cache.state() / 4))
                .containsExactly((double) full, (double) window, (double) state);
        assertThat(cache.source().isRead()).isTrue();
    }

    @Test
    void anUnknownLayerCountsAsFullAttentionAndAsAGuess() throws IOException {
        KvCache cache = cache("{'n_head':1,'head_dim':5,'layer_types':['full_attention','telepathic']}");
        assertThat(cache.fullPerToken()).isEqualTo(40);
        assertThat(cache.source().isRead()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'n_layer':2,'n_head':0,'dim':40}          | n_head
        {'n_layer':-2,'n_head':4,'dim':40}         | n_layer
        {'n_layer':2000000000,'n_head':4,'dim':40} | n_layer
        {'n_layer':2,'n_head':4,'dim':NaN}         | dim
        {'n_layer':2,'n_head':'four','dim':40}     | n_head
        """)
    void impossibleNumbersAreRefusedByName(String json, String field) {
        assertThatThrownBy(() -> cache(json)).hasMessageStartingWith("config.json is invalid: " + field + " must be");
    }
}
