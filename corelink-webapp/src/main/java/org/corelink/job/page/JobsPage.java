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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.JobQuery;
import org.corelink.job.cluster.GridOrigin;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.kill.KillJobForm;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobEntry.Place;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.JobSettings;
import org.corelink.job.list.SweepLookup;
import org.corelink.job.list.UnlistedNode;
import org.corelink.job.list.UnlistedNode.Reason;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;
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
            "This link's sweep wasn't found, so the list isn't limited to it. Its records may be gone, or it's from a"
                    + " release before 0.03.2. Search for its jobs by name";

    private static final String ALL_ATTEMPTS = "attempts=all";

    private static final int PAGE_SIZE = 100;
    private static final int NEAR_PAGES = 10;

    /** The state of earlier releases' links, which has all jobs that are over. */
    private static final String FINISHED = State.FINISHED.key();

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
    private final boolean showsEarlier;
    private final ReaderZone zone;
    private final SweepLookup lookup;
    private final JobSettings settings;

    /** The folded sweeps, by the IDs of their jobs. */
    private final Map<String, SweepRow> sweeps = new HashMap<>();

    private final @Nullable OpenSweep open;
    private final @Nullable ShownSweep openRow;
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
        lookup = new SweepLookup(tracker, ofReader, view);
        List<WholeSweep> asked =
                lookup.named(List.of(parameter("sweep"))).stream().limit(1).toList();
        List<WholeSweep> searched = lookup.named(JobQuery.wholeSweeps(parameter("q")));
        all = lookup.extend(lookup.extend(recorded.with(ofReader, view), asked), searched);
        layout = JobFeed.layout(
                (period == JobPeriod.HOUR ? recorded : JobList.of(tracker, JobPeriod.HOUR, view, all.time()))
                        .with(SlurmLookup.live(slurm, tracker, view), view));
        state = Stream.concat(Stream.of(JobTab.values()).map(JobTab::key), Stream.of(FINISHED))
                .filter(parameter("state")::equals)
                .findFirst()
                .orElse("");
        showsEarlier = parameter("attempts").equals("all");
        order = JobOrder.parse(parameter("sort"));
        JobList matches = search();
        boolean isFolded = asked.isEmpty()
                && state.isEmpty()
                && order.text().isEmpty()
                && SweepRow.isUnfiltered(parameter("q"), matches)
                && parameter("node").isEmpty();
        List<WholeSweep> folded = isFolded ? lookup.folded(matches) : List.of();
        JobList whole = lookup.extend(all, folded);
        settings = new JobSettings(
                whole.entries(),
                lookup.index(),
                tracker.notes()::find,
                job -> JobPage.maySee(job, request.getRemoteUser()));
        SweepRow.of(folded, whole, lookup.index())
                .forEach(sweep -> sweep.attempts().forEach(entry -> sweeps.put(entry.id(), sweep)));
        open = SweepRow.of(asked, all, lookup.index()).stream()
                .findFirst()
                .map(sweep -> new OpenSweep(sweep, settings))
                .orElse(null);
        found = open == null ? matches.withActiveFirst() : rowsOf(open.row(), matches);
        shown = sorted(found.entries().stream().filter(this::isInState).toList());
        zone = new ReaderZone(request);
        openRow = open == null ? null : shown(open.row());
        String number = parameter("page");
        page = Math.clamp(number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 1, 1, pageCount());
        rows = shown.stream()
                .skip((page - 1L) * PAGE_SIZE)
                .limit(PAGE_SIZE)
                .map(this::row)
                .toList();
    }

    /** The matching rows of its table, in the grid's order. */
    private JobList rowsOf(SweepRow sweep, JobList matches) {
        Set<String> ids = matches.entries().stream().map(JobEntry::id).collect(Collectors.toSet());
        List<JobEntry> entries = (showsEarlier ? sweep.attempts() : sweep.jobs())
                .stream().filter(entry -> ids.contains(entry.id())).toList();
        return new JobList(matches.time(), entries, matches.unlisted(), period, matches.hints());
    }

    private boolean isInState(JobEntry entry) {
        return state.isEmpty()
                || JobTab.of(entry).key().equals(state)
                || (state.equals(FINISHED) && entry.isIn(State.FINISHED));
    }

    /** A folded sweep only keeps its first entry. */
    private List<JobEntry> sorted(List<JobEntry> entries) {
        if (open != null && order.parameter().isPresent()) {
            return open.table().sort(entries, order.parameter().getAsInt(), order.isDescending());
        }
        Set<String> listed = new HashSet<>();
        return entries.stream()
                .filter(entry ->
                        sweepOf(entry).map(sweep -> listed.add(sweep.id())).orElse(true))
                .sorted(order.comparator(all.time()))
                .toList();
    }

    /** The sweep that takes the place of a job's row. */
    private Optional<SweepRow> sweepOf(JobEntry entry) {
        return Optional.ofNullable(sweeps.get(entry.id()));
    }

    private String parameter(String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    private JobList search() {
        try {
            JobList list = parameter("q").contains("args")
                    ? all.withNotes(console.get(JobTracker.class).notes())
                    : all;
            return list.search(parameter("q"), request.getRemoteUser(), view);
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
                        "sweep=" + encode(getSweepId()),
                        open != null && showsEarlier ? ALL_ATTEMPTS : "attempts=",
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
     * @param attempt null unless it's on a sweep's page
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
            @Nullable ShownSweep sweep,
            @Nullable Attempt attempt) {}

    /**
     * A sweep, and how the reader can cancel its queued jobs.
     *
     * @param parameters their names; empty unless the reader may see them
     * @param offline names the nodes whose jobs are unknown; empty for none
     * @param here those on this node
     * @param command for those on other nodes; empty if there are none
     */
    public record ShownSweep(
            SweepRow row,
            String link,
            String submitted,
            String parameters,
            List<SweepTable.Finding> findings,
            String offline,
            List<JobStatus> here,
            String command,
            Instant now) {
        public String elapsed() {
            return row.elapsed(now).map(JobCells::duration).orElse("");
        }

        public List<String> progress() {
            return row.progress(now);
        }

        public String describeHere() {
            return KillJobForm.describeQueued(
                    here.size(), here.stream().map(JobStatus::job).toList());
        }
    }

    private ShownSweep shown(SweepRow sweep) {
        SweepTable table = new SweepTable(sweep, settings);
        return new ShownSweep(
                sweep,
                "jobs?sweep=" + encode(sweep.shortId()),
                clock(sweep.submitted()),
                table.names(),
                table.findings(),
                sweep.describeOffline(view),
                sweep.queued().stream().filter(killing::canCancel).toList(),
                sweep.queued().stream().anyMatch(killing::needsCommand) ? sweep.cancelCommand() : "",
                all.time());
    }

    /** A query can have slashes, and an ID is easier to recognize with them. */
    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("%2F", "/");
    }

    private String clock(Instant time) {
        return String.valueOf(zone.localise(Quantity.time(time)));
    }

    /** Null unless the page lists the jobs of one sweep. */
    public @Nullable ShownSweep getSweep() {
        return openRow;
    }

    public @Nullable OpenSweep getGrid() {
        return open;
    }

    public String getSweepId() {
        return open == null ? "" : open.row().shortId();
    }

    public boolean isShowingEarlier() {
        return showsEarlier;
    }

    /** Shows or hides the attempts that a rerun has replaced. */
    public String getEarlierLink() {
        String link = link(getSearch(), state, order.text(), 1);
        return showsEarlier ? link.replace("&" + ALL_ATTEMPTS, "") : link + "&" + ALL_ATTEMPTS;
    }

    /** The open sweep's page on the node where it was submitted; null if that is this one, or unknown. */
    public @Nullable Link getOrigin() {
        return Optional.ofNullable(open)
                .flatMap(sweep -> GridOrigin.find(
                        sweep.row().sweep().first().record().labels().sweep(), view))
                .filter(node -> !node.self())
                .flatMap(node -> NodeAccess.ownSite(node, NodeNotices.visit(console, request))
                        .map(site -> new Link("", node.name(), site + "jobs?sweep=" + encode(getSweepId()), false)))
                .orElse(null);
    }

    private Row row(JobEntry entry) {
        boolean isOwn = entry.isOf(request.getRemoteUser());
        boolean mayRelease =
                entry.state() == State.RESERVED && (isOwn || request.isUserInRole(Role.OPERATOR.roleName()));
        Optional<SweepRow> sweep = sweepOf(entry);
        boolean isPlainSuccess = JobTab.of(entry) == JobTab.SUCCEEDED
                && entry.status() != null
                && entry.status().findingsText().isEmpty();
        return new Row(
                entry,
                JobCells.of(entry, all.time()),
                settings.of(entry).text(),
                isPlainSuccess ? entry.times(this::clock) : entry.describe(this::clock),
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
                Optional.ofNullable(entry.status())
                        .filter(status -> killing.needsCommand(status) && !killing.isOffered(status))
                        .map(status ->
                                "corelink kill " + ShellWord.of(status.job().shortId()))
                        .orElse(""),
                sweep.map(this::shown).orElse(null),
                open == null ? null : attempt(entry, open));
    }

    /**
     * What a row of a sweep's page has besides.
     *
     * @param values one for each column
     * @param note why it has failed, is waiting or is unknown; may be empty
     * @param original the job that it repeats; null for none
     */
    public record Attempt(
            List<String> values,
            String changes,
            String note,
            boolean isReplaced,
            @Nullable Link original) {}

    private Attempt attempt(JobEntry entry, OpenSweep sweep) {
        JobStatus status = Objects.requireNonNull(entry.status());
        boolean hasCause = JobTab.of(entry) == JobTab.FAILED || JobTab.of(entry) == JobTab.STOPPED;
        return new Attempt(
                sweep.table().values(entry),
                settings.of(entry).changes(),
                hasCause ? SweepRow.cause(status) : entry.group() == State.FINISHED ? "" : entry.describe(this::clock),
                lookup.index().isReplaced(status),
                lookup.index()
                        .originalOf(entry.id())
                        .map(part -> new Link("", part.shortId(), "jobs/" + encode(part.shortId()), false))
                        .orElse(null));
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
        List<String> hints = new ArrayList<>(found.hints());
        if (open != null) {
            lookup.describeGaps(open.row().sweep(), all).ifPresent(hints::addFirst);
        } else if (!parameter("sweep").isEmpty()) {
            hints.addFirst(UNKNOWN_SWEEP);
        }
        return hints;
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
