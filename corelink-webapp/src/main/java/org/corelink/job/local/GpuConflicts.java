package org.corelink.job.local;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.owner.UserName;

/** Compares the GPUs that {@code corelink run} has given to jobs with those that other jobs use. */
final class GpuConflicts {
    private GpuConflicts() {}

    /** Notes each conflict in both jobs. Records don't tell the instances of a MIG GPU apart, so those have none. */
    static void find(List<OpenJob> jobs, List<Gpu> gpus) {
        Set<Integer> whole = gpus.stream()
                .filter(gpu -> !gpu.inventory().mig().isEnabled())
                .map(Gpu::index)
                .collect(Collectors.toSet());
        Map<Integer, OpenJob> holders = new HashMap<>();
        for (OpenJob job : jobs) {
            if (job.hasLease()) {
                job.toRecord().givenGpus().stream().filter(whole::contains).forEach(gpu -> holders.put(gpu, job));
            }
        }
        for (OpenJob job : holders.isEmpty() ? List.<OpenJob>of() : jobs) {
            JobRecord record = job.toRecord();
            for (JobRecord.GpuUse use : record.gpus()) {
                OpenJob holder = holders.get(use.index());
                if (holder != null
                        && !holder.equals(job)
                        && use.hasProcesses()
                        && isStranger(record, use.index(), holder.labels())) {
                    job.add(new JobFindings.Conflict(
                            use.index(), true, holder.labels().user()));
                    holder.add(new JobFindings.Conflict(
                            use.index(), false, record.labels().user()));
                }
            }
        }
    }

    /** What a user starts in the shell, tmux or Jupyter server of a job is a job of its own, but no stranger. */
    private static boolean isStranger(JobRecord job, int gpu, JobLabels holder) {
        String user = job.labels().user();
        return job.labels().starter().isRun()
                ? !job.givenGpus().contains(gpu)
                : !user.equals(holder.user())
                        && !((holder.name().equals(RunRequest.SHELL)
                                        || holder.options().isShared())
                                && UserName.isContainer(user));
    }
}
