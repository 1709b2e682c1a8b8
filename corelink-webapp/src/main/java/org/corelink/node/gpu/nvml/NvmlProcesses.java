package org.corelink.node.gpu.nvml;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.nvml.NvmlReadings.NvmlMemory;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.jspecify.annotations.Nullable;

/** Asks the library which processes are on a device. One thread. */
final class NvmlProcesses {
    /** {@code nvmlProcessInfo_t}: process id, used memory, two ids of MIG; and before these were added. */
    private static final int INFO_BYTES = 24;

    private static final int OLD_INFO_BYTES = 16;

    /** The same with a number more, in drivers 535.43 to 535.86 under the same name. */
    private static final int LONG_INFO_BYTES = 32;

    /** Stands where the library has not written. */
    private static final byte UNTOUCHED = (byte) 0xA5;

    private static final long UNTOUCHED_LONG = 0xA5A5_A5A5_A5A5_A5A5L;
    private static final int MEMORY_OFFSET = 8;

    /** Beyond the limit of what is kept there may be some that are kept. */
    private static final int ROOM = 4 * GpuProcess.MAX_PROCESSES;

    private final NvmlReader reader;
    private final GpuSurroundings surroundings;
    private final MemorySegment infos = Arena.ofAuto().allocate((long) ROOM * LONG_INFO_BYTES, Long.BYTES);

    NvmlProcesses(NvmlReader reader, GpuSurroundings surroundings) {
        this.reader = reader;
        this.surroundings = surroundings;
    }

    /** A process in a list of NVML. */
    private record Use(GpuProcess.Type type, @Nullable Integer memoryMiB) {
        Use and(Use other) {
            boolean both = type != other.type && type != GpuProcess.Type.MPS && other.type != GpuProcess.Type.MPS;
            GpuProcess.Type joined = both ? GpuProcess.Type.COMPUTE_AND_GRAPHICS : other.type;
            return new Use(joined, memoryMiB == null ? other.memoryMiB : memoryMiB);
        }
    }

    /** All of them, by id; null if they are unknown. */
    @Nullable
    List<GpuProcess> of(long device) {
        Map<Long, Use> uses = new TreeMap<>();
        if (!add(uses, device, GpuProcess.Type.COMPUTE, NvmlCall.COMPUTE_PROCESSES, NvmlCall.COMPUTE_PROCESSES_OLD)) {
            // The other lists alone would make a busy GPU look unused.
            return null;
        }
        add(uses, device, GpuProcess.Type.GRAPHICS, NvmlCall.GRAPHICS_PROCESSES, NvmlCall.GRAPHICS_PROCESSES_OLD);
        add(uses, device, GpuProcess.Type.MPS, NvmlCall.MPS_PROCESSES, NvmlCall.MPS_PROCESSES_OLD);
        List<GpuProcess> processes = new ArrayList<>();
        uses.forEach((pid, use) -> {
            if (processes.size() < GpuProcess.MAX_PROCESSES) {
                processes.add(new GpuProcess(pid, use.type, use.memoryMiB, owner(pid)));
            }
        });
        return surroundings.processes(processes);
    }

    private Owner owner(long pid) {
        Owner owner = surroundings.owners().apply(pid);
        return owner.command() == null ? owner.orCommand(reader.processName(pid)) : owner;
    }

    private boolean add(Map<Long, Use> uses, long device, GpuProcess.Type type, NvmlCall call, NvmlCall old) {
        boolean isNew = reader.library().has(call);
        MemorySegment count = reader.cleared();
        count.set(ValueLayout.JAVA_INT, 0, ROOM);
        infos.fill(UNTOUCHED);
        if (!reader.succeeded(reader.library().call(isNew ? call : old, device, count, infos))) {
            return false;
        }
        long found = Math.min(ROOM, reader.intAt(0));
        int stride = isNew ? strideOf(found) : OLD_INFO_BYTES;
        for (long i = 0; i < found; i++) {
            long pid = Integer.toUnsignedLong(infos.get(ValueLayout.JAVA_INT, i * stride));
            long bytes = infos.get(ValueLayout.JAVA_LONG, i * stride + MEMORY_OFFSET);
            Use use = new Use(type, NvmlMemory.mib(GpuMetric.MEMORY_USED, bytes));
            uses.merge(pid, use, Use::and);
        }
        return true;
    }

    /** What lies behind that many entries of the usual length was written only if they are longer. */
    private int strideOf(long found) {
        long end = found * INFO_BYTES;
        boolean isUsual =
                found == 0 || end == infos.byteSize() || infos.get(ValueLayout.JAVA_LONG, end) == UNTOUCHED_LONG;
        return isUsual ? INFO_BYTES : LONG_INFO_BYTES;
    }
}
