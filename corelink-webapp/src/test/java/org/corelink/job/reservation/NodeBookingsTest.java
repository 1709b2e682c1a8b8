package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.job.QueueOrder;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueReading;
import org.corelink.job.queue.QueueReading.Group;
import org.corelink.job.reservation.NodeBookings.Queued;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.PlanReading;
import org.junit.jupiter.api.Test;

class NodeBookingsTest {
    private static List<Queued> queue(HostReading host, int total) {
        NodeView node = Views.telling(
                Views.node("ws1", 90), host.with(host.system().with(Map.of(NodeMetric.WAITING, (double) total))));
        return NodeBookings.queue(node);
    }

    private static List<Queued> queue(List<Group> commands) {
        return queue(
                QueueReading.of(
                                commands.stream()
                                        .map(each -> new GpuRequest(
                                                QueueClient.command(new RunningProcess(1, 1, 1)),
                                                each.user(),
                                                each.program(),
                                                each.gpus(),
                                                _ -> true,
                                                null,
                                                Duration.ofSeconds(each.sinceSeconds()),
                                                null))
                                        .toList(),
                                QueueOrder.FAIR)
                        .addTo(HostReading.UNKNOWN),
                commands.size());
    }

    @Test
    void equalCommandsInARowShareAnEntry() {
        Group sweep = new Group(1, 2, 100, "anna", "sweep.py");
        assertThat(queue(List.of(sweep, sweep, new Group(1, 1, 200, "ben", "a\tb\nc"), sweep)))
                .extracting(each -> each.position() + " " + each.count() + " " + each.user() + " " + each.program())
                .containsExactly("1 2 anna sweep.py", "3 1 ben a b c", "4 1 anna sweep.py");
    }

    @Test
    void commandsThatDoNotFitAreStillCounted() {
        List<Queued> queue = queue(IntStream.range(0, 500)
                .mapToObj(i -> new Group(1, 1, i, "anna", "訓練" + i))
                .toList());
        assertThat(queue).hasSizeGreaterThan(20);
        assertThat(queue.stream().mapToInt(Queued::count).sum()).isEqualTo(500);
        assertThat(queue.getLast().position()).isEqualTo(queue.size());
        assertThat(queue.getLast().gpus()).isNull();
    }

    @Test
    void earlierReleasesSendOnlyUsers() {
        HostReading host = HostReading.UNKNOWN.with(PlanReading.SECTION, new PlanReading(List.of(), List.of("anna")));
        assertThat(queue(host, 2)).containsExactly(new Queued(1, 2, "anna", "", null, null));
    }
}
