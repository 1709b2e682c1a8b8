package org.corelink.feature.usage.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.feature.usage.SimulatedJobs.Pause;
import org.corelink.feature.usage.hours.SimulatedConsole;
import org.corelink.feature.usage.report.SimulatedMonth.Host;
import org.corelink.feature.usage.report.SimulatedMonth.Used;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * GPU-hours, energy and cost of five users on four hosts in a month. Consoles restart each night, one host is off for a week, clocks are
 * wrong for a while, and the price of energy changes twice.
 */
class SimulatedMonthTest {
    private static final Path TABLE = Path.of("target/usage-of-a-month.md");
    private static final long MINUTE = SimulatedMonth.MINUTE;
    private static final long HOUR = SimulatedMonth.HOUR;
    private static final long DAY = SimulatedMonth.DAY;
    private static final Pause WEEK_OFF = new Pause(11 * DAY + 15 * HOUR, 18 * DAY + 9 * HOUR);

    private final TimeZone zone = TimeZone.getDefault();

    @TempDir
    private Path data;

    @BeforeEach
    void setZone() {
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kolkata"));
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(zone);
    }

    @Test
    void allConsolesShowTheTruth() throws IOException {
        List<Host> hosts = List.of(
                // Three hours ahead for a day.
                new Host(List.of(), now -> now >= 5 * DAY + 10 * HOUR && now < 6 * DAY + 6 * HOUR ? 3 * HOUR : 0),
                // An empty battery after a restart.
                new Host(
                        List.of(new Pause(9 * DAY - 20 * MINUTE, 9 * DAY)),
                        now -> now >= 9 * DAY && now < 9 * DAY + 40 * MINUTE ? -1_796_083_200L : 0),
                new Host(List.of(), _ -> 0),
                // An hour ahead after a restart.
                new Host(
                        List.of(WEEK_OFF),
                        now -> now >= WEEK_OFF.end() && now < WEEK_OFF.end() + 10 * MINUTE ? HOUR : 0));
        Map<Long, String> prices = Map.of(0L, "0.30EUR", 12 * DAY + 10 * HOUR, "0.40EUR", 20 * DAY + HOUR, "0.50USD");
        SimulatedMonth month = new SimulatedMonth(
                YearMonth.of(2026, 12),
                8 * HOUR,
                new TreeMap<>(prices),
                new SplittableRandom(20_261_201),
                5,
                hosts,
                data);
        month.pass();
        Files.writeString(
                TABLE,
                table(
                        month.truth(),
                        month.report(month.consoles().getLast(), "2026-12", "user")
                                .lines()));
        month.checkTruth();
        for (SimulatedConsole console : month.consoles()) {
            month.checkParts(console);
        }
    }

    private static String table(Map<String, Used> truth, List<UsageLine> lines) {
        assertThat(lines).isNotEmpty();
        String head = """
            | user | hours: truth | shown | kWh: truth | shown | cost: truth | shown |
            |---|--:|--:|--:|--:|--:|--:|
            """;
        return lines.stream().map(line -> line(line, truth.get(line.name()))).collect(Collectors.joining("", head, ""));
    }

    private static String line(UsageLine line, Used used) {
        return String.format(
                Locale.ROOT,
                "| %s | %s | %.1f | %.1f | %.1f | %s | %s |\n",
                line.name().isEmpty() ? "nobody" : line.name(),
                line.name().isEmpty() ? "0.0" : String.format(Locale.ROOT, "%.1f", used.hours()),
                line.hours(),
                used.energy(),
                line.kilowattHours(),
                new Cost(used.cost()).text(),
                line.cost().text());
    }
}
