package org.corelink.cluster.health;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Merges the errors of a GPU into the failure that they cause. The failure lists the errors. An error that needs a different
 * repair, such as a loose power cable, remains a separate problem.
 */
final class GpuFailures {
    /** Failures without GPU readings. The other problems of the GPU cannot be checked until it is readable again. */
    private static final Set<ProblemKind> UNREADABLE = EnumSet.of(
            ProblemKind.DRIVER_FAILS,
            ProblemKind.DRIVER_REPLACED,
            ProblemKind.GPU_LOST,
            ProblemKind.GPU_MISSING,
            ProblemKind.GPU_FAILS);

    private static final Set<ProblemKind> FAILURES = EnumSet.of(
            ProblemKind.DRIVER_FAILS,
            ProblemKind.GPU_LOST,
            ProblemKind.GPU_MISSING,
            ProblemKind.GPU_FAILS,
            ProblemKind.MEMORY_WORN,
            ProblemKind.RESTART_ADVISED,
            ProblemKind.RESET_ADVISED,
            ProblemKind.PEERS_ADVISED);

    private GpuFailures() {}

    /** Whether one of these problems includes the error. */
    static boolean isPartOfAny(Problem error, List<Problem> problems) {
        return problems.stream().anyMatch(each -> isPart(error, each));
    }

    /** Whether the error has led to this failure, or follows from it. */
    private static boolean isPart(Problem error, Problem failure) {
        if (!concerns(failure, error.gpu())) {
            return false;
        }
        if (!FAILURES.contains(failure.kind())) {
            return error.kind() == ProblemKind.MEMORY_ERROR && GpuErrors.isOfMemory(failure) && isNear(error, failure);
        }
        return switch (error.kind()) {
            case DRIVER_ERROR, MEMORY_ERROR -> GpuErrors.isRepairedWithGpu(error) && isNear(error, failure);
            case RUN_STALLED -> isNear(error, failure);
            default -> false;
        };
    }

    /** A GPU that answers can have another error later. */
    private static boolean isNear(Problem error, Problem failure) {
        Instant time = error.since();
        Instant start = failure.since();
        if (time == null || start == null) {
            return true;
        }
        Duration before = error.endsWithRestart() ? Delays.SHOWN : Delays.UNTIL_FAILURE;
        return !time.isBefore(start.minus(before))
                && (UNREADABLE.contains(failure.kind()) || !time.isAfter(start.plus(Delays.UNTIL_FAILURE)));
    }

    /** Only a failure of the driver is about each GPU of the node. */
    private static boolean concerns(Problem failure, @Nullable Integer gpu) {
        return failure.gpu() == null
                ? failure.kind().isOccupying()
                : failure.gpu().equals(gpu);
    }

    /** Whether this failure prevents a check of the other problem, because the GPU has no readings. */
    static boolean hides(Problem failure, String key, @Nullable Integer gpu) {
        return gpu != null
                && UNREADABLE.contains(failure.kind())
                && (concerns(failure, gpu)
                        || (failure.gpu() == null && failure.key().equals(key)));
    }

    /** The failure with the errors that it had before, or with these. */
    static Problem withErrors(Problem failure, List<Problem> errors, @Nullable Problem before) {
        if (!FAILURES.contains(failure.kind())) {
            return failure;
        }
        return failure.withErrors(
                before != null && !before.errors().isEmpty()
                        ? before.errors()
                        : errors.stream()
                                .filter(error -> error.kind() != ProblemKind.RUN_STALLED && isPart(error, failure))
                                .map(Problem::detail)
                                .distinct()
                                .toList());
    }
}
