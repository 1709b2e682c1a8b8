package org.corelink.job.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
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
 * @param holdsAllGpus whether only the end of a job can free one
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
        boolean holdsAllGpus,
        Supplier<List<GpuRequest>> line) {
    static QueueSnapshot of(
            Collection<QueueJob> jobs,
            Function<QueueClient, QueueEvent.Contact> contacts,
            boolean isStorageFailing,
            GpuScheduler scheduler) {
        List<Lease> leases = new ArrayList<>();
        List<GpuRequest> waiting = new ArrayList<>(jobs.size());
        Set<Long> starting = new HashSet<>();
        Map<QueueClient, String> users = new HashMap<>();
        Set<QueueClient> busy = new HashSet<>();
        for (QueueJob job : jobs) {
            if (job.phase instanceof Phase.Waiting) {
                if (waiting.isEmpty() || !Objects.equals(waiting.getLast().client(), job.client())) {
                    users.put(job.client(), job.labels.user());
                }
                waiting.add(job.request);
                continue;
            }
            if (job.phase instanceof Phase.Holding holding && !(holding instanceof Phase.Finishing)) {
                leases.add(holding.lease());
            }
            if (job.phase instanceof Phase.Offered || job.phase instanceof Phase.Starting) {
                starting.add(job.number);
            }
            if (starting.contains(job.number) || job.phase instanceof Phase.Cancelled) {
                users.put(job.client(), job.labels.user());
            } else {
                busy.add(job.client());
            }
        }
        return new QueueSnapshot(
                List.copyOf(leases),
                waiting.size(),
                Set.copyOf(starting),
                users.keySet().stream().collect(Collectors.toUnmodifiableMap(client -> client, contacts)),
                Map.copyOf(users),
                Set.copyOf(busy),
                isStorageFailing,
                scheduler.unheld(leases).size() <= starting.size(),
                scheduler.line(waiting, leases));
    }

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
