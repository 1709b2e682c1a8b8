package org.corelink.job.list;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;
import org.corelink.shared.files.WorkQueue;
import org.corelink.ui.api.ApiResponse;
import org.corelink.ui.api.Route;
import org.corelink.ui.api.Route.Call;
import org.corelink.ui.api.Snapshot;

/** {@code /api/v1/jobs}: what the Jobs tab lists. */
@Impure
public final class JobListResource {
    private final JobTracker tracker;
    private final SlurmListing slurm;

    /** A longer period can have 40,000 jobs. */
    private final WorkQueue<List<Object>, byte[]> longLists = new WorkQueue<>("job-list", "job lists");

    public JobListResource(JobTracker tracker, SlurmListing slurm) {
        this.tracker = tracker;
        this.slurm = slurm;
    }

    public List<Route> routes() {
        return List.of(Route.json(JobListJson.PATH, this::jobs, "q", "period", "since"));
    }

    private ApiResponse jobs(Call call) {
        String reader = call.request().user();
        String search = call.parameter("q").orElse("");
        var _ = Call.read(() -> JobQuery.parse(search));
        JobPeriod period = Call.read(() -> JobPeriod.of(call.parameter("period").orElse(JobPeriod.HOUR.key()))
                .orElseThrow(() -> new IllegalArgumentException("period must be 1h, 24h, 7d or 30d")));
        Instant since = Call.read(
                () -> call.parameter("since").map(JobListResource::time).orElse(Instant.MIN));
        Snapshot snapshot = call.snapshot();
        WorkQueue.Work<byte[]> list = () -> {
            SlurmLookup ofReader = SlurmLookup.recent(slurm, tracker, snapshot.view(), reader);
            SweepLookup sweeps = new SweepLookup(tracker, ofReader, snapshot.view());
            JobList recent = JobList.of(tracker, period, snapshot.view(), snapshot.time())
                    .with(ofReader, snapshot.view());
            List<WholeSweep> named = sweeps.named(JobQuery.wholeSweeps(search));
            JobList all = named.isEmpty() ? recent.endedSince(since) : sweeps.extend(recent, named);
            JobList found = Call.read(() ->
                    all.search(search, reader, snapshot.view(), jobs -> JobWords.loose(jobs, JobWords.Mode.SCRIPT)));
            return JobListJson.write(found.endedSince(since), snapshot.view());
        };
        try {
            return call.answer(
                    period == JobPeriod.HOUR
                            ? list.run()
                            : longLists.get(Arrays.asList(period, call.parameter("q"), since, reader), list));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("since must be a time such as 2026-12-24T18:00:00Z", e);
        }
    }
}
