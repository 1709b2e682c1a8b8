package org.corelink.ui.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SshTargetTest {
    @ParameterizedTest
    @ValueSource(strings = {"-oProxyCommand=x", "a;b", "$(id)", "a b", "root@ws1", "%h", "ssh://ws1"})
    void nameThatIsNoHostNameIsReplacedByTheAddress(String name) {
        assertThat(SshTarget.of(Views.named(name, Views.node("ws1")))).contains("10.0.0.1");
    }

    @Test
    void offlineNodeIsRefused() {
        assertThatThrownBy(() -> SshTarget.require(Views.with(Views.node("ws1"), MemberState.DOWN, "")))
                .hasMessageStartingWith("ws1 is offline.");
    }
}
