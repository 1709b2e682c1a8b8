package org.corelink.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.corelink.feature.maintenance.OtherHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WakeListTest {
    private static final List<String> CARD = List.of("3cecef001122");
    private static final WakeList LIST = new WakeList(
            List.of("eth0"),
            false,
            Optional.empty(),
            Optional.empty(),
            List.of(
                    new OtherHost("a4", "ws4", "left", CARD),
                    new OtherHost("a5", "ws5", "left", List.of()),
                    new OtherHost("a6", "ws6", "online", List.of()),
                    new OtherHost("c1", "anew", "gone", CARD),
                    new OtherHost("c2", "anew", "left", CARD),
                    new OtherHost("b1", "twin", "left", CARD),
                    new OtherHost("b2", "twin", "left", CARD)));

    @Test
    void nodeIsFoundByNameOrId() throws Exception {
        assertThat(LIST.find("WS4")).isEqualTo(LIST.find("a4"));
        assertThat(LIST.find("b2").id()).isEqualTo("b2");
        assertThat(LIST.find("ws6").isAlive()).isTrue();
    }

    @Test
    void formerNodeOfAHostThatWasInstalledAnewDoesNotCount() throws Exception {
        assertThat(LIST.find("anew").id()).isEqualTo("c2");
    }

    @ParameterizedTest
    @CsvSource({
        "ws9, There is no other node named ws9",
        "twin, 'Use one of their IDs: b1, b2'",
        "ws5, ws5 because its MAC address is unknown"
    })
    void messageStatesWhyANodeCannotBeWoken(String asked, String message) {
        assertThatThrownBy(() -> LIST.find(asked)).hasMessageContaining(message);
    }
}
