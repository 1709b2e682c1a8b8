package org.corelink.node.gpu.source;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Xid;
import org.corelink.node.syscall.LibC;

/**
 * The errors (XID) that need a reset, in the kernel log of this boot.
 *
 * @param log its text
 */
public record LoggedXids(String log) {
    private static final MethodHandle KLOGCTL = LibC.function(
            "klogctl",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));

    /** {@code SYSLOG_ACTION_*}. */
    private static final int READ_ALL = 3;

    private static final int SIZE_BUFFER = 10;
    private static final int MOST_BYTES = 1 << 24;

    /** With the start of the line, whose timestamp tells equal errors apart. */
    private static final Pattern XID = Pattern.compile(
            "(?m)^.{0,80}NVRM: Xid \\(PCI:([0-9A-Fa-f]{4,8}:[0-9A-Fa-f]{2}:[0-9A-Fa-f]{2})[^)]{0,20}\\):"
                    + " ([0-9]{1,5})\\b");

    private static final String DRIVER_LOAD = "NVRM: loading NVIDIA";
    private static final Set<Integer> COUNTED = Set.of(48, 95, 140);

    /**
     * A logged error.
     *
     * @param id tells it from others of this boot
     * @param isCounted whether it raises the GPU's count of uncorrected memory errors
     * @param isBeforeDriverLoad whether the driver was reloaded afterward
     */
    public record Entry(int id, boolean isCounted, boolean isBeforeDriverLoad) {
        public static final Entry NONE = new Entry(0, false, false);
    }

    /** Empty if this process may not read the log. */
    public static LoggedXids read() {
        try (Arena arena = Arena.ofConfined()) {
            int size = (int) KLOGCTL.invokeExact(SIZE_BUFFER, MemorySegment.NULL, 0);
            MemorySegment log = arena.allocate(Math.clamp(size, 1, MOST_BYTES));
            int length = (int) KLOGCTL.invokeExact(READ_ALL, log, (int) log.byteSize());
            byte[] text = log.asSlice(0, Math.max(0, length)).toArray(ValueLayout.JAVA_BYTE);
            return new LoggedXids(new String(text, StandardCharsets.ISO_8859_1));
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** The newest error of a GPU, given by its bus id as the kernel writes it: {@code "0000:41:00.0"}. */
    public Entry last(String slot) {
        return XID.matcher(log)
                .results()
                .filter(line -> SysfsPcie.slot(line.group(1) + ".0").equals(Optional.of(slot)))
                .filter(line -> Xid.actionOf(Integer.parseInt(line.group(2))) == Xid.Action.RESET)
                .reduce((_, later) -> later)
                .map(line -> new Entry(
                        line.group().hashCode(),
                        COUNTED.contains(Integer.valueOf(line.group(2))),
                        log.indexOf(DRIVER_LOAD, line.end()) >= 0))
                .orElse(Entry.NONE);
    }
}
