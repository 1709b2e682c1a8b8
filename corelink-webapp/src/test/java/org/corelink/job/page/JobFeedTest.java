package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.job.list.SampleJobs.NOW;

import java.util.List;
import java.util.Map;
import org.corelink.cluster.Cell;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.SampleJobs;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;

class JobFeedTest {
    @Test
    void updateOfTwoThousandJobsHasOnlyTheChangedRows() {
        JobFeed feed = new JobFeed("boot");
        JsonObject first = JsonObject.read(feed.advance(SampleJobs.many(2_000, 10)));
        JsonObject second = JsonObject.read(feed.advance(SampleJobs.many(2_000, 11)));
        assertThat(second.object("cells").fields())
                .isEqualTo(Map.of("user0train.py", List.of(Cell.NONE.text(), "4 h 12 min", "11%", "40.0 GB")));
        assertThat(second.text("layout")).isEqualTo(first.text("layout"));
        assertThat(second.number("from")).isEqualTo(first.number("to"));
        assertThat(JsonObject.read(feed.since("1")).object("cells").fields()).hasSize(2_000);
        assertThat(JsonObject.read(feed.since("2")).object("cells").fields()).isEmpty();

        JsonObject third = JsonObject.read(feed.advance(SampleJobs.many(1_999, 11)));
        assertThat(third.object("cells").fields()).isEqualTo(Map.of("user1999train.py", List.of()));
        assertThat(third.text("layout")).isNotEqualTo(first.text("layout"));
    }

    @Test
    void newStateChangesTheLayout() {
        JobList running =
                new JobList(NOW, List.of(SampleJobs.job(State.RUNNING, "a", "b", 1, "")), List.of(), JobPeriod.HOUR);
        JobList stalled =
                new JobList(NOW, List.of(SampleJobs.job(State.STALLED, "a", "b", 1, "")), List.of(), JobPeriod.HOUR);
        assertThat(JobFeed.layout(running)).isNotEqualTo(JobFeed.layout(stalled));
    }
}
