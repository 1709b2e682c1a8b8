package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.Views;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobLabels.Starter;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.cluster.JobNotes.Note;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.SweepName;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.JobSettings;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepRowTest {
    private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
    private static final NodeId NODE = new NodeId("ws1");

    private final NodeJobs records = new NodeJobs();
    private long number;

    private void add(String user, String name, @Nullable JobResult result, JobFindings findings) {
        Instant submitted = NOW.minusSeconds(600 - ++number);
        records.put(new JobRecord(
                number,
                JobLabels.of(Starter.DETACHED, user, name, "", 1).with(new JobLabels.Stored("", true, "", "", "a1")),
                submitted,
                result == null ? null : submitted,
                List.of(),
                JobRecord.Processes.NONE,
                result,
                JobSummary.UNKNOWN,
                null,
                findings));
    }

    private void addQueued(String user, String... names) {
        Stream.of(names).forEach(name -> add(user, name, null, JobFindings.NONE));
    }

    private static JobResult exit(int code) {
        return JobResult.of(Exit.of(OptionalInt.of(code << Byte.SIZE), "", false, 0), NOW, NOW);
    }

    /** Each job's name is its settings. */
    private List<SweepTable.Finding> findings() {
        JobList list = list("");
        JobSettings settings = new JobSettings(
                list.entries(),
                list.sweeps(),
                part -> Optional.of(new Note(NOW, "/", part.record().labels().name(), "train.py", true)),
                _ -> true);
        return new SweepTable(sweeps().getFirst(), settings).findings();
    }

    @Test
    void valueThatAlwaysFailsIsNamedWithItsCauses() {
        JobFindings noMemory = JobFindings.NONE.with(new FailureCause(FailureCause.Kind.GPU_OUT_OF_MEMORY, ""));
        JobFindings diverged = JobFindings.NONE.with(new FailureCause(FailureCause.Kind.EXCEPTION, "ValueError"));
        Stream.of(1, 2, 3, 4).forEach(lr -> add("anna", "batch=512 lr=" + lr, exit(1), noMemory));
        Stream.of(8, 16).forEach(batch -> add("anna", "batch=" + batch + " lr=4", exit(1), diverged));
        assertThat(findings()).as("while nothing has succeeded").isEmpty();

        Stream.of(8, 16).forEach(batch -> add("anna", "batch=" + batch + " lr=1", exit(0), JobFindings.NONE));

        assertThat(findings())
                .containsExactly(
                        new SweepTable.Finding("batch=512", 4, "out of GPU memory"),
                        new SweepTable.Finding("lr=4", 3, "2 ValueError, 1 out of GPU memory"));
    }

    private List<SweepRow> sweeps() {
        JobList list = list("");
        SweepIndex index = list.sweeps();
        List<WholeSweep> sweeps = list.entries().stream()
                .flatMap(entry -> index.sweepOf(entry.id()).stream())
                .filter(WholeSweep::isFolded)
                .distinct()
                .toList();
        return SweepRow.of(sweeps, list, index);
    }

    private List<JobEntry> search(String text) {
        return list(text).entries();
    }

    private JobList list(String text) {
        JobTracker tracker = new JobTracker();
        ClusterView view = Views.view(1, Views.node("ws1", 50));
        tracker.replicas().useOwn(NODE, "ws1", records);
        var _ = tracker.look(view, new Moment(NOW, 0));
        return JobList.of(tracker, JobPeriod.HOUR, view, NOW).search(text, null, view);
    }

    @Test
    void onlyKnownSuccessesSucceedAndEachJobCountsOnce() {
        JobFindings noMemory = JobFindings.NONE.with(new FailureCause(FailureCause.Kind.GPU_OUT_OF_MEMORY, ""));
        addQueued("anna", "lr-0");
        add("anna", "lr-1", exit(0), JobFindings.NONE);
        add("anna", "lr-2", exit(0), JobFindings.NONE.with(new JobFindings.Crash("train.py", new ExitReason.Code(3))));
        add("anna", "lr-3", exit(2), JobFindings.NONE);
        add("anna", "lr-4", exit(1), noMemory);
        add("anna", "lr-5", exit(1), noMemory);
        add("anna", "lr-6", JobResult.unknown(NOW, NOW), JobFindings.NONE);
        add("anna", "lr-7", exit(0).because(JobResult.Cause.KILLED, JobState.STOPPED), JobFindings.NONE);
        addQueued("ben", "one", "two");

        SweepRow sweep = sweeps().getFirst();

        assertThat(sweeps()).hasSize(1);
        assertThat(sweep.name()).isEqualTo("lr-*");
        assertThat(sweep.state()).isEqualTo("queued");
        assertThat(sweep.counts()).containsExactly("1 succeeded", "4 failed", "1 stopped", "1 ended", "1 queued");
        assertThat(sweep.causes())
                .map(cause -> cause.count() + " " + cause.text())
                .containsExactly("2 out of GPU memory", "1 exit code 2", "1 train.py exited with 3");
        assertThat(sweep.causes())
                .allSatisfy(cause -> assertThat(search(sweep.search() + " " + cause.search()))
                        .hasSize((int) cause.count()));
        assertThat(sweep.cancelCommand()).isEqualTo("corelink kill queued sweep:ws1/1+");
    }

    @Test
    void sweepIsOnlyCalledFailedWithoutAnySuccess() {
        for (String name : List.of("lr-1", "lr-2", "lr-3")) {
            add("anna", name, exit(1), JobFindings.NONE);
        }
        assertThat(sweeps().getFirst().label()).isEqualTo("failed");
        assertThat(sweeps().getFirst().gpusText()).isEqualTo("–");
        add("anna", "lr-4", exit(0), JobFindings.NONE);
        assertThat(sweeps().getFirst().label()).isEqualTo("some failed");
    }

    @Test
    void questionBeforeACancellationNamesEachOddJob() {
        assertThat(SweepName.ofEach(List.of("a-final", "lr-1", "lr-2", "thesis")))
                .isEqualTo("a-final, lr-*, thesis");
    }

    @Test
    void timeLeftNeedsThreeSuccessesAndARunningJob() {
        addQueued("anna", "train.py", "train.py");
        addTimed(600, 300);
        addTimed(500, 200);
        addTimed(100, null);
        assertThat(sweeps().getFirst().timeLeft(NOW)).isEmpty();

        addTimed(400, 100);

        assertThat(sweeps().getFirst().timeLeft(NOW)).isEqualTo("about 14 min left");
        assertThat(sweeps().getFirst().elapsed(NOW)).contains(Duration.ofMinutes(10));
        assertThat(sweeps().getFirst().timeLeft(NOW.plusSeconds(600)))
                .as("with a job that takes twice as long")
                .isEmpty();
    }

    /** A job that has started, and maybe succeeded, so many seconds ago. */
    private void addTimed(int startAge, @Nullable Integer endAge) {
        Instant start = NOW.minusSeconds(startAge);
        JobLabels labels = JobLabels.of(Starter.DETACHED, "anna", "train.py", "", 1)
                .with(new JobLabels.Stored("", true, "", "", "a1"));
        JobRecord job = new JobRecord(
                ++number,
                labels,
                start,
                start,
                List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                null);
        if (endAge != null) {
            Instant end = NOW.minusSeconds(endAge);
            job = job.ended(new JobResult(
                    JobState.FINISHED,
                    JobResult.Cause.EXIT,
                    new ExitReason.Code(0),
                    JobResult.Source.KERNEL,
                    end,
                    end));
        }
        records.put(job);
    }

    @Test
    void nameIsWhatItsJobsShare() {
        addQueued("anna", "train.py", "train.py", "train.py");
        addQueued("ben", "alpha", "beta", "gamma");
        addQueued("chen", "go-🙂", "go-🙃", "go-🙂", "eval");

        assertThat(sweeps())
                .extracting(SweepRow::name)
                .containsExactlyInAnyOrder("train.py", "alpha and 2 more", "go-* and 1 more");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lr=1 seed=2                    | lr=3 seed=4          | lr;seed     | 1;2
        options=--lr 1 --batch=2 s=1   | options=--amp s=2    | options;s   | --lr 1 --batch=2;1
        o=a=1 b=2 seed=1               | o=c=3 seed=2         | o;seed      | a=1 b=2;1
        o=x seed=5 seed=1              | o=y seed=2           | o;seed      | x;5 seed=1
        model.lr=<b>1</b>              | model.lr=2           | model.lr    | <b>1</b>
        --seed 1 lr=2                  | --seed 2 lr=3        | ''          | ''
        """)
    void parametersAreTheNamesThatAllJobsHave(String one, String other, String names, String values) {
        SweepParameters parameters = SweepParameters.of(List.of(one, other));

        assertThat(String.join(";", parameters.names())).isEqualTo(names);
        assertThat(String.join(";", parameters.values(one))).isEqualTo(values);
        assertThat(parameters.values("")).hasSameSizeAs(parameters.names()).allMatch(String::isEmpty);
    }
}
