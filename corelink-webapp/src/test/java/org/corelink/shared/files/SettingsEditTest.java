package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsEditTest {
    private static final List<String> PIECES = List.of(
            "a",
            "Z",
            "7",
            " ",
            "  ",
            "\u00A0",
            "\u200B",
            "#",
            " #",
            "\"",
            "'",
            "“",
            "”",
            "’",
            ",",
            "=",
            ":",
            ";",
            "/",
            "\\",
            "–",
            "ü",
            "u\u0308",
            "~",
            "$",
            "\t",
            "//",
            "é",
            "\uD83D\uDE00");

    private static String edited(String before, String key, String line) {
        return new String(SettingsEdit.set(before.getBytes(StandardCharsets.UTF_8), key, line), StandardCharsets.UTF_8);
    }

    @Test
    void otherLinesStayAsTheyAre() {
        assertThat(edited("\uFEFF# Büro\r\nport = 8443\r\n  idle-limit=60\r\n--Port=1\r\n", "port", "port = 9000"))
                .isEqualTo("# Büro\r\nport = 9000\r\n  idle-limit=60\r\n");
        assertThat(edited("a\u00A0= 1", "a", "a = 2")).isEqualTo("a = 2\n");
        assertThat(edited("a = “1 # 2”  # ours\nb: 1", "a", "a = 2")).isEqualTo("a = 2  # ours\nb: 1\n");
        assertThat(edited("a: 1", "a", "a = 2")).isEqualTo("a = 2\n");
        assertThat(edited("a=1", "b", "b=2")).isEqualTo("a=1\nb=2\n");
        assertThat(edited("", "b", "b=2")).isEqualTo("b=2\n");
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, # B\u00FCro",
        "UTF-16LE, # B\u00FCro",
        "UTF-16BE, \uFEFF# B\u00FCro",
        "UTF-8, # B\u00FCro"
    })
    void filesInEachEncodingCanBeChanged(String encoding, String remark) throws Exception {
        byte[] before = (remark + "\nport = 8443\n").getBytes(Charset.forName(encoding));
        byte[] after = SettingsEdit.set(before, "port", "port = 9000");
        assertThat(SettingsFile.parse(after)).containsExactly(new SettingsEntry(2, "port = 9000"));
        if (encoding.startsWith("windows")) {
            assertThat(new String(after, Charset.forName(encoding))).startsWith(remark);
        }
    }

    @Test
    void remarksInAnotherEncodingStay() {
        byte[] before = "a=1 # B\u00FCro\nb=\u00FC # \u00FC\n".getBytes(StandardCharsets.ISO_8859_1);
        byte[] after = SettingsEdit.set(SettingsEdit.set(before, "a", "a=2"), "b", "b=3");
        assertThat(after).asString(StandardCharsets.ISO_8859_1).isEqualTo("a=2 # B\u00FCro\nb=3\n");
    }

    @Test
    void noPartOfANewLineIsARemark() {
        assertThat(SettingsEdit.add(new byte[0], "rule hot user:\"a #3\""))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("rule hot user:\"a #3\"\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SettingsEdit.add(new byte[0], "rule hot temp>80 gpu #3"))
                .withMessageContaining("#");
    }

    @Test
    void anEntryCanBeRemoved() {
        byte[] before = "\uFEFFrack=r3\r\nteam=x".getBytes(StandardCharsets.UTF_8);
        assertThat(SettingsEdit.remove(before, "rack"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("team=x\r\n");
        assertThat(SettingsEdit.remove(before, "zone")).isSameAs(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        r3        | r3
        Halle 3   | "Halle 3"
        a # b     | "a # b"
        a "b"     | 'a "b"'
        Anna's    | Anna's
        ``        | ""
        """)
    void valuesHaveQuotesOnlyWhereTheyNeedThem(String value, String written) {
        assertThat(SettingsEdit.quoted(value)).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nb", "a \"b\" 'c' #", "\uFFFD"})
    void aValueThatNoFileCanHoldIsRefused(String value) {
        assertThatIllegalArgumentException().isThrownBy(() -> SettingsEdit.quoted(value));
    }

    @Test
    void writtenContentIsReadUnchanged() throws SettingsException {
        Random random = new Random(41);
        int written = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(1, 7), 0, PIECES.size()).forEach(piece -> text.append(PIECES.get(piece)));
            String value = text.toString();
            try {
                byte[] file = SettingsEdit.set(new byte[0], "key", "key = " + SettingsEdit.quoted(value));
                SettingsEntry entry = SettingsFile.parse(file).getFirst();
                assertThat(entry.value(entry.text().substring("key =".length())))
                        .isEqualTo(value);
                assertThat(entry.words(entry.text().substring("key =".length())))
                        .containsExactly(value);
                written++;
            } catch (IllegalArgumentException e) {
                assertThat(value).contains("\"").containsAnyOf("'", "’");
            }
        }
        assertThat(written).isGreaterThan(18_000);
    }
}
