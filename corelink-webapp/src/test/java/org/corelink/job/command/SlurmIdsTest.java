package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.job.Exit;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.QueueEngine;
import org.corelink.job.WorkerActivity;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.kill.JobKiller;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.slurm.Closure;
import org.corelink.node.slurm.SlurmCluster;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.node.usage.ExitReason;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands make of Slurm's list beside the records. {@code SlurmEngineIT} has the real Slurm. */
class SlurmIdsTest implements SlurmCluster {
    private final Instant now = Instant.now();
    private final NodeJobs records = new NodeJobs();
    private final List<SlurmRow> rows = new ArrayList<>();
    private NodeView self = node("ws1");
    private QueueEngine engine = QueueEngine.SLURM;
    private boolean isPrivate;
    private boolean isDown;
    private int requests;
    private Runnable duringRequest = () -> {};

    private static NodeView node(String name) {
        NodeView node = Views.self(Views.node(name, 0));
        return Views.telling(
                node,
                node.state().host().with(SlurmNode.SECTION, new SlurmNode(name, QueueEngine.BUILTIN, Closure.NONE)));
    }

    @Override
    public List<SlurmRow> jobs() throws IOException {
        requests++;
        duringRequest.run();
        if (isDown) {
            throw new IOException("squeue timed out");
        }
        return rows;
    }

    @Override
    public boolean hidesJobs() {
        return isPrivate;
    }

    @Override
    public Optional<SlurmRow> accounted(String id) {
        return Optional.empty();
    }

    @Override
    public List<String> nodeNames() {
        return List.of(self.name());
    }

    private void list(String id, String user, String state, String comment) {
        list(id, user, state, comment, "job" + id);
    }

    private void list(String id, String user, String state, String comment, String name) {
        boolean isPending = state.equals("PENDING");
        Instant time = now.minusSeconds(60);
        rows.add(new SlurmRow(
                id,
                user,
                1,
                isPending ? "" : "ws1",
                "Priority",
                comment,
                "",
                new SlurmStatus(
                        state, name, time, isPending ? null : time, isPending ? null : time, new ExitReason.Code(3)),
                null));
    }

    private void record(long number, String slurmJob, Duration age) {
        Instant end = now.minus(age);
        records.put(new JobRecord(
                number,
                JobLabels.of(JobLabels.Starter.DETACHED, "anna", "old", slurmJob, 1),
                end,
                end,
                List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                JobResult.of(Exit.of(OptionalInt.of(0), "", false, 0), end, end),
                JobSummary.UNKNOWN,
                null,
                JobFindings.NONE));
    }

    private JobLookup lookup(String user, Role... roles) {
        ClusterView view = Views.view(1, self);
        JobTracker tracker = new JobTracker();
        tracker.replicas().useOwn(self.id(), self.name(), records);
        var _ = tracker.look(view, new Moment(now, 0));
        return JobLookup.of(
                tracker,
                view,
                new Caller(1_000, user, Set.of(roles), false, Optional.empty()),
                new SlurmListing(engine, () -> this),
                now);
    }

    private List<String> listed(String user, Role... roles) {
        return lookup(user, roles).list(JobPeriod.HOUR).entries().stream()
                .map(entry -> entry.facts().shortId())
                .toList();
    }

    @TempDir
    private Path dataDirectory;

    private String waitFor(String... words) throws Exception {
        return new WaitAction(
                        lookup("anna", Role.VIEWER),
                        CommandArguments.parse(JobSyntax.WAIT, List.of(words)),
                        new SweepResults(new ReportedResults(dataDirectory), Map::of),
                        new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()))
                .run()
                .output();
    }

    @Test
    void withoutTheSettingOnlyOurOwnWaitingJobsAreListed() {
        list("1", "anna", "PENDING", "corelink-job:");
        list("2", "ben", "PENDING", "");
        assertThat(listed("anna", Role.VIEWER)).containsExactly("slurm/1", "slurm/2");

        engine = QueueEngine.BUILTIN;
        assertThat(listed("anna", Role.VIEWER)).containsExactly("slurm/1");
    }

    @Test
    void othersJobsNeedARoleAndSlurmsPermission() {
        list("1", "anna", "PENDING", "");
        list("2", "ben", "PENDING", "");
        assertThat(listed("ben")).containsExactly("slurm/2");

        isPrivate = true;
        assertThat(listed("ben", Role.VIEWER, Role.ADMIN)).containsExactly("slurm/2");
    }

    @Test
    void aJobIsListedOnceAndAnOldRecordDoesNotStandForANewJob() throws Exception {
        list("1", "anna", "COMPLETED", "corelink-job:");
        record(5, "1", Duration.ofSeconds(60));
        list("2", "anna", "FAILED", "corelink-job:");
        record(6, "2", Duration.ofDays(3));

        assertThat(listed("anna", Role.VIEWER)).containsExactlyInAnyOrder("slurm/1", "slurm/2");
        assertThat(waitFor("slurm/1")).contains("slurm/1 (old) finished");
        assertThat(waitFor("slurm/2")).contains("slurm/2 (job2) failed: exit code 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PENDING", "RUNNING"})
    void aJobThatGetsItsRecordWhileSlurmRespondsIsListedOnce(String state) {
        list("7", "anna", state, "corelink-job:");
        duringRequest = () -> recordOpenJob(JobLabels.Starter.DETACHED, List.of(), List.of(100L));

        assertThat(listed("anna", Role.VIEWER)).containsExactly("slurm/7");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        corelink-job:, DETACHED, RUNNING,   false
        corelink-job:, DETACHED, COMPLETED, false
        corelink-job:, DETACHED, RUNNING,   true
        '',            SLURM,    RUNNING,   false
        """)
    void aPageListsAJobWhoseRecordIsNewerThanItsList(
            String comment, JobLabels.Starter starter, String state, boolean isRequeued) {
        list("7", "anna", state, comment);
        if (isRequeued) {
            record(5, "7", Duration.ofMinutes(5));
        }
        JobLookup jobs = lookup("anna", Role.VIEWER);
        JobList early = JobList.of(jobs.tracker(), JobPeriod.HOUR, jobs.view(), now);
        boolean isOver = state.equals("COMPLETED");
        if (isOver) {
            record(1, "7", Duration.ZERO);
        } else {
            recordOpenJob(starter, List.of(101L), List.of(100L));
        }

        assertThat(early.with(jobs.slurm(), jobs.view()).entries())
                .filteredOn(entry -> !early.entries().contains(entry))
                .extracting(JobEntry::state)
                .containsExactly(isOver ? JobEntry.State.FINISHED : JobEntry.State.RUNNING);
    }

    @Test
    void aJobIsListedOnceIfItsRecordArrivesAfterAnEarlierLookup() {
        list("7", "anna", "PENDING", "corelink-run");
        JobLookup jobs = lookup("anna", Role.VIEWER);
        assertThat(jobs.slurm().find("7"))
                .hasValueSatisfying(part -> assertThat(part.isOnlyInSlurm()).isTrue());
        recordOpenJob(JobLabels.Starter.RUN, List.of(), List.of(100L));
        jobs.tracker().refresh(jobs.view(), new Moment(now, 0));

        assertThat(jobs.list(JobPeriod.HOUR).entries())
                .extracting(JobEntry::state)
                .containsExactly(JobEntry.State.RUNNING);
    }

    @Test
    void aNamedJobIsFoundIfItGetsItsRecordWhileSlurmResponds() throws Exception {
        list("7", "anna", "RUNNING", "corelink-job:");
        duringRequest = () -> recordOpenJob(JobLabels.Starter.DETACHED, List.of(), List.of(100L));
        JobLookup jobs = lookup("anna", Role.VIEWER);

        List<JobId> ids = jobs.locate(jobs.resolve(List.of("7")));

        assertThat(ids).singleElement().matches(jobs::isHere);
        assertThat(JobLookup.byId(jobs.listWith(ids))).containsOnlyKeys(ids);
    }

    @Test
    void aSearchOfAllRecordsHasTheJobThatStartsWhileSlurmResponds() {
        list("7", "anna", "PENDING", "corelink-job:");
        duringRequest = () -> recordOpenJob(JobLabels.Starter.DETACHED, List.of(), List.of(100L));

        assertThat(lookup("anna", Role.VIEWER).slurm().recordsAndRows(Instant.MIN, _ -> true))
                .extracting(part -> part.record().labels().slurmJob())
                .containsExactly("7");
    }

    @Test
    void aRecordThatAListLeavesOutOnPurposeIsNotAdded() {
        list("7", "anna", "RUNNING", "");
        recordOpenJob(JobLabels.Starter.SLURM, List.of(), List.of());
        Instant old = now.minus(Duration.ofHours(2));
        SlurmStatus ended = new SlurmStatus("COMPLETED", "old", old, old, old, new ExitReason.Code(0));
        rows.add(new SlurmRow("8", "anna", 1, "ws1", "", "corelink-job:", "", ended, null));
        record(5, "8", Duration.ofHours(2));

        assertThat(lookup("anna", Role.VIEWER).sweeps().list(_ -> false, now).entries())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        anna, RUNNING,   wrap,          running, false
        anna, RUNNING,   wrap,          mine,    true
        ben,  RUNNING,   wrap,          ws1,     false
        anna, RUNNING,   wrap,          ws1,     true
        anna, CANCELLED, wrap,          mine,    false
        anna, RUNNING,   corelink-hold, mine,    false
        """)
    void killNamesTheCallersUnusedAllocationsThatMatch(
            String caller, String state, String name, String search, boolean isNamed) {
        list("7", "anna", state, "", name);
        recordOpenJob(JobLabels.Starter.SLURM, List.of(), List.of());
        List<Reservation> held = List.of(Reservation.ofSlurm(List.of(0), "anna", null, "7"));
        self = Views.saying(self, self.state().with(new ReservationReading(held, null, List.of())));

        assertThatThrownBy(() -> kill(caller, "--yes", search))
                .hasMessageStartingWith("No queued or running job matches")
                .satisfies(e -> assertThat(String.valueOf(e.getMessage()).endsWith("corelink kill slurm/7"))
                        .isEqualTo(isNamed));
    }

    private void recordOpenJob(JobLabels.Starter starter, List<Long> workers, List<Long> launchers) {
        Instant start = now.minusSeconds(60);
        records.put(new JobRecord(
                1,
                JobLabels.of(starter, "anna", "train.py", "7", 1),
                start,
                start,
                List.of(new JobRecord.GpuUse(0, workers, WorkerActivity.UNKNOWN, null)),
                new JobRecord.Processes(launchers, 0, List.of(), false),
                null,
                JobSummary.UNKNOWN,
                null));
    }

    private String kill(String user, String... words) throws Exception {
        JobLookup jobs = lookup(user, Role.VIEWER);
        JobKiller killer = new JobKiller(
                Optional.empty(),
                Optional.empty(),
                _ -> fail("nothing is queued"),
                jobs.tracker(),
                jobs::view,
                _ -> {});
        return new KillAction(
                        jobs,
                        killer,
                        CommandArguments.parse(JobSyntax.KILL, List.of(words)),
                        new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()))
                .run()
                .output();
    }

    /** The job's record is still open, this many seconds after the kill. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        CANCELLED,  none,     15, true
        CANCELLED,  none,     31, false
        CANCELLED,  worker,    5, true
        CANCELLED,  worker,   15, false
        CANCELLED,  launcher, 15, false
        RUNNING,    none,     15, false
        COMPLETING, none,     15, false
        """)
    void killWaitsLongerOnlyIfSlurmHasEndedAJobWithoutProcesses(
            String state, String process, int seconds, boolean isWaiting) throws Exception {
        List<Long> workers = process.equals("worker") ? List.of(101L) : List.of();
        List<Long> launchers = process.equals("launcher") ? List.of(100L) : List.of();
        list("7", "anna", state, "");
        recordOpenJob(JobLabels.Starter.DETACHED, workers, launchers);
        String since =
                ClientSteps.SINCE.name() + "=" + now.minusSeconds(seconds).toEpochMilli();

        String steps = kill("anna", since, "slurm-job/7");

        assertThat(steps).contains(isWaiting ? since : "slurm/7 (train.py) is still running");
    }

    @Test
    void aNumberThatCouldMeanTwoJobsIsRefused() throws Exception {
        engine = QueueEngine.BUILTIN;
        record(30, "", Duration.ofMinutes(1));
        record(31, "", Duration.ofMinutes(1));
        list("30", "ben", "PENDING", "");
        JobLookup jobs = lookup("anna", Role.VIEWER);

        assertThatThrownBy(() -> jobs.resolveExactly(List.of("30"))).hasMessageContainingAll("ws1/30", "slurm/30");
        assertThat(jobs.resolveExactly(List.of("ws1/30", "SLURM/30", "31")).stream()
                        .map(jobs::name))
                .containsExactly("ws1/30", "slurm/30", "ws1/31");

        isDown = true;
        assertThatThrownBy(() -> lookup("anna", Role.VIEWER).resolveExactly(List.of("31")))
                .hasMessageContainingAll("ws1/31", "squeue timed out");
        assertThat(waitFor("31")).contains("finished");
    }

    @Test
    void aNodeCanBeNamedSlurm() throws Exception {
        self = node("slurm");
        record(1, "", Duration.ofMinutes(1));
        record(2, "", Duration.ofMinutes(1));
        list("2", "anna", "PENDING", "");
        list("3", "anna", "PENDING", "");
        JobLookup jobs = lookup("anna", Role.VIEWER);

        assertThat(jobs.resolve(List.of("slurm/1", "slurm/3", "slurm-job/2")).stream()
                        .map(JobId::isInSlurm))
                .containsExactly(false, true, true);
        assertThatThrownBy(() -> jobs.resolve(List.of("slurm/2"))).hasMessageContaining("slurm-job/2");
    }

    @Test
    void slurmIsOnlyAskedWhenItCanMatter() throws Exception {
        record(1, "", Duration.ofMinutes(1));
        lookup("anna", Role.VIEWER).resolveExactly(List.of("ws1/1"));
        engine = QueueEngine.BUILTIN;
        self = Views.self(Views.node("ws1", 0));
        assertThat(listed("anna", Role.VIEWER)).containsExactly("ws1/1");
        assertThat(waitFor("1")).contains("finished");

        assertThat(requests).isZero();
    }
}
