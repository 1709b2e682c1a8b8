package org.corelink.cluster.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.simulation.SimulatedNight;
import org.corelink.cluster.simulation.SimulatedNight.Fault;
import org.corelink.cluster.simulation.SimulatedNight.FaultKind;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.Detail.Outage;

/** The events of simulated nodes from before their start: an update two days ago, and the faults of the last night. */
public final class SimulatedEvents {
    private static final long UPDATE_BEFORE = 40 * 3_600;
    private static final long UPDATE_STEP = 30;
    private static final long MILLIS = 1_000;

    /** Time until the other nodes report the last minute of a lost node. */
    private static final long LAST_MINUTE = 25;

    private static final Detail LOST = new Outage(
            Outage.Symptom.NO_RESPONSE,
            new Outage.Power(List.of(0, 1), 410, 1_680),
            "mce: [Hardware Error]: Machine check events logged",
            null,
            false,
            null);

    private SimulatedEvents() {}

    /** All events, by time. */
    public static List<ClusterEvent> of(SimulatedPast past) {
        SimulatedNight night = new SimulatedNight(past.end());
        List<ClusterEvent> events = new ArrayList<>();
        past.numbers().forEach((id, number) -> {
            long update = night.end() - UPDATE_BEFORE + UPDATE_STEP * number;
            events.add(
                    event(update, EventKind.RESTARTED, id, number, List.of(), new Detail.Text("CoreLink was updated")));
            night.of(number).forEach(fault -> {
                List<Integer> gpus = fault.gpu() == SimulatedNight.NO_GPU ? List.of() : List.of(fault.gpu());
                events.add(delayed(event(fault.start(), start(fault), id, number, gpus, detail(fault)), night));
                if (fault.kind() == FaultKind.NODE_DOWN) {
                    events.add(problem(fault.start() + LAST_MINUTE, id, number, ProblemKind.LAST_MINUTE, LOST));
                    events.add(problem(
                            fault.end() + 1, id, number, ProblemKind.CRASHED, new Detail.Reboot(SimulatedNight.CRASH)));
                }
                if (fault.end() < night.end()) {
                    events.add(delayed(
                            event(
                                    fault.end(),
                                    end(fault),
                                    id,
                                    number,
                                    gpus,
                                    fault.kind() == FaultKind.NODE_DOWN ? Detail.NONE : detail(fault)),
                            night));
                }
            });
        });
        return events.stream()
                .sorted(Comparator.comparingLong(ClusterEvent::number))
                .toList();
    }

    /** The time in milliseconds is its number, as for the first event of a console; the number of the node makes it unique. */
    private static ClusterEvent event(
            long seconds, EventKind kind, NodeId id, int number, List<Integer> gpus, Detail detail) {
        String name = String.format(Locale.ROOT, "sim-%03d", number);
        EventDetails details = EventDetails.of(kind, id, name, gpus, detail);
        return new ClusterEvent(seconds * MILLIS + number, Instant.ofEpochSecond(seconds), details);
    }

    /** As late as a real node reports it, but not in the future. */
    private static ClusterEvent delayed(ClusterEvent event, SimulatedNight night) {
        long delay = Math.clamp(
                night.end() - 1 - event.time().getEpochSecond(),
                0,
                event.news().delay().toSeconds());
        return new ClusterEvent(event.number() + delay * MILLIS, event.time().plusSeconds(delay), event.news());
    }

    private static ClusterEvent problem(long seconds, NodeId id, int number, ProblemKind kind, Detail detail) {
        EventDetails news =
                event(seconds, EventKind.PROBLEM, id, number, List.of(), detail).news();
        EventDetails details =
                new EventDetails(news.kind(), id, news.host(), List.of(), 1, kind.key(), detail, List.of());
        return new ClusterEvent(seconds * MILLIS + number, Instant.ofEpochSecond(seconds), details);
    }

    private static EventKind start(Fault fault) {
        return switch (fault.kind()) {
            case GPU_LOST -> EventKind.GPU_LOST;
            case GPU_HOT -> EventKind.GPU_HOT;
            case NODE_DOWN -> EventKind.DOWN;
        };
    }

    private static EventKind end(Fault fault) {
        return switch (fault.kind()) {
            case GPU_LOST -> EventKind.GPU_BACK;
            case GPU_HOT -> EventKind.GPU_COOL;
            case NODE_DOWN -> EventKind.RESTARTED;
        };
    }

    private static Detail detail(Fault fault) {
        return switch (fault.kind()) {
            case GPU_LOST -> Detail.NONE;
            case GPU_HOT -> new Detail.Temperature(93, true);
            case NODE_DOWN -> new Detail.Text("no response to 36 probes in 3.7 s");
        };
    }
}
