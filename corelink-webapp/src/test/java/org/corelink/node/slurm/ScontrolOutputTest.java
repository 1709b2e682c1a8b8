package org.corelink.node.slurm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.corelink.node.slurm.FakeController.job;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScontrolOutputTest {
    private static SlurmJob parse(String output) throws IOException {
        return ScontrolOutput.job(output, "7", "vm").orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                          | []        | 0",
                "gpu:2(IDX:0-1)                              | [0, 1]    | 2",
                "gpu:a100:2(IDX:0,3),gpu:v100:1(IDX:1)       | [0, 1, 3] | 3",
                "gpu:nvidia_a100_1g.5gb:1(IDX:9)             | [9]       | 1",
                "gpu:2080:1(IDX:2)                           | [2]       | 1",
                "shard:3(IDX:2)                              | [2]       | 3",
                "shard:1(0/2,0/2,1/2,0/2)                    | [2]       | 1",
                "mps:50(IDX:1)                               | [1]       | 50",
                "nic:1(IDX:3),gpumem:8G(CNT:8),gpu:1(IDX:0)  | [0]       | 1",
                "bandwidth:lustre:4M(CNT:4194304)            | []        | 0",
                "gpu:2(CNT:2)                                | null      | 2",
                "gpu:1(IDX:N/A)                              | null      | 1",
                "gpu:1(IDX:0-999999999)                      | null      | 1",
                "gpu(something new)                          | null      | 1"
            })
    void gpusOfAJob(String gres, String gpus, long units) throws IOException {
        SlurmJob job = parse(job("7", gres.replace(' ', '-')));
        assertThat(String.valueOf(job.gpus())).isEqualTo(gpus);
        assertThat(job.units()).isEqualTo(units);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gpu:0,shard:0                                       | 0",
                "gpu:3,shard:(null):1(IDX:0)                         | 4",
                "gpu:(null):0(IDX:N/A),shard:(null):3(2/2,1/2,0/2)   | 3",
                "gpu:a100:2(IDX:0,2),gpu:v100:1(IDX:3),nic:2         | 3",
                "mps:2K                                              | 2048"
            })
    void gpusInUseOnTheNode(String used, long units) throws IOException {
        assertThat(ScontrolOutput.node("NodeName=vm\n   GresUsed=" + used + "\n")
                        .units())
                .isEqualTo(units);
    }

    @Test
    void onlyThisNodesLineCounts() throws IOException {
        String several = job("7", "gpu:1(IDX:0)\n     Nodes=a[1-2],vm CPU_IDs=4 Mem=0 GRES=gpu:1(IDX:3)")
                .replace("Nodes=vm ", "Nodes=vm[2-3] ");
        assertThat(parse(several).gpus()).containsExactly(3);
        assertThat(parse(job("7", "").replace("Nodes=vm", "Nodes=other")).gpus())
                .isNull();
    }

    @Test
    void arrayTasksAndComponentsHaveTheNamesThatSqueueShows() throws IOException {
        String array = job("70 ArrayJobId=7 ArrayTaskId=1", "gpu:1(IDX:0)")
                + job("7 ArrayJobId=7 ArrayTaskId=2", "gpu:1(IDX:1)");
        assertThat(parse(array).name()).isEqualTo("7_2");
        assertThat(parse(array).gpus()).containsExactly(1);
        assertThat(parse(job("7 HetJobId=6 HetJobOffset=1", "")).name()).isEqualTo("6+1");
    }

    @Test
    void freeTextIsNotTakenForFields() throws IOException {
        String job = job("7", "gpu:1(IDX:0)");
        String name = "x ArrayJobId=1 ArrayTaskId=2 UserId=root(0) JobState=FAILED Nodes=vm CPU_IDs=0 Mem=0 GRES=";
        assertThat(parse(job.replace("train", name))).isEqualTo(parse(job));
        assertThat(parse(job.replace("train", "x\n     Nodes=vm CPU_IDs=0 Mem=0 GRES="))
                        .gpus())
                .isNull();
    }

    @Test
    void suspendedAndUnlimitedJobsHaveNoEnd() throws IOException {
        String job = job("7", "gpu:1(IDX:0)").replace("Unknown", "1797772613");
        assertThat(parse(job).end()).isNotNull();
        assertThat(parse(job.replace("RUNNING", "SUSPENDED")).end()).isNull();
        assertThat(parse(job.replace("1797772613", "1829305013")).end()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "JobId=7 JobName=cut", "No jobs in the system"})
    void otherOutputIsAnError(String output) {
        assertThatIOException().isThrownBy(() -> parse(output));
        assertThatIOException().isThrownBy(() -> ScontrolOutput.node(output));
    }

    @ParameterizedTest
    @CsvSource({
        "idle,''",
        "mixed-,''",
        "idle~,''",
        "drained,drained",
        "draining*,drained",
        "down*,down",
        "inval,drained",
        "maint,in maintenance",
        "IDLE+DRAIN,drained",
        "IDLE+CLOUD+POWERED_DOWN,''",
        "idle*,not responding",
        "MIXED+NOT_RESPONDING,not responding",
        "DOWN+NOT_RESPONDING,down"
    })
    void tellsWhyANodeTakesNoJobs(String state, String closure) throws IOException {
        Closure expected = closure.isEmpty() ? Closure.NONE : new Closure(closure, "Kill task failed");

        assertThat(ScontrolOutput.nodeLine("gpu:1(IDX:0)    " + state + "   Kill task failed"))
                .isEqualTo(new ScontrolOutput.NodeUsage("gpu:1(IDX:0)", 1, expected));
        assertThat(ScontrolOutput.nodeLine("gpu:0 " + state + " none").closure())
                .isEqualTo(new Closure(closure, ""));
        assertThat(ScontrolOutput.node("NodeName=vm\n   State=" + state
                                + " ThreadsPerCore=1\n   Reason=Kill task failed [root@2027-01-04]\n")
                        .closure())
                .isEqualTo(expected);
    }
}
