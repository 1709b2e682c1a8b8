package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.simulation.SimulatedRun;
import org.junit.jupiter.api.Test;

class EarlierJobsTest {
    private static final Moment NOW = new Moment(
            Instant.parse("2026-12-22T10:00:00Z"), Duration.ofHours(2).toNanos());

    private static final ClusterView VIEW = Views.view(
            1,
            Stream.of("sim-001", "sim-002", "sim-003", "sim-004", "sim-007")
                    .map(EarlierJobsTest::node)
                    .toArray(NodeView[]::new));

    private static NodeView node(String name) {
        NodeView node = Views.node(name, 50);
        return SimulatedRun.before(name, Duration.ofSeconds(10)).stream()
                .reduce((_, last) -> last)
                .map(state -> Views.saying(node, state))
                .orElse(node);
    }

    @Test
    void simulationBeginsWithARunThatStandsStillAndASweepWithAFailure() {
        JobTracker watch = new JobTracker();
        EarlierJobs.show(watch, VIEW, NOW);
        watch.look(VIEW, NOW);
        JobStatus stalled = watch.runs().getFirst();
        assertThat(stalled.stalledSince())
                .isBetween(NOW.time().minusSeconds(540), NOW.time().minusSeconds(420));
        assertThat(stalled.suspects())
                .extracting(suspect -> suspect.place() + ": " + suspect.evidence())
                .containsExactly("sim-004, GPU 5: the process on GPU 5 exited with code 1");
        assertThat(watch.runs())
                .filteredOn(run -> run.job().program().equals("sweep.py"))
                .hasSize(3);
        assertThat(watch.ended())
                .filteredOn(run -> run.job().program().equals("sweep.py"))
                .singleElement()
                .matches(run -> run.failure().isPresent() && run.failureCause().isPresent());
        assertThat(watch.all())
                .allMatch(run -> run.job().shortId().matches("sim-00[1247]/[0-9]+") && !run.isResultUnknown());
        assertThat(watch.ended())
                .hasSizeGreaterThan(50)
                .allMatch(run -> run.job().summary().peakGpuMemoryMiB() != null);
        assertThat(KillCommands.commands(stalled.job())).isEmpty();
    }
}
