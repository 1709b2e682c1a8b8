package org.corelink.feature.usage.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.HoursDownloads;
import org.corelink.feature.usage.hours.HoursParser;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.feature.usage.report.MonthlySums.Inputs;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.label.Label;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.LimitException;
import org.corelink.shared.files.MemoryBudget;
import org.corelink.shared.files.WorkQueue;
import org.corelink.shared.files.WorkQueue.Work;
import org.jspecify.annotations.Nullable;

/** Makes reports about usage from the newest view, GPU-hours, stored readings and the price of energy. Any thread. */
@Impure
public final class UsageReports {
    private static final int MOST_PERIODS = 64;
    private static final int MAX_PAGE_MIB = 32;
    private static final String REPORTS = "usage reports";
    private static final System.Logger LOG = System.getLogger(UsageReports.class.getName());

    private final Supplier<ClusterView> views;
    private final GpuHours hours;
    private final JobTracker runs;
    private final Supplier<StoredReadings> readings;
    private final EnergyPrices prices;

    private final HoursDownloads downloads;
    private final MemoryBudget pages = new MemoryBudget(MAX_PAGE_MIB);

    /** Used by the thread of {@link #monthWork}. */
    private final MonthlySums months;

    // Recent periods have their own queue, so that they don't wait for a year.
    private final WorkQueue<Object, Object> monthWork = new WorkQueue<>("usage-months", REPORTS);
    private final WorkQueue<Object, Object> recentWork = new WorkQueue<>("usage-recent", REPORTS);
    private final WorkQueue<HistoryPeriod, List<GpuEnergy>> energyWork = new WorkQueue<>("usage-energy", REPORTS);

    /** Open pages ask for the same periods every few seconds. */
    private final Map<HistoryPeriod, SoftReference<List<GpuEnergy>>> energies =
            Collections.synchronizedMap(new NewestMap<>(MOST_PERIODS));

    private final IdleSearch idleHosts = new IdleSearch(this::findIdle);

    /** Used by the thread of {@link #idleHosts}. */
    private final IdleMonths idleMonths;

    /** @param period its name, or its times if it has none. A named period ends now, so equal requests have different times */
    private record ReportKey(String period, List<String> options) {
        static ReportKey of(UsagePeriod period, List<String> options) {
            return new ReportKey(
                    period.name().isEmpty() ? period.toString() : period.name() + " " + period.first(), options);
        }
    }

    private record PeopleKey(YearMonth month, @Nullable Label label) {}

    /** The reports of a console. */
    public UsageReports(
            EnergyPrices prices,
            Supplier<ClusterView> views,
            GpuHours hours,
            JobTracker runs,
            Supplier<StoredReadings> readings) {
        this.views = views;
        this.hours = hours;
        this.runs = runs;
        this.readings = readings;
        this.prices = prices;
        downloads = new HoursDownloads(hours);
        months = new MonthlySums(hours);
        idleMonths = new IdleMonths(hours.files().folder().resolveSibling("idle"));
    }

    /** The GPU-hours behind the reports. */
    public GpuHours hours() {
        return hours;
    }

    public HoursDownloads downloads() {
        return downloads;
    }

    /** The memory of the pages that are being sent. */
    public MemoryBudget pages() {
        return pages;
    }

    /** The prices behind the reports. */
    public EnergyPrices prices() {
        return prices;
    }

    /** The runs of now, the most GPUs first. */
    public List<JobStatus> runs() {
        return runs.runs();
    }

    /** Runs that have ended in the last hour. */
    public List<JobStatus> endedRuns() {
        return runs.ended();
    }

    /**
     * The report of a period, by people, nodes, models, GPUs or the values of a label. Any other group stands for people.
     *
     * @throws LimitException if the report is too large, or too many are being computed
     */
    public UsageReport of(UsagePeriod period, String group) throws IOException {
        return of(period, group.isEmpty() ? UsageGroups.USER : group, UsageGroups.USER);
    }

    /** The same with another grouping for the case that no node has that label. */
    public UsageReport of(UsagePeriod period, String group, String fallback) throws IOException {
        return inQueue(period, List.of(group, fallback), UsageReport.class, () -> compute(period, group, fallback));
    }

    /**
     * Makes something smaller of a report, on the thread that computes it. So only one large report is in memory at a time.
     *
     * @param variant whatever else the result depends on
     */
    public <T> T of(UsagePeriod period, String group, String variant, Class<T> type, Function<UsageReport, T> reduce)
            throws IOException {
        String grouping = group.isEmpty() ? UsageGroups.USER : group;
        return inQueue(
                period,
                List.of(grouping, variant, type.getName()),
                type,
                () -> reduce.apply(compute(period, grouping, UsageGroups.USER)));
    }

    private <T> T inQueue(UsagePeriod period, List<String> options, Class<T> type, Work<Object> work)
            throws IOException {
        readings.get().requireDisk();
        return type.cast((period.isRecent() ? recentWork : monthWork).get(ReportKey.of(period, options), work));
    }

    private UsageReport compute(UsagePeriod period, String group, String fallback) throws IOException {
        prices.look();
        ClusterView view = views.get();
        // Before the sums: the last user of a node can arrive meanwhile.
        Inputs inputs = Inputs.of(view, hours, prices.days(), readings.get());
        PeriodSums sums = new PeriodSums(period, hours.lastDay(period), group);
        if (period.isRecent()) {
            sums.add(recent(period, group, inputs));
        } else {
            addMonths(period, inputs, sums);
        }
        if (!UsageGroups.names(view, sums.labels()).contains(group)) {
            return compute(period, fallback, UsageGroups.USER);
        }
        Set<NodeId> loading = inputs.loading();
        return UsageReport.of(view, period, group, sums, hours.missing(period, sums.marks(), view, loading), loading);
    }

    private void addMonths(UsagePeriod period, Inputs inputs, PeriodSums sums) throws IOException {
        List<UsagePeriod> parts = period.months();
        Instant start = inputs.readingsSince().orElse(period.to());
        for (UsagePeriod month : parts) {
            // The invented past of simulated nodes is longer than their hours.
            boolean isBeforeHours = hours.isOn() && parts.size() > 1 && sums.first() == null;
            if (!isBeforeHours
                    || month.to().isAfter(start)
                    || inputs.months().contains(YearMonth.from(month.first()))) {
                sums.add(months.of(month, isBeforeHours, inputs));
            }
        }
    }

    /** The hours and the energy of a recent period count as those of its last day. */
    private UsageSums recent(UsagePeriod period, String group, Inputs inputs) {
        HoursTable table = HoursTable.of(hours.recent(period));
        List<GpuEnergy> stored =
                energy(HistoryPeriod.of(period.from(), period.to(), HistoryPeriod.MOST_POINTS)).stream()
                        .map(gpu -> new GpuEnergy(gpu.node(), gpu.gpu(), period.last(), gpu.kilowattHours()))
                        .toList();
        Instant start = inputs.readingsSince().orElse(period.to());
        return UsageSums.of(
                inputs.nodes(),
                table,
                () -> hours.recentDays(period),
                EnergyShares.of(table, inputs.loading(), stored, day -> period.hoursOn(day, start)),
                stored,
                new EnergyCosts(inputs.prices(), period, hours::energyOn),
                Set.of(group));
    }

    /** Computes and stores the sums of finished months that lack them, so that no viewer has to wait. Blocks. */
    public void prepare() {
        prices.look();
        try {
            YearMonth current = YearMonth.from(hours.published().date());
            Set<YearMonth> finished = hours.months().headSet(current, false).descendingSet();
            for (YearMonth month : finished) {
                prepare(month);
            }
            if (hours.isOn()) {
                months.retain(finished);
            }
            idleHosts.run(this::prepareIdle);
        } catch (IOException | UncheckedIOException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t prepare monthly usage totals: {0}", ErrorText.of(e));
        }
    }

    private void prepareIdle() {
        try {
            idleMonths.prepare(views.get(), readings.get(), hours.published().date());
        } catch (IOException | UncheckedIOException | LimitException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t prepare node idle times: {0}", ErrorText.of(e));
        }
    }

    private void prepare(YearMonth month) throws IOException {
        try {
            var _ = monthWork.get(
                    month,
                    () -> months.of(
                            UsagePeriod.of(month),
                            false,
                            Inputs.of(views.get(), hours, prices.days(), readings.get())));
        } catch (LimitException e) {
            LOG.log(System.Logger.Level.DEBUG, "Skipping a month that exceeds a report limit", e);
        }
    }

    /** The GPU-hours of each user in a month, on all nodes or on those that had a label that day. */
    public List<UsageLine> people(YearMonth month, @Nullable Label label) throws IOException {
        if (!hours.months().contains(month)) {
            return List.of();
        }
        return List.of((UsageLine[]) monthWork.get(new PeopleKey(month, label), () -> addUpPeople(month, label)));
    }

    private UsageLine[] addUpPeople(YearMonth month, @Nullable Label label) throws IOException {
        record Sums(DoubleSummaryStatistics hours, DoubleSummaryStatistics idle) {}
        Map<String, Sums> users = new HashMap<>();
        hours.readDays(UsagePeriod.of(month), new HoursParser(), lines -> {
            for (UserHours line : lines) {
                if (!line.isMark() && (label == null || line.labels().contains(label))) {
                    Sums sums = users.computeIfAbsent(
                            line.user(), _ -> new Sums(new DoubleSummaryStatistics(), new DoubleSummaryStatistics()));
                    sums.hours.accept(line.hours());
                    sums.idle.accept(line.idle());
                }
            }
            if (users.size() > PeriodSums.MAX_ROWS) {
                throw PeriodSums.tooManyRows();
            }
        });
        return users.entrySet().stream()
                .map(user -> new UsageLine(
                        user.getKey(),
                        0,
                        0,
                        user.getValue().hours.getSum(),
                        user.getValue().idle.getSum(),
                        0,
                        Cost.NONE,
                        false))
                .toArray(UsageLine[]::new);
    }

    /** The energy of each GPU, until the last full minute. */
    public List<GpuEnergy> energy(HistoryPeriod period) {
        long minute = Duration.ofMinutes(1).toSeconds();
        HistoryPeriod whole = new HistoryPeriod(period.start(), period.end() / minute * minute, period.step());
        List<GpuEnergy> known =
                Optional.ofNullable(energies.get(whole)).map(SoftReference::get).orElse(null);
        try {
            return known != null
                    ? known
                    : energyWork.get(whole, () -> {
                        List<GpuEnergy> read = readings.get().energy(whole, StoredReadings.ByDay.NEVER);
                        energies.put(whole, new SoftReference<>(read));
                        return read;
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The hosts that were idle for long in a period; none until they are found. */
    public IdleHosts idle(UsagePeriod period) {
        return idleHosts.of(period);
    }

    private IdleHosts findIdle(UsagePeriod period) {
        ClusterView view = views.get();
        HistoryPeriod asked = HistoryPeriod.byHours(period.from(), period.to());
        return IdleHosts.find(
                view,
                idleMonths.of(view, readings.get(), asked, hours.published().date()),
                asked,
                new EnergyCosts(prices.days(), period, hours::energyOn));
    }

    /** When this console has begun to store readings; empty if it has none. */
    public Optional<Instant> readingsSince() {
        return readings.get().start();
    }
}
