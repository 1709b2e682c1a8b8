package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.ui.page.node.ProcessLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndCommandTest {
    private static final ProcessLine OF_ANNA =
            new ProcessLine("4711", "compute", true, "1 GiB", "anna", 120L, "train.py", "n/a", "n/a", null, null);

    @Test
    void ownProcessHasACommand() {
        assertThat(new EndCommand("anna").of(OF_ANNA, "ws7")).isEqualTo("ssh ws7 kill 4711");
    }

    @Test
    void processOfSomebodyElseHasNone() {
        assertThat(new EndCommand("ben").of(OF_ANNA, "ws7")).isEmpty();
        assertThat(new EndCommand((String) null).of(OF_ANNA, "ws7")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-oProxyCommand=x", "ws7; reboot", "ws7\nreboot", "$(reboot)", "ws 7", "ws7 "})
    void nameThatIsNoHostNameNeverReachesAShell(String name) {
        assertThat(new EndCommand("anna").of(OF_ANNA, name)).isEmpty();
    }

    @Test
    void guessedOwnerGetsNoCommand() {
        ProcessLine guessed = new ProcessLine(
                "4711", "compute", true, "1 GiB", "anna", 120L, "train.py", "n/a", "n/a", null, Evidence.REMOTE_GUESS);
        assertThat(new EndCommand("anna").of(guessed, "ws7")).isEmpty();
    }
}
