package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;

class ReadingRecorderTest {
    private static final Instant NOW = Instant.parse("2026-11-27T10:00:00Z");
    private static final NodeId NODE = new NodeId("3fa2");
    private static final long SECOND = 1_000_000_000;

    private ClusterView view = Views.view(1, Views.node("3fa2", 10));
    private final ReadingRecorder watch =
            new ReadingRecorder(Clock.fixed(NOW, ZoneOffset.UTC), () -> view, _ -> List.of());

    @Test
    void oneOfTheLooksInAStepCounts() {
        watch.look(0);
        view = Views.view(2, Views.node("3fa2", 20));
        watch.look(9 * SECOND);
        assertThat(watch.recent(NODE, 0)).containsExactly(10);
        watch.look(10 * SECOND);
        assertThat(watch.recent(NODE, 0)).containsExactly(10, 20);
        assertThat(watch.of(NODE).end()).isEqualTo(NOW);
    }

    @Test
    void timeAsleepIsUnknownAndCountsForTheHour() {
        watch.look(0);
        watch.onSlept(30 * SECOND);
        watch.look(10 * SECOND);
        assertThat(watch.recent(NODE, 0)).containsExactly(10, null, null, null, 10);
        watch.onSlept(3_600 * SECOND);
        watch.look(20 * SECOND);
        assertThat(watch.of(NODE).gpus().get(0).getFirst().values())
                .hasSize(MetricHistory.STEPS)
                .filteredOn(Objects::nonNull)
                .hasSize(1);
    }

    @Test
    void failedLookIsTriedAgain() {
        ReadingRecorder failing = new ReadingRecorder(
                Clock.fixed(NOW, ZoneOffset.UTC),
                new java.util.function.Supplier<>() {
                    private boolean failed;

                    @Override
                    public ClusterView get() {
                        if (!failed) {
                            failed = true;
                            throw new IllegalStateException("planted");
                        }
                        return view;
                    }
                },
                _ -> List.of());
        assertThatThrownBy(() -> failing.look(0)).hasMessage("planted");
        assertThat(failing.of(NODE)).isEqualTo(NodeHistory.NONE);
        failing.look(SECOND);
        assertThat(failing.recent(NODE, 0)).containsExactly(10);
    }

    @Test
    void sparklineShowsFiveMinutes() {
        for (int second = 0; second < 1_000; second++) {
            watch.look(second * SECOND);
        }
        assertThat(watch.recent(NODE, 0)).hasSize(ReadingRecorder.RECENT).containsOnly(10);
        assertThat(ReadingRecorder.STEP.multipliedBy(ReadingRecorder.RECENT)).hasMinutes(5);
    }
}
