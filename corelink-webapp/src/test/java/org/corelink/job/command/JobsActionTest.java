package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.cluster.JobTracker;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.junit.jupiter.api.Test;

class JobsActionTest {
    private final NodeView self = Views.self(Views.node("ws1", 0));
    private final ClusterView view = Views.view(1, self, Views.node("ws2", 0));
    private final NodeJobs records = new NodeJobs();
    private final Instant now = Instant.now();

    private void add(long number, String user, String slurmJob, Duration age, int code) {
        Instant end = now.minus(age);
        JobLabels labels = JobLabels.of(
                slurmJob.isEmpty() ? JobLabels.Starter.DETACHED : JobLabels.Starter.SLURM,
                user,
                "train.py",
                slurmJob,
                1);
        records.put(new JobRecord(
                number,
                labels,
                end,
                end,
                List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                JobResult.of(Exit.of(OptionalInt.of(code << 8), "", false, 0), end, end),
                JobSummary.UNKNOWN,
                new JobRecord.JobCommand("python --token secret", "/home", "/home/log")));
    }

    private JobLookup lookup(String user) {
        JobTracker tracker = new JobTracker();
        tracker.replicas().useOwn(self.id(), "ws1", records);
        var _ = tracker.look(view, new Moment(now, 0));
        return JobLookup.of(
                tracker, view, new Caller(1_000, user, Set.of(Role.VIEWER, Role.ADMIN), false, Optional.empty()));
    }

    private String jobs(String user, boolean isTerminal, String... words) throws Exception {
        return new JobsAction(
                        lookup(user),
                        CommandArguments.parse(TerminalSyntax.JOBS, List.of(words)),
                        new ClientTerminal(
                                isTerminal ? OptionalInt.of(120) : OptionalInt.empty(),
                                false,
                                ZoneOffset.UTC.getRules()))
                .run()
                .output();
    }

    @Test
    void terminalShowsMyNightAndAPipeEveryonesLastHour() throws Exception {
        add(1, "anna", "", Duration.ofHours(9), 1);
        LongStream.rangeClosed(2, 50)
                .forEach(number -> add(number, "anna", "", Duration.ofHours(8).minusMinutes(number), 0));
        add(51, "ben", "", Duration.ofMinutes(5), 0);

        assertThat(jobs("anna", true))
                .contains("ws1/1 ", "ws1/50 ", "50 of yours ended in the last 24 hours, 1 failed", "For the rest")
                .doesNotContain("ws1/40 ", "ben");
        assertThat(jobs("anna", true, "failed")).contains("ws1/1 ");
        assertThat(jobs("anna", false))
                .startsWith("STATE")
                .contains("ben", "1 finished in the last hour")
                .doesNotContain("anna");
    }

    @Test
    void onlyTheOwnerSeesTheCommandOfAnOldJob() throws Exception {
        add(1, "anna", "", Duration.ofDays(20), 1);

        assertThat(jobs("anna", true, "1")).contains("failed: exit code 1", "--token secret", "/home/log");
        assertThat(jobs("anna", false, "ws1/1", "--json")).contains("\"log\":\"/home/log\"");
        assertThat(jobs("ben", true, "1") + jobs("ben", false, "1", "--json"))
                .contains("\"exitCode\":1")
                .doesNotContain("secret", "/home");
    }

    @Test
    void numberOfTwoJobsListsBothAndCannotBeActedOn() throws Exception {
        add(17, "anna", "", Duration.ofMinutes(5), 0);
        add(18, "ben", "17", Duration.ofMinutes(5), 0);
        add(19, "ben", "1234", Duration.ofMinutes(5), 0);

        assertThat(jobs("anna", true, "17")).contains("ws1/17 ", "ws1/18 ");
        assertThat(jobs("anna", true, "1234")).startsWith("ws1/19 (train.py)");
        assertThatThrownBy(() -> lookup("anna").resolve(List.of("17")))
                .hasMessageContaining("ws1/17")
                .hasMessageContaining("ws1/18");
        assertThat(lookup("anna").resolve(List.of("ws1/17\nWS1/18,ws1/17")))
                .map(JobId::number)
                .containsExactly(17L, 18L);
    }

    @Test
    void zeroIsNoJobOnAnyNode() {
        Map.of("0", "ws1 has no job 0.", "ws2/0", "ws2 has no job 0.", "WS2/000", "ws2 has no job 000.")
                .forEach(
                        (id, message) -> assertThatThrownBy(() -> lookup("anna").resolve(List.of(id)))
                                .hasMessageStartingWith(message));
    }

    @Test
    void waitNeverReportsSuccessWithoutAKnownOne() {
        JobResult success = JobResult.of(Exit.of(OptionalInt.of(0), "", false, 0), now, now);

        assertThat(Stream.of(
                        success,
                        JobResult.unknown(now, now),
                        success.because(JobResult.Cause.KILLED, JobState.STOPPED),
                        JobResult.of(Exit.of(OptionalInt.of(9), "", true, 0), now, now)))
                .map(WaitAction::exitCode)
                .containsExactly(0, 125, 125, 137);
    }
}
