package org.corelink.job.reservation;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.JsonFields;
import org.corelink.ui.terminal.TerminalTime;
import org.jspecify.annotations.Nullable;

/**
 * A current or future reservation, as {@code corelink reserve} and {@code release} print it.
 *
 * @param start null if it has started
 */
record HeldGpus(
        NodeView node,
        List<Integer> gpus,
        String user,
        @Nullable Instant start,
        @Nullable Instant end,
        String note,
        boolean isFirm) {
    static HeldGpus of(NodeView node, Reservation reservation) {
        return new HeldGpus(
                node, reservation.gpus(), reservation.user(), null, reservation.end(), reservation.purpose(), false);
    }

    static HeldGpus of(NodeView node, Plan plan) {
        return new HeldGpus(node, plan.gpus(), plan.user(), plan.start(), plan.end(), plan.purpose(), plan.isFirm());
    }

    /** The variables that select these GPUs, as {@code corelink run} sets them. A partitioned GPU is used through its MIG instances. */
    static Map<String, String> environment(NodeView node, List<Integer> gpus) {
        return GpuVendor.environment(parts(node, gpus), node.state().gpus());
    }

    /** Opens a shell with these GPUs, from any machine. It is one command, because a second one would run where it was pasted. */
    static String shellCommand(NodeView node, List<Integer> gpus) {
        return NodeNames.sshWithTerminal(node) + " " + runCommand(node, gpus);
    }

    /** The same on the node itself. */
    static String runCommand(NodeView node, List<Integer> gpus) {
        return "corelink run -n " + Math.max(1, parts(node, gpus).size()) + " --search gpu="
                + gpus.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<Gpu> parts(NodeView node, List<Integer> gpus) {
        return node.state().gpus().stream()
                .filter(gpu -> gpus.contains(gpu.index()))
                .flatMap(gpu -> gpu.parts().stream())
                .toList();
    }

    HeldGpus withGpus(List<Integer> others) {
        return new HeldGpus(node, others, user, start, end, note, isFirm);
    }

    /** {@code "GPUs 0, 1 on ws3"}. */
    String name() {
        return Reservation.names(gpus) + " on " + node.name();
    }

    /** {@code "GPUs 0, 1 on ws3 until 18:00 (thesis)"}. */
    String describe(TerminalTime time) {
        return name()
                + (start == null ? "" : " from " + time.format(start))
                + (end == null ? "" : " until " + time.format(end))
                + (isFirm ? ", firm" : "")
                + (note.isEmpty() ? "" : " (" + note + ")");
    }

    /** {@code "--node ws3 --gpu 0,1"}. */
    String options() {
        return NodeNames.option(node) + " --gpu "
                + gpus.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    String releaseCommand() {
        return "corelink release " + options() + (start == null ? "" : " --from " + start);
    }

    /** The fields have the same names as in the API. */
    void write(JsonFields json) {
        json.text("id", node.id().value())
                .text("host", node.name())
                .numbers("gpus", gpus)
                .text("user", user)
                .text("from", start)
                .text("until", end)
                .text("purpose", note)
                .flag("firm", start == null ? null : (Boolean) isFirm);
    }
}
