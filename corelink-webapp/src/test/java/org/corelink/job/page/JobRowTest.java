package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.TestJobs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobRowTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");

    private static JobStatus run(String job, int seconds) {
        return TestJobs.running(
                TestJobs.job(
                        "an na",
                        "train&.py",
                        job,
                        null,
                        START.plusSeconds(seconds),
                        List.of(TestJobs.gpu("ws1", 0, 99, 300))),
                false);
    }

    private static Optional<JobStatus> find(String address, JobStatus... runs) {
        Map<String, String> parameters = Arrays.stream(
                        address.replaceFirst("run\\?", "").split("&", -1))
                .map(parameter -> parameter.split("=", 2))
                .collect(Collectors.toMap(
                        parts -> parts[0], parts -> URLDecoder.decode(parts[1], StandardCharsets.UTF_8)));
        return JobRow.find(Stream.of(runs), parameters::get);
    }

    /** Consoles that see a run a little earlier or later lead to the same run. */
    @ParameterizedTest
    @ValueSource(strings = {"", "7", "8"})
    void jobsThatStartInTheSameMinuteHaveTheirOwnAddress(String job) {
        JobStatus[] runs = {run("7", 0), run("8", 10), run("", 20)};
        JobStatus wanted = Arrays.stream(runs)
                .filter(each -> each.job().jobId().equals(job))
                .findFirst()
                .orElseThrow();
        assertThat(find(run(job, 70).job().address(), runs)).contains(wanted);
    }

    @Test
    void idTellsAJobFromItsRerun() {
        JobStatus first = run("", 0);
        JobStatus rerun = run("", 20);
        assertThat(find(rerun.job().address(), first, rerun)).contains(rerun);
        assertThat(find(rerun.job().address(), first)).as("on another node").contains(first);
    }

    @Test
    void formerAddressesHaveNoJob() {
        String former = "run?user=an+na&program=train%26.py";
        assertThat(find(former + "&since=2026-12-21T01%3A00Z", run("7", 10))).isPresent();
        assertThat(find(former, run("7", 10))).isPresent();
        assertThat(find(former + "&since=2026-12-20T01%3A00Z", run("7", 10))).isEmpty();
    }
}
