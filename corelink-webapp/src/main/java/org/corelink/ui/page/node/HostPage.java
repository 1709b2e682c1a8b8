package org.corelink.ui.page.node;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.node.NodeState;
import org.corelink.node.RecentViewers;
import org.corelink.node.gpu.GpuSample;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.page.ReaderZone;

/** The start page while the cluster has a single node: its GPUs, and their last day. */
@Named
@RequestScoped
public class HostPage {
    /** Most GPUs with a card each. More are rows. */
    private static final int CARDS = 4;

    /** Processes in the card of a GPU. */
    private static final int PROGRAMS = 4;

    private final NodePage node;
    private final NodeState state;
    private final Optional<Instant> start;

    @Inject
    public HostPage(Console console, HttpServletRequest request, LastValues last, HistoryState history) {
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
        start = history.start();
    }

    public NodePage getNode() {
        return node;
    }

    /** Address of the page with all its values. */
    public String getAddress() {
        return "machine.xhtml?id=" + getNode().getEncodedId();
    }

    /** Whether each GPU has a card. */
    public boolean isCards() {
        int gpus = getNode().getGpus().size();
        return gpus > 0 && gpus <= CARDS;
    }

    /** Since when its readings are stored; empty if none are. */
    public String getSince() {
        return start.map(time -> time.truncatedTo(ChronoUnit.MINUTES).toString().replace(":00Z", "Z"))
                .orElse("");
    }

    /** Why it has no GPU, as a part of keys in the message bundle: {@code none}, {@code unread} or {@code driver}. */
    public String getGpuSource() {
        String problem = state.gpuProblem();
        if (problem == null || problem.equals(GpuSample.NO_DEVICE)) {
            return "none";
        }
        return problem.equals(NodeState.GPUS_NOT_READ) ? "unread" : "driver";
    }

    /** The processes in the card of a GPU. */
    public List<ProcessLine> programsOf(GpuSheet gpu) {
        return gpu.processes().stream().limit(PROGRAMS).toList();
    }

    /** The number of its other processes. */
    public int moreOf(GpuSheet gpu) {
        return Math.max(0, gpu.processes().size() - PROGRAMS);
    }
}
