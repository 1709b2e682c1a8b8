package org.corelink.host.setup;

import java.util.List;

/** Setup can't go on. The message names the nodes, the causes and the next steps. */
public final class SetupException extends Exception {
    private static final long serialVersionUID = 1L;

    public SetupException(String message) {
        super(message);
    }

    SetupException(String message, Throwable cause) {
        super(message, cause);
    }

    static void requireNone(List<String> problems) throws SetupException {
        if (!problems.isEmpty()) {
            throw new SetupException(String.join("\n", problems));
        }
    }
}
