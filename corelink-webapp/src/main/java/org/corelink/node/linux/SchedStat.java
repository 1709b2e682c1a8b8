package org.corelink.node.linux;

/** The seconds that a thread has spent on a core, and waiting for one; NaN if unknown. */
public record SchedStat(double running, double waiting) {
    public static final SchedStat ZERO = new SchedStat(0, 0);
    public static final SchedStat UNKNOWN = new SchedStat(Double.NaN, Double.NaN);

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int TIME_SLICES = 2;

    /** Reads a thread. A process has the values of its main thread. */
    public static SchedStat read(LinuxProcess thread) {
        String text = KernelText.readShort(thread.directory().resolve("schedstat"));
        // A kernel that doesn't collect these statistics reports zeros.
        return KernelText.field(text, TIME_SLICES) > 0
                ? new SchedStat(
                        KernelText.field(text, 0) / NANOS_PER_SECOND, KernelText.field(text, 1) / NANOS_PER_SECOND)
                : UNKNOWN;
    }

    public boolean isKnown() {
        return !Double.isNaN(running + waiting);
    }

    public SchedStat plus(SchedStat other) {
        return new SchedStat(running + other.running, waiting + other.waiting);
    }

    public SchedStat since(SchedStat before) {
        return new SchedStat(Math.max(0, running - before.running), Math.max(0, waiting - before.waiting));
    }
}
