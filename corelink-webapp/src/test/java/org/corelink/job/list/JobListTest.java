package org.corelink.job.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.corelink.job.list.SampleJobs.NOW;

import java.util.List;
import java.util.Map;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.Replicas;
import org.corelink.job.list.UnlistedNode.Reason;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobListTest {
    private static List<String> states(List<JobEntry> entries) {
        return entries.stream().map(entry -> entry.state().key()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mine                 | running reserved
        ANNA                 | stalled queued failed
        user:anna            | stalled failed
        anna -finished       | stalled queued
        state:failed         | failed
        node:ws2             | reserved queued
        "train model"        | running
        name:"n model" ws1   | running
        util<30              | running
        vram>=40gb gpus=5    | running stalled
        ram<1000             | ''
        "a:b"                | ''
            util < 30            | running
            util under 30%       | running
            pending              | queued
            -t PD,R              | running queued
            -u anna -t failed    | failed
            --me                 | running reserved
            my running jobs      | running
            @anna not finished   | stalled
            user:ben,nobody      | running reserved
            user!=anna           | running reserved queued
            failed or queued     | queued failed
            gpus!=1,2,3,4        | running stalled failed
            vram > 40 GiB        | ''
            vram>42GB            | running stalled
            runtime>4h           | running stalled failed
            llama3:70b           | ''
            list                 | running reserved stalled queued failed
        """)
    void searchFindsJobsAndPutsTheReadersFirst(String search, String expected) {
        JobList found = SampleJobs.mixed().search(search, "ben", ClusterView.EMPTY);
        assertThat(String.join(" ", states(found.entries()))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"ws2:1 | 1", "WS1:0-3,6 | 3", "ws2:0 | 0", "ws10:1 | 0", "ws1:3-1 | 0"})
    void shownGpusSelectTheirJobsExceptInScripts(String search, int count) {
        ClusterView view = Views.view(1, Views.node("ws1", 50, 50), Views.node("ws2", 0, 0));
        assertThat(SampleJobs.mixed().search(search, "ben", view).entries()).hasSize(count);
        assertThat(SampleJobs.mixed()
                        .search(search, "ben", view, _ -> JobWords.LOOSE)
                        .entries())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "team:vision",
                "state:don",
                "util<low",
                "user>3",
                "gpus:",
                "temp>80",
                "lr=0.1",
                "gpsu:2",
                "\"a:b",
                "gres=gpu:2"
            })
    void invalidSearchIsExplained(String search) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SampleJobs.mixed().search(search, "ben", ClusterView.EMPTY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hot", "power", "memory", "gpu", "job", "energy", "all", "util 80", "HOT?"})
    void wordForGpusIsTextAndGetsAHint(String search) {
        JobList found = SampleJobs.mixed().search(search, "ben", ClusterView.EMPTY);
        assertThat(found.entries()).isEmpty();
        assertThat(found.hints()).hasSize(1);
        assertThat(JobListJson.read(JsonObject.read(JobListJson.write(found, ClusterView.EMPTY))))
                .isEqualTo(found);
    }

    @Test
    void hintOnlyAppliesToAWordThatNoJobHas() {
        JobList named = SampleJobs.mixed().search("model", "ben", ClusterView.EMPTY);
        assertThat(named.entries()).hasSize(1);
        assertThat(named.hints()).isEmpty();

        JobList negated = SampleJobs.mixed().search("-free", "ben", ClusterView.EMPTY);
        assertThat(negated.entries()).hasSameSizeAs(SampleJobs.mixed().entries());
        assertThat(negated.hints()).singleElement().asString().startsWith("\"free\" isn't a job state");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode=train", "models:llm", "users!=staff"})
    void labelThatResemblesAColumnIsOnlyRefusedByAClusterWithoutIt(String search) {
        assertThat(JobQuery.parse(search).conversions()).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> JobQuery.parse(search, ClusterView.EMPTY, null));
    }

    @Test
    void longSearchIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JobQuery.parse("a".repeat(501)))
                .withMessageContaining("500 characters");
    }

    @Test
    void eachQueuedCommandCounts() {
        assertThat(JobList.groups().stream().map(SampleJobs.mixed()::count)).containsExactly(1, 1, 3, 1, 1);
    }

    @Test
    void allocationHasARowOnlyWhileNoProcessUsesItsGpus() {
        List<Reservation> held = List.of(
                Reservation.ofSlurm(List.of(0), "anna", null, "12"),
                Reservation.ofSlurm(List.of(1), "ben", null, "13"),
                new Reservation(List.of(2), "carl", NOW.plusSeconds(60), "demo", null, false),
                new Reservation(List.of(3), "dora", NOW.minusSeconds(60), "expired", null, false));
        NodeView plain = PeopleTest.node("ws1", null, "anna");
        NodeView node = Views.saying(plain, plain.state().with(new ReservationReading(held, null, List.of())));
        assertThat(JobList.of(new JobTracker(), JobPeriod.HOUR, Views.view(1, node), NOW)
                        .entries())
                .extracting(entry -> entry.user() + " " + entry.state().key())
                .containsExactly("ben allocated", "carl reserved");
    }

    @Test
    void nodesThatHideJobsAreNamedWithTheReason() {
        NodeView unencrypted = Views.node("open", 97);
        // Its process has no start time, so it belongs to no job.
        NodeView incomplete = PeopleTest.node("partly", List.of(), "anna").withEncrypted(true);
        NodeView idle = PeopleTest.node("idle", null).withEncrypted(true);
        ClusterView view = Views.view(1, Views.self(PeopleTest.node("self", null)), unencrypted, incomplete, idle);
        assertThat(UnlistedNode.of(view, new Replicas(), NOW))
                .extracting(node -> Map.entry(node.host(), node.reason()))
                .containsExactlyInAnyOrder(
                        Map.entry("open", Reason.UNENCRYPTED), Map.entry("partly", Reason.INCOMPLETE));
    }

    @Test
    void jsonKeepsQueuesAndReservations() {
        JobList list = SampleJobs.mixed().search("-running -stalled", null, ClusterView.EMPTY);
        assertThat(JobListJson.read(JsonObject.read(JobListJson.write(list, ClusterView.EMPTY))))
                .isEqualTo(list);
    }
}
