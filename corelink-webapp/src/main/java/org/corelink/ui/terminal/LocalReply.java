package org.corelink.ui.terminal;

import java.util.stream.Collectors;
import org.corelink.shared.PrintableText;

/**
 * The result of a local command. The client prints both texts as they are, so other users' text must already be printable.
 *
 * @param exitCode of the command, or one of the constants here, which {@code lib/local} has too
 * @param output for stdout; a final line feed is added if it is missing
 * @param error for stderr, without the prefix {@code corelink:}
 */
public record LocalReply(int exitCode, String output, String error) {
    /** The server doesn't understand the arguments. The client starts the full command line, which has the help. */
    public static final int NOT_UNDERSTOOD = 102;

    /** The caller has no role. */
    public static final int NO_ROLE = 103;

    /** No server is running, or none matches {@code --port} and {@code --data}. */
    public static final int NO_SERVER = 104;

    /** The server can't identify the caller, or the caller doesn't trust the server. */
    public static final int NOT_IDENTIFIED = 105;

    /** The server accepted the connection but didn't reply. */
    public static final int NO_RESPONSE = 106;

    /** The output has {@link ClientSteps}. */
    static final int STEPS = 107;

    /** Asks for the {@linkplain LocalRequest#submissions submissions} that the client has offered. */
    public static final LocalReply NEEDS_SUBMISSIONS = new LocalReply(108, "", "");

    private static final int MAX_LINE = 4_000;

    /** Whether the command has run. If not, another way to the server may still work. */
    public boolean isFromCommand() {
        return exitCode < NOT_UNDERSTOOD || exitCode > NO_RESPONSE;
    }

    /** For an error that can contain users' text. */
    public LocalReply withPrintableError() {
        return new LocalReply(
                exitCode,
                output,
                error.lines().map(line -> PrintableText.clean(line, MAX_LINE)).collect(Collectors.joining("\n")));
    }

    public static LocalReply ok(String output) {
        return new LocalReply(0, output, "");
    }

    public static LocalReply failure(int exitCode, String error) {
        return new LocalReply(exitCode, "", error);
    }

    /** For {@code --help} and for arguments that the command line should explain. */
    public static LocalReply notUnderstood() {
        return failure(
                NOT_UNDERSTOOD, "The running server doesn't support this command. Restart CoreLink after an upgrade.");
    }
}
