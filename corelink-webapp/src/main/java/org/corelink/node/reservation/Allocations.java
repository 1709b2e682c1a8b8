package org.corelink.node.reservation;

import java.util.List;

/**
 * What an {@link AllocationSource} found.
 *
 * @param isPresent whether the scheduler is used on this node. If not, it holds no GPU, including those that are detected later
 * @param identified the jobs or pods whose GPUs are known
 * @param unknown GPUs that a job or pod may hold: see {@link Reservation#unknown}. They may overlap with the others
 * @param warnings causes and next steps. Each is logged once for as long as it applies
 */
public record Allocations(
        boolean isPresent, List<Reservation> identified, List<Reservation> unknown, List<String> warnings) {
    public static final Allocations NO_SCHEDULER = new Allocations(false, List.of(), List.of(), List.of());

    public Allocations {
        identified = List.copyOf(identified);
        unknown = List.copyOf(unknown);
        warnings = List.copyOf(warnings);
    }
}
