package org.corelink.host.terminal;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** Prints results to one stream, and errors and progress to another. */
@Impure
public final class StreamTerminal implements Terminal {
    /** More characters than any secret has. */
    private static final int MAX_SECRET = 256;

    private final PrintWriter results;
    private final PrintWriter errors;
    private final @Nullable BufferedReader answers;

    @SuppressWarnings("NullableOptional") // Null until the first call.
    private volatile @Nullable OptionalInt width;

    /**
     * Flushes both streams after every line.
     *
     * @param answers the input of the user; null = there is no terminal
     */
    public StreamTerminal(PrintWriter results, PrintWriter errors, @Nullable BufferedReader answers) {
        this.results = results;
        this.errors = errors;
        this.answers = answers;
    }

    @Override
    public void print(String line) {
        results.println(line);
        results.flush();
    }

    @Override
    public void print(Severity severity, String line) {
        String colour = switch (severity) {
            case OK -> "green";
            case WARN -> "yellow";
            case FAIL -> "red,bold";
        };
        // Only the severity is interpreted as mark-up. The line may contain any characters.
        String word = Ansi.AUTO.string("@|" + colour + " " + severity + "|@");
        print(word + " ".repeat(Severity.FAIL.name().length() - severity.name().length()) + "  " + line);
    }

    @Override
    public void printError(String line) {
        printProgress("corelink: " + line);
    }

    @Override
    public void printProgress(String line) {
        errors.println(line);
        errors.flush();
    }

    @Override
    public OptionalInt width() {
        OptionalInt known = width;
        if (known == null) {
            // Asking opens the terminal, which must not happen again while top has it.
            known = answers == null ? OptionalInt.empty() : askForWidth();
            width = known;
        }
        return known;
    }

    private static OptionalInt askForWidth() {
        try {
            return Top.width();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    @Override
    public boolean isInteractive() {
        return answers != null;
    }

    @Override
    public boolean isColoured() {
        return answers != null && Ansi.AUTO.enabled();
    }

    @Override
    public Optional<String> secret(String question) {
        if (answers != null) {
            errors.print(question + " ");
            errors.flush();
        }
        return readSecret();
    }

    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again where there is no terminal (JDK-8351435).
    private static Optional<String> readSecret() {
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            return Optional.ofNullable(console.readPassword()).map(String::new);
        }
        try {
            return firstLine(System.in);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> firstLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n' && line.length() < MAX_SECRET; next = in.read()) {
            line.append((char) next);
        }
        return Optional.of(new String(line.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    @Override
    public boolean confirm(String question) {
        if (answers == null) {
            return false;
        }
        errors.print(question + " [y/N] ");
        errors.flush();
        try {
            String answer = answers.readLine();
            return answer != null && answer.strip().matches("(?i)y(es)?");
        } catch (IOException e) {
            // No answer means no.
            return false;
        }
    }
}
