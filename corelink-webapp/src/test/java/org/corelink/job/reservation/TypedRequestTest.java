package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.corelink.node.reservation.ReservationRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedRequestTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        0,1    | 60
        0, 1   | 60 min
        1 0    | 1h
        0,1    | ６０
        `0, 1` | `\u00A060\u200B`
        """)
    void theObviousSpellingIsRead(String gpus, String minutes) {
        assertThat(TypedRequest.parse("anna", gpus, minutes.translateEscapes(), "\u00A0thesis –\tfinal "))
                .isEqualTo(new ReservationRequest(List.of(0, 1), "anna", 60, "thesis – final"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "00", "0h", "", "9", "60.5", "8 days", "999999h"})
    void noDurationEndsAReservation(String minutes) {
        assertThatIllegalArgumentException().isThrownBy(() -> TypedRequest.parse("anna", "0", minutes, ""));
    }

    @Test
    void onlyARequestToEndHasNoDuration() {
        assertThat(TypedRequest.toEnd("anna", "0").isEnd()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0      | 9     | ok                | Reservations can last from 10 minutes to 7 days
        0      | 10081 | ok                | Reservations can last from 10 minutes to 7 days
        0      | -5    | ok                | "-5" isn't a number of minutes
        x      | 60    | ok                | "x" isn't a GPU index
        ''     | 60    | ok                | "" isn't a GPU index
        1000   | 60    | ok                | Choose 1 to 16 GPUs
        0      | 60    | ab          | The note can have at most 40 printable characters
        0      | 60    | 12345678901234567890123456789012345678901 | The note can have at most 40 printable characters
        """)
    void invalidRequestIsExplained(String gpus, String minutes, String purpose, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedRequest.parse("anna", gpus, minutes, purpose))
                .withMessageStartingWith(message);
    }
}
