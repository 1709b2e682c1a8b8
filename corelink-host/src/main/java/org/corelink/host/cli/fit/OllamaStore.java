package org.corelink.host.cli.fit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.cluster.fit.ContextLength;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.cluster.fit.Source;
import org.corelink.host.cli.fit.WeightSets.WeightSet;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;

/** A directory with Ollama's models: {@code manifests/HOST/NAMESPACE/MODEL/TAG} lists files in {@code blobs}. */
@Impure
record OllamaStore(Path root) {
    private static final String PART = "([A-Za-z0-9_][A-Za-z0-9_.-]{0,99})";
    private static final Pattern NAME =
            Pattern.compile("(?:(?:" + PART + "/)?" + PART + "/)?" + PART + "(?::" + PART + ")?");

    private static final Pattern DIGEST = Pattern.compile("sha256[:-][0-9a-f]{64}");
    private static final String MEDIA_TYPE = "application/vnd.ollama.image.";
    private static final int MANIFEST_DEPTH = 5;

    /** The store that a manifest is in. */
    static Optional<OllamaStore> ofManifest(Path file) {
        Path path = file.toAbsolutePath().normalize();
        int depth = path.getNameCount() - MANIFEST_DEPTH;
        return depth >= 0 && path.getName(depth).toString().equals("manifests")
                ? Optional.of(new OllamaStore(
                        path.resolve("../".repeat(MANIFEST_DEPTH)).normalize()))
                : Optional.empty();
    }

    /** The manifest for a name such as {@code llama3.3:70b}. Like Ollama, this ignores case. */
    Optional<Path> find(String name) throws IOException {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> defaults = List.of("registry.ollama.ai", "library", "", "latest");
        Optional<Path> path = Optional.of(root.resolve("manifests")).filter(Files::isDirectory);
        for (int i = 0; i < defaults.size() && path.isPresent(); i++) {
            String wanted = parts.group(i + 1) == null ? defaults.get(i) : parts.group(i + 1);
            path = ForeignFile.list(path.get(), "*").stream()
                    .filter(entry -> WeightSets.name(entry).equalsIgnoreCase(wanted))
                    .findFirst();
        }
        return path;
    }

    ModelSize read(Path manifest) throws IOException {
        Metadata content =
                PythonJson.read(manifest).orElseThrow(() -> ModelFileException.damaged(manifest, "invalid JSON"));
        List<Path> files = new ArrayList<>(blobs(content, "model"));
        files.addAll(blobs(content, "tensor"));
        if (files.isEmpty()) {
            throw new ModelFileException(
                    manifest, "lists no weights. Cloud models run on Ollama's servers and need no GPU memory here.");
        }
        List<String> notes =
                blobs(content, "adapter").isEmpty() && blobs(content, "draft").isEmpty()
                        ? List.of()
                        : List.of("The model's adapter or draft model isn't counted.");
        ModelSize size = ModelReader.read(
                new WeightSet(files, blobs(content, "projector").stream().findFirst(), 0, notes));
        for (Path parameters : blobs(content, "params")) {
            long tokens = PythonJson.read(parameters)
                    .map(values -> (long) Math.min(values.amount("num_ctx"), Integer.MAX_VALUE))
                    .orElse(0L);
            if (tokens > 0) {
                return size.with(new ContextLength(tokens, Source.read("num_ctx in the Modelfile")));
            }
        }
        return size;
    }

    private List<Path> blobs(Metadata manifest, String kind) throws IOException {
        List<Path> blobs = new ArrayList<>();
        for (Object entry : manifest.list("layers")) {
            if (entry instanceof Metadata layer && layer.text("mediaType").equals(MEDIA_TYPE + kind)) {
                if (!DIGEST.matcher(layer.text("digest")).matches()) {
                    throw ModelFileException.damaged(manifest.file(), "invalid digest");
                }
                Path blob = root.resolve("blobs").resolve(layer.text("digest").replace(':', '-'));
                if (Files.notExists(blob) || ModelFile.size(blob) < layer.amount("size")) {
                    throw new ModelFileException(
                            manifest.file(),
                            "lists " + blob + ", which is missing or incomplete. Run 'ollama pull' again.");
                }
                blobs.add(blob);
            }
        }
        return blobs;
    }
}
