package org.corelink.node.gpu;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Whether a GPU works.
 *
 * @param state in one word
 * @param reason in the driver's words; for one that works a remark, or null
 */
public record GpuCondition(State state, @Nullable String reason) {
    /** Longest reason that is kept, in characters. */
    public static final int MAX_REASON_LENGTH = 64;

    public static final GpuCondition WORKING = new GpuCondition(State.WORKING, null);

    /** The driver's words for a card that does not answer on the bus any more. */
    public static final String LOST = "GPU is lost";

    /** A remark: faulty rows of memory are replaced at the next reset. Until then, the card works normally. */
    public static final String REMAPPING_PENDING = "a reset must replace faulty memory rows";

    /** A fault of the card's memory that does not end. */
    public static final String REMAPPING_FAILED = "faulty memory rows cannot be replaced: return the GPU";

    /** Begins the advice of a driver for which {@link GpuMetric#RECOVERY_ACTION} has no number. */
    public static final String ADVICE = "the driver advises ";

    /** Never had any reading, such as an accelerator that is no GPU. Nothing is wrong with it, and no program is known to be able to use it. */
    public static final GpuCondition UNKNOWN_DEVICE =
            new GpuCondition(State.WORKING, "CoreLink does not know this device");

    /** A MIG GPU that works, but whose memory and processes need the driver's monitor capability. */
    public static final GpuCondition MIG_DENIED =
            new GpuCondition(State.WORKING, "no permission to read MIG memory and processes");

    /** Of a GPU that had readings before. */
    public static final GpuCondition NO_READINGS = new GpuCondition(State.UNKNOWN, "the driver gives no readings");

    /** A GPU is hung if it returns errors for {@link #HUNG_ERRORS} of these. Broken fan and power sensors are common, and harmless. */
    public static final Set<GpuMetric> VITAL =
            Set.of(GpuMetric.UTILIZATION, GpuMetric.MEMORY_USED, GpuMetric.TEMPERATURE, GpuMetric.PERFORMANCE_STATE);

    public static final int HUNG_ERRORS = 2;

    /** Former releases publish a pending replacement of rows as an error. */
    public GpuCondition {
        state = REMAPPING_PENDING.equals(reason) ? State.WORKING : state;
    }

    public enum State {
        WORKING,
        /** It does not answer on the bus any more. */
        LOST,
        /** The driver reports an error. */
        ERROR,
        /** The GPU has no readings, and the driver reports no reason. */
        UNKNOWN
    }

    /**
     * For a source without error codes: the condition of a GPU from the messages and readings of a sample.
     * A GPU that is lost, needs a reset, another action or a
     * replacement is broken, even if some readings are available; one that only waits for a remapping works. Any other
     * error counts only if all readings are missing, because many GPUs have a broken fan sensor.
     *
     * @param hasReading whether it gave any reading
     * @param faults errors instead of values, in the driver's words; without "not supported" and the like
     */
    public static GpuCondition of(boolean hasReading, Collection<String> faults) {
        for (String fault : faults) {
            GpuCondition condition = ofFault(fault);
            if (condition.state == State.LOST
                    || fault.equals(REMAPPING_FAILED)
                    || fault.startsWith(ADVICE)
                    || (!fault.equals(REMAPPING_PENDING)
                            && fault.toLowerCase(Locale.ROOT).contains("reset"))) {
                return condition;
            }
        }
        if (hasReading) {
            return faults.contains(REMAPPING_PENDING) ? new GpuCondition(State.WORKING, REMAPPING_PENDING) : WORKING;
        }
        return faults.isEmpty() ? NO_READINGS : ofFault(faults.iterator().next());
    }

    /** The condition of a card that gives nothing but this. */
    public static GpuCondition ofFault(String fault) {
        boolean lost = fault.toLowerCase(Locale.ROOT).contains(LOST.toLowerCase(Locale.ROOT));
        return new GpuCondition(
                lost ? State.LOST : State.ERROR, lost ? LOST : PrintableText.clean(fault, MAX_REASON_LENGTH));
    }

    /** A GPU that doesn't work, with the driver's message. */
    public static GpuCondition error(String message) {
        return new GpuCondition(State.ERROR, PrintableText.clean(message, MAX_REASON_LENGTH));
    }

    /** Whether all that is wrong are worn rows of its memory, which lasts until somebody acts. */
    public boolean isMemoryWorn() {
        return REMAPPING_PENDING.equals(reason) || REMAPPING_FAILED.equals(reason);
    }

    /** The condition of a MIG GPU after the driver denied access to its memory. A fault takes precedence. */
    public GpuCondition withMigDenied() {
        return equals(WORKING) || equals(NO_READINGS) ? MIG_DENIED : this;
    }

    /** Whether it is no GPU that CoreLink can read. */
    public boolean isUnknownDevice() {
        return equals(UNKNOWN_DEVICE);
    }

    public boolean isWorking() {
        return state == State.WORKING;
    }
}
