package org.corelink.node.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ProcessGroupsTest {
    private static ProcessContext root(String... groups) {
        return new ProcessContext("host", "0 0 0 0", Set.of(groups), "");
    }

    /** sshd also lists the primary group as a supplementary one, and systemd doesn't for root. */
    @Test
    void primaryGroupCountsWithoutBeingListed() {
        assertThat(root().hasGroupsOf(root("0"))).isTrue();
        assertThat(root().hasGroupsOf(root("0", "100"))).isFalse();
    }
}
