package org.corelink.host.cli.fit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;

/** The models that Ollama and Hugging Face's libraries have downloaded to this node, by name. */
@Impure
public final class LocalModels {
    private static final Pattern REPOSITORY = Pattern.compile("[A-Za-z0-9_.-]{1,96}/[A-Za-z0-9_.-]{1,96}");

    /** Where Ollama's installer and the packages of distributions keep the models of the service. */
    private static final List<String> OLLAMA_SERVICES =
            List.of("/usr/share/ollama/.ollama/models", "/var/lib/ollama/.ollama/models", "/var/lib/ollama");

    private final Path home;
    private final Map<String, String> environment;

    public LocalModels(Path home, Map<String, String> environment) {
        this.home = home;
        this.environment = Map.copyOf(environment);
    }

    /**
     * The estimate from the files of a downloaded model, or else {@link ModelName#estimate the estimates from its name}.
     *
     * @throws IOException if the files are unusable and the name has no size
     */
    public List<ModelSize> estimate(String name) throws IOException {
        List<ModelSize> guesses = new ArrayList<>(ModelName.estimate(name));
        try {
            Optional<Path> path = find(name);
            if (path.isPresent()) {
                return List.of(ModelFiles.read(path.get()).withNote("This is the local copy in " + path.get() + "."));
            }
        } catch (IOException e) {
            if (guesses.isEmpty()) {
                throw e;
            }
            guesses.set(0, guesses.getFirst().withNote("The local copy can't be used. " + ErrorText.of(e)));
        }
        return guesses;
    }

    private Optional<Path> find(String name) throws IOException {
        List<Path> stores = Stream.concat(
                        Stream.concat(variable("OLLAMA_MODELS").stream(), Stream.of(home.resolve(".ollama/models"))),
                        OLLAMA_SERVICES.stream().map(Path::of))
                .toList();
        for (Path store : stores) {
            Optional<Path> manifest = new OllamaStore(store).find(name);
            if (manifest.isPresent()) {
                return manifest;
            }
        }
        return REPOSITORY.matcher(name).matches()
                ? Optional.of(hubCache().resolve("models--" + name.replace("/", "--")))
                        .filter(Files::isDirectory)
                : Optional.empty();
    }

    private Path hubCache() {
        Path cache = variable("XDG_CACHE_HOME").orElse(home.resolve(".cache"));
        return variable("HF_HUB_CACHE")
                .orElse(variable("HF_HOME").orElse(cache.resolve("huggingface")).resolve("hub"));
    }

    private Optional<Path> variable(String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }
}
