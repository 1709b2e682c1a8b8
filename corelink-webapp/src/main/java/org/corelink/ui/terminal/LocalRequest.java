package org.corelink.ui.terminal;

import java.util.List;

/**
 * A call of a local command.
 *
 * @param arguments as typed, without the command, {@code --port} and {@code --data}
 * @param httpsPort the port on which this server listens, also after {@code --port 0}
 */
public record LocalRequest(Caller caller, List<String> arguments, ClientTerminal terminal, int httpsPort) {
    public LocalRequest {
        arguments = List.copyOf(arguments);
    }
}
