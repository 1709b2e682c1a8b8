package org.corelink.cluster.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Cause;
import org.corelink.node.usage.JobLoad;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** The CPU, RAM and I/O of simulated jobs. They follow from the process ID and the GPU's utilization. */
final class SimulatedJobLoad {
    private static final int WORKERS = 4;
    private static final int IDLE_PERCENT = 5;
    private static final int LOW_PERCENT = 50;
    private static final long DIAGNOSIS_SECONDS = 600;

    private SimulatedJobLoad() {}

    static NodeState addTo(NodeState state) {
        List<JobLoad> jobs = new ArrayList<>();
        for (Gpu gpu : state.gpus()) {
            int utilization = Objects.requireNonNullElse(gpu.reading().utilizationPercent(), 0);
            for (GpuProcess process : Objects.requireNonNullElse(gpu.reading().processes(), List.<GpuProcess>of())) {
                boolean isServer = ServedModel.title(state, process.pid()).isPresent()
                        || "vllm".equals(process.owner().program());
                boolean isOld = Objects.requireNonNullElse(state.runningSeconds(process), 0L) >= DIAGNOSIS_SECONDS;
                boolean isLow = utilization < LOW_PERCENT && isOld && !isServer;
                jobs.add(load(process.pid(), utilization, isServer, isLow ? diagnosis(process, utilization) : null));
            }
        }
        return jobs.isEmpty() ? state : state.withHost(state.host().with(JobLoad.SECTION, jobs));
    }

    private static JobLoad load(long pid, int utilization, boolean isServer, @Nullable GpuWait wait) {
        long memory = 4_000 + pid % 17 * 1_100;
        if (isServer || utilization < IDLE_PERCENT) {
            return new JobLoad(pid, pid, 2, utilization / 100.0, 0, memory, 0L, 0L, 0, wait);
        }
        Cause cause = wait == null ? Cause.NONE : wait.cause();
        double cores = cause == Cause.DATA_LOADERS ? WORKERS + 0.4 : 1 + (1 + pid % 3) * utilization / 100.0;
        int blocked = cause == Cause.STORAGE ? 100 - utilization : 1;
        return new JobLoad(pid, pid, 1 + WORKERS, cores, 1, memory, readRate(pid), pid % 9 * 100, blocked, wait);
    }

    private static long readRate(long pid) {
        return 8_000 + pid % 11 * 6_000;
    }

    private static GpuWait diagnosis(GpuProcess process, int utilization) {
        String program = Objects.requireNonNullElse(process.owner().program(), "");
        if (utilization < IDLE_PERCENT || !program.endsWith(".py")) {
            return GpuWait.unexplained(utilization);
        }
        return process.pid() % 3 == 0
                ? GpuWait.ofIo(Cause.STORAGE, utilization, 100 - utilization, null, readRate(process.pid()))
                : GpuWait.ofWorkers(Cause.DATA_LOADERS, utilization, 100, WORKERS, 40);
    }
}
