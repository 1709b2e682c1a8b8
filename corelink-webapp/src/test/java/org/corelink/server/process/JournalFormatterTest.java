package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalFormatterTest {
    private static final Formatter PLAIN = new Formatter() {
        @Override
        public String format(LogRecord entry) {
            return entry.getMessage() + "\n";
        }
    };

    @ParameterizedTest
    @CsvSource({"SEVERE,3", "WARNING,4", "INFO,6", "CONFIG,7", "FINE,7"})
    void eachLineHasThePriorityOfItsEntry(String level, int priority) {
        LogRecord entry = new LogRecord(Level.parse(level), "disk full\n\tat Disk.java:1");
        assertThat(new JournalFormatter(PLAIN).format(entry))
                .isEqualTo("<%1$d>disk full\n<%1$d>\tat Disk.java:1\n".formatted(priority));
    }

    @Test
    void nothingElseGetsPriorities() {
        assertThat(JournalFormatter.isRead(null)).isFalse();
        assertThat(JournalFormatter.isRead("9:12345"))
                .as("inherited by a shell")
                .isFalse();
    }
}
