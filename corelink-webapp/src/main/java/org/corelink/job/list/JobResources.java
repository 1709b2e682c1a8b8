package org.corelink.job.list;

import java.util.List;
import org.corelink.job.cluster.JobTracker;
import org.corelink.ui.api.Route;

/** The API resources for jobs. */
public record JobResources(JobTracker tracker) {
    public List<Route> routes() {
        return List.of(Route.json(
                "/api/v1/runs",
                call -> call.answer(RunsJson.of(tracker.all(), call.snapshot().view()))));
    }
}
