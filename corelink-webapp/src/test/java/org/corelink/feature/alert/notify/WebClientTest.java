package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebClientTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        200 | ok                                                  | ACCEPTED
        204 | ``                                                  | ACCEPTED
        200 | {"success":true}                                    | ACCEPTED
        200 | {"id":"x","message":"\\"ok\\": false"}              | ACCEPTED
        200 | {"ok": false, "error": "channel_not_found"}         | REFUSED
        200 | {"success":false}                                   | REFUSED
        200 | Microsoft Teams endpoint returned HTTP error 429 .. | FAILED
        200 | Microsoft Teams endpoint returned HTTP error 413 .. | REFUSED
        301 | ``                                                  | FAILED
        400 | bad                                                 | REFUSED
        403 | ``                                                  | FAILED
        413 | ``                                                  | REFUSED
        429 | ``                                                  | FAILED
        502 | ``                                                  | FAILED
        """)
    void statusAndTextOfAnAnswerCount(int status, String body, Verdict verdict) {
        assertThat(WebClient.response(status, body, Duration.ZERO).verdict()).isEqualTo(verdict);
    }
}
