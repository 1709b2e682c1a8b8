package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.cluster.Views;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobSummary;
import org.corelink.node.NodeState;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.ui.terminal.CommandException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ben's job has run on GPU 0 for an hour, and a reservation starts in two more. */
class LimitCheckTest {
    private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        anna | 0 | true  | 2h    | 2h58m | silent
        anna | 0 | true  | 2h    | 2h59m | refused: .* corelink edit ws1/1 --time 2h58m
        anna | 0 | true  | 2h    | none  | refused: .*
        anna | 0 | true  | 5h    | 6h    | refused: .* corelink jobs reserved
        anna | 0 | true  | 5h    | 4h    | Warning: .*
        anna | 0 | true  | none  | 20h   | Warning: .*
        anna | 0 | false | 2h    | 6h    | Warning: .*
        anna | 1 | true  | 2h    | 6h    | silent
        ben  | 0 | true  | 2h    | 6h    | silent
        """)
    void limitIsNotRaisedIntoAFirmReservation(
            String owner, int gpu, boolean isFirm, String old, String next, String expected) {
        Plan plan = new Plan(
                List.of(gpu), owner, BEGIN.plus(Duration.ofHours(3)), BEGIN.plus(Duration.ofHours(9)), "", isFirm);
        NodeState node = Views.node("ws1", 90, 0).state();
        node = node.withHost(node.host().with(PlanReading.SECTION, new PlanReading(List.of(plan), List.of())));
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, "ben", "train.py", "", 1)
                .with(JobOptions.parse(old, ""));
        JobRecord job = new JobRecord(
                1,
                labels,
                BEGIN,
                BEGIN,
                List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                null,
                JobFindings.NONE);
        LimitCheck check =
                new LimitCheck("ws1/1", job, JobOptions.parse(next, "").timeLimit(), BEGIN.plus(Duration.ofHours(1)));
        assertThat(outcome(check, node)).matches(expected);
    }

    private static String outcome(LimitCheck check, NodeState node) {
        try {
            return check.against(node).orElse("silent");
        } catch (CommandException e) {
            return "refused: " + e.getMessage();
        }
    }
}
