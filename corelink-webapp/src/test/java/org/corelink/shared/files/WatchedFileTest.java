package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchedFileTest {
    @TempDir
    Path folder;

    private Path path;

    @BeforeEach
    void name() {
        path = folder.resolve("numbers");
    }

    private WatchedFile<List<Integer>> file(WhileInvalid rule) {
        return new WatchedFile<>(path, rule, List.of(), WatchedFileTest::numbers);
    }

    private static Content<List<Integer>> numbers(Path path) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (SettingsEntry entry : SettingsFile.read(path)) {
            if (entry.text().equals("unusable")) {
                throw new SettingsException("no line can be used");
            }
            if (entry.text().matches("[0-9]+")) {
                numbers.add(Integer.valueOf(entry.text()));
            } else {
                problems.add(entry.fault("no number").getMessage());
            }
        }
        return new Content<>(numbers, problems);
    }

    @ParameterizedTest
    @CsvSource({
        "VALID_LINES, 2, 1",
        "PREVIOUS,    1, 1",
        "NOTHING,     2, 0",
    })
    void ruleDecidesWhileTheFileHasAProblem(WhileInvalid rule, int afterAnInvalidLine, int afterAnUnusableFile)
            throws IOException {
        Files.writeString(path, "1");
        WatchedFile<List<Integer>> file = file(rule);
        assertThat(file.read()).contains(List.of(1));
        Files.writeString(path, "2\nx");
        assertThat(file.read()).contains(List.of(afterAnInvalidLine));
        assertThat(file.problems()).containsExactly("line 2: no number");
        Files.writeString(path, "1");
        file.read();
        assertThat(file.problems()).isEmpty();
        Files.writeString(path, "unusable");
        assertThat(file.read()).contains(afterAnUnusableFile == 0 ? List.of() : List.of(afterAnUnusableFile));
    }

    @Test
    void validLinesApplyAfterAStart() throws IOException {
        Files.writeString(path, "2\nx");
        WatchedFile<List<Integer>> file = file(WhileInvalid.PREVIOUS);
        assertThat(file.read()).contains(List.of(2));
        Files.writeString(path, "3\nx");
        assertThat(file.read()).contains(List.of(2));
    }

    @Test
    void unusableFileChangesNothingWhereThereWasNone() throws IOException {
        WatchedFile<List<Integer>> file = file(WhileInvalid.PREVIOUS);
        assertThat(file.read()).isEmpty();
        Files.createDirectory(path);
        assertThat(file.read()).isEmpty();
        assertThat(file(WhileInvalid.PREVIOUS).read()).contains(List.of());
    }

    @Test
    void fileNeedNotExist() throws IOException {
        WatchedFile<List<Integer>> file = file(WhileInvalid.PREVIOUS);
        assertThat(file.read()).isEmpty();
        Files.writeString(path, "1");
        assertThat(file.read()).isPresent();
        Files.delete(path);
        assertThat(file.read()).isEmpty();
        assertThat(file.problems()).isEmpty();
    }
}
