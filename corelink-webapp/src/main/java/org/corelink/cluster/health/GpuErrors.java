package org.corelink.cluster.health;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.corelink.node.Detail;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.Xid;
import org.jspecify.annotations.Nullable;

/**
 * The errors of a GPU.
 *
 * @param xid newest error number of the driver; 0 for none
 * @param count of errors of the driver; 0 if the node publishes none
 * @param uncorrected memory errors since the driver was loaded; null if unknown
 */
record GpuErrors(int xid, int count, @Nullable Integer uncorrected) {

    static GpuErrors of(Gpu gpu) {
        return new GpuErrors(
                Objects.requireNonNullElse(gpu.reading().value(GpuMetric.XID), 0),
                Objects.requireNonNullElse(gpu.reading().value(GpuMetric.XID_COUNT), 0),
                gpu.reading().value(GpuMetric.UNCORRECTED_ERRORS));
    }

    /** A heartbeat without room for a value does not take it back. */
    GpuErrors or(@Nullable GpuErrors before) {
        return before == null
                ? this
                : new GpuErrors(
                        xid == 0 ? before.xid : xid,
                        count == 0 ? before.count : count,
                        uncorrected == null ? before.uncorrected : uncorrected);
    }

    /** Adds the errors since then. What was before the first look is not new. */
    void newsSince(@Nullable GpuErrors before, int gpu, Instant now, String node, List<Problem> news) {
        if (before == null) {
            return;
        }
        if (xid != 0 && (xid != before.xid || count > before.count)) {
            add(new Problem(kindOf(xid), gpu, now, new Detail.Xid(xid), node), news);
        }
        if (uncorrected != null && before.uncorrected != null && uncorrected > before.uncorrected) {
            Detail more = new Detail.EccErrors(uncorrected - before.uncorrected);
            add(new Problem(ProblemKind.MEMORY_ERROR, gpu, now, more, node), news);
        }
    }

    static ProblemKind kindOf(int xid) {
        return Xid.needsAdministrator(xid) ? ProblemKind.DRIVER_ERROR : ProblemKind.PROGRAM_ERROR;
    }

    static NextStep step(int xid) {
        return switch (Xid.actionOf(xid)) {
            case RESET -> ProblemKind.RESET_ADVISED.step();
            case RESTART -> ProblemKind.GPU_LOST.step();
            case PROGRAM -> new NextStep("restart-job", "");
            case DRIVER -> new NextStep("update-driver", "");
            case VENDOR -> new NextStep("ask-vendor", NextStep.REPORT);
            case CABLES -> new NextStep("check-cables", "");
            case LOG, NONE, FOLLOWS -> kindOf(xid).step();
        };
    }

    /** Whether a reset of the GPU or a restart of the node ends what the error has left. CoreLink must be stopped for both. */
    static boolean endsWithRestart(Problem error) {
        return error.detail() instanceof Detail.Xid(int number)
                && (Xid.actionOf(number) == Xid.Action.RESET || Xid.actionOf(number) == Xid.Action.RESTART);
    }

    /** Whether the driver reports an error of the memory, which the counter of these has too. */
    static boolean isOfMemory(Problem error) {
        return error.kind() == ProblemKind.DRIVER_ERROR
                && error.detail() instanceof Detail.Xid(int number)
                && Xid.isMemoryError(number);
    }

    /** Whether the repair of a GPU that fails also repairs what this error is about. */
    static boolean isRepairedWithGpu(Problem error) {
        return !(error.detail() instanceof Detail.Xid(int number))
                || switch (Xid.actionOf(number)) {
                    case CABLES, DRIVER, VENDOR -> false;
                    case FOLLOWS, LOG, NONE, PROGRAM, RESET, RESTART -> true;
                };
    }

    /** The newest error of its kind replaces the one before. */
    private static void add(Problem error, List<Problem> news) {
        news.removeIf(before -> before.kind() == error.kind() && Objects.equals(before.gpu(), error.gpu()));
        news.add(error);
    }
}
