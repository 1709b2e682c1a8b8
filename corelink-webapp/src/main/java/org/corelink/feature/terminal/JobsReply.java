package org.corelink.feature.terminal;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.corelink.api.Snapshot;
import org.corelink.feature.job.JobEntry;
import org.corelink.feature.job.JobList;
import org.corelink.feature.job.JobListJson;
import org.corelink.feature.job.JobPeriod;
import org.corelink.feature.job.JobSearch;
import org.corelink.job.cluster.JobTracker;
import org.corelink.local.LocalReply;
import org.corelink.local.LocalRequest;

/** Runs {@code corelink jobs [--all] [--json] [SEARCH...]} in the server. The full command line parses anything else. */
final class JobsReply {
    private static final int USAGE = 2;

    private JobsReply() {}

    static LocalReply of(LocalRequest request, JobTracker jobs, Snapshot snapshot) {
        List<String> words = request.arguments().stream()
                .filter(word -> !word.equals("--json") && !word.equals("--all"))
                .toList();
        if (words.stream().anyMatch(word -> word.startsWith("-"))) {
            return LocalReply.notUnderstood();
        }
        String search = String.join(" ", words);
        String reader = request.caller().person();
        Predicate<JobEntry> filter;
        try {
            filter = JobSearch.parse(search, reader);
        } catch (IllegalArgumentException e) {
            return LocalReply.failure(USAGE, StyledLine.printable(e.getMessage() + "."));
        }
        JobPeriod period = request.arguments().contains("--all") ? JobPeriod.ALL : JobPeriod.HOUR;
        JobList list =
                JobList.of(jobs, period, snapshot.view(), snapshot.time()).select(filter, reader);
        return LocalReply.ok(
                request.arguments().contains("--json")
                        ? new String(JobListJson.write(list, snapshot.view()), StandardCharsets.UTF_8)
                        : String.join("\n", JobTable.lines(list, !search.isBlank(), request.terminal())));
    }
}
