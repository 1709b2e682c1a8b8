package org.corelink.job;

import org.jspecify.annotations.Nullable;

/** What a job's processes on an idle GPU have done in the last minutes, from the most to the least sign of life. */
public enum WorkerActivity {
    /** They use files or the network, or their children work. */
    PROGRESSING,
    /** They only use the CPU, which can be work or an endless loop. */
    COMPUTING,
    /** The GPU isn't idle, hasn't been for long, or the processes can't be read. */
    UNKNOWN,
    ASLEEP;

    private static final int IDLE_PERCENT = 5;

    /** Whether a GPU with this utilization is idle. */
    public static boolean isIdle(@Nullable Integer percent) {
        return percent != null && percent <= IDLE_PERCENT;
    }
}
