package org.corelink.host.cli.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.corelink.cluster.fit.KvCache;
import org.corelink.host.real.TinyGguf;
import org.corelink.testing.Seeds;
import org.junit.jupiter.api.Test;

/** A damaged file gives a sensible result or a refusal, never another exception. */
class ModelParsersFuzzTest {
    private static final Path FILE = Path.of("model");
    private static final int ROUNDS = 10_000;
    private static final byte[] TELLING = "\0\1\2\t\177\377{}[]\",:-.0e9".getBytes(StandardCharsets.ISO_8859_1);

    private interface Parser {
        void parse(byte[] content) throws IOException;
    }

    /** @param from damage starts at or after this offset */
    private static void fuzz(List<byte[]> samples, int from, Parser parser) {
        Seeds.check(ModelParsersFuzzTest.class, 0, 1, seed -> fuzz(samples, from, parser, new Random(seed)));
    }

    private static void fuzz(List<byte[]> samples, int from, Parser parser, Random random) {
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            try {
                parser.parse(damage(samples.get(round % samples.size()), random.nextBoolean() ? 0 : from, random));
            } catch (ModelFileException e) {
                refused++;
            } catch (IOException | RuntimeException e) {
                throw new AssertionError("round " + round, e);
            }
        }
        assertThat(refused).as("both outcomes occur").isStrictlyBetween(0, ROUNDS);
    }

    private static byte[] damage(byte[] sample, int from, Random random) {
        byte[] content = sample.clone();
        for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
            int at = random.nextInt(from, content.length);
            int end = Math.min(content.length, at + (random.nextInt(4) == 0 ? Long.BYTES : 1));
            Arrays.fill(
                    content,
                    at,
                    end,
                    random.nextBoolean() ? TELLING[random.nextInt(TELLING.length)] : (byte) random.nextInt());
        }
        return random.nextInt(10) == 0 ? Arrays.copyOf(content, random.nextInt(content.length)) : content;
    }

    private static void assertSensible(Optional<KvCache> cache) {
        cache.ifPresent(each -> assertThat(each.bytes(1 << 20, 4)).isFinite().isNotNegative());
    }

    @Test
    void gguf() {
        byte[] sample = new TinyGguf("m")
                .put("m.block_count", 3)
                .put("m.embedding_length", 64)
                .put("m.attention.head_count", 4)
                .put("m.attention.head_count_kv", new int[] {2, 0, 2})
                .put("m.attention.sliding_window", 128)
                .put("m.attention.sliding_window_pattern", new boolean[] {true, false, false})
                .put("m.ssm.inner_size", 16)
                .put("m.ssm.state_size", 4f)
                .put("general.alignment", 32)
                .tensor("a", 2, 2)
                .tensor("b", 4)
                .bytes();
        fuzz(List.of(sample), sample.length - 600, content -> {
            GgufHeader header = GgufHeader.read(FILE, new ByteArrayInputStream(content), content.length);
            assertThat(header.parameters()).isBetween(0.0, 16.0 * content.length);
            assertSensible(GgufCache.of(header.metadata()));
        });
    }

    @Test
    void safetensors() {
        byte[] header = SampleFiles.safetensorsHeader("weight", "BF16", 10, 20);
        fuzz(List.of(Arrays.copyOf(header, header.length + 20)), 0, content -> {
            SafetensorsHeader read = SafetensorsHeader.read(FILE, new ByteArrayInputStream(content), content.length);
            assertThat(read.elements()).isBetween(0.0, 8.0 * content.length);
        });
    }

    @Test
    void shardIndex() {
        byte[] sample = "{\"metadata\":{\"total_size\":140},\"weight_map\":{\"a\":\"one.bin\",\"b\":\"two.bin\"}}"
                .getBytes(StandardCharsets.UTF_8);
        fuzz(
                List.of(sample),
                0,
                content -> assertThat(ShardIndex.read(FILE, new ByteArrayInputStream(content), content.length)
                                .files())
                        .isNotEmpty()
                        .noneMatch(name -> name.startsWith("/")));
    }

    @Test
    void configuration() throws IOException {
        List<byte[]> samples = Files.readAllLines(Path.of("src/test/resources/fit/published-caches.tsv")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(line.indexOf('{')).getBytes(StandardCharsets.UTF_8))
                .toList();
        fuzz(samples, 0, content -> {
            Optional<Metadata> config = PythonJson.parse(FILE, new String(content, StandardCharsets.ISO_8859_1));
            if (config.isPresent()) {
                assertSensible(ConfigCache.of(config.get()));
            }
        });
    }
}
