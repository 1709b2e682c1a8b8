package org.corelink.job.run;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.job.JobLabels;
import org.corelink.job.RunPeriod;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.PendingReboot;
import org.corelink.shared.Impure;

/** Notices queued jobs that another node could start now. They don't move by themselves. */
@Impure
public final class StrandedJobs {
    private StrandedJobs() {}

    /** Advice for the owner of these queued jobs; empty if no other node has free GPUs for one of them. */
    public static Optional<String> advice(List<JobPart> queued, List<GpuPause> pauses, ClusterView view, Instant now) {
        List<NodeView> idle = view.nodes().stream()
                .filter(node -> Placement.isTrusted(node)
                        && node.maintenance(now).isEmpty()
                        && !PendingReboot.isOn(node)
                        && NodeLoad.waiting(node) == 0)
                .toList();
        Set<List<Object>> seen = new HashSet<>();
        for (JobPart job : queued) {
            JobLabels labels = job.record().labels();
            String text = labels.stored() == null ? null : labels.stored().search();
            RunPeriod period = RunPeriod.of(labels.user(), now, labels.options().timeLimit());
            if (text != null
                    && labels.options().maxRunning() == null
                    && seen.add(List.of(
                            job.node(), text, labels.requestedGpus(), period, pauses.isEmpty() ? "" : labels.sweep()))
                    && Query.parse(text) instanceof QueryResult.Understood(Query query)) {
                GpuSearch search = new GpuSearch(query, labels.user(), () -> view);
                Optional<NodeView> free = idle.stream()
                        .filter(node -> !node.id().equals(job.node())
                                && search.free(node, period)
                                                - NodeLoad.paused(pauses, node, search, labels.sweep(), now)
                                                        .size()
                                        >= labels.requestedGpus())
                        .findFirst();
                if (free.isPresent()) {
                    return Optional.of(free.get().name() + " has free GPUs for jobs that you have queued on "
                            + job.host() + ". To spread them: corelink rerun queued --node any");
                }
            }
        }
        return Optional.empty();
    }
}
