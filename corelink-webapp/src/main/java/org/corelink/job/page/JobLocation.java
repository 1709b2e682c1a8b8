package org.corelink.job.page;

import java.util.List;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobEntry;
import org.jspecify.annotations.Nullable;

/**
 * Where a job runs, as a link names it. Pages that only know a process or a GPU link to jobs this way.
 *
 * @param gpu index; empty for any
 * @param pid of a process on that GPU; empty for any
 */
record JobLocation(String node, String gpu, String pid) {
    /** The active jobs there. A stalled job also counts where its likely cause is, because it may have no process left there. */
    List<JobEntry> find(List<JobEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.state().isActive() && entry.status() != null && has(entry.status()))
                .toList();
    }

    private boolean has(JobStatus status) {
        boolean hasProcess = status.job().gpus().stream()
                .filter(each -> isAt(each.key().node(), each.key().gpu()))
                .anyMatch(each -> pid.isEmpty()
                        || each.processes().stream().map(String::valueOf).anyMatch(pid::equals));
        return hasProcess
                || (pid.isEmpty() && status.suspects().stream().anyMatch(each -> isAt(each.node(), each.gpu())));
    }

    private boolean isAt(NodeId id, @Nullable Integer index) {
        return id.value().equals(node) && (gpu.isEmpty() || gpu.equals(String.valueOf(index)));
    }
}
