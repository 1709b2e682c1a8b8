package org.corelink.job.kill;

import java.util.HashMap;
import java.util.Map;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Remembers for {@link JobEnding#GRACE} which processes got SIGTERM. Many programs exit immediately on a second one, without their
 * checkpoint. Thread-safe.
 */
@Impure
final class SentSigterms {
    private final Map<RunningProcess, Long> sentNanos = new HashMap<>();

    /** Notes that the plan's processes get SIGTERM now. False if they are still saving after one. */
    synchronized boolean claim(KillPlan plan) {
        long now = System.nanoTime();
        sentNanos.values().removeIf(sent -> now - sent > JobEnding.GRACE.toNanos());
        boolean isStopping = plan.workers().isEmpty()
                ? plan.processes().stream().anyMatch(sentNanos::containsKey)
                : sentNanos.keySet().containsAll(plan.workers());
        if (!isStopping) {
            plan.processes().forEach(process -> sentNanos.put(process, now));
        }
        return !isStopping;
    }

    /** Allows another try after a signal that couldn't be sent. */
    synchronized void release(KillPlan plan) {
        plan.processes().forEach(sentNanos::remove);
    }
}
