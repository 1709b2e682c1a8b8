package org.corelink.node.gpu.nvml;

import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.linux.ProcessTable;

/** Before Hopper, GPUs behind NVSwitches don't report whether Fabric Manager runs, but CUDA fails without it. Not thread-safe. */
public final class FabricDaemonCheck implements GpuSource {
    private static final Pattern MODELS = Pattern.compile("\\b(?:A[18]00-SXM4|V100-SXM3)\\b");

    /** {@code nv-fabricmanager}, cut as the kernel cuts names. The GPU Operator runs it in a container. */
    private static final String DAEMON = "nv-fabricmanage";

    private final GpuSource source;
    private final ProcessTable processes;
    private Optional<LinuxProcess> daemon = Optional.empty();

    public FabricDaemonCheck(GpuSource source, ProcessTable processes) {
        this.source = source;
        this.processes = processes;
    }

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        return sample.gpus().stream().anyMatch(FabricDaemonCheck::needsDaemon) && isMissing()
                ? sample.with(sample.gpus().stream()
                        .map(gpu -> needsDaemon(gpu) ? CudaObstacle.FABRIC.addTo(gpu) : gpu)
                        .toList())
                : sample;
    }

    private static boolean needsDaemon(Gpu gpu) {
        return MODELS.matcher(gpu.model()).find();
    }

    /** Boards with four GPUs have no switches, and a VM with some of the GPUs doesn't see them. */
    private boolean isMissing() {
        if (ProcFiles.list(processes.proc().resolve("driver/nvidia-nvswitch/devices"), "*")
                        .isEmpty()
                || !processes.isComplete()) {
            return false;
        }
        daemon = daemon.filter(FabricDaemonCheck::isDaemon)
                .or(() -> processes.recent().stream()
                        .filter(FabricDaemonCheck::isDaemon)
                        .findFirst());
        return daemon.isEmpty();
    }

    private static boolean isDaemon(LinuxProcess process) {
        return process.name().equals(DAEMON);
    }
}
