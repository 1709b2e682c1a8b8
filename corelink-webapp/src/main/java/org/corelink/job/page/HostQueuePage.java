package org.corelink.job.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.job.reservation.NodeBookings;
import org.corelink.job.reservation.NodeBookings.Queued;
import org.corelink.ui.context.Console;

/** Who is queued for this node's GPUs, for the start page of a single node. */
@Named
@RequestScoped
public class HostQueuePage {
    private final List<Queued> queue;

    @Inject
    public HostQueuePage(Console console) {
        queue = console.view().self().map(NodeBookings::queue).orElse(List.of());
    }

    public int getCount() {
        return queue.stream().mapToInt(Queued::count).sum();
    }

    public String getUsers() {
        return queue.stream()
                .map(Queued::user)
                .filter(user -> !user.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
