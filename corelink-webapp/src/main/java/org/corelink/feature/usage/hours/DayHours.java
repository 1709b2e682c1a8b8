package org.corelink.feature.usage.hours;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.feature.usage.hours.PublishedHours.NodeHours;
import org.corelink.gossip.NodeId;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.jspecify.annotations.Nullable;

/**
 * The GPU-hours of a day: those that are stored, and those that nodes have published since. The newest value of a node replaces all
 * others, so that all consoles have the same.
 */
final class DayHours {
    /** The order of the lines of a day. */
    static final Comparator<UserHours> ORDER =
            Comparator.comparing(UserHours::host).thenComparing(UserHours::node).thenComparing(UserHours::user);

    private static final Comparator<UserHours> BY_USER =
            (one, other) -> one.user().compareTo(other.user());

    private DayHours() {}

    /** One line for each node and user, in {@link #ORDER}. Of stored lines for the same node and user, the last one counts. */
    static List<UserHours> merge(LocalDate day, List<UserHours> stored, Map<NodeId, NodeHours> published) {
        Map<NodeId, List<UserHours>> nodes = byNode(stored);
        published.forEach((id, node) -> {
            if (node.covers(day.toEpochDay())) {
                nodes.put(id, merge(day.toEpochDay(), nodes.getOrDefault(id, List.of()), id, node));
            }
        });
        List<List<UserHours>> groups = new ArrayList<>();
        boolean isRenamed = false;
        for (List<UserHours> users : nodes.values()) {
            if (!users.isEmpty()) {
                groups.add(sortedByUser(users));
                isRenamed |= hasSeveralHosts(users);
            }
        }
        groups.sort(Comparator.comparing(List::getFirst, ORDER));
        List<UserHours> lines = new ArrayList<>(stored.size());
        groups.forEach(lines::addAll);
        if (isRenamed) {
            lines.sort(ORDER);
        }
        return lines;
    }

    private static Map<NodeId, List<UserHours>> byNode(List<UserHours> lines) {
        Map<NodeId, List<UserHours>> nodes = new HashMap<>();
        NodeId node = null;
        List<UserHours> users = new ArrayList<>();
        for (UserHours line : lines) {
            if (!line.node().equals(node)) {
                node = line.node();
                users = nodes.computeIfAbsent(node, _ -> new ArrayList<>());
            }
            users.add(line);
        }
        return nodes;
    }

    private static List<UserHours> sortedByUser(List<UserHours> users) {
        users.sort(BY_USER);
        List<UserHours> distinct = new ArrayList<>(users.size());
        for (int i = 0; i < users.size(); i++) {
            if (i == users.size() - 1
                    || !users.get(i).user().equals(users.get(i + 1).user())) {
                distinct.add(users.get(i));
            }
        }
        return distinct;
    }

    private static boolean hasSeveralHosts(List<UserHours> users) {
        String host = users.getFirst().host();
        for (UserHours line : users) {
            if (!line.host().equals(host)) {
                return true;
            }
        }
        return false;
    }

    private static List<UserHours> merge(long day, List<UserHours> stored, NodeId id, NodeHours node) {
        Map<String, UserHours> users = LinkedHashMap.newLinkedHashMap(stored.size());
        stored.forEach(line -> users.put(line.user(), line));
        UserHours mark = mark(id, node, day);
        long published = 0;
        for (UserDays user : node.users().values()) {
            DayTime time = user.on(day);
            if (time != null && !user.isOfAll()) {
                published += time.all();
                replace(users, line(mark, node, user, day, time), node.isEstimated());
            }
        }
        check(users, mark, node, published);
        return new ArrayList<>(users.values());
    }

    private static UserHours mark(NodeId id, NodeHours node, long day) {
        return new UserHours(
                LocalDate.ofEpochDay(day),
                id,
                node.host(),
                UserDays.ALL,
                0,
                0,
                node.labelsOn(day),
                false,
                node.energyOn(UserDays.ALL, day));
    }

    private static UserHours line(UserHours mark, NodeHours node, UserDays user, long day, DayTime time) {
        return new UserHours(
                mark.day(),
                mark.node(),
                mark.host(),
                user.user(),
                UserHours.hours(time.all()),
                UserHours.hours(time.idle()),
                mark.labels(),
                day < user.today(),
                node.energyOn(user.user(), day));
    }

    /** What nodes have published for these days, without the stored hours. */
    static Stream<UserHours> published(Map<NodeId, NodeHours> nodes, LocalDate first, LocalDate last) {
        return nodes.entrySet().stream()
                .flatMap(node -> LongStream.rangeClosed(first.toEpochDay(), last.toEpochDay())
                        .boxed()
                        .flatMap(day -> published(node.getKey(), node.getValue(), day)));
    }

    private static Stream<UserHours> published(NodeId id, NodeHours node, long day) {
        UserHours mark = mark(id, node, day);
        return node.users().values().stream()
                .filter(user -> !user.isOfAll() && user.on(day) != null)
                .map(user -> line(mark, node, user, day, Objects.requireNonNull(user.on(day))));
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

    /**
     * Compares a day with the sum of all users, which the node publishes too.
     *
     * @param published minutes of the users that the node has published
     */
    private static void check(Map<String, UserHours> users, UserHours mark, NodeHours node, long published) {
        long day = mark.day().toEpochDay();
        UserDays all = node.users().get(UserDays.ALL);
        DayTime sum = all == null ? null : all.on(day);
        if (all == null || sum == null) {
            return;
        }
        if (published >= sum.all()) {
            // All users are known, so other lines are former estimates.
            users.keySet().retainAll(node.users().keySet());
        }
        long known = users.values().stream().mapToLong(UserHours::minutes).sum();
        boolean isComplete = day < all.today() && known >= sum.all();
        users.replaceAll((_, line) -> line.withComplete(isComplete));
        users.put(UserDays.ALL, withEnergy(mark.withComplete(isComplete), users.get(UserDays.ALL)));
    }
}
