package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.node.HostReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicasTest {
    private static final Instant NOW = Instant.parse("2026-12-21T01:00:00Z");

    private static JobRecord finished(long number, Instant end) {
        JobLabels labels = JobLabels.of(JobLabels.Starter.RUN, "anna", "train.py", "", 1);
        return new JobRecord(
                number,
                labels,
                end,
                end,
                List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                JobResult.unknown(end, end),
                JobSummary.UNKNOWN,
                null);
    }

    /** Each node has a job for each of the last 200 hours. */
    @ParameterizedTest
    @CsvSource({"2, 167, false", "253, 79, true"})
    void otherNodesShowAWeekWithinTheirLimitAndSayIfTheyShowLess(int nodes, int shown, boolean isTruncated) {
        JobTracker tracker = new JobTracker();
        Map<NodeId, JobExchange> others = new HashMap<>();
        JobExchange own = new JobExchange(
                1,
                Optional.empty(),
                tracker.replicas(),
                (node, packet) -> others.get(node).onMessage(new NodeId("self"), packet, NOW));
        NodeJobs records = new NodeJobs();
        IntStream.range(0, 200).forEach(i -> records.put(finished(i + 1, NOW.minus(Duration.ofHours(200 - i)))));
        List<NodeView> views = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            NodeView node = Views.node("ws" + i, 1);
            others.put(
                    node.id(),
                    new JobExchange(
                            1,
                            Optional.of(records),
                            new Replicas(),
                            (_, packet) -> own.onMessage(node.id(), packet, NOW)));
            views.add(Views.telling(node, others.get(node.id()).addTo(HostReading.UNKNOWN)));
        }
        ClusterView view = Views.view(1, views.toArray(NodeView[]::new));

        for (int second = 0; second < 20; second++) {
            tracker.look(view, new Moment(NOW, 0));
            own.tick(NOW);
        }

        assertThat(tracker.replicas().loading()).isEmpty();
        assertThat(tracker.all(Duration.ofDays(30))).hasSize(nodes * shown);
        assertThat(tracker.replicas().truncated(NOW.minus(Replicas.KEPT))).hasSize(isTruncated ? nodes : 0);
        assertThat(tracker.replicas().truncated(NOW.minus(Duration.ofDays(1)))).isEmpty();
    }

    @Test
    void jobThatEndedLongBeforeAPartitionHealedIsNotLeftRunning() {
        JobTracker tracker = new JobTracker();
        NodeJobs records = new NodeJobs();
        NodeView node = Views.node("ws1", 1);
        List<Payload> packets = new ArrayList<>();
        JobExchange other =
                new JobExchange(1, Optional.of(records), new Replicas(), (_, packet) -> packets.add(packet));
        JobExchange own = new JobExchange(
                1,
                Optional.empty(),
                tracker.replicas(),
                (_, packet) -> other.onMessage(new NodeId("self"), packet, NOW));
        Runnable sync = () -> {
            for (int i = 0; i < 4; i++) {
                tracker.look(
                        Views.view(1, Views.telling(node, other.addTo(HostReading.UNKNOWN))),
                        new Moment(
                                NOW,
                                Duration.ofMinutes(records.revision() * 10 + i).toNanos()));
                own.tick(NOW);
                packets.forEach(packet -> own.onMessage(node.id(), packet, NOW));
                packets.clear();
            }
        };
        JobRecord old = finished(1, NOW.minus(Duration.ofDays(8)));
        records.put(new JobRecord(
                1, old.labels(), old.submitted(), old.start(), old.gpus(), old.processes(), null, old.summary(), null));
        sync.run();
        assertThat(tracker.runs()).hasSize(1);

        records.put(old);
        records.put(finished(2, NOW));
        sync.run();

        assertThat(tracker.all()).extracting(status -> status.job().shortId()).containsExactly("ws1/2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1})
    void processGroupsNeverReachAKillCommand(long pid) {
        JobRecord job = finished(1, NOW);
        JobRecord hostile = new JobRecord(
                1,
                job.labels(),
                NOW,
                NOW,
                job.gpus(),
                new JobRecord.Processes(List.of(pid), 0, List.of(), false),
                null,
                job.summary(),
                null);
        Payload packet = new RecordMessage.Batch(1, 0, 1, null, List.of(hostile)).encode();

        assertThatIllegalArgumentException().isThrownBy(() -> RecordMessage.decode(packet));
    }
}
