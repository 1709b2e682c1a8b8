package org.corelink.server.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Puts the priority before each line, so that {@code journalctl --priority=warning} finds warnings: {@code <4>}. Systemd removes it
 * from the text.
 */
@Impure
final class JournalFormatter extends Formatter {
    private static final System.Logger LOG = System.getLogger(JournalFormatter.class.getName());
    static final Path STANDARD_ERROR = Path.of("/proc/self/fd/2");

    private final Formatter lines;

    /** Writes the lines of another formatter. */
    JournalFormatter(Formatter lines) {
        this.lines = lines;
    }

    /**
     * Whether the journal reads standard error. Systemd names its socket to each service, and to what that starts.
     *
     * @param stream value of the variable {@code JOURNAL_STREAM}; null if it is not set
     */
    static boolean isRead(@Nullable String stream) {
        if (stream == null) {
            return false;
        }
        try {
            return stream.equals(Files.getAttribute(STANDARD_ERROR, "unix:dev") + ":"
                    + Files.getAttribute(STANDARD_ERROR, "unix:ino"));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't tell whether standard error goes to the journal", e);
            return false;
        }
    }

    @Override
    public String format(LogRecord entry) {
        String priority = "<" + priority(entry.getLevel()) + ">";
        StringBuilder text = new StringBuilder();
        Arrays.stream(lines.format(entry).split("\n", -1))
                .filter(line -> !line.isEmpty())
                .forEach(line -> text.append(priority).append(line).append('\n'));
        return text.toString();
    }

    /** As in syslog. */
    private static int priority(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return 3;
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return 4;
        }
        return level.intValue() >= Level.INFO.intValue() ? 6 : 7;
    }
}
