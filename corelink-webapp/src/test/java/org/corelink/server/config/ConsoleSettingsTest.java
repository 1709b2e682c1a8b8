package org.corelink.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleSettingsTest {
    /** Variables that administrators set, with values that are not the default ones. */
    private static final Map<String, String> ALL = Map.ofEntries(
            Map.entry("CORELINK_GOSSIP_PORT", "47200"),
            Map.entry("CORELINK_GOSSIP_INTERFACES", "eth0,eth1"),
            Map.entry("CORELINK_PEERS", "ws2,10.1.2.9"),
            Map.entry("CORELINK_GOSSIP_MODE", "mixed"),
            Map.entry("CORELINK_PATH", "/corelink"),
            Map.entry("CORELINK_TRUSTED_PROXIES", "10.1.2.3/32,fd00:0:0:0:0:0:0:0/64"),
            Map.entry("CORELINK_PUBLIC_NAMES", "gpu.example.org"),
            Map.entry("CORELINK_SITE_CERTIFICATE", "/certificates/site.crt"),
            Map.entry("CORELINK_SITE_KEY", "/certificates/site.key"),
            Map.entry("CORELINK_HSTS", "365"),
            Map.entry("CORELINK_SITE_NAME", "Universität, Halle 3"),
            Map.entry("CORELINK_LABELS", "rack=r3,\"site=Halle 3, links\""),
            Map.entry("CORELINK_TLS_MIN", "1.2"),
            Map.entry("CORELINK_PAM_SERVICE", "sshd"),
            Map.entry("CORELINK_IDLE_LIMIT", "30"),
            Map.entry("CORELINK_NTP_SERVER", "[fd00::1]:1123"),
            Map.entry("CORELINK_PEOPLE", "no"),
            Map.entry("CORELINK_HISTORY_SIZE", "2000MB"),
            Map.entry("CORELINK_ENERGY_PRICE", "0.3000EUR"));

    private static ConsoleSettings of(Map<String, String> environment) {
        return ConsoleSettings.fromEnvironment(new Variables(environment));
    }

    /** The container may run an older release, which only knows the old names. */
    @ParameterizedTest
    @CsvSource({"encrypted,sealed", "Encrypted,sealed", "sealed,sealed", "unencrypted,open", "open,open"})
    void gossipModeIsPassedOnByItsOldName(String typed, String passed) {
        assertThat(of(Map.of("CORELINK_GOSSIP_MODE", typed)).toEnvironment())
                .containsEntry("CORELINK_GOSSIP_MODE", passed);
    }

    @Test
    void containerGetsEachOption() {
        assertThat(of(ALL).toEnvironment()).containsAllEntriesOf(ALL);
        assertThat(of(of(ALL).toEnvironment())).isEqualTo(of(ALL));
    }

    @Test
    void containerGetsTheDefaultValues() {
        assertThat(of(Map.of()).toEnvironment())
                .containsAllEntriesOf(Map.of(
                        "CORELINK_GOSSIP_PORT", "47100",
                        "CORELINK_HISTORY_SIZE", "1000MB",
                        "CORELINK_PAM_SERVICE", "corelink",
                        "CORELINK_PEOPLE", "yes",
                        "CORELINK_SITE_NAME", "CoreLink",
                        "CORELINK_TLS_MIN", "1.3"))
                .doesNotContainKeys("CORELINK_PATH", "CORELINK_LABELS", "CORELINK_IDLE_LIMIT");
        assertThat(of(of(Map.of()).toEnvironment())).isEqualTo(of(Map.of()));
    }

    @Test
    void certificateNeedsItsKey() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(Map.of("CORELINK_SITE_CERTIFICATE", "/certificates/site.crt")))
                .withMessageContaining("CORELINK_SITE_KEY is not set");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CORELINK_IDLE_LIMIT  | 481           | 0 to 480 minutes
        CORELINK_PAM_SERVICE | ../shadow     | a file in /etc/pam.d
        CORELINK_GOSSIP_PORT | 65535         | between 1 and 65534
        CORELINK_SITE_NAME   | Universität des Saarlandes, Campus Halle 3 | 1 to 40 printable
        """)
    void valueOutOfBoundsIsRefused(String name, String value, String valid) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(Map.of(name, value)))
                .withMessageContaining(valid);
    }
}
