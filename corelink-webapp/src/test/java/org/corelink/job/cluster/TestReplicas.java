package org.corelink.job.cluster;

import java.time.Instant;

/** Gives tests in other packages the records of other nodes. */
public final class TestReplicas {
    private TestReplicas() {}

    public static void restore(JobTracker tracker, JobPart part) {
        tracker.replicas().restore(part);
    }

    /** Lists the records as they are, with all nodes online. */
    public static void publish(JobTracker tracker, Instant now) {
        tracker.publish(now);
    }
}
