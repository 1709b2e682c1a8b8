package org.corelink.node.machine;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.corelink.node.syscall.LibC;
import org.jspecify.annotations.Nullable;

/**
 * The inodes of a file system. Without a free one, it takes no new file.
 *
 * @param total 0 if it creates them as needed, as Btrfs does
 * @param free for users
 */
record Inodes(long total, long free) {
    /** As for space: a large disk has enough with less. */
    private static final long ENOUGH = 1_000_000;

    private static final int LEAST_FREE_PERCENT = 5;
    private static final int PERCENT = 100;

    private static final MethodHandle STATVFS = LibC.function(
            "statvfs", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));

    /** {@code struct statvfs} of 64-bit Linux, with {@code f_files} and {@code f_favail}. */
    private static final int BYTES = 112;

    private static final int TOTAL_OFFSET = 40;
    private static final int FREE_OFFSET = 56;

    static Inodes at(String mount) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment found = arena.allocate(BYTES, Long.BYTES);
            int result = (int) STATVFS.invokeExact(arena.allocateFrom(mount), found);
            return result == 0
                    ? new Inodes(
                            found.get(ValueLayout.JAVA_LONG, TOTAL_OFFSET),
                            found.get(ValueLayout.JAVA_LONG, FREE_OFFSET))
                    : new Inodes(0, 0);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** The share that is free if that is low; null otherwise. */
    @Nullable
    Integer lowPercent() {
        return total > 0 && free < ENOUGH && free * PERCENT < total * LEAST_FREE_PERCENT
                ? (Integer) (int) (free * PERCENT / total)
                : null;
    }
}
