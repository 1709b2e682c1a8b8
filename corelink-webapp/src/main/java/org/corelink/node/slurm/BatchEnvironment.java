package org.corelink.node.slurm;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives a job's allocation from the environment of its batch script or interactive shell, for when the controller can't be asked.
 *
 * <p>Other steps are no evidence. They can have fewer GPUs than their job, and with {@code ConstrainDevices=yes}, each task numbers its GPUs
 * from 0.
 */
final class BatchEnvironment {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,10}");
    private static final Pattern NAME = Pattern.compile("[0-9]{1,10}(?:[_+][0-9]{1,10})?");

    /** Slurm sets none of these for a job without GPUs. */
    private static final List<String> GPU_VARIABLES = List.of(
            "SLURM_JOB_GPUS",
            "SLURM_GPUS_ON_NODE",
            "SLURM_SHARDS_ON_NODE",
            "CUDA_VISIBLE_DEVICES",
            "ROCR_VISIBLE_DEVICES");

    private static final String COMPONENT = "SLURM_JOB_ID_HET_GROUP_";

    private BatchEnvironment() {}

    /**
     * The allocation; empty if the program has cleared or overwritten Slurm's variables.
     *
     * @param id from the job's cgroup
     *
     */
    static Optional<SlurmJob> parse(String id, String user, Map<String, String> variables) {
        String ownId = variables.getOrDefault("SLURM_JOB_ID", "");
        String name = name(ownId, variables);
        String node = variables.get("SLURMD_NODENAME");
        if (node == null || !NAME.matcher(name).matches() || (NUMBER.matcher(id).matches() && !id.equals(ownId))) {
            return Optional.empty();
        }
        Instant end = SlurmJob.end(
                variables.getOrDefault("SLURM_JOB_START_TIME", ""), variables.getOrDefault("SLURM_JOB_END_TIME", ""));
        boolean isHolder = SlurmRow.HOLDER.equals(variables.get("SLURM_JOB_NAME"));
        return gpus(variables).map(gpus -> new SlurmJob(name, user, gpus, gpus.size(), end, node, isHolder));
    }

    private static Optional<Set<Integer>> gpus(Map<String, String> variables) {
        if (GPU_VARIABLES.stream().noneMatch(variables::containsKey)) {
            return Optional.of(Set.of());
        }
        String count = variables.get("SLURM_GPUS_ON_NODE");
        return SlurmJob.numbers(variables.getOrDefault("SLURM_JOB_GPUS", ""))
                .filter(gpus -> count == null || count.equals(Integer.toString(gpus.size())));
    }

    /**
     * Each array task has its own job ID, which is not less than the array's. So does each component of a heterogeneous job. Variables that
     * don't fit were inherited from the job in which this one was submitted.
     */
    private static String name(String id, Map<String, String> variables) {
        for (int component = 0; variables.containsKey(COMPONENT + component); component++) {
            if (id.equals(variables.get(COMPONENT + component))) {
                return variables.get(COMPONENT + 0) + "+" + component;
            }
        }
        String array = variables.getOrDefault("SLURM_ARRAY_JOB_ID", "");
        String task = variables.getOrDefault("SLURM_ARRAY_TASK_ID", "");
        boolean isTask = Stream.of(id, array, task).allMatch(NUMBER.asMatchPredicate())
                && Long.parseLong(array) <= Long.parseLong(id);
        return isTask ? array + "_" + task : id;
    }
}
