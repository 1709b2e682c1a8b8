package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportedResultsTest {
    private static final Instant NOW = Instant.parse("2026-12-31T12:00:00Z");
    private static final JobId JOB = new JobId(new NodeId("ws1"), 17);

    @TempDir
    private Path directory;

    @Test
    void resultsAreKeptByUserBesideADamagedLine() throws IOException {
        Files.writeString(directory.resolve("reported-results"), "12 ws1\n1798718400000 ws1/17 anna lee\n");
        new ReportedResults(directory).add("ben", List.of(JobId.inSlurm("17_3")), NOW);
        ReportedResults results = new ReportedResults(directory);
        assertThat(results.contains("anna lee", JOB, NOW, NOW)).isTrue();
        assertThat(results.contains("ben", JOB, NOW, NOW)).isFalse();
        assertThat(results.contains("ben", JobId.inSlurm("17_3"), NOW, NOW)).isTrue();
    }

    @Test
    void completeWaitOnlyCoversEarlierJobs() {
        ReportedResults results = new ReportedResults(directory);
        results.addAll("anna", NOW);
        assertThat(results.contains("anna", JOB, NOW.minusSeconds(9), NOW)).isTrue();
        assertThat(results.contains("anna", JOB, NOW.plusSeconds(1), NOW.plusSeconds(9)))
                .isFalse();
        assertThat(results.contains("anna", JOB, NOW.minusSeconds(9), NOW.minusSeconds(5)))
                .as("after the clock was set back")
                .isFalse();
    }
}
