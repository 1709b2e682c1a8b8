package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.job.cluster.Job.JobGpu;
import org.junit.jupiter.api.Test;

class KillCommandsTest {
    private static Job run(String job, String... hosts) {
        List<JobGpu> gpus = Stream.of(hosts)
                .flatMap(host -> IntStream.range(0, 2).mapToObj(gpu -> TestJobs.gpu(host, gpu, 99, 300, 4_711L + gpu)))
                .toList();
        return TestJobs.job("anna", "train.py", job, null, Instant.EPOCH, gpus);
    }

    @Test
    void eachNodeHasACommandWithAllItsProcesses() {
        assertThat(KillCommands.commands(run("", "ws2", "ws1")))
                .containsExactly("ssh ws1 kill 4711 4712", "ssh ws2 kill 4711 4712");
    }

    @Test
    void jobOfSlurmIsEndedAsAWhole() {
        for (String id : List.of("17", "1234_5", "1234+1")) {
            assertThat(KillCommands.commands(run(id, "ws1", "ws2"))).containsExactly("scancel " + id);
        }
        assertThat(KillCommands.commands(run("17; reboot", "ws1")))
                .allMatch(command -> command.startsWith("ssh ws1 kill "))
                .hasSize(1);
    }

    @Test
    void nameThatAShellWouldReadInAnotherWayIsLeftOut() {
        assertThat(KillCommands.commands(run("job $(reboot)", "ws1;reboot", "-oProxyCommand=x")))
                .isEmpty();
    }
}
