package org.corelink.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "8h, 28800",
        "1.5H, 5400",
        "90 min, 5400",
        "01:30:00, 5400",
        "1-00:00:00, 86400",
        "1-12, 129600",
        "2-0, 172800",
        "1-12:30, 131400",
        "for 2h, 7200",
        "2592000s, 2592000",
        "none,",
        "UNLIMITED,"
    })
    void readsLimits(String text, @Nullable Long seconds) {
        assertThat(JobOptions.parse(text, "").limitSeconds()).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({
        "1:30, '', several ways",
        "90, '', several ways",
        "0s, '', between",
        "400d, '', between",
        "-1h, '', needs a duration",
        "'', 0, --share",
        "'', 0.25, --share",
        "'', 33, --share"
    })
    void refusesWhatItWouldHaveToGuess(String time, String share, String cause) {
        assertThatThrownBy(() -> JobOptions.parse(time, share)).hasMessageContaining(cause);
    }
}
