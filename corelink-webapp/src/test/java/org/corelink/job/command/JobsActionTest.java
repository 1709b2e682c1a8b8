package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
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
import org.corelink.cluster.search.JobCauses;
import org.corelink.cluster.search.JobWords;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecordJson;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.QueueEngine;
import org.corelink.job.WaitReason;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.TestReplicas;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobsActionTest {
    private final NodeView self = Views.self(Views.node("ws1", 0));
    private final NodeJobs records = new NodeJobs();
    private final Instant now = Instant.now();

    private ClusterView view = Views.view(1, self, Views.node("ws2", 0));
    private String name = "train.py";
    private String sweep = "";
    private JobFindings findings = JobFindings.NONE;

    private void add(long number, String user, String slurmJob, Duration age, int code) {
        Instant end = now.minus(age);
        JobLabels labels = JobLabels.of(
                slurmJob.isEmpty() ? JobLabels.Starter.DETACHED : JobLabels.Starter.SLURM, user, name, slurmJob, 1);
        records.put(new JobRecord(
                number,
                sweep.isEmpty() ? labels : labels.with(new JobLabels.Stored("", true, "", "", sweep)),
                end,
                end,
                List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                JobResult.of(Exit.of(OptionalInt.of(code << 8), "", false, 0), end, end),
                JobSummary.UNKNOWN,
                new JobRecord.JobCommand("python --token secret --seed " + number, "/home", "/home/log"),
                findings));
    }

    private JobRecord queuedJob() {
        return new JobRecord(
                8,
                JobLabels.of(JobLabels.Starter.DETACHED, "anna", name, "", 1)
                        .with(new JobLabels.Stored("", true, "", "", sweep)),
                now,
                null,
                List.of(),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                null,
                findings);
    }

    private JobLookup lookup(String user) {
        JobTracker tracker = new JobTracker();
        tracker.replicas().useOwn(self.id(), "ws1", records);
        var _ = tracker.look(view, new Moment(now, 0));
        return JobLookup.of(
                tracker,
                view,
                new Caller(1_000, user, Set.of(Role.VIEWER, Role.ADMIN), false, Optional.empty()),
                new SlurmListing(QueueEngine.BUILTIN, () -> {
                    throw new AssertionError("This node has no Slurm.");
                }),
                now);
    }

    private String jobs(String user, boolean isTerminal, String... words) throws Exception {
        return reply(user, isTerminal, words).output();
    }

    private LocalReply reply(String user, boolean isTerminal, String... words) throws Exception {
        return new JobsAction(
                        lookup(user),
                        CommandArguments.parse(TerminalSyntax.JOBS, List.of(words)),
                        new ClientTerminal(
                                isTerminal ? OptionalInt.of(120) : OptionalInt.empty(),
                                false,
                                ZoneOffset.UTC.getRules()),
                        _ -> "")
                .run();
    }

    @Test
    void onlyJobsThatAreKnownToBeOverHaveEnded() {
        add(5, "anna", "", Duration.ofMinutes(1), 1);
        records.put(queuedJob());

        assertThat(new SnapshotJobs(lookup("anna")).ended(List.of("5,ws1/5,ws1/2,8,ws1/9,ws2/5,gone/5,slurm/5,x")))
                .containsExactly("5", "ws1/5", "ws1/2");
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
    void pipeSaysWhatItLeavesOutAndOptionsAddIt() throws Exception {
        add(1, "anna", "", Duration.ofDays(3), 1);
        add(2, "anna", "", Duration.ofHours(9), 1);
        add(3, "anna", "", Duration.ofMinutes(5), 1);

        assertThat(reply("anna", false, "failed").error().strip())
                .hasLineCount(1)
                .contains("job IDs and 1 older match", "--long");
        assertThat(reply("anna", false, "failed", "--long").error()).contains("leaves out 1 of your jobs", "--all");
        assertThat(reply("anna", false, "failed", "--json").error()).isEmpty();
        for (String others : List.of("failed --long --all", "failed -q --since=2d", "running -q")) {
            assertThat(reply("anna", false, others.split(" ", -1)).error())
                    .as(others)
                    .doesNotContain("--all");
        }
        assertThat(jobs("anna", false, "--long", "failed")).startsWith("ID ").contains("\nws1/2 ", "\nws1/3 ");
        assertThat(jobs("anna", false, "--long", "2")).contains("Command ");
        assertThat(jobs("anna", false, "-q", "failed").lines()).containsExactly("ws1/3", "ws1/2");
        assertThat(jobs("anna", true, "-q", "running")).isEmpty();
        assertThat(jobs("anna", false, "-q", "--since", "4d").lines()).hasSize(3);
        assertThat(jobs("anna", false, "--since=8h")).contains("1 finished since ");
        assertThatThrownBy(() -> jobs("anna", false, "--since", "8")).hasMessageContaining("12h");
        assertThatThrownBy(() -> jobs("anna", false, "-q", "--json")).hasMessageContaining("only one");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 7})
    void queuedJobNamesTheOneForWhichGpusAreKept(long keptFor) throws Exception {
        WaitReason reason = WaitReason.of(WaitReason.Kind.JOBS).withKeptFor(keptFor);
        findings = new JobFindings(null, null, List.of(), reason, null);
        JobRecord job = queuedJob();
        // As another node gets it.
        records.put(
                JobRecordJson.read(JsonObject.read(JsonFields.toText(json -> JobRecordJson.writeShared(json, job)))));

        JsonObject listed = JsonObject.read(jobs("anna", false, "--json"))
                .list("jobs", JsonObject.class)
                .getFirst();
        assertThat(listed.text("waitReason")).contains("jobs");
        assertThat(listed.text("gpusKeptFor").orElse("")).isEqualTo(keptFor == 0 ? "" : "ws1/7");
        assertThat(jobs("anna", false, "--long").contains("being kept for ws1/7"))
                .isEqualTo(keptFor != 0);
    }

    private void addSimilarNames() {
        for (String each : List.of("lr-1", "lr-10", "lr-1e-4", "2024", "run-2025", "active-learning", "show")) {
            name = each;
            add(records.revision() + 1, "anna", "", Duration.ofMinutes(5), 1);
        }
    }

    @Test
    void wordThatIsAnIdMeansThatJobInEveryForm() throws Exception {
        addSimilarNames();
        assertThat(jobs("anna", false, "1")).contains("lr-1 ").doesNotContain("lr-10");
        assertThat(jobs("anna", false, "--json", "4"))
                .containsOnlyOnce("shortId")
                .contains("ws1/4");
        assertThat(jobs("anna", false, "-q", "mine", "1").lines()).containsExactly("ws1/1");
        assertThat(jobs("anna", false, "-q", "1", "ws1/4,5").lines())
                .containsExactlyInAnyOrder("ws1/1", "ws1/4", "ws1/5");
        assertThatThrownBy(() -> jobs("anna", false, "-q", "1", "99")).hasMessageContaining("no job 99");
        assertThat(jobs("anna", false, "-q", "2025").lines()).containsExactly("ws1/5");
    }

    @Test
    void severalNamesGetTheSearchForThem() throws Exception {
        addSimilarNames();
        assertThat(reply("anna", false, "lr-10", "run-2025").error()).contains("name=lr-10,run-2025");
    }

    private List<String> selected(String... words) throws Exception {
        JobLookup lookup = lookup("anna");
        return lookup
                .search(
                        lookup.list(JobPeriod.HOUR),
                        CommandArguments.parse(JobSyntax.KILL, List.of(words)).words(),
                        JobWords.Mode.STRICT)
                .entries()
                .stream()
                .map(JobEntry::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        name=lr-1             | lr-1
        name==LR-1            | lr-1
        job=lr-1              | lr-1
        -n lr-1               | lr-1
        lr-1                  | lr-1
        name=lr-1,lr-10       | lr-1 lr-10
        name:lr-1 name!=lr-1  | lr-10 lr-1e-4
        lr -lr-1              | lr-10 lr-1e-4
        1 or 2                | lr-1 lr-10
        mine 4                | 2024
        my failed jobs lr-10  | lr-10
        """)
    void killSelectsExactlyWhatWasNamed(String search, String names) throws Exception {
        addSimilarNames();
        assertThat(selected(search.split(" ", -1))).containsExactlyInAnyOrder(names.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jobs",
                "ls",
                "gpus",
                "all",
                "mine,",
                "mine,\"\"",
                "mine,name:\"\"",
                "-faild",
                "sweep:1",
                "-sweep:99",
                "mine,not,kep",
                "-9,1",
                "-15",
                "-KILL,mine",
                "active",
                "show,mine",
                "lr-1,or,list"
            })
    void killRefusesWordsThatCouldSelectMore(String search) {
        addSimilarNames();
        assertThatThrownBy(() -> selected(search.split(",", -1)))
                .isInstanceOfSatisfying(
                        CommandException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(2));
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

    private JobLookup lookupWithQueuedJob(String nodeId, String host) {
        NodeJobs ofNode = new NodeJobs();
        ofNode.put(queuedJob());
        JobLookup lookup = lookup("anna");
        lookup.tracker().replicas().useOwn(new NodeId(nodeId), host, ofNode);
        var _ = lookup.tracker().look(view, new Moment(now, 0));
        return lookup;
    }

    @ParameterizedTest
    @CsvSource({"former, ws2, was reinstalled", "unlisted, ws3, is offline", "offline, offline, is offline"})
    void rerunSaysWhyItSkipsAJobOfAMissingNode(String nodeId, String host, String reason) throws Exception {
        view = Views.view(
                1, self, Views.node("ws2", 0), Views.with(Views.node("offline", 0), MemberState.DOWN, "silent"));
        RerunAction rerun = new RerunAction(
                lookupWithQueuedJob(nodeId, host),
                CommandArguments.parse(JobSyntax.RERUN, List.of("--yes", "mine")),
                new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()));

        assertThatThrownBy(rerun::run).hasMessageContaining("1 on a node that " + reason);
    }

    /** The steps of a wait that has begun earlier. Job 8 is queued on the given node. */
    private String continueWait(String nodeId, String host, ReportedResults reported, String... words)
            throws Exception {
        JobLookup lookup = lookupWithQueuedJob(nodeId, host);
        List<String> arguments = Stream.concat(
                        Stream.of(ClientSteps.SINCE.name() + "=" + now.toEpochMilli()), Stream.of(words))
                .toList();
        return new WaitAction(
                        lookup,
                        CommandArguments.parse(JobSyntax.WAIT, arguments),
                        new SweepResults(reported, Map::of),
                        new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()))
                .run()
                .output();
    }

    @ParameterizedTest
    @CsvSource({"ws2, ws2", "offline, offline", "unlisted, ws3", "predecessor, offline"})
    void waitGoesOnWhileAJobsNodeCanComeBack(String nodeId, String host, @TempDir Path data) throws Exception {
        view = Views.view(
                1, self, Views.node("ws2", 0), Views.with(Views.node("offline", 0), MemberState.DOWN, "silent"));

        assertThat(continueWait(nodeId, host, new ReportedResults(data), nodeId + "/8"))
                .contains(nodeId + "/8")
                .doesNotContain("unknown");
    }

    @ParameterizedTest
    @CsvSource({"anna, offline, true", "anna, ws2, false", "ben, offline, false"})
    void jobsSaysThatANodeWithTheCallersJobsIsNotOnline(String user, String node, boolean isSaid) throws Exception {
        view = Views.view(
                1, self, Views.node("ws2", 0), Views.with(Views.node("offline", 0), MemberState.DOWN, "silent"));
        JobLookup lookup = lookup(user);
        TestReplicas.restore(lookup.tracker(), new JobPart(new NodeId(node), node, queuedJob(), now, false));
        var _ = lookup.tracker().look(view, new Moment(now, 1));

        LocalReply reply = new JobsAction(
                        lookup,
                        CommandArguments.parse(TerminalSyntax.JOBS, List.of()),
                        new ClientTerminal(OptionalInt.of(120), false, ZoneOffset.UTC.getRules()),
                        _ -> "")
                .run();

        assertThat(reply.output()).contains(node + "/8");
        assertThat(reply.error().contains(node + " isn't online")).isEqualTo(isSaid);
    }

    @Test
    void waitGivesUpOnAJobWhoseNodeWasReinstalled(@TempDir Path data) throws Exception {
        assertThat(continueWait("former", "ws2", new ReportedResults(data), "former/8"))
                .contains("the result of ws2/8 is unknown", "125")
                .doesNotContain("former/8");
        assertThat(continueWait("former", "ws2", new ReportedResults(data), "--json", "former/8"))
                .contains("\"shortId\":\"ws2/8\"", "\"state\":\"unknown\"", "125");
    }

    @ParameterizedTest
    @ValueSource(strings = {"former/8,ws1/1", "ws1/1,former/8"})
    void waitReportsTheOtherJobsBesideALostOne(String ids, @TempDir Path data) throws Exception {
        add(1, "anna", "", Duration.ofMinutes(5), 0);
        ReportedResults reported = new ReportedResults(data);

        assertThat(continueWait("former", "ws2", reported, ids))
                .contains("ws1/1 (train.py)", "the result of ws2/8 is unknown", "125");
        assertThat(reported.contains("anna", new JobId(self.id(), 1), now.minusSeconds(300), Instant.now()))
                .isTrue();
    }

    /** Job 8 was queued on ws3, which isn't listed. The server has run for {@code uptime} minutes, and last saw ws3 {@code unseen} ago. */
    private String waitWithoutWs3(int uptime, int unseen, ReportedResults reported, String words) throws Exception {
        JobTracker tracker = new JobTracker();
        tracker.replicas().useOwn(self.id(), "ws1", records);
        var _ = tracker.look(view, new Moment(now.minus(Duration.ofMinutes(uptime)), 0));
        TestReplicas.restore(
                tracker,
                new JobPart(new NodeId("gone"), "ws3", queuedJob(), now.minus(Duration.ofMinutes(unseen)), false));
        var _ = tracker.look(view, new Moment(now, Duration.ofHours(1).toNanos()));
        JobLookup template = lookup("anna");
        try {
            return new WaitAction(
                            new JobLookup(tracker, view, template.caller(), now, template.slurm()),
                            CommandArguments.parse(
                                    JobSyntax.WAIT,
                                    List.of(words.replace("BEGUN", ClientSteps.SINCE.name() + "=" + now.toEpochMilli())
                                            .split(" ", -1))),
                            new SweepResults(reported, Map::of),
                            new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()))
                    .run()
                    .output()
                    .replace('\u001f', ' ');
        } catch (CommandException e) {
            return "code " + e.code();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        60 |    5 | mine                | result of ws3/8 is unknown.*code 125
        60 |    5 | --json mine         | "state":"unknown".*"shortId":"ws3/8".*code 125
        60 |    5 | BEGUN gone/8        | result of ws3/8 is unknown.*code 125
        60 |    5 | BEGUN gone/9        | result of gone/9 is unknown.*code 125
        60 |    5 | BEGUN ws1/1,gone/8  | code 3.*code 125
        60 |    5 | name=other          | ^code 2$
        60 | 1500 | mine                | ^code 2$
        60 |    1 | BEGUN gone/8        | ^again .*gone/8
        1  |   60 | BEGUN gone/8        | ^again .*gone/8
        1  |   60 | mine                | ^again .*gone/8
        """)
    void waitCallsTheResultOnARemovedNodeUnknown(int uptime, int unseen, String words, String steps, @TempDir Path data)
            throws Exception {
        add(1, "anna", "", Duration.ofMinutes(5), 3);

        assertThat(waitWithoutWs3(uptime, unseen, new ReportedResults(data), words))
                .containsPattern("(?s)" + steps);
    }

    @Test
    void searchReportsAnUnknownResultOnceAndAfterTheOtherJobs(@TempDir Path data) throws Exception {
        ReportedResults reported = new ReportedResults(data);
        reported.addAll("anna", now);
        records.put(queuedJob());

        assertThat(waitWithoutWs3(60, 5, reported, "mine")).contains("ws1/8,gone/8");
        assertThat(waitWithoutWs3(60, 5, reported, "BEGUN gone/8")).contains("code 125");
        reported.addAll("anna", now);

        assertThat(waitWithoutWs3(60, 5, new ReportedResults(data), "mine"))
                .contains("ws1/8")
                .doesNotContain("gone");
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

    @ParameterizedTest
    @EnumSource(FailureCause.Kind.class)
    void shownCauseFindsItsJobsButOnlyWithItsKeyForRerun(FailureCause.Kind kind) throws Exception {
        FailureCause cause = new FailureCause(kind, "KeyError");
        add(1, "anna", "", Duration.ofMinutes(5), 1);
        name = "hit";
        findings = JobFindings.NONE.with(cause);
        add(2, "anna", "", Duration.ofMinutes(5), 1);

        for (String search : List.of(cause.describe(), '"' + cause.describe() + '"')) {
            assertOnlyATerminalFinds(search, "ws1/2");
        }
        for (String search : List.of("cause:" + cause.describe() + " mine", "cause:" + EnumWords.of(kind))) {
            assertThat(jobs("anna", false, "-q", search).lines()).as(search).containsExactly("ws1/2");
        }
        assertThat(selected('"' + cause.describe() + '"')).isEmpty();
        assertThat(selected(JobCauses.keyedTerm(cause.describe()).orElseThrow()))
                .containsExactly("hit");
        assertThat(selected("-cause:" + cause.describe())).containsExactly("train.py");
    }

    private void assertOnlyATerminalFinds(String search, String id) throws Exception {
        assertThat(jobs("anna", true, search))
                .as(search)
                .containsOnlyOnce("ws1/")
                .contains(id);
        assertThat(jobs("anna", true, "-q", search) + jobs("anna", false, "-q", search))
                .as(search)
                .isEmpty();
        assertThat(jobs("anna", true, "--json", search) + jobs("anna", false, "--long", search))
                .doesNotContain(id);
        assertThat(reply("anna", false, search).error())
                .contains(JobCauses.keyedTerm(search).orElseThrow());
    }

    @Test
    void succeededAndSweepsCanBeTyped() throws Exception {
        add(1, "anna", "", Duration.ofMinutes(5), 12);
        sweep = "s1";
        name = "seeds";
        add(2, "anna", "", Duration.ofHours(5), 1);
        add(3, "anna", "", Duration.ofMinutes(5), 0);

        assertThat(jobs("anna", false, "-q", "sweep:ws1/2").lines()).containsExactly("ws1/3", "ws1/2");
        assertOnlyATerminalFinds("succeeded", "ws1/3");
        assertOnlyATerminalFinds("exit code 1", "ws1/2");
        for (String search : List.of("state:succeeded", "sweep:s1", "sweep:2", "sweep=ws1/2")) {
            assertThat(selected(search)).as(search).containsExactly("seeds");
        }
        for (String search : List.of("succeeded", "cause:-")) {
            assertThat(selected(search)).as(search).isEmpty();
        }
    }

    @Test
    void onlyTheOwnerSeesTheArgumentsThatDiffer() throws Exception {
        add(1, "anna", "", Duration.ofMinutes(5), 0);
        add(2, "anna", "", Duration.ofMinutes(5), 1);

        assertThat(List.of(jobs("anna", true, "failed"), jobs("anna", false, "--long", "failed")))
                .allSatisfy(text -> assertThat(text).contains("--seed 2").doesNotContain("secret"));
        assertThat(jobs("anna", false, "-q", "args:seed=2").lines()).containsExactly("ws1/2");
        assertThat(jobs("ben", false, "-q", "args:secret") + jobs("anna", false, "-q", "args:sec"))
                .isEmpty();
        assertThat(jobs("anna", false, "-q", "args:fold/3"))
                .as("not a job of the node args:fold")
                .isEmpty();
        assertThat(reply("anna", false, "secret").error()).contains("args:secret");
        assertThat(jobs("ben", true, "failed") + jobs("anna", false, "failed")).doesNotContain("--seed");
    }
}
