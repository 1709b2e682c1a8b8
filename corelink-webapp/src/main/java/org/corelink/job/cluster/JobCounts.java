package org.corelink.job.cluster;

import java.util.Map;
import org.corelink.cluster.Quantity;

/**
 * The jobs of the cluster in one line.
 *
 * @param running including the stalled ones
 * @param failed in the last 24 hours, including those whose script hid a crash
 * @param isComplete whether the jobs of all busy nodes are known
 */
public record JobCounts(long running, long queued, long failed, boolean isComplete) {
    public boolean isEmpty() {
        return running + queued + failed == 0;
    }

    /** {@code "10 running · 11 queued · 6 failed"}, with the known jobs. Scripts parse it from {@code corelink status}. */
    public String text() {
        return Quantity.count(running) + " " + othersText();
    }

    /** The number of running jobs on the dashboard: {@code "10"}, {@code "≥ 10"}, or {@code "?"} if none of them is known. */
    public String runningText() {
        if (isComplete) {
            return Quantity.count(running);
        }
        return running == 0 ? "?" : "≥ " + Quantity.count(running);
    }

    /** What follows that number. It leaves out what is zero, because the jobs that wait in Slurm aren't counted. */
    public String othersText() {
        return "running" + count(queued, " queued") + count(failed, " failed");
    }

    private static String count(long jobs, String word) {
        return jobs == 0 ? "" : " · " + Quantity.count(jobs) + word;
    }

    /** For the dashboard's live updates. */
    public Map<String, String> figures() {
        return Map.of("running", runningText(), "otherJobs", othersText());
    }
}
