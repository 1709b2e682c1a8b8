package org.corelink.feature.model;

import java.nio.file.InvalidPathException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;

/** Reads the settings that a model server has from its environment or its configuration file. API keys are not kept. */
@Impure
final class InheritedOptions {

    private static final String API_KEY = "--api-key";

    /** The options that variables stand for. */
    private static final Map<Engine, Map<String, String>> VARIABLES = Map.of(
            Engine.VLLM, Map.of("VLLM_API_KEY", API_KEY),
            Engine.LLAMA_CPP,
                    Map.of(
                            "LLAMA_ARG_PORT", "--port",
                            "LLAMA_ARG_API_PREFIX", "--api-prefix",
                            "LLAMA_ARG_SSL_CERT_FILE", "--ssl-cert-file",
                            "LLAMA_ARG_ALIAS", "--alias",
                            "LLAMA_ARG_MODEL", "--model",
                            "LLAMA_ARG_HF_REPO", "--hf-repo"));

    /** A top-level key of the YAML file of vLLM or SGLang, and its value if that is a number. */
    private static final Pattern SETTING = Pattern.compile(
            "(?m)^[\"']?(port|ssl[-_]certfile|api[-_]key)[\"']? *+:[ \\t]*+(?:[\"']?([0-9]{1,5})[\"']?(?=\\s|$))?");

    private InheritedOptions() {}

    static EngineCommand addTo(EngineCommand command, LinuxProcess process) {
        Map<String, String> options = new HashMap<>();
        Map<String, String> environment = process.environment();
        VARIABLES.getOrDefault(command.engine(), Map.of()).forEach((name, option) -> {
            String value = environment.getOrDefault(name, "");
            if (!value.isEmpty()) {
                options.put(option, option.equals(API_KEY) ? "set" : value);
            }
        });
        Optional<String> configuration = command.option("--config")
                .filter(_ -> command.engine() == Engine.VLLM || command.engine() == Engine.SGLANG)
                .map(file -> read(process, file));
        // The user chooses the file, and CoreLink may run as root. So no text of it is kept.
        configuration.ifPresent(text -> SETTING.matcher(text).results().forEach(setting -> {
            String option = "--" + setting.group(1).replace('_', '-');
            options.put(option, option.equals("--port") && setting.group(2) != null ? setting.group(2) : "set");
        }));
        boolean isComplete =
                !environment.isEmpty() && configuration.filter(String::isEmpty).isEmpty();
        return new EngineCommand(command.engine(), command.arguments(), options, isComplete);
    }

    /** A file as the process sees it, also in a container; empty if it is unreadable. */
    private static String read(LinuxProcess process, String file) {
        try {
            return ForeignFile.readOrEmpty(process.resolve(file));
        } catch (InvalidPathException e) {
            return "";
        }
    }
}
