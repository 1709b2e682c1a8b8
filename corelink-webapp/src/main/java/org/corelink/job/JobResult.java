package org.corelink.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.corelink.node.machine.KernelLog;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;

/**
 * How a job ended.
 *
 * @param state one that {@link JobState#isOver() is over}. An unknown result is {@code FINISHED}, as in earlier releases
 * @param exit null if unknown
 * @param time when it ended. If nobody saw that, when it was last known to run
 * @param noticed when its node found out, which is much later after a power cut
 */
public record JobResult(
        JobState state, Cause cause, @Nullable ExitReason exit, Source source, Instant time, Instant noticed) {
    /** A launcher reacts to a failed worker within this time. */
    public static final Duration REACTION = Duration.ofMinutes(2);

    /** The signals that commonly stop a job. {@link ExitReason.Signal#name} can't name them, because nodes exchange its text. */
    private static final Map<Integer, String> SIGNALS = Map.of(
            1, "SIGHUP", 2, "SIGINT", 3, "SIGQUIT", 9, "SIGKILL", 10, "SIGUSR1", 12, "SIGUSR2", 13, "SIGPIPE", 15,
            "SIGTERM");

    /** What ended the job. */
    public enum Cause {
        EXIT(""),
        CANCELLED("cancelled"),
        KILLED("killed through CoreLink"),
        TIME_LIMIT("reached its time limit"),
        PREEMPTED("preempted or requeued"),
        NODE_FAILURE("a node failed"),
        REBOOT("the node was shut down or rebooted"),
        CRASH("the node crashed"),
        POWER_LOSS("the node lost power or was reset"),
        UNCLEAN_SHUTDOWN("the node crashed or lost power"),
        RUNNER_LOST("its runner was killed"),
        NOT_STARTED("it couldn't be started");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    /** Where the result comes from. */
    public enum Source {
        NONE,
        KERNEL,
        SLURM,
        CONTAINER_ENGINE,
        CORELINK
    }

    /** The result according to the kernel. */
    public static JobResult of(Exit exit, Instant time, Instant noticed) {
        Source source = exit.reason() == null && exit.state() == JobState.FINISHED ? Source.NONE : Source.KERNEL;
        return new JobResult(exit.state(), Cause.EXIT, exit.reason(), source, time, noticed);
    }

    public static JobResult unknown(Instant time, Instant noticed) {
        return of(Exit.unknown(0), time, noticed);
    }

    /** The same end, for a reason that CoreLink itself knows. */
    public JobResult because(Cause other, JobState otherState) {
        return new JobResult(otherState, other, exit, Source.CORELINK, time, noticed);
    }

    /** The same end, caused by the end of the node's last boot. */
    public JobResult because(PreviousBoot.End boot) {
        return switch (boot) {
            case SHUTDOWN -> because(Cause.REBOOT, JobState.STOPPED);
            case CRASH -> because(Cause.CRASH, JobState.FAILED);
            case POWER -> because(Cause.POWER_LOSS, JobState.FAILED);
            case UNKNOWN, UNOBSERVED -> because(Cause.UNCLEAN_SHUTDOWN, JobState.FAILED);
        };
    }

    /** How the node's boot ended, if that ended the job. */
    public Optional<PreviousBoot.End> boot() {
        return Optional.ofNullable(
                switch (cause) {
                    case REBOOT -> PreviousBoot.End.SHUTDOWN;
                    case CRASH -> PreviousBoot.End.CRASH;
                    case POWER_LOSS -> PreviousBoot.End.POWER;
                    case UNCLEAN_SHUTDOWN -> PreviousBoot.End.UNKNOWN;
                    default -> null;
                });
    }

    /** Whether the job ended together with its node or its runner. */
    public boolean isLost() {
        return cause == Cause.RUNNER_LOST || cause == Cause.NODE_FAILURE || boot().isPresent();
    }

    public boolean isOutOfMemory() {
        return exit != null && exit.isOutOfMemory();
    }

    /** Whether a time limit or preemption has stopped it, which its user didn't watch. */
    public boolean isCutShort() {
        return cause == Cause.TIME_LIMIT || cause == Cause.PREEMPTED;
    }

    public boolean isKnown() {
        return source != Source.NONE;
    }

    /** {@code "exit code 0"}, {@code "SIGINT"}, {@code "the node crashed"} or {@code "unknown"}. */
    public String describe() {
        if (cause != Cause.EXIT) {
            return cause.text;
        }
        return exit != null ? describe(exit) : state == JobState.FAILED ? "exit code unknown" : "unknown";
    }

    static String describe(ExitReason exit) {
        return switch (exit) {
            case ExitReason.Code(int code) -> "exit code " + code;
            case ExitReason.Signal signal -> SIGNALS.getOrDefault(signal.number(), signal.name());
            case ExitReason.OutOfMemory _ -> "out of memory";
            case ExitReason.KernelError(String message) ->
                KernelLog.isOomKill(message) ? "out of memory" : "kernel error";
        };
    }
}
