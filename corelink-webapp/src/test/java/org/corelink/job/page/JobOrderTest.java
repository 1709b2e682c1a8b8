package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.job.list.SampleJobs.NOW;

import java.util.List;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.SampleJobs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobOrderTest {
    @ParameterizedTest
    @CsvSource({"util, running stalled queued", "-util, stalled running queued", "nonsense, stalled running queued"})
    void unknownValuesSortLast(String order, String expected) {
        List<JobEntry> sorted = SampleJobs.mixed().entries().stream()
                .sorted(JobOrder.parse(order).comparator(NOW))
                .limit(3)
                .toList();
        assertThat(String.join(
                        " ", sorted.stream().map(entry -> entry.state().key()).toList()))
                .isEqualTo(expected);
    }
}
