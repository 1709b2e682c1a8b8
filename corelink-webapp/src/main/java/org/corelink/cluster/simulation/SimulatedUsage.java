package org.corelink.cluster.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToLongBiFunction;
import java.util.stream.LongStream;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;

/** GPU time and energy of the users of a simulated node: sums that stay the same, and former days with quiet weekends. */
final class SimulatedUsage {
    private static final int LEAST_MINUTES = 500;
    private static final int MOST_MINUTES = 11_000;
    private static final int DAYS = 7;
    private static final double MOST_IDLE = 0.4;

    /** Of its limit, a GPU that works draws so much power. */
    private static final double POWER_SHARE = 0.75;

    private static final int MINUTES_PER_DAY = 1_440;

    /** Hundredths of a kilowatt-hour. */
    private static final double WATT_MINUTES_PER_UNIT = 600;

    /** Day 0 since 1970 was a Thursday. */
    private static final int SATURDAY = 2;

    private SimulatedUsage() {}

    /** Random usage, the highest first. */
    static List<UserUsage> random(SplittableRandom random) {
        List<UserUsage> usage = new ArrayList<>();
        for (String user : SimulatedJob.USERS) {
            long week = random.nextInt(LEAST_MINUTES, MOST_MINUTES);
            usage.add(new UserUsage(user, week / DAYS, week, Math.round(week * random.nextDouble(MOST_IDLE))));
        }
        usage.sort(Comparator.comparingLong(UserUsage::week).reversed());
        return usage;
    }

    /**
     * The days of one of these users, or of all together. A node publishes them in turns.
     *
     * @param today in days since 1970
     * @param turn any number that changes with each message
     * @param card kind of the GPUs
     * @param gpus their number
     */
    static HoursReading days(List<UserUsage> usage, long today, long turn, SimulatedCard card, int gpus) {
        int chosen = new SplittableRandom(turn).nextInt(usage.size() + 1);
        UserUsage all = usage.stream().reduce(new UserUsage(UserDays.ALL, 0, 0, 0, 0), UserUsage::plus);
        boolean isOfAll = chosen == usage.size();
        List<UserUsage> counted = isOfAll ? usage : List.of(usage.get(chosen));
        List<DayTime> days = LongStream.range(0, UserDays.MOST)
                .mapToObj(ago ->
                        counted.stream().map(user -> day(user, today - ago)).reduce(new DayTime(0, 0), DayTime::plus))
                .toList();
        UserUsage sum = isOfAll ? all : usage.get(chosen);
        ToLongBiFunction<DayTime, Integer> energy = (time, length) -> isOfAll
                ? energy(card, 0, (long) gpus * length * MINUTES_PER_DAY - time.all())
                : energy(card, time.all() - time.idle(), time.idle());
        return new HoursReading(
                new UserDays(sum, today, days),
                new EnergyDays(
                        isOfAll ? EnergyDays.NOBODY : sum.user(),
                        energy.applyAsLong(new DayTime((int) sum.day(), (int) sum.dayIdle()), 1),
                        energy.applyAsLong(new DayTime((int) sum.week(), (int) sum.idle()), DAYS),
                        today,
                        days.stream()
                                .map(day -> (int) energy.applyAsLong(day, 1))
                                .toList()),
                List.of());
    }

    private static long energy(SimulatedCard card, long busyMinutes, long idleMinutes) {
        return Math.round((busyMinutes * POWER_SHARE * card.powerLimitWatts + Math.max(0, idleMinutes) * card.idleWatts)
                / WATT_MINUTES_PER_UNIT);
    }

    private static DayTime day(UserUsage user, long day) {
        boolean isWeekend = Math.floorMod(day, DAYS) == SATURDAY || Math.floorMod(day, DAYS) == SATURDAY + 1;
        double share = new SplittableRandom(user.week() + day).nextDouble(0.6, 1.6) * (isWeekend ? 0.4 : 1);
        return new DayTime((int) Math.round(share * user.day()), (int) Math.round(share * user.dayIdle()));
    }
}
