package org.corelink.feature.job;

import java.util.List;
import java.util.function.Predicate;
import org.corelink.api.ApiResponse;
import org.corelink.api.Route;
import org.corelink.api.Route.Call;
import org.corelink.api.Snapshot;
import org.corelink.job.cluster.JobTracker;

/** {@code /api/v1/jobs}: what the Jobs tab lists. */
public record JobListResource(JobTracker tracker) {
    public List<Route> routes() {
        return List.of(Route.json(JobListJson.PATH, this::jobs, "q", "period"));
    }

    private ApiResponse jobs(Call call) {
        String reader = call.request().user();
        Predicate<JobEntry> filter =
                Call.read(() -> JobSearch.parse(call.parameter("q").orElse(""), reader));
        JobPeriod period = Call.read(() -> JobPeriod.of(call.parameter("period").orElse(JobPeriod.HOUR.key()))
                .orElseThrow(() -> new IllegalArgumentException("period must be 1h, 24h, 7d or 30d")));
        Snapshot snapshot = call.snapshot();
        JobList list = JobList.of(tracker, period, snapshot.view(), snapshot.time());
        return call.answer(JobListJson.write(list.select(filter, reader), snapshot.view()));
    }
}
