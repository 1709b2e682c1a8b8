package org.corelink.node.gpu.nvml;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.HashMap;
import java.util.Map;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;
import org.jspecify.annotations.Nullable;

/** Listens for the error numbers that the driver gives out (XIDs), without ever waiting for one. One thread. */
final class NvmlXids {
    /** {@code nvmlEventTypeXidCriticalError}. */
    private static final long XID_CRITICAL_ERROR = 8;

    /** {@code nvmlEventData_t}: device, type, data, two ids of MIG. */
    private static final int DATA_BYTES = 32;

    private static final int TYPE_OFFSET = 8;
    private static final int DATA_OFFSET = 16;
    private static final int MOST_AT_ONCE = 64;

    private final NvmlLibrary library;
    private final MemorySegment data = Arena.ofAuto().allocate(DATA_BYTES, Long.BYTES);

    /** By device name, because handles change each time the library is opened. */
    private final Map<String, ErrorNumbers> errors = new HashMap<>();

    /** The names of the devices that are listened to, by their handles. */
    private final Map<Long, String> names = new HashMap<>();

    /** The set of events; 0 where there is none. */
    private long set;

    NvmlXids(NvmlLibrary library) {
        this.library = library;
    }

    /** Begins to listen anew, after the library was opened. */
    void open() {
        names.clear();
        data.fill((byte) 0);
        set = library.call(NvmlCall.EVENT_SET, data) == NvmlResult.SUCCESS ? data.get(ValueLayout.JAVA_LONG, 0) : 0;
    }

    /** Stops listening, before the library is closed. */
    void close() {
        if (set != 0) {
            poll();
            library.call(NvmlCall.EVENT_SET_FREE, set);
            set = 0;
        }
    }

    /** Takes what has come in. Returns whether there was any error. */
    boolean poll() {
        boolean isNew = false;
        for (int i = 0; set != 0 && !names.isEmpty() && i < MOST_AT_ONCE; i++) {
            if (library.call(NvmlCall.EVENT_WAIT, set, data, 0) != NvmlResult.SUCCESS) {
                return isNew;
            }
            Integer xid = GpuMetric.XID.believed((double) data.get(ValueLayout.JAVA_LONG, DATA_OFFSET));
            String name = names.get(data.get(ValueLayout.JAVA_LONG, 0));
            if (data.get(ValueLayout.JAVA_LONG, TYPE_OFFSET) == XID_CRITICAL_ERROR && xid != null && name != null) {
                errors.computeIfAbsent(name, _ -> new ErrorNumbers()).add(xid);
                isNew = true;
            }
        }
        return isNew;
    }

    /** Listens to a device, if that is not done yet. */
    void listenTo(long device, String name) {
        if (set != 0 && names.put(device, name) == null) {
            library.call(NvmlCall.EVENT_REGISTER, device, XID_CRITICAL_ERROR, set);
        }
    }

    /** A sample is taken. */
    void sample() {
        errors.values().forEach(ErrorNumbers::sample);
    }

    /** The errors of a device since it was first listened to; null if there are none. */
    @Nullable
    ErrorNumbers of(String name) {
        return errors.get(name);
    }
}
