package org.corelink.ui.terminal;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A call of a local command.
 *
 * @param arguments as typed, without the command, {@code --port} and {@code --data}
 * @param httpsPort the port on which this server listens, also after {@code --port 0}
 * @param slurmHistory what the client has read about the caller's jobs in Slurm
 */
public record LocalRequest(
        Caller caller, List<String> arguments, ClientTerminal terminal, int httpsPort, String slurmHistory) {
    private static final String HISTORY = "--slurm-history=";

    /** Takes the history from the first arguments. */
    public LocalRequest(Caller caller, List<String> arguments, ClientTerminal terminal, int httpsPort) {
        this(
                caller,
                arguments.stream().dropWhile(word -> word.startsWith(HISTORY)).toList(),
                terminal,
                httpsPort,
                arguments.stream()
                        .takeWhile(word -> word.startsWith(HISTORY))
                        .map(word -> word.substring(HISTORY.length()))
                        .collect(Collectors.joining()));
    }

    public LocalRequest {
        arguments = List.copyOf(arguments);
    }
}
