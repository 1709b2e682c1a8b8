package org.corelink.node.usage;

import org.corelink.node.machine.KernelLog;

/** Why a process failed. */
public sealed interface ExitReason {
    /** Whether the OOM killer killed it, by the counter of its cgroup or by the kernel's own message. */
    default boolean isOutOfMemory() {
        return this instanceof OutOfMemory
                || (this instanceof KernelError(String message) && KernelLog.isOomKill(message));
    }

    record Code(int code) implements ExitReason {}

    record Signal(int number) implements ExitReason {
        public static final int SIGKILL = 9;

        /** {@code "SIGSEGV"}, or {@code "signal 24"} for one that doesn't indicate a crash. */
        public String name() {
            return switch (number) {
                case 4 -> "SIGILL";
                case 6 -> "SIGABRT";
                case 7 -> "SIGBUS";
                case 8 -> "SIGFPE";
                case 11 -> "SIGSEGV";
                default -> "signal " + number;
            };
        }
    }

    /** The kernel's OOM killer killed it. */
    record OutOfMemory() implements ExitReason {}

    /** The kernel logged this error about it. */
    record KernelError(String message) implements ExitReason {}
}
