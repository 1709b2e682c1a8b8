package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.job.kill.EndedProcess.EndedLine;
import org.corelink.node.linux.RunningProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndedProcessTest {
    private static EndedProcess ended(EndResult result) {
        return new EndedProcess(new RunningProcess(4_711, 1_000, 99), "train.py", false, result, 0);
    }

    private static long seconds(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @ParameterizedTest
    @CsvSource({
        "SENT,   true,   9, end.sent,   false",
        "SENT,   true,  10, end.stays,  true",
        "SENT,   true, 999, end.stays,  true",
        "SENT,   false,  9, end.done,   false",
        "SENT,   false, 59, end.done,   false",
        "ENDED,  false,  0, end.gone,   false",
        "FAILED, false,  0, end.failed, false"
    })
    void theLineTellsTheResultAndOffersToKillAfterTenSeconds(
            EndResult result, boolean running, long seconds, String message, boolean killable) {
        assertThat(ended(result).line(running, seconds(seconds)))
                .contains(new EndedLine(message, "train.py", "4711", "SIGTERM", "99", killable));
    }

    @Test
    void aProcessThatHasEndedIsShownForAMinute() {
        assertThat(ended(EndResult.SENT).line(false, seconds(60))).isEmpty();
        assertThat(ended(EndResult.FAILED).line(false, seconds(60))).isEmpty();
    }

    @Test
    void onlyAProcessThatGotSigtermCanBeKilled() {
        assertThat(ended(EndResult.SENT).isKillDue(seconds(10))).isTrue();
        assertThat(ended(EndResult.SENT).isKillDue(seconds(10) - 1)).isFalse();
        assertThat(ended(EndResult.FAILED).isKillDue(seconds(10))).isFalse();
    }
}
