package org.corelink.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory.MigPartition.Instance;

/** What the first page's list of GPUs shows besides the {@linkplain Column columns} that can be searched. */
public final class GpuListCells {
    /** An empty MIG instance has a few dozen MiB in use, and a CUDA context takes more than this. */
    private static final int EMPTY_INSTANCE_MIB = 128;

    private GpuListCells() {}

    /** By their keys in pages. {@code status} isn't shown, but decides whether the row offers to reserve the GPU. */
    public static Map<String, Cell> of(Row row) {
        return Map.of("when", GpuTimes.cell(row), "status", Cell.of(row.isFree() ? "free" : ""));
    }

    /** The cells of each MIG instance, by a key such as {@code "0.1"}. Only the whole GPU has a load, a temperature and known users. */
    public static SequencedMap<String, Map<String, Cell>> ofInstances(Row row) {
        SequencedMap<String, Map<String, Cell>> instances = new LinkedHashMap<>();
        Gpu gpu = row.gpu();
        if (gpu != null) {
            for (Instance instance : gpu.inventory().mig().instances()) {
                instances.put(
                        gpu.index() + "." + instance.index(),
                        Map.of(
                                Column.MEMORY.key(),
                                Quantity.memory(instance.memoryUsedMiB(), instance.memoryTotalMiB()),
                                Column.USER.key(),
                                row.isCurrent() ? use(instance) : Cell.NONE));
            }
        }
        return instances;
    }

    private static Cell use(Instance instance) {
        Integer processes = instance.processes();
        Integer usedMiB = instance.memoryUsedMiB();
        if (processes != null) {
            return Cell.of(processes > 0 ? "in use" : "unused");
        }
        if (usedMiB == null) {
            return Cell.UNKNOWN;
        }
        return Cell.of(usedMiB > EMPTY_INSTANCE_MIB ? "in use" : "unused");
    }
}
