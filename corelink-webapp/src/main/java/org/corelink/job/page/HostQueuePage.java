package org.corelink.job.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.job.cluster.JobCounts;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.reservation.NodeBookings;
import org.corelink.job.reservation.NodeBookings.Queued;
import org.corelink.ui.context.Console;

/** The number of jobs, and who is queued, for the start page of a single node. */
@Named
@RequestScoped
public class HostQueuePage {
    private final List<Queued> queue;
    private final JobCounts counts;

    @Inject
    public HostQueuePage(Console console) {
        queue = console.view().self().map(NodeBookings::queue).orElse(List.of());
        counts = console.get(JobTracker.class).counts(console.view());
    }

    public JobCounts getCounts() {
        return counts;
    }

    public String getUsers() {
        return queue.stream()
                .map(Queued::user)
                .filter(user -> !user.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
