package org.corelink.feature.alert.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.node.usage.ExitReason;
import org.junit.jupiter.api.Test;

class SweepTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private final List<JobPart> jobs = new ArrayList<>();

    /** Times are minutes, and negative for what hasn't happened. */
    private void add(String user, int submitted, int started, int ended, int code) {
        Exit exit = code < 0 ? Exit.unknown(0) : Exit.of(OptionalInt.of(code << 8), "", false, 0);
        JobRecord record = new JobRecord(
                jobs.size() + 1L,
                JobLabels.of(JobLabels.Starter.DETACHED, user, "train.py", "", 1),
                at(submitted),
                started < 0 ? null : at(started),
                List.of(),
                JobRecord.Processes.NONE,
                ended < 0 ? null : JobResult.of(exit, at(ended), at(ended)),
                JobSummary.UNKNOWN,
                null);
        jobs.add(new JobPart(new NodeId("ws1"), "ws1", record, START));
    }

    private static Instant at(int minute) {
        return START.plus(Duration.ofMinutes(minute));
    }

    @Test
    void summaryComesOnceNoJobCanJoinAndNeverCountsAnUnknownResultAsSuccess() {
        add("anna", 0, 0, 200, 1);
        add("anna", 0, 0, 1, 2);
        add("anna", 1, 1, 300, 0);
        add("anna", 1, 200, 400, -1);
        Sweep sweep = Sweep.find(jobs).getFirst();

        assertThat(sweep.firstFailure()).map(JobPart::shortId).contains("ws1/2");
        assertThat(sweep.summary(at(401))).isEmpty();
        assertThat(sweep.summary(at(402)).orElseThrow()).satisfies(mail -> {
            assertThat(mail.title()).isEqualTo("Your 4 jobs on ws1 have ended: 1 finished, 2 failed, 1 unknown");
            assertThat(mail.text()).contains("ws1/1 train.py: exit code 1\n", "ws1/4 train.py: unknown\n");
        });
    }

    private void addFindings(JobFindings findings) {
        JobPart last = jobs.removeLast();
        JobRecord job = last.record();
        jobs.add(new JobPart(
                last.node(),
                last.host(),
                new JobRecord(
                        job.number(),
                        job.labels(),
                        job.submitted(),
                        job.start(),
                        job.gpus(),
                        job.processes(),
                        job.result(),
                        job.summary(),
                        null,
                        findings),
                START));
    }

    @Test
    void summaryCountsCausesAndHiddenCrashes() {
        for (FailureCause.Kind kind : List.of(
                FailureCause.Kind.MISSING_MODULE,
                FailureCause.Kind.GPU_OUT_OF_MEMORY,
                FailureCause.Kind.GPU_OUT_OF_MEMORY)) {
            add("anna", 0, 0, 1, 1);
            addFindings(JobFindings.NONE.with(new FailureCause(kind, "")));
        }
        add("anna", 0, 0, 1, 2);
        add("anna", 0, 0, 1, 0);
        addFindings(JobFindings.NONE.with(new JobFindings.Crash("fit.py", new ExitReason.Code(3))));

        assertThat(Sweep.find(jobs).getFirst().summary(at(3)).orElseThrow()).satisfies(mail -> {
            assertThat(mail.title()).endsWith("0 finished, 4 failed, 1 finished with a crash");
            assertThat(mail.text())
                    .startsWith("Causes: 2 out of GPU memory, 1 missing module, 1 other.\n")
                    .contains("exit code 0, but fit.py exited with 3");
        });
    }

    @Test
    void longJobAndOtherUsersDoNotDelayASweep() {
        add("anna", 0, 0, -1, 0);
        add("anna", 60, 60, 90, 0);
        add("ben", 60, -1, -1, 0);
        add("anna", 61, 61, 90, 0);
        add("anna", 91, 91, 120, 0);

        assertThat(Sweep.find(jobs))
                .singleElement()
                .satisfies(sweep -> assertThat(sweep.summary(at(122)))
                        .map(PersonalMessages.Personal::title)
                        .contains("Your 3 jobs on ws1 have ended: 3 finished"));
    }

    @Test
    void jobJoinsWhileAnotherIsQueued() {
        add("anna", 0, -1, -1, 0);
        add("anna", 500, -1, -1, 0);

        assertThat(Sweep.find(jobs))
                .singleElement()
                .satisfies(sweep -> assertThat(sweep.summary(at(900))).isEmpty());
    }

    @Test
    void shortSweepWithoutFailuresSendsNothing() {
        add("anna", 0, 0, 1, 0);
        add("anna", 0, 1, 2, 0);

        assertThat(Sweep.find(jobs).getFirst().summary(at(10))).isEmpty();
    }

    private List<String> warnings(int minute) {
        List<JobStatus> all = jobs.stream()
                .map(part -> new JobStatus(
                        new Job(List.of(part), List.of()),
                        part.record().isQueued() ? JobState.QUEUED : JobState.RUNNING,
                        JobStatus.Progress.NONE,
                        List.of(),
                        null,
                        false))
                .toList();
        return GpuWarnings.of(all, List.of(), at(minute))
                .map(PersonalMessages.Personal::text)
                .toList();
    }

    @Test
    void leftoverIsOnlyReportedAfterFiveMinutesAndIfAJobWaits() {
        add("anna", 0, 0, -1, 0);
        addFindings(JobFindings.NONE.withLeftover(new JobFindings.Leftover("vllm", at(10))));
        assertThat(warnings(60)).isEmpty();

        add("ben", 1, -1, -1, 0);
        assertThat(warnings(14)).isEmpty();
        assertThat(warnings(15)).singleElement().asString().contains("vllm", "corelink kill ws1/1");
    }
}
