package org.corelink.server.process;

import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import org.corelink.shared.files.ErrorText;

/** Removes the names of exception classes from log messages, and can replace a stack trace with the reason for the error. */
final class LogFormatter extends Formatter {
    private final Formatter layout;
    private final boolean showsStackTraces;

    /** @param layout adds the time, the level and the logger */
    LogFormatter(Formatter layout, boolean showsStackTraces) {
        this.layout = layout;
        this.showsStackTraces = showsStackTraces;
    }

    @Override
    public String format(LogRecord entry) {
        String message = ErrorText.withoutClassNames(String.valueOf(formatMessage(entry)));
        Throwable error = entry.getThrown();
        LogRecord shown = new LogRecord(entry.getLevel(), message);
        shown.setInstant(entry.getInstant());
        shown.setLoggerName(entry.getLoggerName());
        // Otherwise the layout walks the stack to find a caller that it doesn't print.
        shown.setSourceClassName(null);
        if (showsStackTraces) {
            shown.setThrown(error);
        } else if (error != null) {
            shown.setMessage(message.replaceFirst("\\.$", "") + ": " + ErrorText.of(error)
                    + " (run with --verbose for a stack trace)");
        }
        return layout.format(shown);
    }
}
