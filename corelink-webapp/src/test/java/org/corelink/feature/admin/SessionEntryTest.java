package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.corelink.auth.access.Role;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionEntryTest {
    @ParameterizedTest
    @CsvSource({
        "0:0:0:0:0:0:0:1, ::1",
        "fd00:0:0:0:0:0:0:2, fd00::2",
        "fe80:0:0:0:1:0:0:2%eth0, fe80::1:0:0:2%eth0",
        "2001:db8:1:2:3:4:5:0, 2001:db8:1:2:3:4:5:0",
        "10.0.0.1, 10.0.0.1"
    })
    void addressHasNoRowOfZeros(String address, String expected) {
        SessionEntry session =
                new SessionEntry("id", "anna", Role.VIEWER, Optional.of(address), Duration.ZERO, Duration.ZERO);
        assertThat(session.shortAddress()).isEqualTo(expected);
    }
}
