package org.corelink.feature.usage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.corelink.feature.usage.SimulatedJobs.Pause;
import org.corelink.feature.usage.report.SimulatedMonth;
import org.corelink.feature.usage.report.SimulatedMonth.Host;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random months: hosts that restart, are off for days or are new, wrong clocks, other prices and currencies, and the begin or end of
 * summer time.
 */
class RandomMonthTest {
    private static final long HOUR = SimulatedMonth.HOUR;
    private static final long DAY = SimulatedMonth.DAY;
    private static final List<String> PRICES = List.of("0.30EUR", "0.35EUR", "0.2875EUR", "0.50USD", "3.10SEK");

    private final TimeZone zone = TimeZone.getDefault();

    @TempDir
    private Path data;

    /** A month takes seconds, so {@code corelink.seeds} would be too many. {@code -Dcorelink.months=100} plays more. */
    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("corelink.months", 6));
    }

    @BeforeEach
    void setZone() {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(zone);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void thePartsAddUpToTheTruth(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        List<Host> hosts = new ArrayList<>();
        for (int host = 0; host < 3; host++) {
            hosts.add(host(random, host > 0 && random.nextBoolean()));
        }
        NavigableMap<Long, String> prices = new TreeMap<>();
        prices.put(0L, PRICES.getFirst());
        for (int change = random.nextInt(4); change > 0; change--) {
            prices.put(random.nextLong(DAY, 28 * DAY), PRICES.get(random.nextInt(PRICES.size())));
        }
        YearMonth name = YearMonth.of(2026, List.of(3, 10, 12).get(random.nextInt(3)));
        SimulatedMonth month = new SimulatedMonth(name, HOUR, prices, random, 4, hosts, data);
        month.pass();
        month.checkTruth();
        month.checkParts(month.consoles().get(random.nextInt(hosts.size())));
    }

    private static Host host(SplittableRandom random, boolean isNew) {
        List<Pause> off = new ArrayList<>();
        long time = isNew ? random.nextLong(HOUR, 20 * DAY) : 0;
        if (isNew) {
            off.add(new Pause(0, time));
        }
        for (int pauses = random.nextInt(3); pauses > 0 && time < 25 * DAY; pauses--) {
            long begin = random.nextLong(time + DAY, 27 * DAY);
            time = begin + random.nextLong(SimulatedMonth.MINUTE, 4 * DAY);
            off.add(new Pause(begin, Math.min(time, 28 * DAY)));
        }
        long wrong = random.nextLong(DAY, 28 * DAY);
        long right = wrong + random.nextLong(12 * HOUR);
        long error = random.nextLong(-3 * HOUR, 3 * HOUR);
        return new Host(off, now -> now >= wrong && now < right ? error : 0);
    }
}
