package org.corelink.feature.usage.report;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.gossip.NodeId;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link IdleHours} of each month up to yesterday, in memory and on disk, because a year of a large cluster has 20 million rows.
 * Like {@link MonthlySums}, they are used only while their inputs are unchanged. Not thread-safe.
 */
@Impure
final class IdleMonths {
    private static final int LAYOUT = 1;

    /** Older readings aren't kept. */
    private static final int MAX_MONTHS = 14;

    private final SumFiles files;
    private final Map<HistoryPeriod, SoftReference<Part>> cache = new NewestMap<>(2 * MAX_MONTHS);

    /** @param version of the readings */
    private record Part(String version, Map<String, NodeHours> nodes) {}

    /** @param memory the size of each GPU's memory, which decides whether it counts as occupied */
    private record NodeHours(String memory, IdleHours hours) {}

    IdleMonths(Path folder) {
        files = new SumFiles(folder, LAYOUT);
    }

    /** The hours of each node with GPUs, in parts that cover at least the period. */
    Map<NodeId, List<IdleHours>> of(ClusterView view, StoredReadings readings, HistoryPeriod period, LocalDate today) {
        Map<NodeId, Map<Integer, @Nullable Integer>> memory = memory(view);
        Map<NodeId, List<IdleHours>> hours = new HashMap<>();
        memory.keySet().forEach(node -> hours.put(node, new ArrayList<>()));
        List<Part> parts = new ArrayList<>();
        for (YearMonth month : months(today)) {
            HistoryPeriod days = finishedDays(month, today);
            if (Math.max(days.start(), period.start()) < Math.min(days.end(), period.end())) {
                parts.add(part(days, month, memory, readings));
            }
        }
        Instant midnight = UsagePeriod.start(today);
        long end = Math.min(period.end(), UsagePeriod.start(today.plusDays(1)).getEpochSecond());
        if (end > midnight.getEpochSecond()) {
            parts.add(part(HistoryPeriod.byHours(midnight, Instant.ofEpochSecond(end)), null, memory, readings));
        }
        parts.forEach(part -> hours.forEach((node, all) -> all.add(part.nodes.get(node.value()).hours)));
        return hours;
    }

    /** Computes what is missing of the months with stored readings, and deletes older months. */
    void prepare(ClusterView view, StoredReadings readings, LocalDate today) throws IOException {
        long start = readings.start().map(Instant::getEpochSecond).orElse(Long.MAX_VALUE);
        for (YearMonth month : months(today).reversed()) {
            HistoryPeriod days = finishedDays(month, today);
            if (days.end() > Math.max(start, days.start())) {
                var _ = part(days, month, memory(view), readings);
                // Nobody may ever ask, so it shouldn't take memory.
                cache.remove(days);
            }
        }
        files.retain(Set.copyOf(months(today)));
    }

    private static List<YearMonth> months(LocalDate today) {
        return Stream.iterate(YearMonth.from(today).minusMonths(MAX_MONTHS - 1), month -> month.plusMonths(1))
                .limit(MAX_MONTHS)
                .toList();
    }

    private static HistoryPeriod finishedDays(YearMonth month, LocalDate today) {
        LocalDate end = Collections.min(List.of(month.plusMonths(1).atDay(1), today));
        return HistoryPeriod.byHours(UsagePeriod.start(month.atDay(1)), UsagePeriod.start(end));
    }

    private static Map<NodeId, Map<Integer, @Nullable Integer>> memory(ClusterView view) {
        Map<NodeId, Map<Integer, @Nullable Integer>> memory = new HashMap<>();
        for (NodeView node : view.nodes()) {
            node.state()
                    .gpus()
                    .forEach(gpu -> memory.computeIfAbsent(node.id(), _ -> new TreeMap<>())
                            .put(gpu.index(), gpu.reading().memoryTotalMiB()));
        }
        return memory;
    }

    /** @param month under which it is stored; null for today, which isn't stored */
    private Part part(
            HistoryPeriod period,
            @Nullable YearMonth month,
            Map<NodeId, Map<Integer, @Nullable Integer>> memory,
            StoredReadings readings) {
        String version = period + readings.version(period);
        Part known = Optional.ofNullable(cache.get(period))
                .map(SoftReference::get)
                .or(() -> month == null ? Optional.empty() : files.read(month).map(IdleMonths::read))
                .filter(part -> part.version.equals(version))
                .orElse(new Part(version, Map.of()));
        Part part = new Part(version, new HashMap<>());
        List<NodeId> missing = new ArrayList<>();
        memory.forEach((node, sizes) -> {
            NodeHours hours = known.nodes.get(node.value());
            if (hours != null && hours.memory.equals(sizes.toString())) {
                part.nodes.put(node.value(), hours);
            } else {
                missing.add(node);
            }
        });
        if (!missing.isEmpty()) {
            readings.forEach(
                    missing,
                    period,
                    (node, history) -> part.nodes.put(
                            node.value(),
                            new NodeHours(memory.get(node).toString(), IdleHours.of(history, memory.get(node)::get))));
            if (month != null
                    && readings.start()
                            .filter(start -> start.getEpochSecond() < period.end())
                            .isPresent()) {
                files.write(month, write(part));
            }
        }
        cache.put(period, new SoftReference<>(part));
        return part;
    }

    private static SumsWriter write(Part part) {
        SumsWriter out = new SumsWriter().text(part.version).count(part.nodes.size());
        part.nodes.forEach((node, hours) -> out.text(node).text(hours.memory).bytes(hours.hours.bytes()));
        return out;
    }

    private static Part read(SumsReader in) {
        Part part = new Part(in.text(), new HashMap<>());
        for (int i = in.count(); i > 0; i--) {
            part.nodes.put(in.text(), new NodeHours(in.text(), new IdleHours(in.bytes())));
        }
        return part;
    }
}
