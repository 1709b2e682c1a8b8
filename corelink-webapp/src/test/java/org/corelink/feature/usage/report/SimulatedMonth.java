package org.corelink.feature.usage.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.feature.usage.SimulatedJobs;
import org.corelink.feature.usage.SimulatedJobs.Pause;
import org.corelink.feature.usage.hours.SimulatedConsole;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.node.usage.EnergyDays;

/** A month on several hosts in virtual time, and the true hours, energy and cost of each user. Seconds count from its begin. */
public final class SimulatedMonth {
    static final int GPUS = 3;
    public static final long MINUTE = 60;
    public static final long HOUR = 3_600;
    public static final long DAY = 24 * HOUR;

    private final YearMonth month;
    private final long longNight;
    private final NavigableMap<Long, String> prices;

    /** Prices by the day from which they apply. */
    private final NavigableMap<Long, String> entered = new TreeMap<>();

    private final SplittableRandom random;
    private final List<String> users;
    private final List<Host> hosts;
    private final List<SimulatedJobs> jobs = new ArrayList<>();
    private final List<SimulatedConsole> consoles = new ArrayList<>();

    /**
     * A host with a console.
     *
     * @param off when it is off; its console also restarts each night
     * @param clockError by how much its clock is wrong at a second
     */
    public record Host(List<Pause> off, LongUnaryOperator clockError) {}

    /** What a user has used. */
    record Used(double hours, double energy, SortedMap<String, Double> cost) {
        private static final Used NOTHING = new Used(0, 0, new TreeMap<>());

        private Used plus(double moreHours, double watts, EnergyPrice price) {
            double more = moreHours * watts / 1_000;
            SortedMap<String, Double> sums = new TreeMap<>(cost);
            sums.merge(price.currency(), more * price.perKilowattHour(), Double::sum);
            return new Used(hours + moreHours, energy + more, sums);
        }
    }

    /**
     * A month that has not begun.
     *
     * @param longNight for how many seconds a console is off in some nights
     * @param prices of a kilowatt-hour, entered on the first host, by second
     */
    public SimulatedMonth(
            YearMonth month,
            long longNight,
            NavigableMap<Long, String> prices,
            SplittableRandom random,
            int users,
            List<Host> hosts,
            Path data)
            throws IOException {
        this.month = month;
        this.longNight = longNight;
        this.prices = prices;
        this.random = random;
        this.users =
                IntStream.rangeClosed(1, users).mapToObj("user%02d"::formatted).toList();
        this.hosts = hosts;
        for (int host = 0; host < hosts.size(); host++) {
            consoles.add(console(host, Files.createDirectory(data.resolve("ws" + (host + 1)))));
        }
    }

    private SimulatedConsole console(int index, Path data) {
        Host host = hosts.get(index);
        List<Pause> off = new ArrayList<>(host.off);
        for (int day = 1; day < month.lengthOfMonth(); day++) {
            long begin = day * DAY - random.nextLong(10 * MINUTE);
            off.add(new Pause(begin, begin + random.nextLong(MINUTE, day % 10 == index ? longNight : 15 * MINUTE)));
        }
        jobs.add(SimulatedJobs.random(random, GPUS, users, end(), host.off));
        String name = data.getFileName().toString();
        return new SimulatedConsole(name, GPUS, data, start(), jobs.getLast(), host.off, off, host.clockError);
    }

    private Instant start() {
        return month.atDay(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    private long end() {
        return month.lengthOfMonth() * DAY;
    }

    public List<SimulatedConsole> consoles() {
        return consoles;
    }

    /** Lets it pass, and some hours of the next one. */
    public void pass() {
        for (long now = MINUTE; now <= end() + 6 * HOUR; now += MINUTE) {
            for (SimulatedConsole console : consoles) {
                console.pass(now);
            }
            enterPrice(now);
            if (now % (2 * HOUR) == 0) {
                exchange(now % DAY == 6 * HOUR);
            }
        }
    }

    private void enterPrice(long now) {
        SimulatedConsole first = consoles.getFirst();
        String price = prices.floorEntry(now).getValue();
        if (first.isRunning()
                && (entered.isEmpty() || !entered.lastEntry().getValue().equals(price))) {
            first.setPrice(price);
            first.look();
            entered.put(now / DAY, price);
        }
    }

    /** Everything that consoles publish in two hours, and what they store each day. */
    private void exchange(boolean isStored) {
        List<SimulatedConsole> running =
                consoles.stream().filter(SimulatedConsole::isRunning).toList();
        for (SimulatedConsole console : running) {
            running.stream().filter(other -> other != console).forEach(console::receive);
            if (isStored) {
                console.look();
            }
        }
    }

    /** What each user has used until the end of the month; the user without a name stands for GPUs without one. */
    SortedMap<String, Used> truth() {
        SortedMap<String, Used> truth = new TreeMap<>();
        Map<String, Double> before = new TreeMap<>();
        for (Map.Entry<Long, String> price : entered.entrySet()) {
            Long next = entered.higherKey(price.getKey());
            long end = next == null ? end() : next * DAY;
            Map<String, Double> hours = new TreeMap<>(Map.of(EnergyDays.NOBODY, hoursOn(end)));
            for (SimulatedJobs each : jobs) {
                Map<String, Double> used = new TreeMap<>();
                each.addHours(used, end);
                used.forEach((user, time) -> {
                    hours.merge(user, time, Double::sum);
                    hours.merge(EnergyDays.NOBODY, -time, Double::sum);
                });
            }
            EnergyPrice known = EnergyPrice.parse(price.getValue());
            hours.forEach((user, time) -> truth.merge(
                    user,
                    Used.NOTHING.plus(time - before.getOrDefault(user, 0.0), watts(user), known),
                    (one, _) -> one.plus(time - before.getOrDefault(user, 0.0), watts(user), known)));
            before.putAll(hours);
        }
        return truth;
    }

    private static int watts(String user) {
        return user.equals(EnergyDays.NOBODY) ? SimulatedConsole.IDLE_WATTS : SimulatedConsole.BUSY_WATTS;
    }

    /** Hours of all GPUs in which their hosts were on. */
    private double hoursOn(long end) {
        return hosts.stream()
                .mapToDouble(host -> end
                        - host.off.stream()
                                .mapToLong(
                                        pause -> Math.max(0, Math.min(end, pause.end()) - Math.min(end, pause.begin())))
                                .sum())
                .map(seconds -> GPUS * seconds / HOUR)
                .sum();
    }

    /** The report of a console on the next day. */
    UsageReport report(SimulatedConsole console, String period, String group) throws IOException {
        return console.report(UsagePeriod.parse(Optional.of(period), Optional.empty(), Optional.empty(), now()), group);
    }

    private Instant now() {
        return start().plusSeconds(end() + 6 * HOUR);
    }

    /** Each console shows the truth, and the same as the others. */
    public void checkTruth() throws IOException {
        SortedMap<String, Used> truth = truth();
        UsageReport first = report(consoles.getFirst(), month.toString(), "user");
        for (SimulatedConsole console : consoles) {
            UsageReport report = report(console, month.toString(), "user");
            assertThat(report.lines()).as(console + " as all").isEqualTo(first.lines());
            assertThat(report.isEnergyComplete()).isTrue();
            assertThat(report.lines()).hasSize(truth.size()).allSatisfy(line -> {
                Used used = truth.get(line.name());
                assertThat(line.hours())
                        .as(line.name())
                        .isCloseTo(line.name().isEmpty() ? 0 : used.hours, withinPercentage(1));
                assertThat(line.kilowattHours()).as(line.name()).isCloseTo(used.energy, withinPercentage(2));
                assertThat(line.cost().amounts()).containsOnlyKeys(used.cost.keySet());
                used.cost.forEach(
                        (currency, amount) -> assertThat(line.cost().amounts().get(currency))
                                .as(line.name() + " in " + currency)
                                .isCloseTo(amount, withinPercentage(3)));
            });
        }
    }

    /** For each grouping, the parts add up to the cluster, and the days to the month and the year. */
    public void checkParts(SimulatedConsole console) throws IOException {
        UsageLine all = report(console, month.toString(), "user").total();
        for (String group : List.of("user", "node", "model", "gpu")) {
            List<UsageLine> parts = report(console, month.toString(), group).lines();
            checkSum(group, parts, all, !group.equals("gpu"));
        }
        List<UsageLine> days = new ArrayList<>();
        for (long day = 0; day < month.lengthOfMonth(); day++) {
            Optional<String> from = Optional.of(start().plusSeconds(day * DAY).toString());
            Optional<String> to =
                    Optional.of(start().plusSeconds((day + 1) * DAY).toString());
            days.add(console.report(UsagePeriod.parse(Optional.empty(), from, to, now()), "user")
                    .total());
        }
        checkSum("days", days, all, true);
        // At the begin of the month, a wrong clock can count hours for the one before.
        List<UsageLine> months = new ArrayList<>();
        for (long other = -1; other <= 1; other++) {
            YearMonth each = month.plusMonths(other);
            if (each.getYear() == month.getYear()) {
                months.add(report(console, each.toString(), "user").total());
            }
        }
        checkSum(
                "months",
                months,
                report(console, Integer.toString(month.getYear()), "user").total(),
                true);
    }

    private static void checkSum(String name, List<UsageLine> parts, UsageLine all, boolean hasHours) {
        if (hasHours) {
            assertThat(sum(parts, UsageLine::hours)).as(name).isCloseTo(all.hours(), within(0.001));
        }
        assertThat(sum(parts, UsageLine::kilowattHours)).as(name).isCloseTo(all.kilowattHours(), within(0.001));
        all.cost()
                .amounts()
                .forEach((currency, amount) -> assertThat(
                                sum(parts, line -> line.cost().amounts().getOrDefault(currency, 0.0)))
                        .as(name + " in " + currency)
                        .isCloseTo(amount, within(0.001)));
    }

    private static double sum(List<UsageLine> lines, ToDoubleFunction<UsageLine> value) {
        return lines.stream().mapToDouble(value).sum();
    }
}
