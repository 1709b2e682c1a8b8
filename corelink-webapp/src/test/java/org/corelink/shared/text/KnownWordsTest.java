package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownWordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        slcak  | "slcak" isn't recognized. Did you mean "slack"?
        Admins | "Admins" isn't recognized. Did you mean "admin"?
        xyzxyz | "xyzxyz" isn't recognized. Valid values: slack, admin, gpu, gpu-ops, Europe/Berlin
        GPU-OPS | "GPU-OPS" isn't recognized. Did you mean "gpu-ops"?
        gpu–ops | "gpu–ops" isn't recognized. Did you mean "gpu-ops"?
        gpu-opz | "gpu-opz" isn't recognized. Did you mean "gpu-ops"?
        europe/berln | "europe/berln" isn't recognized. Did you mean "Europe/Berlin"?
        """)
    void theNearestWordIsNamed(String word, String message) {
        assertThat(KnownWords.unknown(word, List.of("slack", "admin", "gpu", "gpu-ops", "Europe/Berlin")))
                .isEqualTo(message);
    }
}
