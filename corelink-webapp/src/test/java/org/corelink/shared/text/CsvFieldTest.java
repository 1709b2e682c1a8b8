package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvFieldTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ws1       | ws1
        ``        | ``
        a,b       | "a,b"
        say "hi"  | "say ""hi""\"
        =1+1      | '=1+1
        -x,y      | "'-x,y"
        'tis      | 'tis
        """)
    void textStaysText(String text, String field) {
        assertThat(CsvField.of(text)).isEqualTo(field);
        assertThat(CsvField.read(field)).isEqualTo(text);
    }
}
