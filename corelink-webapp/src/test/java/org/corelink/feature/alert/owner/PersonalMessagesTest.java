package org.corelink.feature.alert.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Views;
import org.corelink.feature.alert.notify.AlertFile;
import org.corelink.feature.alert.notify.AlertText;
import org.corelink.feature.alert.notify.Channel;
import org.corelink.feature.alert.owner.PersonalMessages.Personal;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.Suspect;
import org.corelink.job.cluster.Suspect.Rank;
import org.corelink.job.cluster.TestJobs;
import org.corelink.node.Detail;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersonalMessagesTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private static final ClusterView VIEW = Views.view(1, PeopleTest.node("ws7", null, "anna", "ben"));
    private static final JobGpu GPU = TestJobs.gpu("ws7", 0, 100, 90);
    private static final Job RUN = TestJobs.job("anna", "train.py", START, List.of(GPU));

    private final AlertRecords records = new AlertRecords();
    private UserMessages users;
    private int minutes;

    @BeforeEach
    void start(@TempDir Path data) {
        users = new UserMessages(records, new SearchBells(data));
    }

    /** A message that has failed is due again. */
    private Moment later() {
        minutes += 11;
        Duration time = Duration.ofMinutes(minutes);
        return new Moment(START.plus(time), time.toNanos());
    }

    private static Alert idle() {
        AlertSubject subject = new AlertSubject(BuiltInRules.HELD, new NodeId("ws7"), 0);
        return new Alert(subject, "ws7", "GPU 0 is idle", START, Phase.ACTIVE, Duration.ZERO, null);
    }

    private List<Personal> messages(List<JobStatus> runs, List<JobStatus> ended, Alert... alerts) {
        return new PersonalMessages(VIEW, runs, ended, List.of(), users::isSent)
                .all(List.of(alerts), _ -> true, Instant.EPOCH);
    }

    @Test
    void eachUserOfAnIdleGpuGetsTheCommandForTheOwnProcess() {
        List<Personal> messages = messages(List.of(), List.of(), idle());
        assertThat(messages).extracting(Personal::user).containsExactly("anna", "ben");
        assertThat(messages).extracting(Personal::key).doesNotHaveDuplicates();
        assertThat(messages.getFirst().text()).contains("GPU 0 on ws7").endsWith("run this on ws7:\nkill 7");
    }

    @Test
    void onlyTheChosenNodesHaveMessages() {
        JobStatus stalled = TestJobs.stalled(RUN, START, 1, 2);
        PersonalMessages messages =
                new PersonalMessages(VIEW, List.of(stalled), List.of(ended(7_200)), List.of(), users::isSent);
        assertThat(messages.all(List.of(idle()), new NodeId("ws7")::equals, Instant.EPOCH))
                .hasSize(4);
        assertThat(messages.all(List.of(idle()), new NodeId("ws8")::equals, Instant.EPOCH))
                .isEmpty();
    }

    @Test
    void guessedUserIsToldSoAndGetsNoKillCommand() {
        ClusterView view = Views.view(1, PeopleTest.node("ws7", null, "anna?", "ben"));
        List<Personal> messages = new PersonalMessages(view, List.of(), List.of(), List.of(), users::isSent)
                .all(List.of(idle()), _ -> true, Instant.EPOCH);
        assertThat(messages.getFirst().text()).contains("isn't certain").doesNotContain("kill");
        assertThat(messages.getLast().text()).doesNotContain("certain").endsWith("kill 7");
    }

    /** The container is called as a person. */
    @Test
    void podsAndContainersGetNoMessage() {
        ClusterView view = Views.view(1, PeopleTest.node("ws7", null, "container:anna", "training/bert-0", "ben"));
        assertThat(new PersonalMessages(view, List.of(), List.of(), List.of(), users::isSent)
                        .all(List.of(idle()), _ -> true, Instant.EPOCH))
                .extracting(Personal::user)
                .containsExactly("ben");
    }

    @Test
    void theOwnerOfARunLearnsWhatStopsIt() {
        Suspect suspect =
                new Suspect(Rank.PROCESS_ENDED, new NodeId("ws5"), "ws5", 3, new Detail.ProcessExit(null), START);
        JobStatus stalled = TestJobs.stalled(RUN, START.plusSeconds(7_200), 23, 24, suspect);
        Personal message = messages(List.of(stalled), List.of()).getFirst();
        assertThat(message.text())
                .isEqualTo("It has made no progress since " + time(7_200) + ". 23 of 24 GPUs are waiting.\n"
                        + "Likely cause on ws5: the process on GPU 3"
                        + " exited.\n"
                        + "Check the job's log for NCCL or CUDA errors."
                        + " If it doesn't recover, restart it from its"
                        + " last checkpoint.");
        assertThat(message.title()).isEqualTo("Your train.py is stalled");
        assertThat(messages(List.of(TestJobs.running(RUN, false)), List.of())).isEmpty();
    }

    @Test
    void theOwnerOfAForgottenShellLearnsThatItKeepsAGpu() {
        NodeView node = VIEW.nodes().getFirst();
        Reservation shell = new Reservation(List.of(0, 1), "anna", null, "shell", START, true);
        Reservation own = new Reservation(List.of(2), "ben", START.plusSeconds(600), "thesis", START, false);
        ReservationReading reading = new ReservationReading(List.of(shell, own), null, List.of());
        ClusterView view = Views.view(1, Views.saying(node, node.state().with(reading)));
        List<Personal> messages = new PersonalMessages(view, List.of(), List.of(), List.of(), users::isSent)
                .all(List.of(), _ -> true, Instant.EPOCH);
        assertThat(messages).singleElement().satisfies(message -> {
            assertThat(message.user()).isEqualTo("anna");
            assertThat(message.text()).startsWith("Your shell on ws7 hasn't used GPUs 0, 1 since ");
            String since = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH)
                    .format(START.atZone(ZoneId.systemDefault()));
            assertThat(message.key())
                    .as("the key of earlier releases")
                    .isEqualTo(AlertSubject.hash("personal\nunused\nanna\nws7\nGPUs 0, 1 " + since));
        });
    }

    private static String time(int seconds) {
        return AlertText.time(START.plusSeconds(seconds), ZoneId.systemDefault());
    }

    @Test
    void slurmJobHasTheKeyOfEarlierReleases() {
        Job job = TestJobs.job("anna", "train.py", "1240", null, START, List.of(GPU));
        assertThat(messages(List.of(TestJobs.stalled(job, START, 1, 2)), List.of()))
                .extracting(Personal::key)
                .containsExactly(AlertSubject.hash("personal\nstalled\nanna\ntrain.py\njob 1240"));
    }

    private static JobStatus ended(int seconds, Suspect... failures) {
        return TestJobs.ended(RUN, START.plusSeconds(seconds), failures);
    }

    @Test
    void onlyTheEndOfALongRunIsReported() {
        assertThat(messages(List.of(), List.of(ended(3_599)))).isEmpty();
        assertThat(messages(List.of(), List.of(ended(7_200))))
                .extracting(Personal::text)
                .containsExactly("It ran on ws7 for 2 h 0 min and finished " + time(7_200) + ".\nResult: exit code 0.");
    }

    @Test
    void unknownResultIsNoSuccess() {
        Instant end = START.plusSeconds(7_200);

        assertThat(messages(List.of(), List.of(TestJobs.ended(RUN, JobResult.unknown(end, end)))))
                .singleElement()
                .satisfies(message -> {
                    assertThat(message.title()).isEqualTo("Your train.py ended");
                    assertThat(message.text()).endsWith("Its result is unknown. Check the job's log.");
                });
    }

    @Test
    void rebootIsReportedEvenForAShortJob() {
        JobResult result =
                JobResult.unknown(START.plusSeconds(30), START.plusSeconds(200)).because(PreviousBoot.End.SHUTDOWN);

        assertThat(messages(List.of(), List.of(TestJobs.ended(RUN, result))))
                .extracting(Personal::text)
                .containsExactly("It ran on ws7 for 30 s and was stopped " + time(30)
                        + ".\nResult: the node was shut down or rebooted.");
    }

    /** Sends what is due, and returns the titles. */
    private List<String> send(JobStatus job) {
        List<JobStatus> jobs = List.of(job);
        List<Personal> due =
                users.due(job.state().isOver() ? messages(List.of(), jobs) : messages(jobs, List.of()), VIEW, later());
        due.forEach(message -> users.onSent(message, later()));
        return due.stream().map(Personal::title).toList();
    }

    @Test
    void whoeverWasToldOfAStallIsToldOfItsEnd() {
        JobStatus stalled = TestJobs.stalled(RUN, START, 1, 2);
        JobStatus recovered = TestJobs.running(RUN, true);
        assertThat(send(recovered)).as("nobody was told").isEmpty();

        for (int stall = 0; stall < 2; stall++) {
            assertThat(send(stalled)).containsExactly("Your train.py is stalled");
            assertThat(send(stalled)).isEmpty();
            assertThat(send(recovered)).containsExactly("Resolved: Your train.py is running again");
            assertThat(send(recovered)).isEmpty();
        }
        assertThat(send(ended(900))).as("a short job that isn't stalled").isEmpty();
        send(stalled);
        assertThat(send(ended(900))).containsExactly("Your train.py finished");
    }

    @Test
    void theOwnerOfAFailedRunLearnsTheReason() {
        Suspect failure = new Suspect(
                Rank.PROCESS_ENDED, new NodeId("ws7"), "ws7", 0, new Detail.ProcessExit(new ExitReason.Code(1)), START);
        assertThat(messages(List.of(), List.of(ended(599, failure)))).isEmpty();
        Personal message = messages(List.of(), List.of(ended(720, failure))).getFirst();
        assertThat(message.title()).isEqualTo("Your train.py failed");
        assertThat(message.text())
                .isEqualTo("It ran on ws7 for 12 min and failed " + time(720)
                        + ".\n"
                        + "Likely cause on ws7: the process on GPU 0 exited with code 1.\n"
                        + "Check the job's log, then restart it from its last checkpoint.");
    }

    /** Consoles record slightly different starts of a run, and a second console sends the messages after the first has failed. */
    @ParameterizedTest
    @ValueSource(ints = {-120, -1, 0, 1, 120})
    void consolesThatDisagreeAboutTheStartSendAMessageOnce(int seconds) {
        JobStatus other = TestJobs.ended(
                TestJobs.job("anna", "train.py", START.plusSeconds(seconds), List.of(GPU)), START.plusSeconds(7_200));

        messages(List.of(), List.of(other)).forEach(message -> users.onSent(message, later()));
        assertThat(users.due(messages(List.of(), List.of(ended(7_200))), VIEW, later()))
                .isEmpty();
        JobStatus next = TestJobs.ended(
                TestJobs.job("anna", "train.py", START.plusSeconds(3_600), List.of(GPU)), START.plusSeconds(7_200));

        assertThat(users.due(messages(List.of(), List.of(next)), VIEW, later())).hasSize(1);
    }

    /** That release sends one message about all runs of a sweep. */
    @Test
    void noMessageIsRepeatedBesideConsolesOfTheFormerRelease() {
        Personal first = ofRun(1);
        Personal second = ofRun(2);
        Personal former = messages(List.of(), List.of(ended(7_200))).getFirst();
        assertThat(users.due(List.of(first, second), VIEW, later())).containsExactly(first, second);
        users.onSent(first, later());
        assertThat(records.of(former.key()))
                .as("what the former release looks for")
                .isPresent();
        assertThat(users.due(List.of(first, second), VIEW, later())).containsExactly(second);

        AlertRecords others = new AlertRecords();
        others.finish(former.key(), false, later());
        UserMessages upgraded = new UserMessages(others, users.bells());
        assertThat(upgraded.due(List.of(first, second), VIEW, later())).isEmpty();
    }

    private Personal ofRun(long number) {
        Job run = TestJobs.job("anna", "train.py", "", number, START, List.of(GPU));
        return messages(List.of(), List.of(TestJobs.ended(run, START.plusSeconds(7_200))))
                .getFirst();
    }

    @Test
    void nobodyGetsAMessageTwiceOrAfterTurningItOff() {
        List<Personal> messages = messages(List.of(), List.of(), idle());
        assertThat(users.due(messages, VIEW, later())).hasSize(2);
        users.onSent(messages.getFirst(), later());
        users.refuse("ben", true, later());
        assertThat(users.due(messages, VIEW, later())).isEmpty();
        users.refuse("ben", false, later());
        assertThat(users.due(messages, VIEW, later()))
                .extracting(Personal::user)
                .containsExactly("ben");
        users.refuse("ben", true, later());
        records.expire(new Moment(START.plus(Duration.ofDays(400)), 0));
        assertThat(users.isRefused("ben")).isTrue();
    }

    @Test
    void theAddressHasTheNameOfTheAccount() throws SettingsException {
        Channel channel = AlertFile.parse(SettingsFile.parse(
                        "user-mail {user}@lab.example smtp=localhost".getBytes(StandardCharsets.UTF_8)))
                .channels()
                .getFirst();
        assertThat(channel.to("anna")).get().satisfies(anna -> {
            assertThat(anna.target()).isEqualTo("anna@lab.example");
            assertThat(anna.from()).isEqualTo("corelink@lab.example");
        });
        assertThat(channel.to("anna@students.lab.example")).isEqualTo(channel.to("anna"));
        assertThat(channel.to("LAB\\anna")).isEqualTo(channel.to("anna"));
        assertThat(channel.to("LAB\\ann smith")).isEmpty();
    }
}
