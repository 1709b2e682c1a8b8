package org.corelink.feature.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JoinLogTest {
    @Test
    void interruptedJoinIsForgottenOnceThatNodeIsEncrypted() {
        JoinLog log = new JoinLog(_ -> {}, "anna");
        log.onInterrupted("ws2", "10.1.0.2");
        log.onInterrupted("ws3", "10.1.0.3");
        log.onRejected("10.1.0.4", "The code is wrong.");

        log.forgetInterrupted(List.of("10.1.0.3", "10.1.0.4"));

        assertThat(log.failures())
                .satisfiesExactly(
                        failure -> assertThat(failure).startsWith("ws2 (10.1.0.2) started to join"),
                        failure -> assertThat(failure).startsWith("A request from 10.1.0.4 was rejected"));
    }
}
