package org.corelink.job.load;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.SchedStat;

/**
 * Follows the threads of a process other than its main thread. If there are too many to read, it keeps the busy ones, and tries the
 * others in turn. Not thread-safe.
 */
final class ThreadSampler {

    private final LinuxProcess process;
    private final Deque<LinuxProcess> candidates = new ArrayDeque<>();
    private Map<LinuxProcess, SchedStat> followed = Map.of();

    ThreadSampler(LinuxProcess process) {
        this.process = process;
    }

    /** What the followed threads have done since the last call. Reads at most {@code maxReads} files. */
    SchedStat sample(int threads, int maxReads) {
        // Half of the reads remain for new threads.
        boolean hasRoom = threads <= maxReads / 2;
        Map<LinuxProcess, SchedStat> next = new HashMap<>();
        SchedStat total = SchedStat.ZERO;
        int reads = 0;
        for (Map.Entry<LinuxProcess, SchedStat> thread : followed.entrySet()) {
            if (reads < maxReads) {
                reads++;
                SchedStat now = SchedStat.read(thread.getKey());
                SchedStat change = now.since(thread.getValue());
                total = change.isKnown() ? total.plus(change) : total;
                if (change.running() > 0 || (hasRoom && now.isKnown())) {
                    next.put(thread.getKey(), now);
                }
            }
        }
        if (next.size() < threads - 1 && reads < maxReads) {
            addCandidates(next, Math.min(maxReads - reads, Math.max(1, maxReads / 2)));
        }
        followed = next;
        return total;
    }

    private void addCandidates(Map<LinuxProcess, SchedStat> next, int maxReads) {
        if (candidates.isEmpty()) {
            candidates.addAll(process.threads());
        }
        int reads = 0;
        while (reads < maxReads && !candidates.isEmpty()) {
            LinuxProcess thread = candidates.pop();
            if (thread.pid() != process.pid() && !next.containsKey(thread)) {
                reads++;
                next.put(thread, SchedStat.read(thread));
            }
        }
    }
}
