package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistorySizeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|0",
                "10MB|10000000",
                "1GB|1000000000",
                "1000GB|1000000000000",
                "1 GB|1000000000",
                "1\u00a0gb|1000000000",
                "1,5 GB|1500000000",
                "0.5G|500000000",
                "1TB|1000000000000"
            })
    void isReadAndWritten(String text, long bytes) {
        HistorySize size = HistorySize.parse(text);
        assertThat(size.bytes()).isEqualTo(bytes);
        assertThat(HistorySize.parse(size.toString())).isEqualTo(size);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "9MB", "1001GB", "1,000GB", "-1GB", "2TB", "9999999GB"})
    void isRefusedWithThePossibleTexts(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HistorySize.parse(text))
                .withMessage("'" + text + "' must be " + HistorySize.POSSIBLE);
    }
}
