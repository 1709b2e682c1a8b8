package org.corelink.job.cluster;

/** Gives tests in other packages the records of other nodes. */
public final class TestReplicas {
    private TestReplicas() {}

    public static void restore(JobTracker tracker, JobPart part) {
        tracker.replicas().restore(part);
    }
}
