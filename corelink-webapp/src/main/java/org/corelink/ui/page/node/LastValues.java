package org.corelink.ui.page.node;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.GpuConditions;
import org.corelink.cluster.history.LastReading;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.cluster.history.metric.StoredLast;
import org.corelink.node.gpu.Gpu;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;

/** The values of GPUs from before they failed. */
@RequestScoped
@Impure
public class LastValues {
    private final ReadingRecorder recent;
    private final ReadingStore stored;

    @Inject
    public LastValues(Console console) {
        recent = console.get(ReadingRecorder.class);
        stored = console.get(ReadingStore.class);
    }

    /** The last reading of a GPU of the node; empty if it works. */
    Optional<LastReading> of(NodeView node, Gpu gpu) {
        return GpuConditions.isBroken(node.state(), gpu)
                ? recent.last(node.id(), gpu.index(), () -> StoredLast.of(stored.stored(), node, gpu, Instant.now()))
                : Optional.empty();
    }
}
