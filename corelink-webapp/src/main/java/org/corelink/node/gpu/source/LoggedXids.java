package org.corelink.node.gpu.source;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.syscall.LibC;
import org.jspecify.annotations.Nullable;

/** Errors (XID) that the driver has written into the log of the kernel since the start of this host. */
final class LoggedXids {
    private static final MethodHandle KLOGCTL = LibC.function(
            "klogctl",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));

    /** {@code SYSLOG_ACTION_*}. */
    private static final int READ_ALL = 3;

    private static final int SIZE_BUFFER = 10;
    private static final int MOST_BYTES = 1 << 24;

    private static final Pattern MEMORY_ERROR = Pattern.compile(
            "NVRM: Xid \\(PCI:([0-9A-Fa-f]{4,8}:[0-9A-Fa-f]{2}:[0-9A-Fa-f]{2})[^)]{0,20}\\): (?:48|95|140)\\b");

    /** Read once. */
    private @Nullable Set<String> memoryErrors;

    /** Whether a card, given by its bus id, had an uncorrected memory error. One thread. */
    boolean hadMemoryError(String busId) {
        if (memoryErrors == null) {
            memoryErrors = memoryErrors(log());
        }
        return SysfsPcie.slot(busId).filter(memoryErrors::contains).isPresent();
    }

    /** Empty if this process may not read it. */
    private static String log() {
        try (Arena arena = Arena.ofConfined()) {
            int size = (int) KLOGCTL.invokeExact(SIZE_BUFFER, MemorySegment.NULL, 0);
            MemorySegment log = arena.allocate(Math.clamp(size, 1, MOST_BYTES));
            int length = (int) KLOGCTL.invokeExact(READ_ALL, log, (int) log.byteSize());
            byte[] text = log.asSlice(0, Math.max(0, length)).toArray(ValueLayout.JAVA_BYTE);
            return new String(text, StandardCharsets.ISO_8859_1);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** The cards with an uncorrected memory error in this log, by their bus ids as the kernel writes them: {@code "0000:41:00.0"}. */
    static Set<String> memoryErrors(String log) {
        return MEMORY_ERROR
                .matcher(log)
                .results()
                .flatMap(found -> SysfsPcie.slot(found.group(1) + ".0").stream())
                .collect(Collectors.toSet());
    }
}
