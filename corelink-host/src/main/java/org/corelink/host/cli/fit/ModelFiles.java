package org.corelink.host.cli.fit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;

/** Finds the one model that a path stands for: a file, one of its shards, a directory, a Hugging Face cache entry or an Ollama manifest. */
@Impure
public final class ModelFiles {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{1,64}");

    /** Enough for {@code models--org--name/snapshots/COMMIT/Q4_K_M}. */
    private static final int MAX_DEPTH = 3;

    private static final int MAX_DIRECTORIES = 200;

    private final List<Path> found = new ArrayList<>();
    private int visited;

    private ModelFiles() {}

    /**
     * The estimate for the model at a path.
     *
     * @throws IOException if there isn't exactly one complete model; the message has the cause and the next step
     */
    public static ModelSize read(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            return directory(path);
        }
        Optional<OllamaStore> ollama = OllamaStore.ofManifest(path);
        if (ollama.isPresent()) {
            return ollama.get().read(path);
        }
        String name = WeightSets.name(path);
        Path directory = path.getParent() == null ? path.toAbsolutePath().getParent() : path.getParent();
        if (WeightSets.isAdapter(path) || name.equals("adapter_config.json")) {
            throw adapter(directory);
        }
        if (name.equals("config.json") || name.equals("params.json") || name.endsWith(ShardIndex.SUFFIX)) {
            return ofSibling(directory);
        }
        // Ollama's and Hugging Face's blobs have no suffix.
        if (!WeightSets.hasWeightSuffix(path) && !isGguf(path)) {
            throw new ModelFileException(
                    path, "isn't a model. Specify a model's directory, or a GGUF, safetensors or PyTorch file.");
        }
        return ModelReader.read(new WeightSets(directory).containing(path));
    }

    private static boolean isGguf(Path file) throws IOException {
        return ModelFile.size(file) >= ModelFile.HEAD_BYTES
                && ModelFile.open(file).isGguf();
    }

    private static ModelSize ofSibling(Path directory) throws IOException {
        WeightSets sets = new WeightSets(directory);
        if (sets.isEmpty()) {
            throw noWeights(directory);
        }
        return ModelReader.read(sets.only());
    }

    private static ModelSize directory(Path directory) throws IOException {
        ModelFiles search = new ModelFiles();
        search.visit(directory, 0);
        if (search.found.size() > 1) {
            throw new ModelFileException(
                    directory, "contains several models. Specify one of them, such as " + search.found.getFirst());
        }
        if (search.found.isEmpty() || search.visited > MAX_DIRECTORIES) {
            throw noWeights(directory);
        }
        Path model = search.found.getFirst();
        if (Files.exists(model.resolve("model_index.json"))) {
            throw new ModelFileException(
                    model, "is a Diffusers pipeline. CoreLink can only estimate the memory of language models.");
        }
        return ofSibling(model);
    }

    private void visit(Path directory, int depth) throws IOException {
        if (++visited > MAX_DIRECTORIES) {
            return;
        }
        Optional<Path> snapshot = currentSnapshot(directory);
        if (snapshot.isPresent()) {
            visit(snapshot.get(), depth);
        } else if (isModel(directory)) {
            found.add(directory);
        } else if (depth < MAX_DEPTH) {
            for (Path entry : ForeignFile.list(directory, "[!.]*")) {
                if (Files.isDirectory(entry) && Files.isReadable(entry) && !isAncestor(entry, directory)) {
                    visit(entry, depth + 1);
                }
            }
        }
    }

    private static boolean isAncestor(Path link, Path directory) throws IOException {
        return directory.toRealPath().startsWith(link.toRealPath());
    }

    private static boolean isModel(Path directory) throws IOException {
        return Files.exists(directory.resolve("adapter_config.json"))
                || Files.exists(directory.resolve("model_index.json"))
                || !new WeightSets(directory).isEmpty();
    }

    /** The revision that Hugging Face's libraries would load from an entry of their cache. */
    private static Optional<Path> currentSnapshot(Path directory) throws IOException {
        if (!Files.isDirectory(directory.resolve("snapshots")) || !Files.isDirectory(directory.resolve("refs"))) {
            return Optional.empty();
        }
        return ForeignFile.read(directory.resolve("refs/main"))
                .map(String::strip)
                .filter(commit -> COMMIT.matcher(commit).matches())
                .map(directory.resolve("snapshots")::resolve)
                .filter(Files::isDirectory);
    }

    private static ModelFileException noWeights(Path directory) throws IOException {
        if (Files.exists(directory.resolve("adapter_config.json"))) {
            return adapter(directory);
        }
        return new ModelFileException(
                directory,
                "contains no model weights (*.safetensors, *.gguf or *.bin). Finish the download, or specify a"
                        + " model's directory or file.");
    }

    private static ModelFileException adapter(Path directory) throws IOException {
        Path config = directory.resolve("adapter_config.json");
        Optional<Metadata> fields = Files.exists(config) ? PythonJson.read(config) : Optional.empty();
        return ModelFileException.adapter(
                directory,
                fields.map(each -> each.text("base_model_name_or_path")).orElse(""));
    }
}
