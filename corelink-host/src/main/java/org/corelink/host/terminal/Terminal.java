package org.corelink.host.terminal;

import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.ui.terminal.ClientTerminal;

/** The input and output of a command. All lines are without a line feed. Any thread. */
public interface Terminal {
    void print(String line);

    /** Prints a line of the result after its severity, which has a colour on a terminal. */
    void print(Severity severity, String line);

    void printError(String line);

    void printProgress(String line);

    /** The width of the terminal in columns; empty if the output is not a terminal. */
    OptionalInt width();

    boolean isColoured();

    /** Whether somebody can answer questions. */
    default boolean isInteractive() {
        return width().isPresent();
    }

    /** What the server's tables need to know of it. */
    default ClientTerminal output() {
        return new ClientTerminal(width(), isColoured(), ZoneId.systemDefault().getRules());
    }

    /** Asks the user for a secret, which is not displayed. Without a terminal, reads the first line of the input. */
    Optional<String> secret(String question);

    /** Asks the user a question; false if there is no terminal, or no answer. */
    boolean confirm(String question);
}
