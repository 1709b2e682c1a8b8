package org.corelink.auth.pam;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginDefinitionsTest {
    @ParameterizedTest
    @CsvSource({
        "'UID_MIN 500', 500",
        "'SYS_UID_MIN 101;UID_MIN\t\t\t  731 # people;GID_MIN 5', 731",
        "'UID_MIN 500;UID_MIN 2000', 2000",
        "'#UID_MIN 500', 1000",
        "'UID_MIN 0', 1000",
        "'', 1000"
    })
    void lowestUserIdOfAPersonIsTheHostsOwn(String file, long first) {
        assertThat(LoginDefinitions.firstPerson(file.replace(';', '\n'))).isEqualTo(first);
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(text -> LoginDefinitions.firstPerson(text), "%s", "UID_MIN %s", "\n\n%s\n\n");
    }
}
