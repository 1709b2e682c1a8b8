package org.corelink.cluster.health;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.corelink.node.Detail;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/** Finds a problem at a node or its GPUs. */
@FunctionalInterface
interface Condition {
    /** What is wrong now; empty if nothing is. */
    List<Finding> find(Observation node);

    /** {@link NodeMemory} finds it when it happens, and remembers it for a time. */
    Condition REMEMBERED = _ -> List.of();

    /** Only a comparison with other nodes finds it. */
    Condition COMPARED = _ -> List.of();

    /**
     * Something that is wrong.
     *
     * @param gpu index of the GPU; null for the whole node
     */
    record Finding(@Nullable Integer gpu, Detail detail) {}

    /** The details of a problem of a GPU; null if there is none. */
    @FunctionalInterface
    interface GpuCheck {
        @Nullable
        Detail of(NodeState state, Gpu gpu);
    }

    /** A condition of a node that is not online. */
    static Condition ofMembership(Function<Observation, @Nullable Detail> check) {
        return node -> {
            Detail found = check.apply(node);
            return found == null ? List.of() : List.of(new Finding(null, found));
        };
    }

    /** A condition of an online node. */
    static Condition ofNode(Function<Observation, @Nullable Detail> check) {
        Condition always = ofMembership(check);
        return node -> node.isOnline() ? always.find(node) : List.of();
    }

    /** A condition of each GPU of an online node. */
    static Condition ofGpus(GpuCheck check) {
        return node -> {
            List<Finding> found = List.of();
            for (Gpu gpu : node.isOnline() ? node.state().gpus() : List.<Gpu>of()) {
                Detail detail = check.of(node.state(), gpu);
                if (detail != null) {
                    found = found.isEmpty() ? new ArrayList<>() : found;
                    found.add(new Finding(gpu.index(), detail));
                }
            }
            return found;
        };
    }
}
