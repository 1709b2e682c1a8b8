package org.corelink.feature.usage;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.People;
import org.corelink.feature.usage.PublishedHours.NodeHours;
import org.corelink.gossip.NodeId;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;

/**
 * GPU-hours of a period, and the energy that nodes have published with them.
 *
 * @param hours by day, node and user
 * @param unused energy of GPUs without a user, by day and node
 * @param marks days that nodes have published
 * @param missing days that nodes have not published to the end
 * @param since the first day with hours; null if the period begins with it
 * @param loading nodes that are publishing their users, which takes a while after the start of this console
 */
public record PeriodHours(
        List<UserHours> hours,
        List<UserHours> unused,
        Map<NodeId, MarkedDays> marks,
        List<MissingDays> missing,
        @Nullable LocalDate since,
        Set<NodeId> loading) {
    static final PeriodHours NONE = new PeriodHours(List.of(), List.of(), Map.of(), List.of(), null, Set.of());

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);

    public PeriodHours {
        hours = List.copyOf(hours);
        unused = List.copyOf(unused);
        marks = Map.copyOf(marks);
        missing = List.copyOf(missing);
        loading = Set.copyOf(loading);
    }

    boolean isEmpty() {
        return hours.isEmpty() && marks.isEmpty();
    }

    /** Nodes that have published the energy of each day of a period. */
    Set<NodeId> nodesWithEnergy(UsagePeriod period) {
        long days = ChronoUnit.DAYS.between(period.first(), period.last()) + 1;
        return unused.stream()
                .filter(line ->
                        !line.day().isBefore(period.first()) && !line.day().isAfter(period.last()))
                .collect(Collectors.groupingBy(UserHours::node, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(node -> node.getValue() >= days)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The hours of whole days, with the marks of published days. */
    static PeriodHours of(
            List<UserHours> lines, ClusterView view, PublishedHours published, LocalDate begin, LocalDate end) {
        Set<NodeId> loading = loading(view, published);
        Map<NodeId, MarkedDays> marks = MarkedDays.of(lines);
        return new PeriodHours(
                lines.stream().filter(line -> !line.isMark()).toList(),
                lines.stream()
                        .filter(line -> line.isMark() && line.kilowattHours() != null)
                        .toList(),
                marks,
                missing(marks, view, loading, begin, end),
                lines.stream()
                        .map(UserHours::day)
                        .min(Comparator.naturalOrder())
                        .filter(begin::isBefore)
                        .orElse(null),
                loading);
    }

    /** The missing days of all nodes that are not loading. */
    static List<MissingDays> missing(
            Map<NodeId, MarkedDays> marks, ClusterView view, Set<NodeId> loading, LocalDate begin, LocalDate end) {
        Set<String> hosts = view.nodes().stream()
                .filter(node -> loading.contains(node.id()))
                .map(NodeView::name)
                .collect(Collectors.toSet());
        return MissingDays.of(marks, view, begin, end).stream()
                .filter(days -> !hosts.contains(days.host()))
                .toList();
    }

    /** The same for days that nodes no longer publish, so that no node is waited for. */
    PeriodHours withoutLoading() {
        return new PeriodHours(hours, unused, marks, missing, since, Set.of());
    }

    static Set<NodeId> loading(ClusterView view, PublishedHours published) {
        return view.nodes().stream()
                .filter(node -> node.isAlive() && node.state().host().usage() != null)
                .filter(node ->
                        published.of(node.id()).map(NodeHours::lacksUsers).orElse(true))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    /** The last 24 hours or seven days, as the nodes publish them now or have published them last. */
    static PeriodHours recent(ClusterView view, PublishedHours published, boolean isWeek) {
        Instant now = published.now();
        LocalDate begin = LocalDate.ofInstant(now.minus(isWeek ? WEEK : DAY), ZoneOffset.UTC);
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return new PeriodHours(
                view.nodes().stream()
                        .flatMap(node -> People.usage(node, now).stream()
                                .map(usage -> line(node, today, usage, isWeek))
                                .map(line -> line.withEnergy(energy(published, node, line.user(), isWeek))))
                        .filter(line -> line.hours() > 0)
                        .toList(),
                view.nodes().stream()
                        .filter(node -> !People.usage(node, now).isEmpty() || node.isAlive())
                        .map(node -> line(node, today, new UserUsage(EnergyDays.NOBODY, 0, 0, 0), isWeek)
                                .withEnergy(energy(published, node, EnergyDays.NOBODY, isWeek)))
                        .filter(line -> line.kilowattHours() != null)
                        .toList(),
                Map.of(),
                MissingDays.of(Map.of(), view, begin, today),
                null,
                loading(view, published));
    }

    private static @Nullable Double energy(PublishedHours published, NodeView node, String user, boolean isWeek) {
        return published
                .of(node.id())
                .map(known -> known.recentEnergy(user, isWeek))
                .orElse(null);
    }

    private static UserHours line(NodeView node, LocalDate today, UserUsage usage, boolean isWeek) {
        return new UserHours(
                today,
                node.id(),
                node.name(),
                usage.user(),
                UserHours.hours(isWeek ? usage.week() : usage.day()),
                UserHours.hours(isWeek ? usage.idle() : usage.dayIdle()),
                PublishedHours.labels(node.state()),
                node.isAlive());
    }
}
