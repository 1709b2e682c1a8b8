package org.corelink.cluster.simulation;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which simulated nodes run. A node's number decides its hardware, jobs and faults, and about half of all numbers have a fault. A healthy
 * lab replaces most of those with numbers that have none.
 *
 * @param size number of nodes, 0 to 254
 * @param hasAllFaults whether every node keeps its own number
 * @param demo whether this node is a part of the lab, with {@link PretendGpus}
 */
public record SimulatedLab(int size, boolean hasAllFaults, Demo demo) {
    public static final SimulatedLab NONE = new SimulatedLab(0, false);

    private static final int MAX_SIZE = 254;

    /** Faults repeat with this period. */
    private static final int PERIOD = 16;

    /** The numbers in each period that have no fault. */
    private static final List<Integer> HEALTHY = List.of(0, 1, 4, 7, 11);

    /** The nodes of the jobs and model servers that the demonstration shows. */
    private static final Set<Integer> STORY = Set.of(1, 2, 4, 7, 8);

    /** Later nodes keep their number at this distance, which goes through all faults because it has no divisor in common with the period. */
    private static final int FAULT_DISTANCE = 5;

    private static final int FIRST_FAULT = 25;

    public SimulatedLab {
        if (size < 0 || size > MAX_SIZE) {
            throw new IllegalArgumentException("the number of simulated nodes must be between 0 and " + MAX_SIZE);
        }
    }

    public SimulatedLab(int size, boolean hasAllFaults) {
        this(size, hasAllFaults, Demo.NONE);
    }

    public boolean isDemo() {
        return demo != Demo.NONE;
    }

    /** The number of each node, all different. */
    public List<Integer> numbers() {
        return IntStream.rangeClosed(1, size).map(this::number).boxed().toList();
    }

    private int number(int place) {
        boolean keepsNumber = hasAllFaults
                || STORY.contains(place)
                || HEALTHY.contains(place % PERIOD)
                || (place >= FIRST_FAULT && place % FAULT_DISTANCE == 0);
        return keepsNumber ? place : (MAX_SIZE + place) * PERIOD + HEALTHY.get(place % HEALTHY.size());
    }
}
