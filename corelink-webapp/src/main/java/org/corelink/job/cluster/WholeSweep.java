package org.corelink.job.cluster;

import java.util.List;

/** The jobs of a sweep with all their reruns, as {@link SweepIndex} has found them. Two instances are never equal. */
public final class WholeSweep {
    /** Two jobs are easier to read than their summary. */
    public static final int MIN_FOLDED_JOBS = 3;

    private final List<JobPart> attempts;
    private final int size;
    private final boolean hasBrokenLinks;

    WholeSweep(List<JobPart> attempts, int size, boolean hasBrokenLinks) {
        this.attempts = List.copyOf(attempts);
        this.size = size;
        this.hasBrokenLinks = hasBrokenLinks;
    }

    /** In the grid's order. Each job is followed by its reruns, oldest first. */
    public List<JobPart> attempts() {
        return attempts;
    }

    /** The number of its jobs, without their reruns. */
    public int size() {
        return size;
    }

    /** Whether a job names an original or a rerun of which there is no record. */
    public boolean hasBrokenLinks() {
        return hasBrokenLinks;
    }

    public JobPart first() {
        return attempts.getFirst();
    }

    /** Selects it, on the Jobs tab and in commands. */
    public String search() {
        return "sweep:" + first().shortId() + "+";
    }

    /** Whether lists show it as one row. */
    public boolean isFolded() {
        return size > 1 && attempts.size() >= MIN_FOLDED_JOBS;
    }
}
