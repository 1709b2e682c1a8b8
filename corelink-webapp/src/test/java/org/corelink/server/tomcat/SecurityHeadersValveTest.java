package org.corelink.server.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecurityHeadersValveTest {
    @Test
    void ruleForAllPortsOfTheNameNeedsAnAdministrator() {
        assertThat(SecurityHeadersValve.transportSecurity(Optional.empty(), false))
                .contains("max-age=0");
        assertThat(SecurityHeadersValve.transportSecurity(Optional.empty(), true))
                .as("the name of a proxy belongs to the proxy")
                .isEmpty();
        for (boolean isProxied : new boolean[] {false, true}) {
            assertThat(SecurityHeadersValve.transportSecurity(Optional.of(Duration.ofDays(365)), isProxied))
                    .contains("max-age=31536000");
            assertThat(SecurityHeadersValve.transportSecurity(Optional.of(Duration.ZERO), isProxied))
                    .contains("max-age=0");
        }
    }
}
