package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTextTest {
    @Test
    void aFieldKeepsItsLettersButNoSpecialSpaces() {
        assertThat(TypedText.field("\u200E\u00A0Müller–Schmidt\u202F“A”\t \n1\u200B2 "))
                .isEqualTo("Müller–Schmidt “A” 12");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        –model:h100     | -model:h100
        “A 100”         | "A 100"
        «A»             | "A"
        「A 100」         | "A 100"
        ‹A 100›         | 'A 100'
        util＞８０       | util>80
        temp>−5         | temp>-5
        Bu\u0308ro      | B\u00FCro
        """)
    void syntaxHasTheLettersOfAPlainKeyboard(String typed, String read) {
        assertThat(TypedText.syntax(typed)).isEqualTo(read);
    }

    @ParameterizedTest
    @ValueSource(strings = {"geheim", "\uFEFFgeheim\r\n", "geheim\n", "geheim\n \n"})
    void aSecretIsTheOnlyLine(String content) {
        assertThat(TypedText.secret(content.getBytes(StandardCharsets.UTF_8))).isEqualTo("geheim");
        assertThat(TypedText.secret(content.getBytes(StandardCharsets.UTF_16LE)))
                .isEqualTo("geheim");
    }

    @Test
    void aSecretKeepsItsSpacesAndQuotes() {
        assertThat(TypedText.secret(" “a”\u00A0# b \n".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(" “a”\u00A0# b ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "smtp\ngeheim", "\uFFFD"})
    void anUnclearSecretIsAnErrorThatDoesNotShowIt(String content) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedText.secret(content.getBytes(StandardCharsets.UTF_8)))
                .withMessageNotContaining("geheim");
    }

    @ParameterizedTest
    @CsvSource({
        "$HOME, true",
        "a-${x}, true",
        "$(hostname), true",
        "`hostname`, true",
        "5 $, false",
        "$100 lab, false",
        "'', false"
    })
    void variablesOfAShellAreFound(String text, boolean found) {
        assertThat(TypedText.hasVariable(text)).isEqualTo(found);
    }
}
