package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.corelink.feature.alert.notify.Notification.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TerminalsTest {
    private static final Notification MESSAGE = Notification.personal(
            "train.py has ended", "at \033[2J 12:00\nbye", "run?user=anna", new Source("lab", "ws7", "https://ws7/"));

    @TempDir
    Path folder;

    private Path terminal(String name, String permissions, int usedSeconds) throws IOException {
        Path file = Files.createFile(folder.resolve(name));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        Files.getFileAttributeView(file, BasicFileAttributeView.class)
                .setTimes(null, FileTime.fromMillis(usedSeconds * 1_000L), null);
        return file;
    }

    @Test
    void newestTerminalThatAcceptsMessagesGetsThePrintableText() throws IOException {
        Path old = terminal("0", "rw--w----", 100);
        Path newest = terminal("1", "rw--w----", 200);
        Path refusing = terminal("2", "rw-------", 300);
        String user = Files.getOwner(old).getName();
        assertThat(Terminals.write(folder, user, MESSAGE).isAccepted()).isTrue();
        assertThat(newest)
                .content()
                .contains("train.py has ended\r\n", "at ?[2J 12:00\r\nbye\r\nhttps://ws7/run?user=anna\r\n")
                .doesNotContain("\033");
        assertThat(old).isEmptyFile();
        assertThat(refusing).isEmptyFile();
        assertThat(Terminals.write(folder, "nobody-else", MESSAGE).isAccepted()).isFalse();
    }
}
