package org.corelink.cluster.fit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/** Explains why no node has room for a model: either all are too small, or something stands in the way on those that are large enough. */
final class NoRoom {
    private static final int MAX_NODES = 5;

    private NoRoom() {}

    static List<String> reasons(ClusterView view, long mib, boolean includeShared, @Nullable String user) {
        List<NodeView> candidates = view.nodes().stream()
                .filter(node -> isLargeEnough(node, mib) || (isOnline(node) && hasUnknownSize(node)))
                .sorted(Comparator.comparing(NoRoom::isOnline)
                        .thenComparingLong(node -> availableMiB(node, includeShared, user))
                        .reversed())
                .toList();
        if (candidates.isEmpty()) {
            return List.of(tooLarge(view));
        }
        List<String> reasons = new ArrayList<>();
        candidates.stream()
                .limit(MAX_NODES)
                .forEach(node -> reasons.add(explain(node, mib, availableMiB(node, includeShared, user))));
        int more = candidates.size() - MAX_NODES;
        if (more > 0) {
            reasons.add(more + (more == 1 ? " more node has" : " more nodes have") + " too little available.");
        }
        return reasons;
    }

    private static String tooLarge(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> totalMiB(node) > 0)
                .max(Comparator.comparingLong(NoRoom::totalMiB))
                .map(node -> "No node is large enough. The largest, " + node.name() + ", has "
                        + Quantity.gib(totalMiB(node))
                        + " GB of GPU memory, and 10% is kept spare. Try a smaller quantization or a shorter context.")
                .orElse("No node reports any GPU memory.");
    }

    private static String explain(NodeView node, long mib, long available) {
        if (!isOnline(node)) {
            return node.name() + " is large enough, but it is " + node.status().label() + ".";
        }
        Map<String, List<Integer>> obstacles = new LinkedHashMap<>();
        for (Gpu gpu : node.state().gpus()) {
            GpuSpace.obstacle(node, gpu)
                    .ifPresent(text -> obstacles
                            .computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(gpu.index()));
        }
        StringBuilder text = new StringBuilder(node.name());
        if (isLargeEnough(node, mib)) {
            text.append(" has " + Quantity.gib(totalMiB(node)) + " GB of GPU memory, but ")
                    .append(available == 0 ? "none of it" : "only " + Quantity.gib(available) + " GB")
                    .append(available >= mib ? " is available, and 10% is kept spare." : " is available.");
        } else {
            text.append(" has GPUs of unknown size.");
        }
        obstacles.forEach((obstacle, gpus) -> text.append(" " + Reservation.names(gpus) + ": " + obstacle + "."));
        return text.toString();
    }

    private static boolean isOnline(NodeView node) {
        return node.membership() == MemberState.ONLINE;
    }

    private static boolean hasUnknownSize(NodeView node) {
        return capacity(node).size() < node.state().gpus().size();
    }

    private static boolean isLargeEnough(NodeView node, long mib) {
        return RoomSearch.choose(capacity(node), mib).isPresent();
    }

    private static long totalMiB(NodeView node) {
        return largestGroup(capacity(node));
    }

    private static long availableMiB(NodeView node, boolean includeShared, @Nullable String user) {
        return largestGroup(RoomSearch.spaces(node, includeShared, user).stream()
                .filter(space -> space.from() == null)
                .toList());
    }

    private static long largestGroup(List<GpuSpace> spaces) {
        return RoomSearch.groups(spaces).stream()
                .mapToLong(group -> group.stream().mapToLong(GpuSpace::mib).sum())
                .max()
                .orElse(0);
    }

    /** The node's GPUs as if they were unused and not partitioned. */
    private static List<GpuSpace> capacity(NodeView node) {
        List<GpuSpace> spaces = new ArrayList<>();
        for (Gpu gpu : node.state().gpus()) {
            Integer total = gpu.reading().memoryTotalMiB();
            if (total != null) {
                spaces.add(new GpuSpace(gpu, total, null, false, null));
            }
        }
        return spaces;
    }
}
