package org.corelink.feature.find;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.People;
import org.corelink.feature.manual.ManualPages;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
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

    private List<Place> find(String question, HttpServletRequest request) throws IOException {
        ClusterView view = console.view();
        List<Place> found = new ArrayList<>(Places.ranked(
                question,
                Tasks.find(question, isAdmin(request)),
                Stream.of(
                                Places.nodes(view),
                                Places.people(People.of(view, Instant.now()).people()),
                                Places.runs(console.get(JobTracker.class).runs().stream()
                                        .map(JobStatus::job)),
                                Places.pages(console.get(Menu.class), isAdmin(request)))
                        .map(group -> Place.find(group, question, MOST))
                        .toList()));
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
