package org.corelink.shared.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaInstallStepsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        (Windows NT 10.0; Win64; x64) Chrome/130.0.0.0 Safari/537.36 Edg/130.0.0.0 | [WINDOWS]
        (Windows NT 10.0; Win64; x64; rv:132.0) Gecko/20100101 Firefox/132.0       | [FIREFOX]
        (Macintosh; Intel Mac OS X 10_15_7) Version/18.0 Safari/605.1.15           | [MACOS]
        (X11; Linux x86_64) HeadlessChrome/130.0.0.0 Safari/537.36                 | [CHROME_LINUX]
        (X11; Ubuntu; Linux x86_64; rv:132.0) Gecko/20100101 Firefox/132.0         | [FIREFOX]
        (X11; Linux x86_64) Version/17.0 Safari/605.1.15                           | [DEBIAN, FEDORA]
        (X11; CrOS x86_64 14541.0.0) Chrome/130.0.0.0 Safari/537.36                | [CHROME_OS]
        (iPhone; CPU iPhone OS 18_0 like Mac OS X) FxiOS/132.0 Mobile/15E148       | [IOS]
        (Linux; Android 10; K) Chrome/130.0.0.0 Mobile Safari/537.36               | [ANDROID]
        curl/8.5.0                                                                 | []
        """)
    void userAgentSelectsThePlatform(String agent, String platforms) {
        assertThat(CaInstallSteps.forUserAgent(agent)).hasToString(platforms);
    }

    @Test
    void fileIsQuotedForTheShell() {
        assertThat(CaInstallSteps.FEDORA.commands(Path.of("/my files/ca.crt")))
                .containsExactly("sudo trust anchor '/my files/ca.crt'");
    }
}
