package org.corelink.feature.usage.hours;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.label.Label;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * The GPU time and energy that nodes have published: the newest days of each user. A node publishes its users in turns. Any thread.
 */
@Impure
public final class PublishedHours {
    private static final double SECONDS_PER_DAY = 86_400;

    private final InstantSource clock;
    private final Map<NodeId, NodeHours> nodes = new ConcurrentHashMap<>();

    public PublishedHours(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * The GPU time of the users of a node.
     *
     * @param host name of the node
     * @param labels current labels
     * @param former labels of former days
     * @param users their days, by name
     * @param energy their energy, by name
     * @param awaited users with the highest usage when the node's first turn arrived, whose own turn hasn't
     * @param isEstimated whether the node publishes the last 24 hours only, as CoreLink 0.02.0
     */
    record NodeHours(
            String host,
            List<Label> labels,
            HoursReading former,
            Map<String, UserDays> users,
            Map<String, EnergyDays> energy,
            Set<String> awaited,
            boolean isEstimated) {
        private static final NodeHours NONE =
                new NodeHours("", List.of(), HoursReading.NONE, Map.of(), Map.of(), Set.of(), true);

        NodeHours {
            users = Map.copyOf(users);
            energy = Map.copyOf(energy);
            awaited = Set.copyOf(awaited);
        }

        /** The energy of a user on a day in kilowatt-hours; null if it has not been published. */
        @Nullable
        Double energyOn(String user, long day) {
            EnergyDays known = energy.get(user);
            return known == null ? null : known.on(day);
        }

        /** The energy of a user in the last 24 hours or 7 days; null if it has not been published. */
        @Nullable
        Double recentEnergy(String user, boolean isWeek) {
            EnergyDays known = energy.get(user);
            return known == null ? null : known.recent(isWeek);
        }

        /** Whether users are missing. The sum of all users only reveals those with time before today. */
        boolean lacksUsers() {
            UserDays all = users.get(UserDays.ALL);
            return !isEstimated
                    && (all == null
                            || !awaited.isEmpty()
                            || minutes(List.of(all))
                                    > minutes(users.values().stream()
                                            .filter(user -> !user.isOfAll())
                                            .toList()));
        }

        /** Of former days, which no longer change. */
        private static long minutes(Collection<UserDays> users) {
            return users.stream()
                    .flatMap(user -> user.days().stream().skip(1))
                    .mapToLong(DayTime::all)
                    .sum();
        }

        /** Whether any user has a value for that day. */
        boolean covers(long day) {
            for (UserDays user : users.values()) {
                if (user.on(day) != null) {
                    return true;
                }
            }
            return false;
        }

        /** Changes with everything that the lines of these days are made from. */
        private long fingerprint(long first, long last) {
            if (users.values().stream().noneMatch(user -> user.first() <= last && user.today() >= first)) {
                return 0;
            }
            long days = 0;
            for (long day = first; day <= last; day++) {
                if (covers(day)) {
                    days = mix(mix(days, day), Objects.hash(host, isEstimated, labelsOn(day)));
                }
            }
            // A sum, because the order of the users differs between starts.
            return days
                    + users.values().stream()
                            .mapToLong(user -> fingerprint(user, first, last))
                            .sum();
        }

        private long fingerprint(UserDays user, long first, long last) {
            long hash = mix(user.user().hashCode(), Math.min(user.today(), last + 1));
            EnergyDays known = energy.get(user.user());
            for (long day = first; day <= last; day++) {
                DayTime time = user.on(day);
                Double kilowattHours = known == null ? null : known.on(day);
                hash = mix(hash, time == null ? -1 : ((long) time.all() << Integer.SIZE) + time.idle());
                hash = mix(hash, kilowattHours == null ? -1 : Double.doubleToLongBits(kilowattHours));
            }
            return hash;
        }

        List<Label> labelsOn(long day) {
            return former.labelsOn(day).orElse(labels);
        }
    }

    /** Adds what a node publishes, and returns its state with the usage of all its users. */
    public NodeState add(NodeId id, String host, NodeState state) {
        UserDays days = state.host().hours().user();
        if (days != null && Math.abs(days.today() - today()) <= 1) {
            add(id, host, state, days);
        }
        NodeHours known = nodes.get(id);
        List<UserUsage> usage = state.host().usage();
        return known == null || known.isEstimated || usage == null
                ? state
                : state.withUsage(complete(known, usage, today() - 1));
    }

    /** What a node has published; empty if it has published nothing since the start of this console. */
    Optional<NodeHours> of(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** With a wrong clock, a node publishes other days. They are ignored until its clock is right. */
    private long today() {
        return date().toEpochDay();
    }

    private void add(NodeId id, String host, NodeState state, UserDays days) {
        nodes.compute(id, (_, before) -> {
            NodeHours known = before == null ? NodeHours.NONE : before;
            Map<String, UserDays> users = new HashMap<>(known.isEstimated ? Map.of() : known.users);
            users.put(days.user(), days);
            Map<String, EnergyDays> energy = new HashMap<>(known.energy);
            EnergyDays newest = state.host().hours().energy();
            if (newest != null && Math.abs(newest.today() - today()) <= 1) {
                energy.put(newest.user(), newest);
            }
            // Otherwise, memory and the hourly save would grow with every user that the node has ever had.
            long oldest = days.today() - UserDays.MOST;
            users.values().removeIf(user -> user.today() < oldest);
            energy.values().removeIf(user -> user.today() < oldest);
            Set<String> awaited = stillAwaited(known, state, users.keySet());
            return new NodeHours(host, labels(state), state.host().hours(), users, energy, awaited, false);
        });
    }

    private static Set<String> stillAwaited(NodeHours known, NodeState state, Set<String> arrived) {
        if (!known.isEstimated && known.awaited.isEmpty()) {
            return Set.of();
        }
        return Objects.requireNonNullElse(state.host().usage(), List.<UserUsage>of()).stream()
                .map(UserUsage::user)
                .filter(user -> !arrived.contains(user) && (known.isEstimated || known.awaited.contains(user)))
                .collect(Collectors.toSet());
    }

    /** Replaces all days of this node. */
    void replace(NodeId id, String host, NodeState state, PublishedDays days) {
        Map<String, UserDays> users = new HashMap<>();
        days.users().forEach(user -> users.put(user.user(), user));
        Map<String, EnergyDays> energy = new HashMap<>();
        days.energy().forEach(user -> energy.put(user.user(), user));
        nodes.put(id, new NodeHours(host, labels(state), state.host().hours(), users, energy, Set.of(), false));
    }

    /** The labels by which hours are grouped. */
    public static List<Label> labels(NodeState state) {
        return state.host().system().labels().stream()
                .filter(label -> !Label.isOfMaintenance(label.name()))
                .toList();
    }

    /** A node always publishes the highest usage. The others come in turns, until they have used nothing for weeks. */
    private static List<UserUsage> complete(NodeHours known, List<UserUsage> usage, long yesterday) {
        Map<String, UserUsage> all = new TreeMap<>();
        usage.forEach(each -> all.put(each.user(), each));
        known.users.values().stream()
                .filter(user -> !user.isOfAll()
                        && user.today() >= yesterday
                        && user.usage().week() > 0)
                .forEach(user -> all.put(user.user(), user.usage()));
        return List.copyOf(all.values());
    }

    /**
     * Estimates the days of a node that publishes the last 24 hours only. Called every minute. The last estimate of a day is right,
     * because its 24 hours are that day.
     */
    void estimate(NodeId id, String host, NodeState state) {
        List<UserUsage> usage = Objects.requireNonNullElse(state.host().usage(), List.of());
        nodes.compute(id, (_, before) -> {
            NodeHours known = before == null ? NodeHours.NONE : before;
            if (!known.isEstimated) {
                return known;
            }
            Map<String, UserDays> users = new HashMap<>(known.users);
            usage.forEach(each -> users.put(each.user(), estimated(each, users.get(each.user()))));
            return new NodeHours(host, labels(state), state.host().hours(), users, Map.of(), Set.of(), true);
        });
    }

    private UserDays estimated(UserUsage usage, @Nullable UserDays before) {
        long today = today();
        double share = now().atOffset(ZoneOffset.UTC).toLocalTime().toSecondOfDay() / SECONDS_PER_DAY;
        DayTime yesterday = before == null || before.today() < today - 1
                ? part(usage, 1 - share)
                : before.days().get(before.today() == today ? 1 : 0);
        return new UserDays(usage, today, List.of(part(usage, share), yesterday));
    }

    private static DayTime part(UserUsage usage, double share) {
        return new DayTime((int) Math.round(share * usage.day()), (int) Math.round(share * usage.dayIdle()));
    }

    Map<NodeId, NodeHours> nodes() {
        return nodes;
    }

    /** Changes whenever the nodes publish something new about these days. */
    public long fingerprint(LocalDate first, LocalDate last) {
        long sum = 0;
        for (Map.Entry<NodeId, NodeHours> node : nodes.entrySet()) {
            long days = node.getValue().fingerprint(first.toEpochDay(), last.toEpochDay());
            sum += days == 0 ? 0 : mix(days, node.getKey().hashCode());
        }
        return sum;
    }

    private static long mix(long hash, long value) {
        long mixed = (hash + value + 1) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> Integer.SIZE);
    }

    /** The months of which days are published. */
    SortedSet<YearMonth> months() {
        SortedSet<YearMonth> months = new TreeSet<>();
        nodes.values().stream().flatMap(node -> node.users().values().stream()).forEach(user -> {
            YearMonth last = YearMonth.from(LocalDate.ofEpochDay(user.today()));
            for (YearMonth month = YearMonth.from(LocalDate.ofEpochDay(user.first()));
                    !month.isAfter(last);
                    month = month.plusMonths(1)) {
                months.add(month);
            }
        });
        return months;
    }

    public Instant now() {
        return clock.instant();
    }

    /** The current day (UTC). */
    public LocalDate date() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }
}
