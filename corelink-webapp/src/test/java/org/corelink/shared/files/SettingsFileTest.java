package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    @TempDir
    private Path folder;

    private static final String FILE = "# Zugänge\n\nadmin: gpu-ops # the “ops” team\n\toperator: staff, students\n";

    private static final List<SettingsEntry> ENTRIES =
            List.of(new SettingsEntry(3, "admin: gpu-ops"), new SettingsEntry(4, "operator: staff, students"));

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''",
        "UTF-8, \uFEFF",
        "UTF-16LE, \uFEFF",
        "UTF-16BE, \uFEFF",
        "UTF-16LE, ''",
        "UTF-16BE, ''",
        "windows-1252, ''"
    })
    void encodingsAreRecognised(String encoding, String mark) throws Exception {
        byte[] content = (mark + FILE).getBytes(Charset.forName(encoding));
        assertThat(SettingsFile.parse(content)).isEqualTo(ENTRIES);
    }

    @Test
    void longWordsAreReadOrRefusedWithTheirLine() {
        LongWords.requireAnswers(
                file -> {
                    for (SettingsEntry entry : SettingsFile.parse(file.getBytes(StandardCharsets.UTF_8))) {
                        String part = entry.text().substring(entry.text().indexOf(':') + 1);
                        assertThat(entry.key()).hasSizeLessThanOrEqualTo(SettingsFile.LONGEST_LINE);
                        assertThat(entry.doubt(part).orElse("")).hasSizeLessThan(2_000);
                        var _ = entry.value(part);
                        var _ = entry.lists(part);
                        var _ = entry.arguments(part);
                        var _ = entry.words(part);
                    }
                },
                "%s",
                "key: %s",
                "key = \"%s\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "\r"})
    void lineEndsOfEverySystemCount(String lineEnd) throws Exception {
        byte[] content = FILE.replace("\n", lineEnd).getBytes(StandardCharsets.UTF_8);
        assertThat(SettingsFile.parse(content)).isEqualTo(ENTRIES);
    }

    @Test
    void quotesProtectSpacesCommasAndRemarks() throws Exception {
        SettingsEntry entry = only("viewer: “domain users”, \"a # b\"\u00A0c,d # e");
        assertThat(entry.words(entry.text().substring("viewer:".length())))
                .containsExactly("domain users", "a # b", "c", "d");
    }

    @ParameterizedTest
    @CsvSource({
        "admin: \"ops, quotation mark",
        "admin: ops#team, space before #",
        "admin: zug\uFFFDnge, UTF-8",
        "admin: ops; team, semicolon"
    })
    void unclearWordIsReportedWithItsLine(String text, String reason) throws Exception {
        SettingsEntry entry = only("# first line\n" + text);
        assertThatThrownBy(() -> entry.words(entry.text()))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("line 2: ")
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        admin: ops // the team          | true
        // admin: ops                   | true
        ; admin: ops                    | true
        admin: ops -- the team          | true
        admin: ops /* the team */       | true
        <!-- admin: ops -->             | true
        REM admin: ops                  | true
        --port=1                        | false
        slack https://a.example//x      | false
        name: Anna's lab; Berlin        | false
        """)
    void faultOfALineWithAnotherRemarkNamesTheSign(String line, boolean hasRemark) throws Exception {
        assertThat(only(line).fault("it is wrong").getMessage())
                .isEqualTo("line 1: it is wrong" + (hasRemark ? ". Comments start with #" : ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        rack = r3, room =2      | rack=r3, room=2
        note="a = b"            | note=a = b
        token=ab== ca=x         | token=ab==, ca=x
        """)
    void spacesAroundAnEqualsSignAreNoPartOfAValue(String line, String words) throws Exception {
        assertThat(String.join(", ", only(line).words(line))).isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"r3\" west", "$HOSTNAME", "`hostname`", "r3;"})
    void textThatMayMeanMoreIsDoubtful(String value) throws Exception {
        SettingsEntry entry = only("rack=" + value);
        assertThat(entry.doubt(value))
                .hasValueSatisfying(doubt -> assertThat(doubt).contains(value));
        assertThat(entry.doubt("'" + value + "'")).isEmpty();
    }

    /** A link to a missing disk would otherwise have the effect of no file, such as access for everybody. */
    @Test
    void onlyAMissingFileCountsAsNone() throws Exception {
        Path file = folder.resolve("roles");
        assertThatThrownBy(() -> SettingsFile.read(file)).isInstanceOf(NoSuchFileException.class);
        Files.createSymbolicLink(file, folder.resolve("disk/roles"));
        assertThatThrownBy(() -> SettingsFile.read(file))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("disk/roles, which doesn't exist");
        Files.createDirectories(folder.resolve("disk/roles"));
        assertThatThrownBy(() -> SettingsFile.read(file)).hasMessageContaining("it is a directory");
    }

    @Test
    void zeroBytesOfACrashAreNoText() {
        assertThatThrownBy(() -> SettingsFile.parse("port=1\n\0\0\0\0".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("corrupted by a crash");
    }

    @Test
    void onlySpacesSeparateArguments() throws Exception {
        SettingsEntry entry = only("command /bin/page --to=a,b \"c, d\" 'e f'");
        assertThat(entry.arguments(entry.text())).containsExactly("command", "/bin/page", "--to=a,b", "c, d", "e f");
    }

    @ParameterizedTest
    @CsvSource({"port：8443, port:8443", "name = 3：1, name = 3：1", "name a：b, name a：b"})
    void aWideSignEndsAKey(String line, String entry) throws Exception {
        assertThat(only(line).text()).isEqualTo(entry);
    }

    private static SettingsEntry only(String file) throws SettingsException {
        List<SettingsEntry> entries = SettingsFile.parse(file.getBytes(StandardCharsets.UTF_8));
        assertThat(entries).hasSize(1);
        return entries.getFirst();
    }
}
