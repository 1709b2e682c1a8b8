package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.SpecialFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ForeignFileTest {
    private static final String TEXT = "anna:J\u00f6rg\nben:1\n";

    @TempDir
    private Path folder;

    @Test
    void encodingsAndLineEndsMakeNoDifference() {
        String windows = TEXT.replace("\n", "\r\n");
        assertThat(List.of(
                        TEXT.getBytes(StandardCharsets.UTF_8),
                        TEXT.stripTrailing().getBytes(StandardCharsets.UTF_8),
                        TEXT.replace('\n', '\r').getBytes(StandardCharsets.UTF_8),
                        ("\uFEFF" + windows).getBytes(StandardCharsets.UTF_8),
                        windows.getBytes(StandardCharsets.ISO_8859_1),
                        windows.getBytes(StandardCharsets.UTF_16LE),
                        ("\uFEFF" + windows).getBytes(StandardCharsets.UTF_16LE),
                        windows.getBytes(StandardCharsets.UTF_16)))
                .allSatisfy(content -> assertThat(ForeignFile.text(content)).isEqualTo(TEXT));
    }

    @Test
    void eachLineHasItsOwnEncoding() {
        String mixed =
                new String("J\u00f6rg\n".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1) + "J\u00f6rg\n";
        assertThat(ForeignFile.text(mixed.getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo("J\u00f6rg\nJ\u00f6rg\n");
    }

    @Test
    void entriesAreContinuedAndRemarksLeftOut() {
        assertThat(ForeignFile.entries("# remark\n\n a=1,\\ \n2\n  # b\nc=\\\\\nd\n"))
                .containsExactly("a=1,2", "c=\\\\", "d");
        assertThat(ForeignFile.entries("\\".repeat(1 << 20) + "\n")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void specialFileIsUnknown(SpecialFiles kind) throws IOException {
        Path file = kind.create(folder.resolve("gres.conf"));
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> ForeignFile.read(file));
    }

    @Test
    void missingDirectoryIsEmptyAndUnreadableOneIsUnknown() throws IOException {
        Path session = Files.createFile(folder.resolve("2"));
        Path pipe = SpecialFiles.PIPE.create(folder.resolve("2.ref"));
        assertThat(ForeignFile.list(folder, "*")).containsExactly(session, pipe);
        assertThat(ForeignFile.regularFiles(folder, "*")).containsExactly(session);
        assertThat(ForeignFile.list(folder.resolve("missing"), "*")).isEmpty();
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> ForeignFile.list(session, "*"));
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> ForeignFile.list(pipe, "*"));
    }

    @Test
    void aFileThatCannotBeReadIsNoMissingFile() throws IOException {
        Path file = folder.resolve("slurm.conf");
        assertThat(ForeignFile.read(file)).isEmpty();
        Files.createDirectory(file);
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> ForeignFile.read(file));
        assertThat(ForeignFile.readOrEmpty(file)).isEmpty();
    }
}
