package org.corelink.node.syscall;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.OptionalInt;

/**
 * Asks the kernel how a process has exited that is no child of this one: through a pidfd from Linux 6.15 on, and through
 * {@link ExitEvents} before. Any thread.
 *
 * @param descriptor of the process; negative if the kernel has given none
 */
public record ProcessEnd(long pid, int descriptor) implements AutoCloseable {
    /** The number of {@code pidfd_open} on all architectures. The C library has this function only since glibc 2.36. */
    private static final long PIDFD_OPEN = 434;

    /** {@code PIDFD_GET_INFO} of {@code linux/pidfd.h}. */
    private static final long GET_INFO = 0xC040_FF0BL;

    private static final int POLLIN = 1;
    private static final int INFO_BYTES = 64;
    private static final int EXIT_STATUS = 60;

    /** The bit in the mask, the first field, for the exit status. */
    private static final long HAS_STATUS = 1 << 3;

    /** Begins to watch a running process. */
    public static ProcessEnd of(long pid) {
        ExitEvents.ofThisHost().watch(pid);
        return new ProcessEnd(pid, LibC.call("syscall", PIDFD_OPEN, pid, 0));
    }

    /** Returns when the process has exited; false if the kernel can't tell. */
    public static boolean await(long pid) {
        int descriptor = LibC.call("syscall", PIDFD_OPEN, pid, 0);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocateFrom(ValueLayout.JAVA_INT, descriptor, POLLIN);
            return descriptor >= 0 && LibC.call("poll", request.address(), 1, -1) > 0;
        } finally {
            LibC.call("close", descriptor);
        }
    }

    /** Whether this process can get exit events, which it needs before Linux 6.15. */
    public static boolean hasExitEvents() {
        return ExitEvents.ofThisHost().isSubscribed();
    }

    /** The exit status as {@code wait} returns it; empty if it is unknown. It can arrive a moment after the process is gone. */
    public OptionalInt status() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(INFO_BYTES, Long.BYTES);
            info.set(ValueLayout.JAVA_LONG, 0, HAS_STATUS);
            boolean isKnown = LibC.call("ioctl", descriptor, GET_INFO, info.address()) == 0
                    && (info.get(ValueLayout.JAVA_LONG, 0) & HAS_STATUS) != 0;
            return isKnown
                    ? OptionalInt.of(info.get(ValueLayout.JAVA_INT, EXIT_STATUS))
                    : ExitEvents.ofThisHost().status(pid);
        }
    }

    @Override
    public void close() {
        ExitEvents.ofThisHost().unwatch(pid);
        LibC.call("close", descriptor);
    }
}
