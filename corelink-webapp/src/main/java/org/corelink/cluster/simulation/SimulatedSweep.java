package org.corelink.cluster.simulation;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;

/** Four trainings of a user with different parameters, each on a GPU of a simulated node. One fails shortly before the console starts. */
final class SimulatedSweep {
    static final int NODE = 7;

    private static final List<Integer> GPUS = List.of(2, 4, 6, 7);
    private static final int FIRST_PID = 62_000;
    private static final String USER = "chen";
    private static final String PROGRAM = "sweep.py";

    /** How long it has been running when the simulation begins. */
    private static final long BEFORE = TimeUnit.MINUTES.toSeconds(95);

    private static final int FAILING_GPU = 7;
    private static final long FAILURE = TimeUnit.MINUTES.toSeconds(50);

    private SimulatedSweep() {}

    /** The GPU with a run of the sweep, if it has one. */
    static Gpu on(int node, Gpu gpu, long seconds, long uptimeSeconds) {
        if (node != NODE || !GPUS.contains(gpu.index()) || gpu.reading().processes() == null) {
            return gpu;
        }
        if (gpu.index() == FAILING_GPU && seconds >= FAILURE) {
            return SimulatedRun.reading(gpu, 0, 0, List.of()).withFree(true);
        }
        int pid = FIRST_PID + gpu.index();
        Owner owner = Owner.ofProgram(USER, PROGRAM, TimeUnit.SECONDS.toMinutes(uptimeSeconds - seconds - BEFORE))
                .withRun((long) pid);
        int percent = 70 + (int) ((seconds / 10 + 7L * gpu.index()) % 24);
        return SimulatedRun.reading(gpu, percent, percent / 125.0, List.of(SimulatedRun.process(gpu, pid, owner)))
                .withFree(false);
    }

    static List<FailedProcess> failures(int node, long seconds, long uptimeSeconds) {
        return node == NODE && seconds >= FAILURE
                ? List.of(new FailedProcess(
                        List.of(FAILING_GPU), USER, PROGRAM, uptimeSeconds - seconds + FAILURE, new ExitReason.Code(1)))
                : List.of();
    }
}
