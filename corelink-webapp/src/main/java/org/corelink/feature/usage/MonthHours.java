package org.corelink.feature.usage;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.corelink.feature.usage.PublishedHours.NodeHours;
import org.corelink.gossip.NodeId;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.jspecify.annotations.Nullable;

/**
 * The GPU-hours of a month: those that are stored, and those that nodes have published since. The newest value of a node replaces all
 * others, so that all consoles have the same.
 */
final class MonthHours {
    private static final Comparator<UserHours> ORDER = Comparator.comparing(UserHours::day)
            .thenComparing(UserHours::host)
            .thenComparing(UserHours::node)
            .thenComparing(UserHours::user);

    private final YearMonth month;

    /** The lines of each user, by name. */
    private final Map<NodeDay, Map<String, UserHours>> days = new HashMap<>();

    private record NodeDay(LocalDate day, NodeId node) {}

    MonthHours(YearMonth month, List<UserHours> stored) {
        this.month = month;
        stored.forEach(line -> on(line.day(), line.node()).put(line.user(), line));
    }

    private Map<String, UserHours> on(LocalDate day, NodeId node) {
        return days.computeIfAbsent(new NodeDay(day, node), _ -> new TreeMap<>());
    }

    /** All lines, by day. */
    List<UserHours> lines() {
        // Lines that are nearly in order are sorted in linear time.
        return days.values().stream()
                .filter(users -> !users.isEmpty())
                .map(users -> List.copyOf(users.values()))
                .sorted(Comparator.comparing(List::getFirst, ORDER))
                .flatMap(List::stream)
                .sorted(ORDER)
                .toList();
    }

    MonthHours with(NodeId id, NodeHours node) {
        long first =
                node.users().values().stream().mapToLong(UserDays::first).min().orElse(0);
        long last =
                node.users().values().stream().mapToLong(UserDays::today).max().orElse(-1);
        for (long day = Math.max(first, month.atDay(1).toEpochDay());
                day <= Math.min(last, month.atEndOfMonth().toEpochDay());
                day++) {
            Map<String, UserHours> users = on(LocalDate.ofEpochDay(day), id);
            for (UserDays user : node.users().values()) {
                DayTime time = user.on(day);
                if (time != null && !user.isOfAll()) {
                    replace(users, line(id, node, user, day, time), node.isEstimated());
                }
            }
            check(users, id, node, day);
        }
        return this;
    }

    private static UserHours line(NodeId id, NodeHours node, UserDays user, long day, DayTime time) {
        return new UserHours(
                LocalDate.ofEpochDay(day),
                id,
                node.host(),
                user.user(),
                UserHours.hours(time.all()),
                UserHours.hours(time.idle()),
                node.labelsOn(day),
                day < user.today(),
                node.energyOn(user.user(), day));
    }

    /** What nodes have published for these days, without the stored hours. */
    static List<UserHours> days(Map<NodeId, NodeHours> nodes, LocalDate first, LocalDate last) {
        return nodes.entrySet().stream()
                .flatMap(node -> node.getValue().users().values().stream()
                        .filter(user -> !user.isOfAll())
                        .flatMap(user -> LongStream.rangeClosed(first.toEpochDay(), last.toEpochDay())
                                .filter(day -> user.on(day) != null)
                                .mapToObj(day -> line(
                                        node.getKey(),
                                        node.getValue(),
                                        user,
                                        day,
                                        Objects.requireNonNull(user.on(day))))))
                .toList();
    }

    /** An estimate of a former day can lack the hours in which this console was off. */
    private static void replace(Map<String, UserHours> users, UserHours line, boolean isEstimated) {
        UserHours stored = users.get(line.user());
        if (isEstimated && line.isComplete() && stored != null && stored.hours() >= line.hours()) {
            users.put(line.user(), stored.withComplete(true));
        } else if (line.minutes() == 0) {
            users.remove(line.user());
        } else {
            users.put(line.user(), withEnergy(line, stored));
        }
    }

    /** Nodes publish hours and energy in turns. Until both have arrived, the stored energy applies. */
    private static UserHours withEnergy(UserHours line, @Nullable UserHours stored) {
        return line.kilowattHours() == null && stored != null ? line.withEnergy(stored.kilowattHours()) : line;
    }

    /** Compares a day with the sum of all users, which the node publishes too. */
    private static void check(Map<String, UserHours> users, NodeId id, NodeHours node, long day) {
        UserDays all = node.users().get(UserDays.ALL);
        DayTime sum = all == null ? null : all.on(day);
        if (all == null || sum == null) {
            return;
        }
        long published = node.users().values().stream()
                .filter(user -> !user.isOfAll())
                .map(user -> user.on(day))
                .mapToLong(time -> time == null ? 0 : time.all())
                .sum();
        if (published >= sum.all()) {
            // All users are known, so other lines are former estimates.
            users.keySet().retainAll(node.users().keySet());
        }
        long known = users.values().stream().mapToLong(UserHours::minutes).sum();
        boolean isComplete = day < all.today() && known >= sum.all();
        users.replaceAll((_, line) -> line.withComplete(isComplete));
        UserHours mark = line(id, node, all, day, new DayTime(0, 0)).withComplete(isComplete);
        users.put(UserDays.ALL, withEnergy(mark, users.get(UserDays.ALL)));
    }
}
