package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
    @Test
    void errorsHaveTheFileAndTheReasonButNoClassName() {
        assertThat(FileErrors.describe(new FileSystemException("/x", null, "Read-only file system")))
                .isEqualTo("/x: Read-only file system");
        assertThat(FileErrors.describe(new AccessDeniedException("/x"))).isEqualTo("/x: Permission denied");
        assertThat(FileErrors.describe(new IOException(new NoSuchFileException("/x"))))
                .isEqualTo("/x: No such file or directory");
        assertThat(FileErrors.describe(new IOException("No space left on device")))
                .isEqualTo("No space left on device");
        assertThat(FileErrors.describe(new IOException())).isEqualTo("Input/output error");
    }
}
