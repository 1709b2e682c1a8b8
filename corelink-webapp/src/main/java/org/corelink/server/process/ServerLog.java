package org.corelink.server.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.corelink.shared.Impure;

/**
 * The log: java.util.logging to standard error, with a line for each event and levels as in {@code logging.properties}.
 * Tomcat and the libraries log there too. The code of CoreLink uses {@link System.Logger}, so that the gossip library
 * needs only the JDK.
 */
@Impure
public final class ServerLog {
    /** Kept here because the log manager would forget the level with the logger. */
    private static final Logger CORELINK = Logger.getLogger("org.corelink");

    private ServerLog() {}

    /**
     * Applies {@code logging.properties}, unless the operator named another file to the JVM.
     *
     * @param verbose whether to show what CoreLink does in detail
     */
    public static void configure(boolean verbose) {
        if (System.getProperty("java.util.logging.config.file") != null) {
            return;
        }
        try (InputStream in = ServerLog.class.getResourceAsStream("logging.properties")) {
            LogManager.getLogManager().readConfiguration(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean isJournal = JournalFormatter.isRead(System.getenv("JOURNAL_STREAM"));
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            Formatter lines = new LogFormatter(handler.getFormatter(), verbose || !isTerminal());
            handler.setFormatter(isJournal ? new JournalFormatter(lines) : lines);
        }
        if (verbose) {
            CORELINK.setLevel(Level.FINE);
        }
    }

    /** A person at a terminal only gets warnings and errors. The web UI and the audit log have the rest. */
    public static void quietInTerminal() {
        if (isTerminal() && System.getProperty("java.util.logging.config.file") == null) {
            for (Handler handler : Logger.getLogger("").getHandlers()) {
                handler.setLevel(Level.WARNING);
            }
        }
    }

    /** Whether a person watches standard error. Files and the journal keep stack traces, for bug reports. */
    private static boolean isTerminal() {
        try {
            String target =
                    Files.readSymbolicLink(JournalFormatter.STANDARD_ERROR).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
        } catch (IOException e) {
            CORELINK.log(Level.FINE, "Can't tell whether standard error is a terminal", e);
            return false;
        }
    }
}
