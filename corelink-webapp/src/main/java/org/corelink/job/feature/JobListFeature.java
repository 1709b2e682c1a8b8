package org.corelink.job.feature;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobListResource;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.page.JobFeed;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.Menu;
import org.corelink.ui.live.JobChannel;

/** The Jobs tab and its live updates. It does nothing while no Jobs page is open. */
@Impure
public final class JobListFeature implements Feature {
    /** With a tick each second, pages get an update every 3 s. They need one in 5 s to know that they are connected. */
    private static final long INTERVAL = Duration.ofMillis(2_500).toNanos();

    private final Console console;
    private final JobFeed feed;
    private long pushedNanos = System.nanoTime() - INTERVAL;

    public JobListFeature(Console console) {
        this.console = console;
        feed = new JobFeed(console.get(ConsoleFacts.class).boot());
    }

    @Override
    public Optional<Menu.Entry> menu() {
        return Optional.of(new Menu.Entry("/jobs.xhtml", "jobs.title", () -> true));
    }

    @Override
    public List<Route> routes() {
        return new JobListResource(console.get(JobTracker.class), console.get(SlurmListing.class)).routes();
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        return Map.of("/live/jobs", new CatchUpServlet(), "/jobs/*", new JobLinkServlet());
    }

    @Override
    public void look(ClusterView view, Moment now) {
        if (console.find(JobChannel.class).filter(JobChannel::hasJobPages).isPresent()) {
            pushIfDue();
        }
    }

    private synchronized void pushIfDue() {
        long now = System.nanoTime();
        if (now - pushedNanos >= INTERVAL) {
            pushedNanos = now;
            JobTracker tracker = console.get(JobTracker.class);
            ClusterView view = console.view();
            byte[] update = feed.advance(JobList.of(tracker, JobPeriod.HOUR, view, Instant.now())
                    .with(SlurmLookup.live(console.get(SlurmListing.class), tracker, view), view));
            console.find(JobChannel.class).ifPresent(channel -> channel.sendJobs(update));
        }
    }

    /** Redirects {@code /jobs/ws2/17} to that job's page. A job that only Slurm knows has just a row. */
    @Impure
    private final class JobLinkServlet extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            String id = Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1);
            Optional<String> page =
                    console.get(JobTracker.class).all(JobPeriod.ALL.length(), part -> part.hasId(id)).stream()
                            .filter(status -> status.job().hasId(id))
                            .findFirst()
                            .map(status -> status.job().address())
                            .or(() -> Optional.of("jobs?q=" + id).filter(_ -> id.matches("slurm/[0-9_]{1,30}")));
            if (page.isPresent()) {
                response.sendRedirect(request.getContextPath() + "/" + page.get());
            } else {
                response.sendError(HttpServletResponse.SC_NOT_FOUND);
            }
        }
    }

    /** Sends all cells to a page that is new or has missed an update. */
    @Impure
    private final class CatchUpServlet extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            pushIfDue();
            byte[] body = feed.since(Objects.requireNonNullElse(request.getParameter("since"), ""));
            response.setContentType("application/json");
            response.setContentLength(body.length);
            response.getOutputStream().write(body);
        }
    }
}
