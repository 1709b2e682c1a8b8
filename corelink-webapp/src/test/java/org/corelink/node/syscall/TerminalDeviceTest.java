package org.corelink.node.syscall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TerminalDeviceTest {
    @TempDir
    Path folder;

    @Test
    void stoppedTerminalRefusesTheTextAtOnce() throws Exception {
        try (TestTerminal terminal = TestTerminal.open()) {
            TerminalDevice.write(terminal.device(), "first\r\n");
            terminal.stop();
            assertThatThrownBy(() -> TerminalDevice.write(terminal.device(), "second\r\n"))
                    .isInstanceOf(IOException.class)
                    .hasMessage("output to " + terminal.device() + " is paused. Press Ctrl-Q there to resume it");
            terminal.resume();
            TerminalDevice.write(terminal.device(), "third\r\n");
        }
    }

    @Test
    void textIsWrittenInUtf8() throws Exception {
        Path file = Files.createFile(folder.resolve("0"));
        TerminalDevice.write(file, "61 °C\r\n");
        assertThat(file).content().isEqualTo("61 °C\r\n");
    }

    @Test
    void missingTerminalIsNamed() {
        Path missing = folder.resolve("1");
        assertThatThrownBy(() -> TerminalDevice.write(missing, "text"))
                .hasMessage("can't write to " + missing + ": the terminal has been closed");
    }
}
