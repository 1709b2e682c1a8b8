package org.corelink.node.gpu.nvml;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;

/**
 * Finds the processes on a GPU whose memory is in use although the driver lists none. Only root sees the open files of others. All
 * processes are read only if such a GPU exists, and then rarely. One thread.
 */
public final class UnlistedProcesses implements GpuSource {
    /** Samples between two searches. */
    static final int SAMPLES_BETWEEN_LOOKS = 10;

    /** The driver itself and a desktop need less, percent. */
    private static final int IN_USE_PERCENT = 5;

    private static final int PERCENT = 100;

    /** Programs that compute have it open; those that only read values, such as CoreLink, do not. */
    private static final Path COMPUTING = Path.of("/dev/nvidia-uvm");

    private final GpuSource source;
    private final ProcessTable table;
    private final DeviceNodes devices;
    private final LongFunction<GpuProcess.Owner> owners;

    private int untilNextLook;
    private List<LinuxProcess> computing = List.of();

    /** Completes {@code source} by the processes of the host with this root folder, which is {@code /} outside tests. */
    public UnlistedProcesses(GpuSource source, Path root, LongFunction<GpuProcess.Owner> owners) {
        this.source = source;
        this.table = ProcessTable.under(root);
        this.devices = new DeviceNodes(root);
        this.owners = owners;
    }

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        if (sample.gpus().stream().noneMatch(UnlistedProcesses::isSuspicious)) {
            untilNextLook = 0;
            return sample;
        }
        if (untilNextLook-- <= 0) {
            untilNextLook = SAMPLES_BETWEEN_LOOKS;
            computing = table.recent().stream()
                    .filter(process -> process.openFiles().anyMatch(COMPUTING::equals))
                    .toList();
        }
        Set<Long> listed = sample.gpus().stream()
                .map(gpu -> gpu.reading().processes())
                .filter(processes -> processes != null)
                .flatMap(List::stream)
                .map(GpuProcess::pid)
                .collect(Collectors.toSet());
        return sample.with(sample.gpus().stream()
                .map(gpu -> isSuspicious(gpu) ? completed(gpu, listed) : gpu)
                .toList());
    }

    private static boolean isSuspicious(Gpu gpu) {
        GpuReading reading = gpu.reading();
        List<GpuProcess> processes = reading.processes();
        Integer used = reading.memoryUsedMiB();
        Integer total = reading.memoryTotalMiB();
        return processes != null
                && processes.isEmpty()
                && !reading.isMemoryManagedByKernel()
                && used != null
                && total != null
                && (double) PERCENT * used >= (double) IN_USE_PERCENT * total;
    }

    private Gpu completed(Gpu gpu, Set<Long> listed) {
        Optional<String> file = devices.of(gpu).stream().findFirst();
        if (file.isEmpty()) {
            return gpu;
        }
        Path device = Path.of(file.get());
        List<GpuProcess> found = new ArrayList<>();
        for (LinuxProcess process : computing) {
            long pid = process.pid();
            if (!listed.contains(pid) && process.openFiles().anyMatch(device::equals)) {
                found.add(new GpuProcess(pid, GpuProcess.Type.COMPUTE, null, owners.apply(pid)));
            }
        }
        return found.isEmpty()
                ? gpu
                : gpu.with(new GpuReading(gpu.reading().values(), gpu.reading().throttleReasons(), found))
                        .with(GpuMetric.UNLISTED_PROCESSES, found.size());
    }
}
