package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
    @TempDir
    Path folder;

    private StateFile file() {
        return new StateFile(folder.resolve("state"), 100, "it is lost");
    }

    @Test
    void nextStartReadsTheText() throws IOException {
        assertThat(file().read()).isEmpty();
        assertThat(file().write("zwölf\n")).isTrue();
        assertThat(file().read()).isEqualTo("zwölf\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("state"))))
                .isEqualTo("rw-------");
    }

    @Test
    void unreadableFileIsKeptBesideTheNextOne() throws IOException {
        // Root can read every file, but no folder.
        Files.createDirectory(folder.resolve("state"));
        assertThat(file().read()).isEmpty();
        assertThat(file().write("new")).isTrue();
        assertThat(folder.resolve("state.bad")).isDirectory();
    }

    @Test
    void failureIsReturned() {
        assertThat(new StateFile(folder.resolve("missing/state"), 100, "it is lost").write("new"))
                .isFalse();
    }

    @Test
    void oversizedFileIsSetAsideInsteadOfBeingCut() throws IOException {
        Files.writeString(folder.resolve("state"), "x".repeat(101));
        assertThat(file().read()).isEmpty();
        assertThat(folder.resolve("state.bad")).hasSize(101);
    }
}
