package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import java.time.Instant;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LogFormatterTest {
    private static final Formatter LAYOUT = new Formatter() {
        @Override
        public String format(LogRecord entry) {
            return entry.getInstant() + " " + entry.getLevel() + " " + entry.getLoggerName() + ": "
                    + formatMessage(entry) + (entry.getThrown() == null ? "" : " + trace");
        }
    };

    private static LogRecord entry(String message, Object... parameters) {
        LogRecord entry = new LogRecord(Level.WARNING, message);
        entry.setInstant(Instant.EPOCH);
        entry.setLoggerName("org.corelink.files");
        entry.setParameters(parameters);
        return entry;
    }

    @Test
    void terminalShowsTheReasonInsteadOfAStackTrace() {
        LogRecord entry = entry("Saving failed.");
        entry.setThrown(new AccessDeniedException("/data/usage"));
        assertThat(new LogFormatter(LAYOUT, false).format(entry))
                .isEqualTo("1970-01-01T00:00:00Z WARNING org.corelink.files: Saving failed: /data/usage: Permission"
                        + " denied (run with --verbose for a stack trace)");
        assertThat(new LogFormatter(LAYOUT, true).format(entry)).endsWith(": Saving failed. + trace");
    }

    @Test
    void messagesHaveNoClassNames() {
        LogRecord entry = entry("Can''t save ({0})", new AccessDeniedException("/data/usage"));
        assertThat(new LogFormatter(LAYOUT, true).format(entry))
                .endsWith(": Can't save (Permission denied: /data/usage)");
    }

    @Test
    void parametersAreFormattedOnlyOnce() {
        assertThat(new LogFormatter(LAYOUT, true).format(entry("Skipped {0} and {1}", "anna's {1}", "ben's")))
                .endsWith(": Skipped anna's {1} and ben's");
    }
}
