package org.corelink.job.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.Quantity;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.kill.KillJobForm;
import org.corelink.job.list.JobArguments;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobEntry.Place;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.UnlistedNode;
import org.corelink.job.list.UnlistedNode.Reason;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.page.NodeNotices;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/** The Jobs tab. The URL has the search, the state, the period, the sort order, the page and the open sweep. */
@Named
@RequestScoped
@Impure
public class JobsPage {
    private static final String UNKNOWN_SWEEP =
            "This link's sweep wasn't found, so the list isn't limited to it. It may be older than this period, or"
                    + " from a release before 0.03.2. Search for its jobs by name";

    private static final int PAGE_SIZE = 100;
    private static final int NEAR_PAGES = 10;

    /** The state of earlier releases' links, which has all jobs that are over. */
    private static final String FINISHED = State.FINISHED.key();

    /** The searches that still show a sweep as one row. */
    private static final Set<String> UNFILTERED = Set.of("", "mine");

    private final Console console;
    private final HttpServletRequest request;
    private final String boot;
    private final ClusterView view;
    private final JobList all;
    private final JobList found;
    private final List<JobEntry> shown;
    private final String state;
    private final JobOrder order;
    private final int page;
    private final JobPeriod period;
    private final int layout;
    private final List<Row> rows;
    private final KillJobForm killing;
    private final Map<String, SweepRow> sweeps;
    private final Map<String, String> arguments;
    private final @Nullable SweepRow open;
    private final boolean isGrouped;
    private String fault = "";

    @Inject
    public JobsPage(Console console, HttpServletRequest request, KillJobForm killing) {
        this.killing = killing;
        this.console = console;
        this.request = request;
        boot = console.get(ConsoleFacts.class).boot();
        view = console.view();
        period = JobPeriod.of(parameter("period")).orElse(JobPeriod.DAY);
        JobTracker tracker = console.get(JobTracker.class);
        SlurmListing slurm = console.get(SlurmListing.class);
        SlurmLookup ofReader = SlurmLookup.recent(slurm, tracker, view, request.getRemoteUser());
        JobList recorded = JobList.of(tracker, period, view, Instant.now());
        all = recorded.with(ofReader, view);
        layout = JobFeed.layout(
                (period == JobPeriod.HOUR ? recorded : JobList.of(tracker, JobPeriod.HOUR, view, all.time()))
                        .with(SlurmLookup.live(slurm, tracker, view), view));
        sweeps = SweepRow.find(all.entries());
        arguments = JobArguments.of(all.entries(), job -> JobPage.maySee(job, request.getRemoteUser()));
        open = sweeps.get(parameter("sweep"));
        found = search().filter(entry -> open == null || isIn(open, entry));
        state = Stream.concat(Stream.of(JobTab.values()).map(JobTab::key), Stream.of(FINISHED))
                .filter(parameter("state")::equals)
                .findFirst()
                .orElse("");
        order = JobOrder.parse(parameter("sort"));
        isGrouped = open == null
                && state.isEmpty()
                && order.text().isEmpty()
                && UNFILTERED.contains(parameter("q").strip())
                && parameter("node").isEmpty();
        Set<String> listed = new HashSet<>();
        shown = found.entries().stream()
                .filter(entry -> state.isEmpty()
                        || JobTab.of(entry).key().equals(state)
                        || (state.equals(FINISHED) && entry.isIn(State.FINISHED)))
                .filter(entry ->
                        sweepOf(entry).map(sweep -> listed.add(sweep.id())).orElse(true))
                .sorted(order.comparator(all.time()))
                .toList();
        String asked = parameter("page");
        page = Math.clamp(asked.matches("[0-9]{1,6}") ? Integer.parseInt(asked) : 1, 1, pageCount());
        ReaderZone zone = new ReaderZone(request);
        rows = shown.stream()
                .skip((page - 1L) * PAGE_SIZE)
                .limit(PAGE_SIZE)
                .map(entry -> row(entry, zone))
                .toList();
    }

    private boolean isIn(SweepRow sweep, JobEntry entry) {
        SweepRow own = sweeps.get(entry.id());
        return own != null && own.id().equals(sweep.id());
    }

    /** The sweep that takes the place of a job's row. */
    private Optional<SweepRow> sweepOf(JobEntry entry) {
        return Optional.ofNullable(sweeps.get(entry.id())).filter(_ -> isGrouped);
    }

    private String parameter(String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    private JobList search() {
        try {
            return all.search(parameter("q"), request.getRemoteUser(), view);
        } catch (IllegalArgumentException e) {
            fault = e.getMessage().replaceFirst("(?<![.?])$", ".");
            return new JobList(all.time(), List.of(), all.unlisted(), period);
        }
    }

    private int pageCount() {
        return Math.max(1, Math.ceilDiv(shown.size(), PAGE_SIZE));
    }

    /** Other pages link to a job by its node, GPU and PID. If that isn't exactly one job, the link lists the node's jobs. */
    public void answer() throws IOException {
        if (parameter("node").isEmpty()) {
            return;
        }
        List<JobEntry> matches = new JobLocation(parameter("node"), parameter("gpu"), parameter("pid")).find(shown);
        String search = view.nodes().stream()
                .filter(node -> node.id().value().equals(parameter("node")))
                .findFirst()
                .map(node -> "node:" + (node.name().contains(" ") ? '"' + node.name() + '"' : node.name()))
                .orElse("");
        FacesContext.getCurrentInstance()
                .getExternalContext()
                .redirect(matches.size() == 1 ? matches.getFirst().link() : link(search, state, "", 1));
    }

    private String link(String search, String state, String sort, int page) {
        return link(search, state, sort, period, page);
    }

    private String link(String search, String state, String sort, JobPeriod period, int page) {
        String query = Stream.of(
                        "q=" + URLEncoder.encode(search, StandardCharsets.UTF_8),
                        "sweep=" + URLEncoder.encode(getSweepId(), StandardCharsets.UTF_8),
                        "state=" + state,
                        "sort=" + sort,
                        "period=" + (period == JobPeriod.DAY ? "" : period.key()),
                        "page=" + (page == 1 ? "" : page))
                .filter(pair -> !pair.endsWith("="))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? "jobs" : "jobs?" + query;
    }

    /**
     * A row of the table.
     *
     * @param release the reservation that the reader may release; null for none
     * @param command kills a job that only Slurm knows, which has no page; otherwise empty
     * @param sweep null unless the row stands for all jobs of this sweep
     */
    public record Row(
            JobEntry entry,
            JobCells cells,
            String arguments,
            String detail,
            String styleClass,
            String placeLink,
            String placeHint,
            @Nullable Place release,
            String command,
            @Nullable ShownSweep sweep) {}

    /**
     * A sweep, and how the reader can cancel its queued jobs.
     *
     * @param here those on this node
     * @param command for those on other nodes; empty if there are none
     */
    public record ShownSweep(SweepRow row, String link, List<JobStatus> here, String command, Instant now) {
        public String elapsed() {
            return row.elapsed(now);
        }

        /** The counts of its jobs, with the time left if that can be estimated. */
        public String progress() {
            String timeLeft = row.timeLeft(now);
            return timeLeft.isEmpty() ? row.counts() : row.counts() + " · " + timeLeft;
        }

        public String describeHere() {
            return KillJobForm.describeQueued(
                    here.size(), here.stream().map(JobStatus::job).toList());
        }
    }

    private ShownSweep shown(SweepRow sweep) {
        return new ShownSweep(
                sweep,
                "jobs?sweep=" + URLEncoder.encode(sweep.id(), StandardCharsets.UTF_8)
                        + (period == JobPeriod.DAY ? "" : "&period=" + period.key()),
                sweep.queued().stream().filter(killing::canCancel).toList(),
                SweepRow.killCommand(
                        sweep.queued().stream().filter(killing::needsCommand).toList()),
                all.time());
    }

    /** Null unless the page lists the jobs of one sweep. */
    public @Nullable ShownSweep getSweep() {
        return open == null ? null : shown(open);
    }

    public String getSweepId() {
        return open == null ? "" : open.id();
    }

    private Row row(JobEntry entry, ReaderZone zone) {
        boolean isOwn = entry.isOf(request.getRemoteUser());
        boolean mayRelease =
                entry.state() == State.RESERVED && (isOwn || request.isUserInRole(Role.OPERATOR.roleName()));
        Optional<SweepRow> sweep = sweepOf(entry);
        Function<Instant, String> clock = time -> String.valueOf(zone.localise(Quantity.time(time)));
        boolean isPlainSuccess = JobTab.of(entry) == JobTab.SUCCEEDED
                && entry.status() != null
                && entry.status().findingsText().isEmpty();
        return new Row(
                entry,
                JobCells.of(entry, all.time()),
                arguments.getOrDefault(entry.id(), ""),
                isPlainSuccess ? entry.times(clock) : entry.describe(clock),
                "job-"
                        + sweep.map(each -> each.state() + " sweep")
                                .orElse(
                                        entry.queue() == null
                                                ? entry.shownState()
                                                : entry.state().key())
                        + (isOwn ? " mine" : ""),
                entry.places().size() == 1 && !entry.places().getFirst().node().equals(JobPart.SLURM)
                        ? NodePage.address(entry.places().getFirst().node())
                        : entry.link(),
                entry.places().stream().map(Place::host).collect(Collectors.joining(", ")),
                mayRelease ? entry.places().getFirst() : null,
                SweepRow.killCommand(Stream.ofNullable(entry.status())
                        .filter(status -> killing.needsCommand(status) && !killing.isOffered(status))
                        .toList()),
                sweep.map(this::shown).orElse(null));
    }

    public List<Row> getRows() {
        return rows;
    }

    public record Link(String key, String text, String href, boolean current) {}

    /** A tab for all rows, and one for each state that has some or is chosen, with the number that match the search. */
    public List<Link> getTabs() {
        List<Link> tabs = new ArrayList<>();
        int total = 0;
        for (JobTab tab : JobTab.values()) {
            int count = tab.count(found.entries());
            total += count;
            if (count > 0 || tab.key().equals(state)) {
                tabs.add(tab(tab.key(), count));
            }
        }
        if (state.equals(FINISHED)) {
            tabs.add(tab(FINISHED, found.count(State.FINISHED)));
        }
        tabs.addFirst(tab("", total));
        return tabs;
    }

    private Link tab(String key, int count) {
        return new Link(
                key.isEmpty() ? "all" : key,
                Quantity.count(count),
                link(getSearch(), key, order.text(), 1),
                key.equals(state));
    }

    public List<Link> getPeriods() {
        return Stream.of(JobPeriod.values())
                .map(each -> new Link(
                        each.key(), each.text(), link(getSearch(), state, order.text(), each, 1), each == period))
                .toList();
    }

    /** On the tab of failed jobs, those that may have failed too; null if there are none. */
    public @Nullable Link getUnknownResults() {
        long count = found.entries().stream()
                .filter(entry -> entry.facts().isResultUnknown())
                .count();
        return count == 0 || !state.equals(State.FAILED.key())
                ? null
                : new Link("", Quantity.count(count), link(getSearch(), JobTab.ENDED.key(), "", 1), false);
    }

    public JobPeriod getPeriod() {
        return period;
    }

    /** The link of a column header. Its text is the present sort direction. */
    public Link header(String column) {
        return new Link(column, order.direction(column), link(getSearch(), state, order.next(column), 1), false);
    }

    /** The first and last page, and those near the current one; empty if everything fits on one. */
    public List<Link> getPages() {
        return IntStream.rangeClosed(1, pageCount() == 1 ? 0 : pageCount())
                .filter(number -> number == 1 || number == pageCount() || Math.abs(number - page) <= NEAR_PAGES)
                .mapToObj(number -> new Link(
                        "", Integer.toString(number), link(getSearch(), state, order.text(), number), number == page))
                .toList();
    }

    /** Nodes whose jobs are missing for the same reason. */
    public record Notice(Reason reason, List<Link> nodes) {}

    public List<Notice> getNotices() {
        return all.unlisted().stream()
                .collect(Collectors.groupingBy(
                        UnlistedNode::reason, Collectors.mapping(this::ownPage, Collectors.toList())))
                .entrySet()
                .stream()
                .map(group -> new Notice(group.getKey(), group.getValue()))
                .sorted(Comparator.comparing(Notice::reason))
                .toList();
    }

    private Link ownPage(UnlistedNode node) {
        String href = view.node(node.node())
                .filter(known -> !known.self())
                .flatMap(known -> NodeAccess.ownPage(known, NodeNotices.visit(console, request)))
                .orElse(NodePage.address(node.node()));
        return new Link("", node.host(), href, false);
    }

    /** The key of the text for a table without rows. */
    public String getEmptyText() {
        if (!getSearch().isBlank()) {
            return fault.isEmpty() ? "empty.search" : "empty.invalid";
        }
        return "empty."
                + Optional.of(state)
                        .filter(key -> !key.isEmpty())
                        .orElse(all.unlisted().isEmpty() ? "all" : "visible");
    }

    public String getSearch() {
        return parameter("q");
    }

    public String getState() {
        return state;
    }

    public String getSort() {
        return order.text();
    }

    public List<String> getHints() {
        return open != null || parameter("sweep").isEmpty()
                ? found.hints()
                : Stream.concat(Stream.of(UNKNOWN_SWEEP), found.hints().stream())
                        .toList();
    }

    public String getFault() {
        return fault;
    }

    public String getBoot() {
        return boot;
    }

    public int getLayout() {
        return layout;
    }

    /** Whether changing values can change the rows or their order. */
    public boolean isOrderedByValues() {
        return order.isByValues() || getSearch().chars().anyMatch(c -> "<>=:".indexOf(c) >= 0);
    }
}
