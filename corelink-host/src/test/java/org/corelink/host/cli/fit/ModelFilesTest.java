package org.corelink.host.cli.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.corelink.host.cli.fit.SampleFiles.CONFIG;
import static org.corelink.host.cli.fit.SampleFiles.GIB;
import static org.corelink.host.cli.fit.SampleFiles.resize;
import static org.corelink.host.cli.fit.SampleFiles.safetensors;
import static org.corelink.host.cli.fit.SampleFiles.text;
import static org.corelink.host.cli.fit.SampleFiles.write;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.host.real.TinyGguf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModelFilesTest {
    @TempDir
    private Path root;

    private Path at(String name) {
        return root.resolve(name);
    }

    private Path gguf(String name, TinyGguf model, long size) throws IOException {
        return write(at(name), model.bytes(), size);
    }

    private void index(String... files) throws IOException {
        List<String> entries = List.of(files).stream()
                .map(file -> "\"in " + file + "\": \"" + file + "\"")
                .toList();
        text(at("model.safetensors.index.json"), "{\"weight_map\": {" + String.join(",", entries) + "}}");
    }

    private void assertWeights(String name, double gib) throws IOException {
        assertThat(ModelFiles.read(at(name)).weights().bytes() / GIB).as(name).isCloseTo(gib, within(0.01));
    }

    private void assertRefused(String name, String... texts) {
        assertThatThrownBy(() -> ModelFiles.read(at(name)))
                .isInstanceOf(ModelFileException.class)
                .hasMessageContainingAll(texts);
    }

    @Test
    void anyFileOfAModelStandsForAllOfIt() throws IOException {
        safetensors(at("model-00001-of-00002.safetensors"), 4 * GIB);
        safetensors(at("model-00002-of-00002.safetensors"), 3 * GIB);
        index("model-00001-of-00002.safetensors", "model-00002-of-00002.safetensors");
        text(at("config.json"), CONFIG);
        for (String name :
                List.of("", "config.json", "model-00002-of-00002.safetensors", "model.safetensors.index.json")) {
            assertWeights(name, 7);
        }
        ModelSize size = ModelFiles.read(root);
        assertThat(size.cache().fullPerToken()).isEqualTo(524_288);
        assertThat(size.weights().parameters()).isEqualTo(3.5 * GIB);
        assertThat(size.weights().describeBits()).isEqualTo("16");
        assertThat(size.weights().parametersSource().isRead()).isTrue();
        assertThat(size.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"consolidated.safetensors", "model.fp16.safetensors", "pytorch_model.bin", "model-q4.gguf"})
    void aSecondCopyOfTheWeightsIsNamedButNotCounted(String copy) throws IOException {
        safetensors(at("model.safetensors"), 2 * GIB);
        safetensors(at(copy), GIB);
        assertWeights("", 2);
        assertThat(ModelFiles.read(root).notes()).contains("Other weight files aren't counted: " + copy + ".");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "model-%05d-of-00004.safetensors",
                "model.safetensors-%05d-of-00004.safetensors",
                "x-%d-of-4.gguf"
            })
    void missingShardsAreCounted(String form) throws IOException {
        safetensors(at(form.formatted(2)), GIB);
        assertRefused("", "3 of 4 parts are missing", form.formatted(1));
        assertRefused(form.formatted(2), "3 of 4 parts are missing");
    }

    @Test
    void theIndexKnowsShardsThatTheNamesDoNotShow() throws IOException {
        index("model-00000-of-00001.safetensors", "model-00001-of-00001.safetensors", "mtp.safetensors");
        assertRefused("", "3 of 3 parts are missing");
        safetensors(at("model-00000-of-00001.safetensors"), GIB);
        safetensors(at("model-00001-of-00001.safetensors"), GIB);
        assertRefused("", "1 of 3 parts is missing, such as mtp.safetensors");
        safetensors(at("mtp.safetensors"), GIB);
        assertWeights("", 3);
        assertWeights("mtp.safetensors", 3);
    }

    @Test
    void theIndexOfTheUnquantizedOriginalIsIgnored() throws IOException {
        index("model-00001-of-00002.safetensors", "model-00002-of-00002.safetensors");
        safetensors(at("model.safetensors"), "layer.qweight", "I32", GIB / 4, GIB);
        text(at("config.json"), CONFIG.replace("}", ", \"quantization_config\": {\"bits\": 8}}"));
        assertWeights("", 1);
        assertThat(ModelFiles.read(root).weights().describeBits()).isEqualTo("8");
    }

    @Test
    void anIndexCannotNameFilesElsewhere() throws IOException {
        index("../secret.safetensors");
        assertRefused("", "invalid or too many file names");
    }

    @Test
    void truncatedFilesAreRefused() throws IOException {
        resize(safetensors(at("a/model.safetensors"), GIB), GIB / 2);
        resize(gguf("b/model.gguf", TinyGguf.llama(), 0), TinyGguf.llama().bytes().length - 1L);
        resize(gguf("c/model.gguf", TinyGguf.llama(), 0), 1_000);
        write(at("d/pytorch_model.bin"), "PK\3\4".getBytes(StandardCharsets.US_ASCII), GIB);
        text(at("e/model.safetensors"), "");
        for (String name : List.of("a", "b", "c", "d", "e")) {
            assertRefused(name, "is incomplete");
        }
    }

    @Test
    void whatIsNotAModelIsExplained() throws IOException {
        assertRefused("", "contains no model weights");
        text(at("lfs/model.safetensors"), "version https://git-lfs.github.com/spec/v1\noid sha256:" + "0".repeat(64));
        assertRefused("lfs", "Git LFS pointer", "git lfs pull");
        text(at("page.gguf"), "<html>" + "Sign in. ".repeat(20));
        assertRefused("page.gguf", "no GGUF header");
        text(at("README.md"), "A model. ".repeat(20));
        assertRefused("README.md", "isn't a model");
        Files.createSymbolicLink(at("link.safetensors"), Path.of("gone"));
        assertRefused("link.safetensors", "broken symbolic link");
        gguf("vocabulary.gguf", new TinyGguf("llama"), 0);
        assertRefused("vocabulary.gguf", "contains no weights");
        gguf("renamed.gguf", TinyGguf.llama().put("split.count", 3), 0);
        assertRefused("renamed.gguf", "one of 3 parts");
        text(at("flux/model_index.json"), "{}");
        assertRefused("flux", "Diffusers");
    }

    @Test
    void adaptersPointToTheirBaseModel() throws IOException {
        safetensors(at("peft/adapter_model.safetensors"), GIB);
        text(at("peft/adapter_config.json"), "{\"base_model_name_or_path\": \"lab/base\\u001b-70B\"}");
        assertRefused("peft", "is an adapter", "lab/base?-70B");
        assertRefused("peft/adapter_model.safetensors", "lab/base?-70B");
        safetensors(at("style.safetensors"), "layer.lora_A.weight", "F16", 100, 200);
        assertRefused("style.safetensors", "is an adapter");
        gguf("tuned.gguf", TinyGguf.llama().put("general.type", "adapter"), 0);
        assertRefused("tuned.gguf", "is an adapter");
    }

    @Test
    void aProjectorIsAddedToItsModel() throws IOException {
        gguf("gemma-Q4_K_M.gguf", TinyGguf.llama(), 4 * GIB);
        gguf("mmproj-F16.gguf", new TinyGguf("clip"), GIB);
        gguf("mmproj-F32.gguf", new TinyGguf("clip"), 2 * GIB);
        assertWeights("", 5);
        assertRefused("mmproj-F16.gguf", "is a projector");
        gguf("other.gguf", TinyGguf.llama(), 6 * GIB);
        assertRefused("", "several models", "gemma-Q4_K_M.gguf");
        assertWeights("other.gguf", 6);
        assertThat(ModelFiles.read(at("other.gguf")).notes()).anyMatch(note -> note.contains("isn't counted"));
    }

    @Test
    void pytorchCheckpointsCountWithoutTheTrainersFiles() throws IOException {
        for (String name :
                List.of("pytorch_model-00001-of-00002.bin", "pytorch_model-00002-of-00002.bin", "optimizer.pt")) {
            write(at(name), new byte[] {(byte) 0x80, 2}, GIB);
        }
        assertWeights("", 2);
        assertThat(ModelFiles.read(root).weights().parametersSource().isRead()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "ISO-8859-1"})
    void theConfigurationMayHaveAnyEncoding(String charset) throws IOException {
        safetensors(at("model.safetensors"), GIB);
        write(at("config.json"), CONFIG.replace("}", ", \"by\": \"Zoë\"}").getBytes(Charset.forName(charset)), 0);
        assertThat(ModelFiles.read(root).cache().fullPerToken()).isEqualTo(524_288);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[1]", "{\"layers\": 3}"})
    void anUnusableConfigurationGivesAGuessThatSaysSo(String config) throws IOException {
        safetensors(at("model.safetensors"), GIB);
        text(at("config.json"), config);
        assertThat(ModelFiles.read(root).warnings())
                .anyMatch(warning -> warning.startsWith("config.json "))
                .anyMatch(warning -> warning.startsWith("The KV cache is a guess"));
    }

    @Test
    void aHugeConfigurationIsRefused() throws IOException {
        safetensors(at("model.safetensors"), GIB);
        resize(text(at("config.json"), CONFIG), GIB);
        assertRefused("", "config.json is too large");
        text(at("config.json"), "{\"a\": [" + ("[" + "0,".repeat(1_000) + "],").repeat(400) + "]}");
        assertRefused("", "config.json is too large");
    }

    @Test
    void theHuggingFaceCacheIsReadAtItsCurrentRevision() throws IOException {
        String entry = ".cache/huggingface/hub/models--lab--chat-7B/";
        safetensors(at(entry + "snapshots/0a/model.safetensors"), GIB);
        safetensors(at(entry + "blobs/1"), 2 * GIB);
        text(at(entry + "snapshots/0b/config.json"), CONFIG);
        Path link = Files.createSymbolicLink(at(entry + "snapshots/0b/model.safetensors"), Path.of("../../blobs/1"));
        assertRefused(entry, "several models");
        text(at(entry + "refs/main"), "0b");
        assertWeights(entry, 2);
        LocalModels local = new LocalModels(root, Map.of());
        assertThat(local.estimate("lab/chat-7B").getFirst().cache().source().isRead())
                .isTrue();
        Files.delete(link);
        assertThat(local.estimate("lab/chat-7B").getFirst().notes())
                .anyMatch(note -> note.startsWith("The local copy can't be used."));
    }

    @Test
    void ollamasModelsAreFoundByNameAndByManifest() throws IOException {
        String layer = "{\"mediaType\": \"application/vnd.ollama.image.%s\", \"digest\": \"sha256:%s\", \"size\": %d}";
        Path blob = gguf("store/blobs/sha256-" + "a".repeat(64), TinyGguf.llama(), 3 * GIB);
        gguf("store/blobs/sha256-" + "b".repeat(64), new TinyGguf("clip"), GIB);
        text(at("store/blobs/sha256-" + "c".repeat(64)), "{\"num_ctx\": 2048}");
        String manifest = "store/manifests/registry.ollama.ai/library/chat/latest";
        text(
                at(manifest),
                "{\"layers\": [" + layer.formatted("model", "a".repeat(64), 3 * GIB) + ","
                        + layer.formatted("projector", "b".repeat(64), GIB) + ","
                        + layer.formatted("params", "c".repeat(64), 17) + "]}");
        assertWeights(manifest, 4);
        LocalModels local =
                new LocalModels(root, Map.of("OLLAMA_MODELS", at("store").toString()));
        for (String name : List.of("chat", "Chat:latest", "library/chat")) {
            assertThat(local.estimate(name)).singleElement().satisfies(size -> {
                assertThat(size.context().tokens()).isEqualTo(2_048);
                assertThat(size.cache().layout()).isEqualTo("2 MHA layers");
            });
        }
        assertThat(local.estimate("chat:70b")).isEqualTo(ModelName.estimate("chat:70b"));
        resize(blob, GIB);
        assertThatThrownBy(() -> local.estimate("chat")).hasMessageContaining("ollama pull");
        text(at(manifest), "{\"layers\": []}");
        assertRefused(manifest, "lists no weights");
    }
}
