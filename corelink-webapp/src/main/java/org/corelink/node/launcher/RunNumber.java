package org.corelink.node.launcher;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.corelink.node.linux.HostCounters;
import org.jspecify.annotations.Nullable;

/**
 * A number that the processes of a job share. For a job on several nodes it comes from the rendezvous address in their environment, and
 * nodes of all releases must compute the same one. Otherwise it comes from the launcher, so it survives a restart of the workers.
 */
final class RunNumber {
    /** Set by launchers. A worker that is alone needs no others. */
    private static final List<String> SIZES = List.of("WORLD_SIZE", "OMPI_COMM_WORLD_SIZE", "PMI_SIZE", "SLURM_NTASKS");

    /** Environment variables whose values are equal on all nodes of a job, and differ between jobs. */
    private static final List<List<String>> RENDEZVOUS = List.of(
            List.of("MASTER_ADDR", "MASTER_PORT"), List.of("PMIX_NAMESPACE"), List.of("SLURM_JOB_ID", "SLURM_STEP_ID"));

    private RunNumber() {}

    /**
     * The number of a worker; null if its environment can't be read.
     *
     * @param group what the job's processes on this node have in common
     */
    static @Nullable Long of(ProcessRole worker, ProcessRole launcher, String group) {
        if (worker.environment().isEmpty()) {
            return null;
        }
        String host = new HostCounters(worker.source().proc()).bootId();
        // Ranks that were started by hand are their own launchers, and only have their rendezvous in common.
        String rendezvous = rendezvous((isOnOneNode(worker) ? launcher : worker).environment(), host);
        CRC32C sum = new CRC32C();
        sum.update((rendezvous.isEmpty() ? host + " " + group : rendezvous).getBytes(StandardCharsets.UTF_8));
        return sum.getValue();
    }

    static boolean hasPeers(Map<String, String> environment) {
        return SIZES.stream().map(environment::get).anyMatch(size -> size != null && size.matches("[0-9]{2,9}|[2-9]"));
    }

    private static boolean isOnOneNode(ProcessRole worker) {
        String size = worker.variable("WORLD_SIZE");
        return isLoopback(worker.variable("MASTER_ADDR"))
                || (!size.isEmpty() && size.equals(worker.variable("LOCAL_WORLD_SIZE")));
    }

    private static boolean isLoopback(String address) {
        return address.matches("localhost|127\\..*|::1|0\\.0\\.0\\.0");
    }

    /** Where the processes of a distributed job meet; empty if this one works alone. */
    private static String rendezvous(Map<String, String> environment, String host) {
        if (!hasPeers(environment)) {
            return "";
        }
        boolean isLocal = isLoopback(environment.getOrDefault("MASTER_ADDR", ""));
        return RENDEZVOUS.stream()
                .filter(environment.keySet()::containsAll)
                .findFirst()
                .map(names -> names.stream().map(environment::get).collect(Collectors.joining(" "))
                        + (isLocal && names.contains("MASTER_ADDR") ? " " + host : ""))
                .orElse("");
    }
}
