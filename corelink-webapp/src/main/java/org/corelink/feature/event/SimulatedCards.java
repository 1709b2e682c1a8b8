package org.corelink.feature.event;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.corelink.cluster.simulation.SimulatedNight;
import org.corelink.cluster.simulation.SimulatedNight.Fault;
import org.corelink.cluster.simulation.SimulatedNight.FaultKind;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.gossip.NodeId;

/** The records of simulated cards that were lost. One of them had failed in another node before. */
public final class SimulatedCards {
    private static final int MOVED = 1;
    private static final int FORMER_NODE = 2;
    private static final int FORMER_GPU = 5;
    private static final Duration INSTALLED = Duration.ofDays(90);
    private static final Duration LOST_BEFORE = Duration.ofDays(33);
    private static final Duration MOVED_BEFORE = Duration.ofDays(32);

    private SimulatedCards() {}

    /** The records of all lost cards, the oldest event first. */
    public static List<CardEvent> of(SimulatedPast past) {
        SimulatedNight night = new SimulatedNight(past.end());
        List<CardEvent> events = new ArrayList<>();
        past.numbers().forEach((id, number) -> {
            for (Fault fault : night.of(number)) {
                if (fault.kind() == FaultKind.GPU_LOST) {
                    add(past, id, number, fault, events);
                }
            }
        });
        return events;
    }

    private static void add(SimulatedPast past, NodeId id, int number, Fault fault, List<CardEvent> events) {
        String card = past.card(number, fault.gpu());
        Instant end = Instant.ofEpochSecond(past.end());
        Instant installed = end.minus(INSTALLED);
        for (Map.Entry<NodeId, Integer> former : past.numbers().entrySet()) {
            if (number == MOVED && former.getValue() == FORMER_NODE) {
                events.add(event(installed, card, former.getKey(), FORMER_NODE, FORMER_GPU, ""));
                events.add(event(end.minus(LOST_BEFORE), card, former.getKey(), FORMER_NODE, FORMER_GPU, "gpu-lost"));
                installed = end.minus(MOVED_BEFORE);
            }
        }
        events.add(event(installed, card, id, number, fault.gpu(), ""));
        events.add(event(Instant.ofEpochSecond(fault.start()), card, id, number, fault.gpu(), "gpu-lost"));
    }

    private static CardEvent event(Instant time, String card, NodeId node, int number, int gpu, String problem) {
        String host = String.format(Locale.ROOT, "sim-%03d", number);
        return new CardEvent(time, card, node, host, gpu, problem, problem.isEmpty() ? "" : "GPU " + gpu + " lost");
    }
}
