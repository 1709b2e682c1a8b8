package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailClientTest {
    @ParameterizedTest
    @CsvSource({
        "ws7, corelink@lab.example, ws7.lab.example",
        "ws7.lan, corelink@lab.example, ws7.lan",
        "Halle 3, GPU Lab <gpu@lab.example>, Halle-3.lab.example",
        "実験室, corelink@lab.example, corelink.lab.example",
        "ws7, corelink, ws7"
    })
    void aServerIsGreetedWithADomain(String node, String from, String name) {
        assertThat(MailClient.ownName(node, from)).isEqualTo(name);
    }
}
