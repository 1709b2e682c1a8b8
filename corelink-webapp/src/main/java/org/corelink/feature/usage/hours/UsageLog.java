package org.corelink.feature.usage.hours;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;

/**
 * GPU time and energy of each user of this node: by hours for seven days, and by days (UTC) for as long as others may miss them. Hours
 * count from 1970. One thread.
 */
final class UsageLog {
    private static final long SECONDS_PER_HOUR = 3_600;
    private static final long HOURS_PER_DAY = 24;
    private static final long HOURS_PER_WEEK = 7 * HOURS_PER_DAY;
    private static final double MILLIS_PER_MINUTE = 60_000;

    /** A hundredth of a kilowatt-hour. */
    private static final double JOULES_PER_UNIT = 36_000;

    /** Earlier time is unknown. */
    private long firstHour;

    /** Earlier energy is unknown. */
    private long firstMetered;

    private final TreeMap<Long, Map<String, GpuTime>> hours = new TreeMap<>();

    /**
     * GPU time in milliseconds.
     *
     * @param idle the part in which the GPU was hardly used
     * @param joules energy of the GPU in this time, as far as it is known
     */
    record GpuTime(long all, long idle, long joules) {
        GpuTime(long all, long idle) {
            this(all, idle, 0);
        }

        private GpuTime plus(GpuTime more) {
            return new GpuTime(all + more.all, idle + more.idle, joules + more.joules);
        }
    }

    /** An empty log that begins with this hour. */
    UsageLog(long firstHour) {
        this(firstHour, firstHour);
    }

    /**
     * An empty log.
     *
     * @param firstHour first hour with GPU time
     * @param firstMetered first hour with energy
     */
    UsageLog(long firstHour, long firstMetered) {
        this.firstHour = firstHour;
        this.firstMetered = firstMetered;
    }

    long firstHour() {
        return firstHour;
    }

    long firstMetered() {
        return firstMetered;
    }

    /** The power of the GPUs is unknown in this hour. If it has never been known, so is their energy. */
    void missEnergy(long hour) {
        if (hours.values().stream().flatMap(users -> users.values().stream()).noneMatch(time -> time.joules > 0)) {
            firstMetered = hour + 1;
        }
    }

    /** By hours and users; {@link EnergyDays#NOBODY} has the energy of GPUs without a user. */
    SortedMap<Long, Map<String, GpuTime>> hours() {
        return hours;
    }

    void add(long hour, String user, GpuTime time) {
        hours.computeIfAbsent(hour, _ -> new TreeMap<>()).merge(user, time, GpuTime::plus);
    }

    /**
     * The clock was set after this hour, so all later time gets the right hours. Sums of days move by whole days.
     *
     * @param nowHour hour of the last {@link #compact}
     */
    void move(long fromHour, long by, long nowHour) {
        LongUnaryOperator right = hour -> hour
                + (hour < nowHour - HOURS_PER_WEEK - HOURS_PER_DAY
                        ? Math.round((double) by / HOURS_PER_DAY) * HOURS_PER_DAY
                        : by);
        SortedMap<Long, Map<String, GpuTime>> later = hours.tailMap(fromHour);
        Map<Long, Map<String, GpuTime>> moved = new TreeMap<>(later);
        later.clear();
        moved.forEach((hour, users) -> users.forEach((user, time) -> add(right.applyAsLong(hour), user, time)));
        firstHour = firstHour >= fromHour ? right.applyAsLong(firstHour) : firstHour;
        firstMetered = firstMetered >= fromHour ? right.applyAsLong(firstMetered) : firstMetered;
    }

    /** Adds up the hours of each day that ended more than seven days ago. A wrong clock removes at most a day. */
    void compact(long nowHour) {
        Map<Long, Map<String, GpuTime>> old = new TreeMap<>(hours.headMap(nowHour - HOURS_PER_WEEK - HOURS_PER_DAY));
        old.forEach((hour, users) -> {
            long firstOfDay = dayOf(hour) * HOURS_PER_DAY;
            if (hour != firstOfDay) {
                hours.remove(hour);
                users.forEach((user, time) -> add(firstOfDay, user, time));
            }
        });
        List<Long> days = hours.keySet().stream()
                .map(UsageLog::dayOf)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        if (days.size() > UserDays.MOST) {
            hours.headMap(days.get(UserDays.MOST - 1) * HOURS_PER_DAY).clear();
        }
    }

    private static long dayOf(long hour) {
        return Math.floorDiv(hour, HOURS_PER_DAY);
    }

    /** The usage of all users in the 24 hours and 7 days before this time, the highest first. */
    List<UserUsage> usage(long epochSeconds) {
        Map<String, Double> day = sums(epochSeconds, HOURS_PER_DAY, GpuTime::all);
        Map<String, Double> dayIdle = sums(epochSeconds, HOURS_PER_DAY, GpuTime::idle);
        Map<String, Double> week = sums(epochSeconds, HOURS_PER_WEEK, GpuTime::all);
        Map<String, Double> idle = sums(epochSeconds, HOURS_PER_WEEK, GpuTime::idle);
        return week.keySet().stream()
                .filter(user -> !user.equals(EnergyDays.NOBODY))
                .map(user -> new UserUsage(
                        user, minutes(day, user), minutes(week, user), minutes(idle, user), minutes(dayIdle, user)))
                .sorted(Comparator.comparingLong(UserUsage::week).reversed().thenComparing(UserUsage::user))
                .toList();
    }

    /** Of the hour in which the period began, only the part within the period counts. */
    private Map<String, Double> sums(long end, long periodHours, ToLongFunction<GpuTime> part) {
        Map<String, Double> sums = new HashMap<>();
        long begin = end - periodHours * SECONDS_PER_HOUR;
        hours.subMap(HostTime.hourAt(begin), HostTime.hourAt(end) + 1).forEach((hour, users) -> {
            long hourEnd = (hour + 1) * SECONDS_PER_HOUR;
            double share = Math.min(1, (double) (hourEnd - begin) / SECONDS_PER_HOUR);
            users.forEach((user, time) -> sums.merge(user, share * part.applyAsLong(time), Double::sum));
        });
        return sums;
    }

    /** The energy up to this time: first that of GPUs without a user, then of each user. Empty if it is unknown. */
    List<EnergyDays> energy(long epochSeconds) {
        long today = dayOf(HostTime.hourAt(epochSeconds));
        long first = firstMetered <= firstHour ? firstDay(today) : Math.ceilDiv(firstMetered, HOURS_PER_DAY);
        if (first > today) {
            return List.of();
        }
        Map<String, Map<Long, GpuTime>> users = new TreeMap<>(byDay(first, today));
        users.putIfAbsent(EnergyDays.NOBODY, Map.of());
        Map<String, Double> day = sums(epochSeconds, HOURS_PER_DAY, GpuTime::joules);
        Map<String, Double> week = sums(epochSeconds, HOURS_PER_WEEK, GpuTime::joules);
        return users.entrySet().stream()
                .map(user -> new EnergyDays(
                        user.getKey(),
                        recent(day, user.getKey(), epochSeconds, HOURS_PER_DAY),
                        recent(week, user.getKey(), epochSeconds, HOURS_PER_WEEK),
                        today,
                        LongStream.iterate(
                                        today,
                                        each -> each >= Math.max(first, today - UserDays.MOST + 1),
                                        each -> each - 1)
                                .mapToObj(each -> user.getValue().getOrDefault(each, new GpuTime(0, 0)))
                                .map(time -> (int) Math.round(time.joules() / JOULES_PER_UNIT))
                                .toList()))
                .toList();
    }

    private long recent(Map<String, Double> joules, String user, long epochSeconds, long periodHours) {
        boolean isKnown = firstMetered <= firstHour || firstMetered <= HostTime.hourAt(epochSeconds) - periodHours;
        return isKnown ? Math.round(joules.getOrDefault(user, 0.0) / JOULES_PER_UNIT) : EnergyDays.UNKNOWN;
    }

    private static long minutes(Map<String, Double> sums, String user) {
        return Math.round(sums.getOrDefault(user, 0.0) / MILLIS_PER_MINUTE);
    }

    /** The days up to this time: first the sum of all users, then each user. */
    List<UserDays> days(long epochSeconds) {
        long today = dayOf(HostTime.hourAt(epochSeconds));
        long first = firstDay(today);
        Map<String, UserUsage> recent = new HashMap<>();
        usage(epochSeconds).forEach(usage -> recent.put(usage.user(), usage));
        List<UserDays> each = byDay(first, today).entrySet().stream()
                .filter(user -> !user.getKey().equals(EnergyDays.NOBODY))
                .map(user -> new UserDays(
                        recent.getOrDefault(user.getKey(), new UserUsage(user.getKey(), 0, 0, 0)),
                        today,
                        days(user.getValue(), first, today)))
                .toList();
        return Stream.concat(Stream.of(sum(each, today, (int) (today - first + 1))), each.stream())
                .toList();
    }

    /** With a wrong clock, the log can begin in the future. */
    private long firstDay(long today) {
        return Math.min(today, Math.max(dayOf(firstHour), today - UserDays.MOST + 1));
    }

    private Map<String, Map<Long, GpuTime>> byDay(long first, long last) {
        Map<String, Map<Long, GpuTime>> users = new TreeMap<>();
        hours.subMap(first * HOURS_PER_DAY, (last + 1) * HOURS_PER_DAY)
                .forEach((hour, times) -> times.forEach((user, time) ->
                        users.computeIfAbsent(user, _ -> new HashMap<>()).merge(dayOf(hour), time, GpuTime::plus)));
        return users;
    }

    private static List<DayTime> days(Map<Long, GpuTime> times, long first, long today) {
        return LongStream.iterate(today, day -> day >= first, day -> day - 1)
                .mapToObj(day -> times.getOrDefault(day, new GpuTime(0, 0)))
                .map(time -> new DayTime(minutes(time.all()), minutes(time.idle())))
                .toList();
    }

    private static int minutes(long millis) {
        return (int) Math.round(millis / MILLIS_PER_MINUTE);
    }

    /** The sum of rounded minutes, so that others can check whether they have all users. */
    private static UserDays sum(List<UserDays> users, long today, int days) {
        UserUsage usage =
                users.stream().map(UserDays::usage).reduce(new UserUsage(UserDays.ALL, 0, 0, 0), UserUsage::plus);
        List<DayTime> sums = Stream.iterate(0, day -> day < days, day -> day + 1)
                .map(day -> users.stream().map(user -> user.days().get(day)).reduce(new DayTime(0, 0), DayTime::plus))
                .toList();
        return new UserDays(usage, today, sums);
    }
}
