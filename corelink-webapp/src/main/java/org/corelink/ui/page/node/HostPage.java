package org.corelink.ui.page.node;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.node.NodeState;
import org.corelink.node.RecentViewers;
import org.corelink.node.gpu.GpuSample;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.page.ReaderZone;

/** What follows the table while the cluster has a single node: its alerts and charts. */
@Named
@RequestScoped
public class HostPage {
    private final NodePage node;
    private final NodeState state;

    @Inject
    public HostPage(Console console, HttpServletRequest request, LastValues last) {
        NodeView self = console.view().self().orElseThrow();
        long now = System.nanoTime();
        node = new NodePage(
                self.id().value(),
                List.of(self),
                last::of,
                console.get(ConsoleGossip.class).status().interfaces(),
                now,
                () -> ReaderZone.of(request));
        node.attract(console.get(RecentViewers.class), now);
        state = self.state();
    }

    public NodePage getNode() {
        return node;
    }

    /** Why it has no GPU, as a part of keys in the message bundle: {@code none}, {@code unread} or {@code driver}. */
    public String getGpuSource() {
        String problem = state.gpuProblem();
        if (problem == null || problem.equals(GpuSample.NO_DEVICE)) {
            return "none";
        }
        return problem.equals(NodeState.GPUS_NOT_READ) ? "unread" : "driver";
    }
}
