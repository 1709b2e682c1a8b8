package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.corelink.node.label.Label;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.config.Variables;
import org.corelink.shared.StartException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The variables of the container, as people write them to files for {@code docker run --env-file}. */
class VariablesTest {
    private static final Map<String, String> REQUIRED = Map.of(
            "CORELINK_HOSTNAME", "ws1",
            "CORELINK_WEBAPP", "/opt/corelink/war",
            "CORELINK_CERTIFICATE", "/certificates/current/node.crt",
            "CORELINK_PRIVATE_KEY", "/certificates/current/node.key",
            "CORELINK_CA", "/certificates/current/ca.crt",
            "CORELINK_GOSSIP_MODE", "open");

    private static ServerConfig with(String name, String value) throws StartException {
        Map<String, String> environment = new HashMap<>(REQUIRED);
        environment.put(name, value);
        return Main.config(new Variables(environment));
    }

    @ParameterizedTest
    @ValueSource(strings = {"8443", "\"8443\"", "'8443'", " 8443 ", "8443\r", "\u00A08443"})
    void quotesAndSpacesOfAFileDoNotBelongToTheValue(String text) throws Exception {
        assertThat(with("CORELINK_PORT", text).port()).isEqualTo(8_443);
    }

    @Test
    void valuesHaveTheObviousMeaning() throws Exception {
        assertThat(with("CORELINK_PEOPLE", "Off").settings().people()).isFalse();
        assertThat(with("CORELINK_PORT", "").port()).isEqualTo(443);
        assertThat(with("CORELINK_DATA", "'/data/my node'").data()).isEqualTo(Path.of("/data/my node"));
        assertThat(with("CORELINK_LABELS", "rack=r3,\"site=Halle 3, links\"")
                        .settings()
                        .labels())
                .extracting(Label::toString)
                .containsExactly("rack=r3", "site=Halle 3, links");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CORELINK_PORT        | 8443 (https) | must be an integer
        CORELINK_PEOPLE      | maybe        | must be yes or no
        CORELINK_TLS_MIN     | 1.1          | must be 1.2 or 1.3
        CORELINK_GOSSIP_MODE | closed       | must be encrypted, unencrypted or mixed
        CORELINK_LABELS      | rack         | such as rack=r3
        CORELINK_DATA        | ~/data       | must be an absolute path
        """)
    void messageNamesVariableValueAndValidForm(String name, String text, String valid) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> with(name, text))
                .withMessageContainingAll(name, text, valid);
    }

    @Test
    void unknownVariableIsReportedWithTheNearestOne() throws Exception {
        Map<String, String> environment = new HashMap<>(REQUIRED);
        environment.putAll(Map.of("CORELINK_PROT", "8443", "CORELINK_UID", "1000", "HOME", "/"));
        Variables variables = new Variables(environment);
        Main.config(variables);
        assertThat(variables.unknown()).singleElement().asString().contains("CORELINK_PROT", "CORELINK_PORT?");
    }
}
