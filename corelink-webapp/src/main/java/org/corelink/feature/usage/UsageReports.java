package org.corelink.feature.usage;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.feature.run.RunStatus;
import org.corelink.feature.run.RunWatch;
import org.corelink.gossip.NodeId;
import org.corelink.history.readings.HistoryPeriod;
import org.corelink.history.readings.StoredReadings;
import org.corelink.history.readings.StoredReadings.GpuEnergy;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.jspecify.annotations.Nullable;

/** Makes reports about usage from the newest view, GPU-hours, stored readings and the price of energy. Any thread. */
@Impure
public final class UsageReports {
    private static final int MOST_PERIODS = 64;
    private static final double SECONDS_PER_HOUR = 3_600;

    private final Supplier<ClusterView> views;
    private final GpuHours hours;
    private final RunWatch runs;
    private final Supplier<StoredReadings> readings;
    private final EnergyPrices prices;

    /** Open pages ask for the same periods every few seconds. */
    private final Map<EnergyQuestion, List<GpuEnergy>> energies =
            Collections.synchronizedMap(new NewestMap<>(MOST_PERIODS));

    private final Map<FormerMonth, SoftReference<UsageSums>> formerSums =
            Collections.synchronizedMap(new NewestMap<>(MOST_PERIODS));

    private final IdleSearch idleHosts = new IdleSearch(this::findIdle);

    /** A period, and whether each day is wanted, except of some nodes. */
    private record EnergyQuestion(HistoryPeriod period, boolean isByDay, Set<NodeId> others) {}

    /** A month that nodes no longer publish, with all that its sums depend on. */
    private record FormerMonth(
            UsagePeriod month, String group, boolean isBeforeHours, FileTime file, PriceDays prices, int nodes) {}

    /** The reports of a console. */
    public UsageReports(
            EnergyPrices prices,
            Supplier<ClusterView> views,
            GpuHours hours,
            RunWatch runs,
            Supplier<StoredReadings> readings) {
        this.views = views;
        this.hours = hours;
        this.runs = runs;
        this.readings = readings;
        this.prices = prices;
    }

    /** The GPU-hours behind the reports. */
    public GpuHours hours() {
        return hours;
    }

    /** The prices behind the reports. */
    public EnergyPrices prices() {
        return prices;
    }

    /** The runs of now, the most GPUs first. */
    public List<RunStatus> runs() {
        return runs.runs();
    }

    /** Runs that have ended in the last hour. */
    public List<RunStatus> endedRuns() {
        return runs.ended();
    }

    /** The report of a period, by people, nodes, models, GPUs or the values of a label. Any other group stands for people. */
    public UsageReport of(UsagePeriod period, String group) throws IOException {
        if (group.isEmpty()) {
            return of(period, UsageGroups.USER);
        }
        prices.look();
        ClusterView view = views.get();
        // Before the sums: the last user of a node can arrive meanwhile.
        Set<NodeId> loading = hours.loading(view);
        UsageSums sums = period.isRecent()
                ? sums(view, period, group, hours.of(period), recent(period))
                : byMonths(view, period, group);
        return UsageGroups.names(view, sums.labels()).contains(group)
                ? UsageReport.of(view, period, group, sums, hours.missing(period, sums.marks(), view, loading), loading)
                : of(period, UsageGroups.USER);
    }

    private UsageSums byMonths(ClusterView view, UsagePeriod period, String group) throws IOException {
        List<UsagePeriod> months = period.months();
        Instant start = readingsSince().orElse(period.to());
        UsageSums sums = UsageSums.NONE;
        for (UsagePeriod month : months) {
            // The invented past of simulated nodes is longer than their hours.
            boolean isBeforeHours = hours.isOn() && months.size() > 1 && sums.first() == null;
            if (!isBeforeHours || month.to().isAfter(start) || hours.has(YearMonth.from(month.first()))) {
                sums = sums.then(ofMonth(view, month, group, isBeforeHours));
            }
        }
        return sums;
    }

    /** @param isBeforeHours whether the period has no hours before this month */
    private UsageSums ofMonth(ClusterView view, UsagePeriod month, String group, boolean isBeforeHours)
            throws IOException {
        Optional<FormerMonth> former = hours.version(YearMonth.from(month.first()))
                .map(file -> new FormerMonth(
                        month, group, isBeforeHours, file, prices.days(), UsageGroups.fingerprint(view)));
        Optional<UsageSums> known = former.map(formerSums::get).map(SoftReference::get);
        if (known.isPresent()) {
            return known.get();
        }
        PeriodHours found = former.isPresent() ? hours.of(month).withoutLoading() : hours.of(month);
        EnergyQuestion question = new EnergyQuestion(
                HistoryPeriod.of(month.from(), month.to(), HistoryPeriod.MOST_POINTS),
                true,
                found.nodesWithEnergy(month));
        List<GpuEnergy> stored = former.isPresent() ? read(question) : energy(question);
        LocalDate since = isBeforeHours && found.isEmpty() ? LocalDate.MAX : found.since();
        UsageSums sums = sums(view, month, group, found, withoutSimulatedBefore(since, stored, view));
        former.ifPresent(key -> formerSums.put(key, new SoftReference<>(sums)));
        return sums;
    }

    private UsageSums sums(
            ClusterView view, UsagePeriod period, String group, PeriodHours found, List<GpuEnergy> stored) {
        Instant start = readingsSince().orElse(period.to());
        return UsageSums.of(
                UsageGroups.of(group, view, found),
                found,
                hours.days(period, found),
                EnergyShares.of(found, stored, day -> hours(later(start, period.startOf(day)), period.endOf(day))),
                stored,
                new EnergyCosts(prices.days(), period, hours::energyOn));
    }

    /** The hours of a recent period are those of its last day. */
    private List<GpuEnergy> recent(UsagePeriod period) {
        return energy(HistoryPeriod.of(period.from(), period.to(), HistoryPeriod.MOST_POINTS)).stream()
                .map(gpu -> new GpuEnergy(gpu.node(), gpu.gpu(), period.last(), gpu.kilowattHours()))
                .toList();
    }

    private static List<GpuEnergy> withoutSimulatedBefore(
            @Nullable LocalDate day, List<GpuEnergy> all, ClusterView view) {
        Set<NodeId> simulated = view.nodes().stream()
                .filter(node -> node.state().simulated())
                .map(NodeView::id)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(gpu -> day == null || !gpu.day().isBefore(day) || !simulated.contains(gpu.node()))
                .toList();
    }

    /** The energy of each GPU, until the last full minute. */
    public List<GpuEnergy> energy(HistoryPeriod period) {
        return energy(new EnergyQuestion(period, false, Set.of()));
    }

    private List<GpuEnergy> energy(EnergyQuestion question) {
        long minute = Duration.ofMinutes(1).toSeconds();
        HistoryPeriod period = question.period;
        HistoryPeriod whole = new HistoryPeriod(period.start(), period.end() / minute * minute, period.step());
        EnergyQuestion asked = new EnergyQuestion(whole, question.isByDay, question.others);
        // The days of a month can have megabytes, and its end moves each minute.
        energies.keySet()
                .removeIf(former -> former.isByDay
                        && asked.isByDay
                        && former.period.start() == whole.start()
                        && !former.equals(asked));
        return energies.computeIfAbsent(asked, this::read);
    }

    private List<GpuEnergy> read(EnergyQuestion asked) {
        return readings.get().energy(asked.period, node -> asked.isByDay && !asked.others.contains(node));
    }

    /** The hosts that were idle for long in a period; none until they are found. */
    public IdleHosts idle(UsagePeriod period) {
        return idleHosts.of(period);
    }

    private IdleHosts findIdle(UsagePeriod period) {
        return IdleHosts.find(
                views.get(), readings.get(), period, new EnergyCosts(prices.days(), period, hours::energyOn));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static double hours(Instant from, Instant to) {
        return Math.max(0, Duration.between(from, to).toSeconds()) / SECONDS_PER_HOUR;
    }

    /** When this console has begun to store readings; empty if it has none. */
    public Optional<Instant> readingsSince() {
        return readings.get().start();
    }
}
