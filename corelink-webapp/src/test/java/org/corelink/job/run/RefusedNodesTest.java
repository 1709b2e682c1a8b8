package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.job.run.RefusedNodes.ALL_JOBS;

import java.time.Instant;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;

class RefusedNodesTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final NodeId WS2 = new NodeId("2222222222222222");
    private static final NodeId WS3 = new NodeId("3333333333333333");
    private static final String JOB = "//home/anna python";

    private final RefusedNodes refused = new RefusedNodes();

    @Test
    void failedConnectionKeepsOnlyThatUserAwayForFiveMinutes() {
        refused.add("anna", WS2, ALL_JOBS, NOW);

        assertThat(refused.avoided("anna", JOB, NOW.plusSeconds(299))).containsExactly(WS2);
        assertThat(refused.avoided("anna", JOB, NOW.plusSeconds(300))).isEmpty();
        assertThat(refused.avoided("ben", JOB, NOW)).isEmpty();
        assertThat(refused.avoided("anna", JOB, NOW.minusSeconds(3_600))).isEmpty();
    }

    @Test
    void refusedJobSaysNothingAboutOthers() {
        refused.add("anna", WS2, JOB, NOW);
        refused.add("anna", WS2, JOB, NOW);

        assertThat(refused.avoided("anna", JOB, NOW)).containsExactly(WS2);
        assertThat(refused.avoided("anna", "//shared python", NOW)).isEmpty();
        assertThat(refused.retry("anna", WS2, NOW)).isTrue();
    }

    @Test
    void namingANodeMakesItAvailableAgain() {
        refused.add("anna", WS2, ALL_JOBS, NOW);
        refused.add("anna", WS3, ALL_JOBS, NOW);

        assertThat(refused.retry("ben", WS3, NOW)).isTrue();
        assertThat(refused.retry("anna", WS2, NOW)).isTrue();
        assertThat(refused.avoided("anna", JOB, NOW)).containsExactly(WS3);
    }

    /** As in OpenSSH, each failure extends the penalty by 5 seconds. */
    @Test
    void loopThatNamesANodeStaysBelowSshdsPenalty() {
        Instant penaltyEnd = NOW;
        int attempts = 0;
        for (Instant now = NOW; now.isBefore(NOW.plusSeconds(600)); now = now.plusMillis(100)) {
            if (refused.retry("anna", WS2, now)) {
                attempts++;
                refused.add("anna", WS2, ALL_JOBS, now);
                penaltyEnd = (penaltyEnd.isAfter(now) ? penaltyEnd : now).plusSeconds(5);
                assertThat(penaltyEnd).isBefore(now.plusSeconds(11));
            }
        }
        assertThat(attempts).isEqualTo(60);
    }

    @Test
    void oneUserCannotPushOutTheRefusalsOfAnother() {
        refused.add("ben", WS2, ALL_JOBS, NOW);
        for (int i = 0; i < 1_000; i++) {
            refused.add("anna", WS3, "/" + i, NOW);
        }

        assertThat(refused.avoided("ben", JOB, NOW)).containsExactly(WS2);
        assertThat(refused.avoided("anna", "/0", NOW)).isEmpty();
        assertThat(refused.avoided("anna", "/999", NOW)).containsExactly(WS3);
    }
}
