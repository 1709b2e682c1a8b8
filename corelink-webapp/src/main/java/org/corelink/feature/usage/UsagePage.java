package org.corelink.feature.usage;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.People;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Summary;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.IdleHosts;
import org.corelink.feature.usage.report.UsageDays;
import org.corelink.feature.usage.report.UsageGroups;
import org.corelink.feature.usage.report.UsageLines;
import org.corelink.feature.usage.report.UsageReport;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.job.page.JobRow;
import org.corelink.node.label.Label;
import org.corelink.shared.files.LimitException;
import org.corelink.shared.files.MemoryBudget;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.Plot;
import org.corelink.ui.page.ReaderZone;
import org.jspecify.annotations.Nullable;

/** The page <i>Usage</i>: GPUs, GPU-hours, energy and cost of a period. Period, groups and order are in the address. */
@Named
@RequestScoped
public class UsagePage {
    private static final Set<String> NAMED = Set.of("user", "node", "model", "gpu");
    private static final int MOST_MISSING = 4;
    private static final int MOST_RUNS = 20;

    /** More than the GPUs of the largest cluster. The CSV has all rows. */
    static final int MAX_ROWS = 5_000;

    /** The texts and the drawing of a row. */
    private static final int ROW_BYTES = 1_000;

    private static final int ROWS_PER_TURN = 25;
    private static final long PAUSE_NANOS = 2_000_000;

    private final ClusterView view;
    private final People people;
    private final UsageAddress address;
    private final @Nullable UsagePeriod period;
    private final List<String> stored;
    private final Optional<EnergyPrice> price;
    private final String prices;
    private final boolean isPriceGiven;
    private String mistake;
    private int status;
    private @Nullable UsageReport report;
    private Optional<Instant> energySince = Optional.empty();
    private IdleHosts idle = IdleHosts.NONE;
    private List<UsageLines.Line> lines = List.of();
    private int rowCount;
    private MemoryBudget.Share memory = () -> {};

    /** The one that is being rendered. */
    private @Nullable UsageRow row;

    private int renderedRows;

    private List<JobRow> runs = List.of();

    @Inject
    public UsagePage(Console console, HttpServletRequest request) throws IOException {
        this(new UsageAddress(request::getParameter), console.view(), console.get(UsageReports.class), Instant.now());
        UsageReports reports = console.get(UsageReports.class);
        ReaderZone zone = new ReaderZone(request);
        try {
            this.runs = Stream.concat(reports.runs().stream(), reports.endedRuns().stream())
                    .filter(run -> run.job().user().equals(address.open()))
                    .sorted(Comparator.comparing(run -> !JobRow.isWrong(run)))
                    .limit(MOST_RUNS)
                    .map(run -> JobRow.of(run, reports::energy, zone, Instant.now()))
                    .toList();
        } catch (LimitException e) {
            refuse(e);
        } catch (RuntimeException e) {
            // The container doesn't destroy a bean whose constructor fails.
            memory.close();
            throw e;
        }
    }

    UsagePage(UsageAddress address, ClusterView view, UsageReports reports, Instant now) throws IOException {
        this.address = address;
        this.view = view;
        people = People.of(view, now);
        stored = reports.hours().periods();
        price = reports.prices().current();
        prices = reports.prices().changes();
        isPriceGiven = reports.prices().isGiven();
        UsagePeriod asked = null;
        String wrong = "";
        try {
            asked = address.period(now);
        } catch (IllegalArgumentException e) {
            wrong = String.valueOf(e.getMessage());
        }
        period = asked;
        status = asked == null ? HttpServletResponse.SC_BAD_REQUEST : HttpServletResponse.SC_OK;
        mistake = wrong;
        if (asked != null) {
            try {
                load(reports, asked);
            } catch (LimitException e) {
                refuse(e);
            }
        }
    }

    /** Only the rows that the page shows, because a slow client can hold them for a long time. */
    private record Table(UsageReport report, List<UsageLines.Line> lines, int rowCount) {
        static Table of(UsageReport all, boolean hasCost, String sort) {
            List<UsageLines.Line> lines = new UsageLines(all.group(), hasCost).of(all.lines(), sort, MAX_ROWS);
            UsageDays days = all.days().only(lines.stream().map(UsageLines.Line::name));
            return new Table(all.withoutLines(days), lines, all.lines().size());
        }
    }

    private void load(UsageReports reports, UsagePeriod asked) throws IOException {
        Table table = reports.of(
                asked,
                address.group(),
                address.sort() + " " + price.isPresent(),
                Table.class,
                all -> Table.of(all, price.isPresent(), address.sort()));
        report = table.report;
        lines = table.lines;
        rowCount = table.rowCount;
        idle = reports.idle(asked);
        energySince = table.report.isEnergyComplete() ? Optional.empty() : reports.readingsSince();
        memory = reports.pages().take(lines.size() * ROW_BYTES);
    }

    private void refuse(LimitException limit) {
        mistake = String.valueOf(limit.getMessage());
        status = limit.isTemporary() ? HttpServletResponse.SC_SERVICE_UNAVAILABLE : HttpServletResponse.SC_CONFLICT;
    }

    @PreDestroy
    void release() {
        memory.close();
    }

    private UsageReport report() {
        return Objects.requireNonNull(report);
    }

    /** Why there is no report: an invalid period, or a limit. Empty if there is one. */
    public String getMistake() {
        return mistake;
    }

    /** Gives the answer its status, before anything of the page is written. */
    public void answer() {
        if (!mistake.isEmpty()) {
            FacesContext.getCurrentInstance().getExternalContext().setResponseStatus(status);
        }
    }

    /**
     * A choice in the head of the page.
     *
     * @param name of the period or group
     */
    public record Choice(String name, String address, boolean chosen) {}

    public List<Choice> getPeriods() {
        return UsagePeriod.USUAL.stream().map(this::period).toList();
    }

    /** Months and years with GPU-hours, the newest first. */
    public List<Choice> getEarlier() {
        return stored.stream()
                .filter(name -> !UsagePeriod.USUAL.contains(name))
                .map(this::period)
                .toList();
    }

    private Choice period(String name) {
        return new Choice(name, address.with(UsageAddress.PERIOD, name), period != null && name.equals(period.name()));
    }

    public List<Choice> getGroups() {
        return report().groups().stream()
                .filter(group -> !group.equals(Label.ENERGY_PRICE))
                .map(name -> new Choice(name, address.with(UsageAddress.GROUP, name), name.equals(getGroup())))
                .toList();
    }

    public String getGroup() {
        return report().group();
    }

    /** Whether a kind of groups has a word of its own; the others are labels. */
    public boolean named(String name) {
        return NAMED.contains(name);
    }

    /** What the line without a name stands for, as a key in the message bundle. */
    public String getOther() {
        String group = getGroup();
        return "none." + (group.equals("user") || group.equals("gpu") ? group : named(group) ? "node" : "label");
    }

    public List<Choice> getColumns() {
        return UsageLines.COLUMNS.keySet().stream()
                .filter(name -> !name.equals(UsageLines.COST) || price.isPresent())
                .map(name -> new Choice(name, address.with(UsageAddress.SORT, name), name.equals(address.sort())))
                .toList();
    }

    public List<UsageLines.Line> getLines() {
        return lines;
    }

    /** Number of rows in the report, of which the page may show only the first. */
    public int getRowCount() {
        return rowCount;
    }

    /** The GPU-hours of a line by day; null if it has none. */
    UsageDays.@Nullable Columns days(String name) {
        return report().days().of(name).orElse(null);
    }

    /** The lines with their drawings. Each is made when it is rendered, so that they aren't all in memory. */
    public List<UsageRow> getRows() {
        return new AbstractList<>() {
            @Override
            public UsageRow get(int index) {
                return row(lines.get(index));
            }

            @Override
            public int size() {
                return lines.size();
            }
        };
    }

    private UsageRow row(UsageLines.Line line) {
        // Faces asks several times.
        if (row == null || !row.getName().equals(line.name())) {
            boolean isUser = getGroup().equals(UsageGroups.USER) && !line.name().isEmpty();
            boolean isOpen = isUser && line.name().equals(address.open());
            String toggle = isUser ? toggle(line.name()) + (isOpen ? "#lines" : "#open") : "";
            row = new UsageRow(line, days(line.name()), toggle, isOpen);
            if (++renderedRows % ROWS_PER_TURN == 0) {
                // Virtual threads aren't preempted, and yield() doesn't reliably let new requests run.
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return row;
    }

    /** The user whose runs are listed; empty for none. */
    public String getOpen() {
        return getGroup().equals("user") ? address.open() : "";
    }

    /** The runs of that user: first those that stand still or have failed, then the most GPUs first, and those that have ended. */
    public List<JobRow> getRuns() {
        return runs;
    }

    /** The address that lists the runs of a user, or none if they are listed. */
    String toggle(String user) {
        return address.with(UsageAddress.OPEN, user.equals(address.open()) ? "" : user);
    }

    public UsageLines.Line getTotal() {
        return new UsageLines(getGroup(), price.isPresent()).total(report().total());
    }

    /** Number of GPUs of the nodes that are online. */
    public String getGpus() {
        return String.valueOf(Summary.of(view).get("gpus"));
    }

    /** What a kilowatt-hour costs; empty if that is unknown. */
    public String getPrice() {
        return price.map(EnergyPrice::text).orElse("");
    }

    /** All prices with their first days; empty if there is only one. */
    public String getPrices() {
        return prices;
    }

    /** Whether the options of the console decide about the price. */
    public boolean isPriceGiven() {
        return isPriceGiven;
    }

    /** The hosts that were idle for long. */
    public IdleHosts getIdle() {
        return idle;
    }

    /** {@code "November"}, {@code "the last 7 days"}. */
    public String getPeriodInWords() {
        return Objects.requireNonNull(period).inWords();
    }

    /** The first day with GPU-hours; empty if the period is complete. */
    public String getHoursSince() {
        return Objects.toString(report().since(), "");
    }

    /** When the stored energy begins; empty if the period is complete. */
    public String getEnergySince() {
        return energySince.map(Quantity::time).orElse("");
    }

    /** The missing days, such as {@code "ws3 2026-12-12 to 2026-12-18"}; empty if all are known. */
    public String getMissing() {
        int more = report().missing().size() - MOST_MISSING;
        return report().missing().stream()
                        .limit(MOST_MISSING)
                        .map(days -> days.host() + " " + days.first()
                                + (days.first().equals(days.last()) ? "" : " to " + days.last()))
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** How many nodes are publishing their users, after the start of this console. */
    public int getLoading() {
        return report().loading();
    }

    /** Number of nodes that are alive, or whose last values the page shows. */
    public int getNodes() {
        return people.nodes() + people.gone().size();
    }

    /** How many of them publish the GPU time of their users. */
    public int getPublishing() {
        return people.publishing();
    }

    /** Address of the same table as CSV. */
    public String getCsv() {
        return address.csv(getGroup());
    }

    /** The plots of the cluster. */
    public List<Plot> getPlots() {
        return Plot.of(view);
    }

    /** Address of the readings in the plots. */
    public String getSource() {
        UsagePeriod shown = Objects.requireNonNull(period);
        return "api/v1/history?from=" + Quantity.time(shown.from()) + "&to=" + Quantity.time(shown.to());
    }
}
