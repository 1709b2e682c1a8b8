package org.corelink.job.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;

/**
 * The jobs of the cluster in one line.
 *
 * @param running including the stalled ones
 * @param failed in the last 24 hours, including those whose script hid a crash
 */
public record JobCounts(long running, long queued, long failed) {
    public boolean isEmpty() {
        return running + queued + failed == 0;
    }

    /** {@code "10 running · 11 queued · 6 failed"}. */
    public String text() {
        return runningText() + (queued + failed == 0 ? "" : " · " + othersText());
    }

    public String runningText() {
        return Quantity.count(running) + " running";
    }

    /** It leaves out what is zero, because the jobs that wait in Slurm aren't counted. */
    public String othersText() {
        return queued + failed == 0
                ? "Jobs"
                : Stream.of(count(queued, " queued"), count(failed, " failed"))
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining(" · "));
    }

    private static Optional<String> count(long jobs, String word) {
        return jobs == 0 ? Optional.empty() : Optional.of(Quantity.count(jobs) + word);
    }

    /** For the dashboard's live updates. */
    public Map<String, String> figures() {
        return Map.of("running", runningText(), "otherJobs", othersText());
    }
}
