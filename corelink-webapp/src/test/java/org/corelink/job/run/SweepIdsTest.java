package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobSummary;
import org.corelink.job.cluster.JobPart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepIdsTest {
    private static final Instant START = Instant.parse("2026-12-21T12:00:00Z");

    private final List<JobPart> parts = new ArrayList<>();
    private SweepIds server = newServer();

    private SweepIds newServer() {
        return new SweepIds((_, filter) -> parts.stream().filter(filter).toList());
    }

    private String submit(int second, String user, String directory, String line, String rerunOf) {
        Instant now = START.plusSeconds(second);
        String id = server.of(user, directory, List.of(line.split(" ", -1)), rerunOf, now);
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, user, "job", "", 1)
                .with(new JobLabels.Stored("", true, rerunOf, "", id));
        parts.add(new JobPart(
                new NodeId("ws1"),
                "ws1",
                new JobRecord(
                        parts.size() + 1L,
                        labels,
                        now,
                        null,
                        List.of(),
                        JobRecord.Processes.NONE,
                        null,
                        JobSummary.UNKNOWN,
                        new JobRecord.JobCommand(line, directory, "")),
                now));
        assertThat(labels.sweep()).isNotEmpty();
        return id;
    }

    private String submit(int second, String rerunOf) {
        return submit(second, "anna", "/a", "python train.py --seed " + second, rerunOf);
    }

    @Test
    void slowLoopIsOneSweepAlsoThroughARestart() {
        String id = submit(0, "");
        assertThat(submit(30, "")).isEqualTo(id);
        server = newServer();
        assertThat(submit(60, "")).isEqualTo(id);
        assertThat(submit(91, "")).isNotEqualTo(id);
    }

    @ParameterizedTest
    @CsvSource({
        "ben, /a, python train.py",
        "anna, /b, python train.py",
        "anna, /a, python eval.py",
        "anna, /a, python b/train.py",
        "anna, /a, python -m train"
    })
    void otherJobNeitherJoinsNorSplitsIt(String user, String directory, String line) {
        String id = submit(0, "");
        assertThat(submit(1, user, directory, line, "")).isNotEqualTo(id);
        assertThat(submit(2, "")).isEqualTo(id);
    }

    @Test
    void eachRerunIsANewSweepOnWhichNodesAgree() {
        String original = submit(0, "");
        submit(1, "");
        String elsewhere = newServer().of("anna", "/a", List.of("train.py"), "ws1/2", START.plusSeconds(2));

        assertThat(submit(2, "ws1/1")).isEqualTo(elsewhere);
        assertThat(List.of(original, elsewhere, submit(3, "ws1/3"), submit(600, "ws1/2")))
                .doesNotHaveDuplicates();
    }
}
