package org.corelink.host;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.logging.Formatter;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import org.corelink.shared.files.ErrorText;

/** Formats what a command logs like its other errors. {@code serve} and {@code agent} replace this with the server's log format. */
public final class TerminalLog extends Formatter {
    /** Applies when something first logs, so that other commands don't pay for starting the logging system. */
    static void install() {
        if (System.getProperty("java.util.logging.config.file") == null) {
            System.setProperty("java.util.logging.config.class", Setup.class.getName());
        }
    }

    /** The log manager creates this class to get its configuration. */
    public static final class Setup {
        public Setup() throws IOException {
            // JLine warns about features that CoreLink doesn't use, such as openpty. What stops it is an exception.
            String properties = "org.jline.level=SEVERE\nhandlers=java.util.logging.ConsoleHandler\n"
                    + "java.util.logging.ConsoleHandler.formatter=" + TerminalLog.class.getName();
            LogManager.getLogManager()
                    .readConfiguration(new ByteArrayInputStream(properties.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    @Override
    public String format(LogRecord record) {
        Throwable error = record.getThrown();
        return "corelink: " + ErrorText.withoutClassNames(formatMessage(record))
                + (error == null ? "" : ": " + ErrorText.of(error)) + "\n";
    }
}
