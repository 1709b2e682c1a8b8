package org.corelink.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.corelink.testing.SpecialFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RegularFileTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void specialFileIsAnErrorThatNamesIt(SpecialFiles kind) throws IOException {
        Path file = kind.create(directory.resolve("labels"));
        assertThatIOException()
                .isThrownBy(() -> RegularFile.read(file, 100))
                .isNotInstanceOf(NoSuchFileException.class)
                .withMessageContaining(file.toString());
    }

    @Test
    void limitIsExact() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "abcd");
        assertThat(RegularFile.read(file, 4)).hasSize(4);
        assertThat(RegularFile.head(file, 3)).hasSize(3);
        assertThatIOException().isThrownBy(() -> RegularFile.read(file, 3)).withMessageContaining("limit of 3 bytes");
    }

    @Test
    void maskedFileIsEmptyAndDanglingLinkIsMissing() throws IOException {
        assertThat(RegularFile.read(Files.createSymbolicLink(directory.resolve("masked"), Path.of("/dev/null")), 9))
                .isEmpty();
        Path dangling = Files.createSymbolicLink(directory.resolve("dangling"), Path.of("gone"));
        assertThatIOException().isThrownBy(() -> RegularFile.read(dangling, 9)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void privateFilesRefuseAPipe() throws IOException {
        Path pipe = SpecialFiles.PIPE.create(directory.resolve("audit.log"));
        assertThatIOException().isThrownBy(() -> PrivateFile.read(pipe, 9));
        assertThatIOException().isThrownBy(() -> PrivateFile.append(pipe, new byte[1]));
    }
}
