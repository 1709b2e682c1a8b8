package org.corelink.feature.usage.hours;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.People;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;

/**
 * The GPU-hours of the last 24 hours or 7 days, as the nodes publish them now or published them last. All lines have today's date.
 *
 * @param hours by node and user
 * @param unused energy of GPUs without a user, by node
 */
public record RecentHours(List<UserHours> hours, List<UserHours> unused) {
    static final RecentHours NONE = new RecentHours(List.of(), List.of());

    static RecentHours of(ClusterView view, PublishedHours published, boolean isWeek) {
        Instant now = published.now();
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return new RecentHours(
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
                        .toList());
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
