package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.corelink.gossip.NodeId;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.SampleJobs;
import org.corelink.job.list.UnlistedNode;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.terminal.ClientTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobTableTest {
    private static List<String> lines(JobList list, OptionalInt width) {
        return JobTable.lines(
                list,
                "",
                Map.of(),
                new ClientTerminal(width, false, ZoneOffset.ofHours(1).getRules()));
    }

    @Test
    void eightyColumnsHaveEveryValue() {
        assertThat(String.join("\n", lines(SampleJobs.mixed(), OptionalInt.of(80))))
                .isEqualTo("""
                    STATE       USER    NAME           CAUSE       NODES     GPUS  TIME UTIL  VRAM
                    stalled     anna    pretrain.py                ws1:0-3,6    5 4h12m 100% 40.0G
                      Likely cause: GPU lost (ws1, GPU 3).
                    running     ben     Train model.py             ws1:0-3,6    5 4h12m  25% 40.0G
                    queued #1-3 annabel sweep.py                   ws2          2    5m    -     -
                    reserved    ben     -                          ws2:1        1     -    -     -
                      Until 19:00.
                    failed      anna    eval.py        exit code 1 ws1:0-3,6    5  4h2m    -     -

                    1 running · 1 stalled · 3 queued · 1 reserved · 1 failed in the last hour\
                    """);
    }

    @Test
    void wideTerminalsAndPipesHaveALinePerJob() {
        for (OptionalInt width : List.of(OptionalInt.of(200), OptionalInt.empty())) {
            List<String> lines = lines(SampleJobs.mixed(), width);
            assertThat(lines).hasSize(8);
            assertThat(lines.get(1).indexOf("Likely cause"))
                    .isPositive()
                    .isEqualTo(lines.getFirst().indexOf("DETAILS"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 60, 80, 130, 200})
    void longAndHostileTextsStayWithinTheTerminal(int width) {
        String name = "\033[2J訓練\n".repeat(30);
        JobList list = new JobList(
                SampleJobs.NOW,
                List.of(SampleJobs.job(State.RUNNING, "u".repeat(60), name, 5, name + " slow".repeat(60))),
                List.of(new UnlistedNode(new NodeId("ws2"), name, UnlistedNode.Reason.UNENCRYPTED)),
                JobPeriod.HOUR);
        assertThat(lines(list, OptionalInt.of(width)))
                .allMatch(line -> StyledLine.width(line) <= width)
                .noneMatch(line -> line.contains("\033") || line.contains("\n"));
    }

    @Test
    void hiddenJobsAreNotReportedAsNone() {
        JobList list = new JobList(
                SampleJobs.NOW,
                List.of(),
                List.of(new UnlistedNode(new NodeId("ws2"), "ws2", UnlistedNode.Reason.UNENCRYPTED)),
                JobPeriod.HOUR);
        assertThat(String.join("\n", lines(list, OptionalInt.empty())))
                .contains("No jobs are visible", "Jobs on ws2 may be missing", "unencrypted");
    }
}
