package org.corelink.job.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.TestJobs;
import org.corelink.node.HostReading;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Cause;
import org.corelink.node.usage.GpuWait.Neighbor;
import org.corelink.node.usage.JobLoad;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JobUsageTest {
    private static final long PID = 200;
    private static final GpuWait LOADERS = GpuWait.ofWorkers(Cause.DATA_LOADERS, 31, 100, 4, 40.2);
    private static final GpuWait STORAGE = GpuWait.ofIo(Cause.STORAGE, 31, 80, null, 12_000L);
    private static final GpuWait CONTENTION = GpuWait.ofCpu(Cause.CPU_CONTENTION, 31, 60, 60.4, 64);

    private static NodeView node(String name, @Nullable Long memoryMiB, @Nullable GpuWait wait) {
        List<JobLoad> loads = List.of(
                new JobLoad(7, 8, 1, 50.0, 99, 1L, 1L, 1L, 99, STORAGE),
                new JobLoad(100, PID, 5, 3.9, 12, memoryMiB, 120_000L, 2_000L, 1, wait));
        return Views.telling(Views.node(name, 31), HostReading.UNKNOWN.with(JobLoad.SECTION, loads));
    }

    private static JobUsage usage(NodeView... nodes) {
        List<JobGpu> gpus = Arrays.stream(nodes)
                .map(node -> TestJobs.gpu(node.name(), 2, 31, 200, PID))
                .toList();
        return JobUsage.of(Views.view(1, nodes), TestJobs.job("anna", "train.py", Instant.EPOCH, gpus));
    }

    @Test
    void theNodesOfAJobAreSummed() {
        JobUsage usage = usage(node("a", 6_000L, null), node("b", 6_700L, null));
        assertThat(List.of(usage.cpu(), usage.ram(), usage.io(), usage.cpuWait(), usage.ioWait()))
                .extracting(Cell::text)
                .containsExactly("7.8 cores", "12.4 GB", "240 MB/s read, 4.0 MB/s write", "12%", "1%");
        assertThat(usage.diagnosis()).isEmpty();
    }

    @Test
    void aPartIsNeverShownAsTheTotal() {
        NodeView known = node("a", 6_000L, null);
        JobUsage withoutRam = usage(known, node("b", null, null));
        assertThat(withoutRam.ram()).isEqualTo(Cell.UNKNOWN);
        assertThat(withoutRam.cpuCores()).isEqualTo(7.8);
        assertThat(usage(known, Views.node("older release", 31)).cpuCores()).isNull();
        JobUsage offline = usage(known, Views.with(node("b", 1L, LOADERS), MemberState.DOWN, ""));
        assertThat(JsonFields.toText(offline::write)).isEqualTo("{}");
    }

    static Stream<Arguments> texts() {
        return Stream.of(
                Arguments.of(GpuWait.unexplained(31), "No cause found on this node."),
                Arguments.of(
                        LOADERS,
                        "Its 4 data loader processes are at 100% CPU, and 40 cores are idle. More workers may help."),
                Arguments.of(
                        GpuWait.ofWorkers(Cause.DATA_LOADERS, 31, 99, 1, 0.9),
                        "Its 1 data loader process is at 99% CPU, and 1 core is idle. More workers may help."),
                Arguments.of(
                        GpuWait.ofWorkers(Cause.WORKERS, 31, 95, 8, 0.1),
                        "Its 8 worker processes are at 95% CPU, and no core is idle. Less CPU work per batch may"
                                + " help."),
                Arguments.of(
                        GpuWait.ofCpu(Cause.CPU_AFFINITY, 31, 60, 2.0, 64),
                        "It is restricted to 2 of 64 cores and keeps them busy. Allowing more cores may help."),
                Arguments.of(
                        GpuWait.ofCpu(Cause.CPU_QUOTA, 31, 60, 1.5, null),
                        "It waits for a CPU 60% of the time and is throttled at its CPU limit of 1.5 cores. A higher"
                                + " limit may help."),
                Arguments.of(
                        CONTENTION, "It waits for a CPU 60% of the time. Other processes are using 60 of 64 cores."),
                Arguments.of(
                        CONTENTION.causedBy(new Neighbor("carl", "prepare.py"), 58),
                        "It waits for a CPU 60% of the time. carl's prepare.py is using 58 of 64 cores."),
                Arguments.of(STORAGE, "It waits for storage 80% of the time, at 12 MB/s. Faster storage may help."),
                Arguments.of(
                        GpuWait.ofIo(Cause.MEMORY_LIMIT, 31, 80, 16_384L, null),
                        "It is at its memory limit of 16.0 GB and keeps rereading evicted pages. A higher limit may"
                                + " help."));
    }

    @ParameterizedTest
    @MethodSource
    void texts(GpuWait wait, String text) {
        JobUsage usage = usage(node("a", 1L, wait));
        assertThat(usage.diagnosis()).isEqualTo("anna's train.py uses GPU 2 at 31%. " + text);
        assertThat(usage.hasCause()).isEqualTo(wait.cause() != Cause.NONE);
    }

    @Test
    void theNodeWithACauseIsNamedUnlessNodesDisagree() {
        assertThat(usage(node("a", 1L, GpuWait.unexplained(5)), node("b", 1L, STORAGE))
                        .diagnosis())
                .startsWith("anna's train.py uses GPU 2 on b at 31%. It waits for storage");
        assertThat(usage(node("a", 1L, LOADERS), node("b", 1L, STORAGE)).hasCause())
                .isFalse();
    }

    @Test
    void jsonHasTheFactsAsFields() {
        JobUsage usage = usage(node("a", 1L, CONTENTION.causedBy(new Neighbor("carl", "prepare.py"), 58)));
        assertThat(JsonFields.toText(usage::write)).isEqualTo("""
            {"resources":{"cpuCores":3.9,"cpuWaitPercent":12,"memoryBytes":1048576,"readBytesPerSecond":120000000,\
            "writeBytesPerSecond":2000000,"ioWaitPercent":1,"processes":5},"diagnosis":{"cause":"cpu-contention","text":"%s",\
            "node":"a","host":"a","utilizationPercent":31,"timePercent":60,"cores":58,"totalCores":64,\
            "neighbor":{"user":"carl","program":"prepare.py"}}}\
            """.formatted(usage.diagnosis()));
    }
}
