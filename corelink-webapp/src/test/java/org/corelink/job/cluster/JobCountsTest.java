package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.junit.jupiter.api.Test;

class JobCountsTest {
    private static String text(NodeView node) {
        ClusterView view = Views.view(1, node);
        JobTracker tracker = new JobTracker();
        tracker.look(view, new Moment(Instant.parse("2026-12-21T13:00:00Z"), 0));
        return tracker.counts(view).runningText();
    }

    @Test
    void busyNodeWhoseJobsAreHiddenIsNotCountedAsZero() {
        NodeView busy = Views.node("ws2", 90);
        assertThat(text(busy)).isEqualTo("?");
        assertThat(text(Views.node("head"))).isEqualTo("0");
        assertThat(text(Views.with(busy, MemberState.DOWN, ""))).isEqualTo("0");
    }

    @Test
    void incompleteNumberIsALowerBound() {
        assertThat(new JobCounts(5, 1_200, 0, false).runningText()).isEqualTo("≥ 5");
        assertThat(new JobCounts(5, 1_200, 0, false).text()).isEqualTo("5 running · 1,200 queued");
        assertThat(new JobCounts(5, 0, 2, true).text()).isEqualTo("5 running · 2 failed");
    }
}
