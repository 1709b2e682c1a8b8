package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
        assertThat(results.contains("anna lee", JOB)).isTrue();
        assertThat(results.contains("ben", JOB)).isFalse();
        assertThat(results.contains("ben", JobId.inSlurm("17_3"))).isTrue();
    }

    @Test
    void resultsExpireAfterAWeek() {
        ReportedResults results = new ReportedResults(directory);
        results.add("anna", List.of(JOB), NOW);
        results.add("ben", List.of(JOB), NOW.plus(Duration.ofDays(6)));
        assertThat(results.contains("anna", JOB)).isTrue();
        results.add("ben", List.of(JOB), NOW.plus(Duration.ofDays(8)));
        assertThat(results.contains("anna", JOB)).isFalse();
    }
}
