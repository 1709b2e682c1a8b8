package org.corelink.node.wire;

import java.time.Duration;
import java.util.List;
import org.corelink.gossip.Payload;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.StateDraft;
import org.jspecify.annotations.Nullable;

/**
 * The last known values of a node. A field that has no room in a heartbeat follows in parts, which takes up to a minute. Until then, its
 * former value counts. A field is unknown again if neither a supplement nor the heartbeats since its first part have it. For one thread.
 */
final class KnownValues {
    /** After a longer silence, former values are unknown. */
    private static final long MOST_SILENCE = Duration.ofMinutes(2).toMillis();

    private final SupplementReceiver supplement = new SupplementReceiver();
    private long heardMillis;
    private double uptime;

    /** Null until the node has sent all fields. */
    private @Nullable StateDraft known;

    /** The heartbeat with the first part of the current supplement; null if it was lost. */
    private @Nullable StateDraft first;

    /** What the heartbeats after the first part had. */
    private @Nullable StateDraft later;

    /**
     * Adds a heartbeat.
     *
     * @param inventory the same as the reading in the open format
     * @param millis the sender's wall clock
     * @return former values of the fields that are missing there; null if there are none, or if they are not known yet
     */
    @Nullable
    StateDraft after(StateDraft reading, StateDraft inventory, long millis, PayloadKind parts) {
        forgetAnotherRun(reading, millis);
        Payload part = NodeFields.PART.in(reading);
        if (NodeState.GPUS_NOT_READ.equals(NodeFields.GPU_PROBLEM.in(reading))) {
            // CoreLink has just started there. The programs of the node go on.
            return known;
        }
        StateDraft sent = (inventory == reading ? reading : reading.with(inventory)).lasting();
        if (part == null) {
            known = ProcessFields.joined(sent, null);
            return null;
        }
        if (SupplementReceiver.isFirst(part)) {
            first = sent;
            later = null;
        } else {
            later = ProcessFields.joined(sent, later);
        }
        StateDraft complete = supplement.add(part, parts);
        if (complete != null) {
            StateDraft before = first == null ? known : first;
            StateDraft all = ProcessFields.joined(before == null ? complete : complete.with(before), null);
            known = later == null ? all : ProcessFields.joined(later, all);
        } else if (known != null) {
            known = ProcessFields.joined(sent, known);
        }
        return known;
    }

    private void forgetAnotherRun(StateDraft reading, long millis) {
        double newest = MetricFields.in(reading).getOrDefault(NodeMetric.UPTIME, uptime);
        if (newest < uptime || Math.abs(millis - heardMillis) > MOST_SILENCE) {
            known = null;
            first = null;
            later = null;
        }
        uptime = newest;
        heardMillis = millis;
    }

    /** Fields that are left out when there is nothing to say. Their former value is over. */
    static final List<WireField<?>> PASSING = List.of(
            ReservationFields.QUESTION,
            ReservationFields.REPLIES,
            FailureField.FAILURES,
            GpuFields.STATE,
            GpuFields.REASON,
            GpuFields.NOT_FREE,
            GpuFields.THROTTLE,
            NodeFields.GPU_ERROR,
            NodeFields.AT,
            NodeFields.AGES,
            NodeFields.ID_COPIED,
            NodeFields.MISSES_ALL,
            NodeFields.MISSED,
            NodeFields.PART);
}
