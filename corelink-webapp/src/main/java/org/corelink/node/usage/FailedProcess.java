package org.corelink.node.usage;

import static org.corelink.node.usage.ExitReason.Signal.SIGKILL;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A program on GPUs that has failed.
 *
 * @param gpus that it used, by index
 * @param endSeconds uptime of the node when it ended
 */
public record FailedProcess(List<Integer> gpus, String user, String program, long endSeconds, ExitReason reason) {
    private static final int SIGNAL_BITS = 0x7F;
    private static final int CODE_SHIFT = 8;

    /** A shell adds this to the signal that has ended its program. */
    private static final int OF_SHELL = 128;

    private static final int MAX_SIGNAL = 64;

    /**
     * SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGXCPU, SIGXFSZ and SIGSYS. Any other signal was sent to stop the process: Slurm
     * sends whichever one the user has chosen, and a closed pipe causes SIGPIPE. The kernel counts its own SIGKILLs for lack of memory.
     */
    private static final Set<Integer> CRASHES = Set.of(4, 5, 6, 7, 8, 11, 24, 25, 31);

    public FailedProcess {
        gpus = List.copyOf(gpus);
    }

    /** Whether SIGKILL has ended a process with this exit status, or a program of this shell. */
    public static boolean isKilled(int status) {
        return (status & SIGNAL_BITS) == SIGKILL || (status >> CODE_SHIFT & 0xFF) == OF_SHELL + SIGKILL;
    }

    /** Why a process with this exit status has failed; empty if it has not. */
    public static Optional<ExitReason> reason(int status) {
        return Optional.of(exit(status)).filter(FailedProcess::isFailure);
    }

    /** The signal or exit code in a status as {@code wait} returns it. */
    public static ExitReason exit(int status) {
        int signal = status & SIGNAL_BITS;
        return signal == 0 ? new ExitReason.Code(status >> CODE_SHIFT & 0xFF) : new ExitReason.Signal(signal);
    }

    /** Whether a process that exited this way neither succeeded nor was stopped on purpose. */
    public static boolean isFailure(ExitReason exit) {
        return switch (exit) {
            case ExitReason.Code(int code) ->
                (code > OF_SHELL && code <= OF_SHELL + MAX_SIGNAL) ? CRASHES.contains(code - OF_SHELL) : code != 0;
            case ExitReason.Signal(int signal) -> CRASHES.contains(signal);
            case ExitReason.OutOfMemory _, ExitReason.KernelError _ -> true;
        };
    }

    public boolean isOutOfMemory() {
        return reason.isOutOfMemory();
    }
}
