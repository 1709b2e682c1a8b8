package org.corelink.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsolePathTest {
    @ParameterizedTest
    @CsvSource({
        "/corelink,/corelink",
        "corelink/,/corelink",
        "/tools/gpu-console_2.0/,/tools/gpu-console_2.0",
        "/,''",
        "'',''"
    })
    void slashesAtTheEndsMakeNoDifference(String typed, String path) {
        assertThat(ConsolePath.parse(typed).text()).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/a//b", "/../x", "/a/.", "/.well-known", "/a b", "/ä", "/a%2Fb", "/a?b", "/a;b", "https://x/"})
    void otherTextIsRejectedWithAnExample(String typed) {
        assertThatThrownBy(() -> ConsolePath.parse(typed))
                .hasMessageStartingWith("'" + typed + "' must be a path")
                .hasMessageEndingWith("such as /corelink");
    }

    @Test
    void clientFollowsTheConsoleAndNoOtherProgram() {
        URI asked = URI.create("https://localhost:8443/api/v1/events?limit=1");
        assertThat(ConsolePath.redirection(asked, 307, Optional.of("/corelink/api/v1/events?limit=1")))
                .hasValue(URI.create("https://localhost:8443/corelink/api/v1/events?limit=1"));
        assertThat(ConsolePath.redirection(asked, 200, Optional.of("/corelink/")))
                .isEmpty();
        assertThat(ConsolePath.redirection(asked, 307, Optional.empty())).isEmpty();
        for (String other : new String[] {"https://evil.example/", "//evil.example/", "/"}) {
            assertThat(ConsolePath.redirection(asked, 307, Optional.of(other))).isEmpty();
        }
    }

    @Test
    void addressHasThePathAndNoUsualPort() {
        BrowserAccess access = with(Map.of("CORELINK_PATH", "/corelink"));
        assertThat(access.address("ws1", 443)).isEqualTo("https://ws1/corelink/");
        assertThat(access.address("ws1", 8_443)).isEqualTo("https://ws1:8443/corelink/");
        assertThat(with(Map.of()).address("ws1", 8_443)).isEqualTo("https://ws1:8443/");
    }

    private static BrowserAccess with(Map<String, String> options) {
        return ConsoleSettings.fromEnvironment(new Variables(options)).access();
    }
}
