package org.corelink.node.label;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.shared.files.LongWords;
import org.corelink.shared.files.SettingsFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LabelFileTest {
    private static LabelFile read(String text, Label... options) throws IOException {
        return LabelFile.of(
                SettingsFile.parse(text.getBytes(StandardCharsets.UTF_8)),
                ZoneId.of("Europe/Berlin"),
                List.of(options));
    }

    @Test
    void longWordsAreReadOrRefused() {
        LongWords.requireAnswers(LabelFileTest::read, "%s", "rack=%s", "%s=r1", "rack %s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rack=r3                | rack=r3
        rack = r3  # room 2    | rack=r3
        team=vision lab        | team=vision lab
        team="vision lab"      | team=vision lab
        x=a"b"                 | x=a"b"
        url=http://a/?b=c      | url=http://a/?b=c
        owner=Anna, Ben        | owner=Anna, Ben
        room=Grüner Saal       | room=Grüner Saal
        a234567890123456=x     | a234567890123456=x
        rack: r3               | rack=r3
        rack = 'r3'            | rack=r3
        team="a # b"           | team=a # b
        maintenance=2026-12-22 18:00           | maintenance=2026-12-22T17:00Z
        maintenance=2026-12-22T18:00           | maintenance=2026-12-22T17:00Z
        maintenance=2026-12-22T18:00Z          | maintenance=2026-12-22T18:00Z
        maintenance=2026-12-22 18:00:00 UTC    | maintenance=2026-12-22T18:00Z
        maintenance="2026-07-22 18:00+05:30"   | maintenance=2026-07-22T12:30Z
        """)
    void aLineHasANameAndAValue(String line, String label) throws IOException {
        assertThat(read(line)).isEqualTo(new LabelFile(List.of(Label.parse(label)), List.of()));
    }

    @Test
    void accentsOfAMacAreThoseOfOtherSystems() throws IOException {
        assertThat(read("room=Gru\u0308ner Saal").labels()).containsExactly(Label.parse("room=Gr\u00FCner Saal"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rack                            | "rack" must be a name and a value, such as rack=r3
        Rack=r3                         | "Rack" isn't a valid label name
        a2345678901234567=x             | isn't a valid label name
        3=x                             | isn't a valid label name
        Rack Nr=r3                      | Try rack-nr
        maintenance=4h                  | "4h" isn't a valid maintenance end time. Use a date and time
        maintenance=yes                 | Use a date and time, such as 2026-12-20 18:00
        maintenance=2026-13-01 18:00    | Use a date and time, such as 2026-12-20 18:00
        maintenance=2026-12-22          | Use a date and time, such as 2026-12-20 18:00
        maintenance=22.12.2026 18:00    | Use a date and time, such as 2026-12-20 18:00
        team="vision                    | a quotation mark is missing
        rack=                           | the value of "rack" must be 1 to 32 printable characters
        rack=123456789012345678901234567890123 | must be 1 to 32 printable characters
        rack=r3, team=vision            | each label needs its own line
        rack=r3 team=vision             | each label needs its own line
        rack=r3, Team=vision            | each label needs its own line
        // rack=r3                      | Comments start with #
        team=vision                     | team is already set on line 1
        """)
    void anInvalidLineIsReportedWithItsNumberAndIgnored(String line, String reason) throws IOException {
        LabelFile file = read("team=speech\n\n" + line + "\nzone=a\n");
        assertThat(file.labels()).containsExactly(new Label("team", "speech"), new Label("zone", "a"));
        assertThat(file.problems())
                .singleElement()
                .asString()
                .startsWith("line 3: ")
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rack=r3 // left                 | put it in quotes. Comments start with #
        rack=r3 -- left                 | put it in quotes. Comments start with #
        rack=r3;                        | "r3;" is taken literally. If that's what you want, put it in quotes
        rack=r3,                        | "r3," is taken literally. If that's what you want, put it in quotes
        rack => r3                      | "> r3" is taken literally. If that's what you want, put it in quotes
        maintenence=2026-12-22 18:00    | "maintenence" doesn't put the node in maintenance. Use maintenance
        """)
    void anUnclearLabelAppliesAndIsReported(String line, String reason) throws IOException {
        LabelFile file = read(line);
        assertThat(file.labels()).hasSize(1);
        assertThat(file.problems())
                .singleElement()
                .asString()
                .startsWith("line 1: ")
                .endsWith(reason);
        String[] parts = line.split("= ?", 2);
        assertThat(read("rack=\"" + parts[1] + '"').problems()).isEmpty();
    }

    @Test
    void theNinthLabelIsIgnored() throws IOException {
        String lines = IntStream.range(0, 9).mapToObj(i -> "n" + i + "=x").collect(Collectors.joining("\n"));
        LabelFile file = read(lines);
        assertThat(file.labels()).hasSize(8).doesNotContain(new Label("n8", "x"));
        assertThat(file.problems()).containsExactly("line 9: a node can have at most 8 labels");
    }

    @Test
    void theFileHasPriorityOverOptions() throws IOException {
        assertThat(read("rack=r4", new Label("rack", "r3"), new Label("team", "vision"))
                        .labels())
                .containsExactly(new Label("rack", "r4"), new Label("team", "vision"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\u202eb", "a\nb", " a", "a\uFFFD", "\uD83D"})
    void aValueIsPrintable(String value) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Label("rack", value));
    }
}
