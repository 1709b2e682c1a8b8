package org.corelink.auth.pam;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingRulesTest {
    @Test
    void mistypedServiceIsNamed() {
        assertThat(AccountCheck.missingRules("corelnk").orElseThrow()).contains("/etc/pam.d/corelnk", "pam-service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"corelink", "other", "OTHER"})
    void defaultAndExistingServicesHaveNoWarning(String service) {
        assertThat(AccountCheck.missingRules(service)).isEmpty();
    }
}
