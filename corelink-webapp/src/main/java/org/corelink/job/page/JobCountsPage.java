package org.corelink.job.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.corelink.job.cluster.JobCounts;
import org.corelink.job.cluster.JobTracker;
import org.corelink.ui.context.Console;

/** The number of jobs, for the totals on the first page. */
@Named
@RequestScoped
public class JobCountsPage {
    private final JobCounts counts;

    @Inject
    public JobCountsPage(Console console) {
        counts = console.get(JobTracker.class).counts(console.view());
    }

    public JobCounts getCounts() {
        return counts;
    }
}
