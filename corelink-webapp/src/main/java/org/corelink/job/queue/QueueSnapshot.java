package org.corelink.job.queue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.node.linux.RunningProcess;

/**
 * The queue at one moment, for any thread.
 *
 * @param leases of the jobs that have processes
 * @param waiting the number of queued jobs, without those that are just starting
 * @param starting the numbers of those
 * @param clients those of the jobs that haven't started
 * @param users the name of the user of each of those
 * @param busyClients those of all other jobs
 * @param line computes the order of the waiting jobs
 */
public record QueueSnapshot(
        List<Lease> leases,
        int waiting,
        Set<Long> starting,
        Map<QueueClient, QueueEvent.Contact> clients,
        Map<QueueClient, String> users,
        Set<QueueClient> busyClients,
        boolean isStorageFailing,
        Supplier<List<GpuRequest>> line) {
    /** The process that keeps the GPUs of each job, by {@link Lease#run}. */
    public Map<String, RunningProcess> holders() {
        return leases.stream().collect(Collectors.toUnmodifiableMap(Lease::run, Lease::process, (first, _) -> first));
    }

    /** The position of each client's next job. */
    public Map<QueueClient, Integer> positions() {
        Map<QueueClient, Integer> positions = new HashMap<>();
        int position = 0;
        for (GpuRequest request : line.get()) {
            positions.putIfAbsent(request.client(), ++position);
        }
        return positions;
    }

    public boolean isEmpty() {
        return clients.isEmpty() && busyClients.isEmpty();
    }
}
