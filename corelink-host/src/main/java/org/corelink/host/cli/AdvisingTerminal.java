package org.corelink.host.cli;

import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.text.CommandStyle;
import org.corelink.ui.terminal.ClientTerminal;

/**
 * Writes the commands in messages for this installation.
 *
 * @param includesResults whether standard output has only CoreLink's own words, rather than users' text or a file's content
 */
record AdvisingTerminal(Terminal terminal, CommandStyle style, boolean includesResults) implements Terminal {
    @Override
    public void print(String line) {
        terminal.print(includesResults ? style.apply(line) : line);
    }

    @Override
    public void print(Severity severity, String line) {
        terminal.print(severity, style.apply(line));
    }

    @Override
    public void printError(String line) {
        terminal.printError(style.apply(line));
    }

    @Override
    public void printProgress(String line) {
        terminal.printProgress(style.apply(line));
    }

    @Override
    public OptionalInt width() {
        return terminal.width();
    }

    @Override
    public boolean isColoured() {
        return terminal.isColoured();
    }

    @Override
    public boolean isInteractive() {
        return terminal.isInteractive();
    }

    @Override
    public ClientTerminal output() {
        return terminal.output();
    }

    @Override
    public Optional<String> secret(String question) {
        return terminal.secret(question);
    }

    @Override
    public boolean confirm(String question) {
        return terminal.confirm(question);
    }
}
