package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AlertStatusTest {
    private static AlertStatus withSender(String sender) {
        return new AlertStatus(AlertSettings.DEFAULT, List.of(), Set.of(), false, null, sender, List.of());
    }

    @Test
    void aFirstFileNeverReplacesThatOfAnotherConsole() {
        assertThatCode(withSender("")::requireNoOtherSender).doesNotThrowAnyException();
        assertThatIllegalArgumentException()
                .isThrownBy(withSender("ws1")::requireNoOtherSender)
                .withMessageStartingWith("Notifications are sent by ws1. Make this change in the web UI of ws1");
    }
}
