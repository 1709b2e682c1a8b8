package org.corelink.feature.usage.report;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.HoursParser;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.gossip.NodeId;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.corelink.shared.Sha256;
import org.corelink.shared.files.FileVersion;

/**
 * Computes the sums of each month and keeps them, in memory and on disk. Sums carry a fingerprint of everything they were computed from,
 * and are used only while it matches. So nothing has to invalidate them, not even an older release that changes the files. Not thread-safe.
 */
@Impure
final class MonthlySums {
    private static final int LAYOUT = 1;
    private static final int MAX_CACHED = 48;

    /** Open pages reload every few seconds. A month with more lines than this follows new hours only once per {@link #REFRESH}. */
    private static final int LARGE_LINES = 20_000;

    private static final Duration REFRESH = Duration.ofMinutes(1);

    private final GpuHours hours;
    private final SumFiles files;
    private final HoursParser parser = new HoursParser();
    private final Map<Slot, SoftReference<Entry>> cache = new NewestMap<>(MAX_CACHED);

    private record Slot(LocalDate first, LocalDate last) {}

    /**
     * @param inputs fingerprint of the inputs whose changes apply immediately
     * @param live fingerprint of the inputs that change all the time: published hours, and today's readings
     */
    private record Entry(String inputs, String live, Instant computed, UsageSums sums) {}

    /**
     * What the months of one report are computed from.
     *
     * @param months those with GPU-hours
     * @param readingsSince the start of the stored readings; empty if there are none
     * @param loading nodes that are publishing their users
     * @param fingerprints of the nodes in the view
     */
    record Inputs(
            Map<NodeId, NodeView> nodes,
            Map<NodeId, String> fingerprints,
            Set<YearMonth> months,
            PriceDays prices,
            StoredReadings readings,
            Optional<Instant> readingsSince,
            Set<NodeId> loading) {
        static Inputs of(ClusterView view, GpuHours hours, PriceDays prices, StoredReadings readings)
                throws IOException {
            return new Inputs(
                    view.byId(),
                    view.nodes().stream().collect(Collectors.toMap(NodeView::id, UsageGroups::fingerprint)),
                    hours.months(),
                    prices,
                    readings,
                    readings.start(),
                    hours.loading(view));
        }

        private boolean isSimulated(NodeId id) {
            NodeView node = nodes.get(id);
            return node != null && node.state().simulated();
        }
    }

    MonthlySums(GpuHours hours) {
        this.hours = hours;
        files = new SumFiles(hours.files().folder().resolve("sums"), LAYOUT);
    }

    /**
     * The sums of a period that starts at midnight and lies within one month.
     *
     * @param isBeforeHours whether the report has no hours before this month
     */
    UsageSums of(UsagePeriod period, boolean isBeforeHours, Inputs inputs) throws IOException {
        Request request = new Request(period, isBeforeHours, inputs);
        Slot slot = new Slot(period.first(), period.last());
        Entry entry = Optional.ofNullable(cache.get(slot))
                .map(SoftReference::get)
                .filter(request::accepts)
                .or(() -> request.isStored ? load(request.month).filter(request::accepts) : Optional.empty())
                .orElse(null);
        if (entry == null) {
            entry = request.compute();
            if (request.isStored) {
                SumsWriter out = new SumsWriter().text(entry.inputs).text(entry.live);
                entry.sums.write(out);
                files.write(request.month, out);
            }
        }
        cache.put(slot, new SoftReference<>(entry));
        return entry.sums;
    }

    private Optional<Entry> load(YearMonth month) {
        return files.read(month).map(in -> new Entry(in.text(), in.text(), Instant.EPOCH, UsageSums.read(in)));
    }

    /** Deletes the stored sums of all other months. */
    void retain(Set<YearMonth> months) throws IOException {
        files.retain(months);
    }

    /** One period, and the fingerprints of its inputs. They are taken first, so a change during the computation isn't missed. */
    private final class Request {
        private final UsagePeriod period;
        private final YearMonth month;
        private final Inputs inputs;
        private final boolean hasHours;
        private final boolean dropsSimulated;
        private final Set<NodeId> loading;
        private final Instant now = hours.published().now();
        private final Instant measuredSince;
        private final HistoryPeriod steps;
        private final boolean isStored;
        private final String fixed;
        private final String live;

        Request(UsagePeriod period, boolean isBeforeHours, Inputs inputs) throws IOException {
            this.period = period;
            this.inputs = inputs;
            month = YearMonth.from(period.first());
            hasHours = inputs.months.contains(month);
            dropsSimulated = isBeforeHours && inputs.nodes.keySet().stream().anyMatch(inputs::isSimulated);
            loading = inputs.loading.isEmpty() || !hours.isPublished(month) ? Set.of() : inputs.loading;
            measuredSince = inputs.readingsSince.orElse(period.to());
            // The first second of a month would be an empty period.
            Instant end = Collections.max(List.of(period.to(), period.from().plusSeconds(1)));
            steps = HistoryPeriod.of(period.from(), end, HistoryPeriod.MOST_POINTS);
            FileVersion file = hasHours ? hours.files().version(month) : FileVersion.MISSING;
            boolean endsNow = Duration.between(period.to(), now).abs().compareTo(REFRESH) < 0;
            isStored = !endsNow && !file.equals(FileVersion.MISSING) && period.equals(UsagePeriod.of(month));
            String readings = List.of(period.to(), measuredVersion(), inputs.readings.version(steps))
                    .toString();
            fixed = List.of(
                            period.from(),
                            hours.lastDay(period),
                            hasHours,
                            file,
                            prices(),
                            dropsSimulated,
                            loading.stream().sorted().toList(),
                            endsNow ? "" : readings)
                    .toString();
            long published = hasHours ? hours.published().fingerprint(period.first(), hours.lastDay(period)) : 0;
            live = published + (endsNow ? readings : "");
        }

        private long measuredVersion() {
            return Math.clamp(
                    measuredSince.getEpochSecond(),
                    period.from().getEpochSecond(),
                    period.to().getEpochSecond());
        }

        /** The first step of the readings can start on the day before. */
        private List<Optional<String>> prices() {
            return period.first()
                    .minusDays(1)
                    .datesUntil(period.last().plusDays(2))
                    .map(day -> inputs.prices.on(day).map(price -> price.perKilowattHour() + price.currency()))
                    .toList();
        }

        private String fingerprint(UsageSums sums) {
            return Sha256.hex(sums.nodes().stream()
                    .map(node -> inputs.fingerprints.getOrDefault(node, ""))
                    .collect(Collectors.joining("\n", fixed, "")));
        }

        boolean accepts(Entry entry) {
            boolean isFreshEnough = entry.sums.lineCount() > LARGE_LINES
                    && Duration.between(entry.computed, now).abs().compareTo(REFRESH) < 0;
            return (entry.live.equals(live) || isFreshEnough) && entry.inputs.equals(fingerprint(entry.sums));
        }

        Entry compute() throws IOException {
            HoursTable table = new HoursTable();
            if (hasHours) {
                hours.readDays(period, parser, table::addDay);
            }
            List<GpuEnergy> stored = storedEnergy(table);
            UsageSums sums = UsageSums.of(
                    inputs.nodes,
                    table,
                    Stream::empty,
                    EnergyShares.of(table, loading, stored, day -> period.hoursOn(day, measuredSince)),
                    stored,
                    new EnergyCosts(inputs.prices, period, hours::energyOn),
                    Set.of());
            return new Entry(fingerprint(sums), live, now, sums);
        }

        /** The invented past of simulated nodes is longer than their hours. */
        private List<GpuEnergy> storedEnergy(HoursTable table) {
            long end = period.to().truncatedTo(ChronoUnit.MINUTES).getEpochSecond();
            List<GpuEnergy> all =
                    inputs.readings.energy(new HistoryPeriod(steps.start(), end, steps.step()), table.lackingEnergy());
            LocalDate first = table.first();
            if (first == null ? !dropsSimulated : !first.isAfter(period.first())) {
                return all;
            }
            return all.stream()
                    .filter(gpu -> (first != null && !gpu.day().isBefore(first)) || !inputs.isSimulated(gpu.node()))
                    .toList();
        }
    }
}
