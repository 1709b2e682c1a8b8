package org.corelink.ui.terminal;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A call of a local command.
 *
 * @param arguments as typed, without the command, {@code --port} and {@code --data}
 * @param httpsPort the port on which this server listens, also after {@code --port 0}
 * @param slurmHistory what the client has read about the caller's jobs in Slurm
 * @param submissions the client's notes of the caller's submissions. Empty if it only offers them, and null if it has none, as before 0.03.3
 */
public record LocalRequest(
        Caller caller,
        List<String> arguments,
        ClientTerminal terminal,
        int httpsPort,
        String slurmHistory,
        @Nullable String submissions) {
    private static final String HISTORY = "--slurm-history=";
    private static final String SUBMISSIONS = "--submissions=";

    /** Takes the history and the submissions from the first arguments. */
    public LocalRequest(Caller caller, List<String> arguments, ClientTerminal terminal, int httpsPort) {
        this(
                caller,
                arguments.stream().dropWhile(LocalRequest::isData).toList(),
                terminal,
                httpsPort,
                Objects.requireNonNullElse(join(arguments, HISTORY), ""),
                join(arguments, SUBMISSIONS));
    }

    private static boolean isData(String word) {
        return word.startsWith(HISTORY) || word.startsWith(SUBMISSIONS);
    }

    private static @Nullable String join(List<String> arguments, String option) {
        List<String> parts = arguments.stream()
                .takeWhile(LocalRequest::isData)
                .filter(word -> word.startsWith(option))
                .map(word -> word.substring(option.length()))
                .toList();
        return parts.isEmpty() ? null : String.join("", parts);
    }

    public LocalRequest {
        arguments = List.copyOf(arguments);
    }
}
