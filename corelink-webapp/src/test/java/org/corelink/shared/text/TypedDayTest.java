package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedDayTest {
    /** In Berlin, it is Tuesday, 22 December 2026, half past midnight. */
    private static final Instant NOW = Instant.parse("2026-12-21T23:30:00Z");

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''              | 2026-12-22
        ' '             | 2026-12-22
        today           | 2026-12-22
        yesterday       | 2026-12-21
        gestern         | 2026-12-21
        2026-12-01      | 2026-12-01
        2025-07-01      | 2025-07-01
        1.12.           | 2026-12-01
        1.12.2026       | 2026-12-01
        10.12           | 2026-12-10
        1 Dec           | 2026-12-01
        1. Dezember     | 2026-12-01
        Dec 1, 2025     | 2025-12-01
        Monday          | 2026-12-21
        3 days ago      | 2026-12-19
        """)
    void isReadAsPeopleWriteIt(String text, LocalDate day) {
        assertThat(TypedDay.read(text, NOW, ZONE)).isEqualTo(day);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        soon       | "soon" is not a date. Use a date such as 2026-12-01, Dec 1 or yesterday
        2027-01-01 | "2027-01-01" is in the future. Use a date such as 2026-12-01, Dec 1 or yesterday
        tomorrow   | "tomorrow" is in the future. Use a date such as 2026-12-01, Dec 1 or yesterday
        2026-02-30 | "2026-02-30" is not a date. Use a date such as 2026-12-01, Dec 1 or yesterday
        4/5        | "4/5" is ambiguous. Use 2026-05-04 or 2026-04-05
        """)
    void aMistakeIsExplained(String text, String message) {
        assertThatThrownBy(() -> TypedDay.read(text, NOW, ZONE)).hasMessage(message);
    }
}
