package org.corelink.feature.find;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.People;
import org.corelink.cluster.search.JobQuery;
import org.corelink.feature.manual.ManualPages;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.SweepLookup;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.Menu;

/** Answers the search of find.js with tasks, nodes, users, jobs, pages and sections of the manual. */
@Impure
final class FindServlet extends HttpServlet {
    static final String PATH = "/find";

    private static final long serialVersionUID = 1L;
    private static final int MOST_LETTERS = 100;
    private static final int MOST = 5;

    private final transient Console console;

    FindServlet(Console console) {
        this.console = console;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String question =
                Objects.requireNonNullElse(request.getParameter("q"), "").strip();
        if (question.length() > MOST_LETTERS) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST);
            return;
        }
        List<Place> found = question.isEmpty()
                ? Places.pages(console.get(Menu.class), isAdmin(request)).toList()
                : find(question, request);
        response.setContentType("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.getOutputStream().write(JsonFields.document(json -> json.objects("found", found, Place::write)));
    }

    private static boolean isAdmin(HttpServletRequest request) {
        return request.isUserInRole(Role.ADMIN.roleName());
    }

    /** The jobs that the Jobs tab finds; none if the text isn't a search for jobs. */
    private List<JobEntry> jobs(String search, String reader, ClusterView view) {
        JobTracker tracker = console.get(JobTracker.class);
        SlurmLookup slurm = SlurmLookup.live(console.get(SlurmListing.class), tracker, view);
        SweepLookup sweeps = new SweepLookup(tracker, slurm, view);
        JobList all = JobList.of(tracker, JobPeriod.DAY, view, Instant.now()).with(slurm, view);
        try {
            return sweeps.extend(all, sweeps.named(JobQuery.wholeSweeps(search)))
                    .search(search, reader, view)
                    .filter(entry -> entry.status() != null)
                    .entries();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private List<Place> find(String question, HttpServletRequest request) throws IOException {
        ClusterView view = console.view();
        List<Place> found = new ArrayList<>(Places.ranked(
                question,
                Tasks.find(question, isAdmin(request)),
                List.of(
                        Place.find(Places.nodes(view), question, MOST),
                        Place.find(Places.people(People.of(view, Instant.now()).people()), question, MOST),
                        Places.jobs(jobs(question, request.getRemoteUser(), view), question, MOST),
                        Place.find(Places.pages(console.get(Menu.class), isAdmin(request)), question, MOST))));
        new ManualPages(getServletContext())
                .find(question).stream()
                        .filter(section -> !section.isBackground())
                        .limit(MOST)
                        .map(section ->
                                new Place("Manual", section.title(), section.text(), "", "docs/" + section.address()))
                        .forEach(found::add);
        Places.incidents(question).ifPresent(found::addFirst);
        found.add(new Place("GPUs", "Search GPUs for \"" + question + "\"", "", "", Places.rows(question)));
        return found;
    }
}
