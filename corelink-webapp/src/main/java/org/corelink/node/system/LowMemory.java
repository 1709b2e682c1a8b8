package org.corelink.node.system;

import java.time.Duration;
import org.corelink.node.linux.HostCounters;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long this node has been almost out of memory. Caches count as available. Other nodes can't tell from its available memory,
 * because that leaves out ZFS's cache. Not thread-safe.
 */
final class LowMemory {
    private static final int MIN_AVAILABLE_PERCENT = 5;

    /** This much is enough to start a process and to log in, however large the node is. */
    private static final long ENOUGH_KIB = 8L << 20;

    private final HostCounters counters;
    private @Nullable Duration since;

    LowMemory(HostCounters counters) {
        this.counters = counters;
    }

    /** In seconds, rounded down to minutes; null unless memory was low in every sample for a minute. */
    @Nullable
    Long update(HostCounters.@Nullable Memory memory, Duration uptime) {
        if (memory == null || !isLow(memory)) {
            since = null;
            return null;
        }
        if (since == null) {
            since = uptime;
        }
        long minutes = uptime.minus(since).toMinutes();
        return minutes > 0 ? (Long) (60 * minutes) : null;
    }

    private boolean isLow(HostCounters.Memory memory) {
        long limit = Math.min(ENOUGH_KIB, memory.totalKiB() * MIN_AVAILABLE_PERCENT / 100);
        return memory.availableKiB() < limit && memory.availableKiB() + counters.reclaimableZfsKiB() < limit;
    }
}
