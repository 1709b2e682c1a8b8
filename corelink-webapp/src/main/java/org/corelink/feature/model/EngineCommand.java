package org.corelink.feature.model;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.usage.ServedModel.Engine;

/**
 * The command line of a model server.
 *
 * @param arguments with the program itself
 */
record EngineCommand(Engine engine, List<String> arguments) {
    /** Ports without an option, also of former versions. */
    private static final Map<Engine, List<Integer>> USUAL_PORTS = Map.of(
            Engine.VLLM, List.of(8_000),
            Engine.OLLAMA, List.of(11_434),
            Engine.LLAMA_CPP, List.of(8_080, 9_931),
            Engine.SGLANG, List.of(30_000),
            Engine.LM_STUDIO, List.of(1_234));

    /** What programs request, then the path or the name of the model. */
    private static final List<String> NAMES =
            List.of("--served-model-name", "--alias", "-a", "--model", "--model-path", "-m", "-hf", "--hf-repo");

    private static final String MODULE = "-m";
    private static final String SERVE = "serve";

    EngineCommand {
        arguments = arguments.stream().map(EngineCommand::withDashes).toList();
    }

    /** vLLM and llama.cpp read {@code --api_key} as {@code --api-key}. */
    private static String withDashes(String argument) {
        int end = argument.contains("=") ? argument.indexOf('=') : argument.length();
        return argument.startsWith("--")
                ? argument.substring(0, end).replace('_', '-') + argument.substring(end)
                : argument;
    }

    /** The server that this command line has started; empty if it is another program. */
    static Optional<EngineCommand> of(List<String> arguments) {
        if (arguments.isEmpty()) {
            return Optional.empty();
        }
        List<String> program = withoutPython(arguments);
        String name = program.isEmpty() ? "" : fileName(program.getFirst());
        boolean serves = program.size() > 1 && program.get(1).equals(SERVE);
        return Optional.ofNullable(
                        switch (name) {
                            case "vllm" -> serves ? Engine.VLLM : null;
                            case "vllm.entrypoints.openai.api_server" -> Engine.VLLM;
                            case "sglang" -> serves ? Engine.SGLANG : null;
                            case "sglang.launch_server" -> Engine.SGLANG;
                            case "ollama" -> serves ? Engine.OLLAMA : null;
                            case "llama-server" -> Engine.LLAMA_CPP;
                            case "llama" ->
                                program.size() > 1 && program.get(1).matches("server?") ? Engine.LLAMA_CPP : null;
                            case "llmster", "lm-studio", "LM Studio", "LM-Studio" -> Engine.LM_STUDIO;
                            default -> arguments.getFirst().contains("/.lmstudio/") ? Engine.LM_STUDIO : null;
                        })
                .map(engine -> new EngineCommand(engine, program));
    }

    /** The arguments from the script or module on, if Python runs the program. */
    private static List<String> withoutPython(List<String> arguments) {
        if (!fileName(arguments.getFirst()).startsWith("python")) {
            return arguments;
        }
        for (int i = 1; i < arguments.size(); i++) {
            if (arguments.get(i).equals(MODULE)) {
                return arguments.subList(i + 1, arguments.size());
            }
            if (!arguments.get(i).startsWith("-")) {
                return arguments.subList(i, arguments.size());
            }
        }
        return List.of();
    }

    static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The value of an option: {@code --port 8000} or {@code --port=8000}. */
    Optional<String> option(String name) {
        for (int i = 1; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (argument.equals(name) && i + 1 < arguments.size()) {
                return Optional.of(arguments.get(i + 1));
            }
            if (argument.startsWith(name + "=")) {
                return Optional.of(argument.substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }

    boolean has(String... options) {
        return Arrays.stream(options)
                .anyMatch(option -> arguments.contains(option) || option(option).isPresent());
    }

    /** The ports on which the server can listen, the most probable first. */
    List<Integer> ports() {
        return option("--port")
                .filter(port -> port.matches("[0-9]{1,5}"))
                .map(port -> List.of(Integer.valueOf(port)))
                .orElse(USUAL_PORTS.getOrDefault(engine, List.of()));
    }

    /**
     * Whether the only port of the server is that of its API. The environment can name it for llama.cpp and Ollama. The other engines have
     * ports for their own processes, and PyTorch reads a request to such a port as the size of a huge message.
     */
    boolean hasOnlyApiPort() {
        return (engine == Engine.LLAMA_CPP || engine == Engine.OLLAMA) && !has("--port");
    }

    /** Whether processor time shows requests. The workers of vLLM and SGLang can use a whole processor while they wait. */
    boolean restsWhenIdle() {
        return engine != Engine.VLLM && engine != Engine.SGLANG;
    }

    boolean isTls() {
        return has("--ssl-certfile", "--ssl-cert-file", "--ssl-keyfile", "--ssl-key-file");
    }

    /** The name of the model; empty if the command line does not have it. A path is shortened to the name of its file. */
    String model() {
        Stream<String> named = NAMES.stream().flatMap(name -> option(name).stream());
        Stream<String> served = arguments.size() > 2 && arguments.get(1).equals(SERVE)
                ? Stream.of(arguments.get(2)).filter(argument -> !argument.startsWith("-"))
                : Stream.empty();
        return Stream.concat(named, served)
                .findFirst()
                .map(EngineCommand::shortName)
                .orElse("");
    }

    /** {@code "gemma-12b"} of {@code "/models/gemma-12b.gguf"}. Names of repositories keep their owner: {@code "Qwen/Qwen3-32B"}. */
    static String shortName(String model) {
        boolean isPath = model.startsWith("/") || model.startsWith(".") || model.endsWith(".gguf");
        String path = model.endsWith("/") ? model.substring(0, model.length() - 1) : model;
        return isPath ? fileName(path).replaceFirst("\\.gguf$", "") : path;
    }
}
