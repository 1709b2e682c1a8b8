package org.corelink.cluster.simulation;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;

/**
 * The program that runs on a simulated GPU.
 *
 * @param load that it causes, 0 to 1
 * @param memory share of the memory that it holds, 0 to 1
 * @param pid its process id; 0 if nothing runs
 * @param seconds for which it has been running
 */
record SimulatedJob(double load, double memory, int pid, long seconds) {
    private static final SimulatedJob NONE = new SimulatedJob(0, 0.002, 0, 0);
    private static final double FREE_SHARE = 0.25;

    /** Of all GPUs: a program holds their memory and does not compute. */
    private static final double IDLE_SHARE = 0.05;

    private static final int FIRST_PID = 2_000;
    static final List<String> USERS = List.of("anna", "ben", "chen", "deniz", "emma", "farid", "grace");

    private static final List<String> PROGRAMS = List.of("train.py", "vllm", "gmx", "finetune.py", "lmp");

    static SimulatedJob random(SplittableRandom random) {
        double kind = random.nextDouble();
        if (kind < FREE_SHARE) {
            return NONE;
        }
        int pid = random.nextInt(FIRST_PID, 30 * FIRST_PID);
        double load = kind < FREE_SHARE + IDLE_SHARE ? 0 : random.nextDouble(0.35, 1);
        return new SimulatedJob(load, memory(load), pid, 0);
    }

    /** Share of the memory that a program with that load holds. */
    static double memory(double load) {
        return 0.25 + 0.7 * load;
    }

    /** The same job after that time. */
    SimulatedJob after(long moreSeconds) {
        return new SimulatedJob(load, memory, pid, seconds + moreSeconds);
    }

    /** The process, which holds {@code memoryMiB}. The process id decides about its user and program. */
    List<GpuProcess> processes(int memoryMiB, long uptimeSeconds) {
        if (pid == 0) {
            return List.of();
        }
        long startMinutes = TimeUnit.SECONDS.toMinutes(uptimeSeconds - seconds);
        Owner owner = Owner.ofProgram(USERS.get(pid % USERS.size()), PROGRAMS.get(pid % PROGRAMS.size()), startMinutes);
        return List.of(new GpuProcess(pid, GpuProcess.Type.COMPUTE, memoryMiB, owner));
    }
}
