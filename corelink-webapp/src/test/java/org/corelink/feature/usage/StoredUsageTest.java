package org.corelink.feature.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.HoursCsv;
import org.corelink.feature.usage.hours.PublishedDays;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.PeriodSums;
import org.corelink.feature.usage.report.UsageReport;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;
import org.corelink.shared.files.LimitException;
import org.corelink.ui.api.ApiResponse.Streamed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Monthly sums, streamed downloads, and stored files that are large or odd. */
class StoredUsageTest {
    private static final String MARCH = """
        2026-03-01,a,ws1,,,,team=vision,yes,1.00
        2026-03-01,a,ws1,anna,10.00,2.00,team=vision,yes,9.00
        """;

    @TempDir
    private Path data;

    private Instant now = Instant.parse("2026-12-20T12:00:00Z");
    private ClusterView view = ClusterView.EMPTY;
    private PublishedHours published;
    private UsageReports reports;

    @BeforeEach
    void restart() {
        published = new PublishedHours(() -> now);
        reports = new UsageReports(
                new EnergyPrices(
                        data, (_, value) -> value, () -> view, Optional.of(new EnergyPrice(0.5, "EUR")), () -> now),
                () -> view,
                new GpuHours(data, true, published, () -> view, () -> PublishedDays.NONE),
                new JobTracker(),
                () -> new StoredReadings(data));
    }

    private Path store(String month, String lines) throws IOException {
        return Files.writeString(
                Files.createDirectories(data.resolve("history/people")).resolve(month + ".csv"), lines);
    }

    private Path sums() {
        return data.resolve("history/people/sums/2026-03.bin");
    }

    private UsageReport report(String period, String group) throws IOException {
        return reports.of(UsagePeriod.parse(Optional.of(period), Optional.empty(), Optional.empty(), now), group);
    }

    private Streamed download(String period) throws IOException {
        return reports.downloads().of(period, HoursCsv.columns("")).rest();
    }

    private List<String> csv(String period) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        download(period).writeTo(out);
        return out.toString(StandardCharsets.UTF_8).lines().skip(1).toList();
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private void publish(int minutesToday, int minutesOnEarlierDays) {
        List<DayTime> days = IntStream.range(0, UserDays.MOST)
                .mapToObj(ago -> new DayTime(ago == 0 ? minutesToday : minutesOnEarlierDays, 0))
                .toList();
        UserDays ben = new UserDays(new UserUsage("ben", 0, 0, 0), now.getEpochSecond() / 86_400, days);
        published.add(new NodeId("b"), "ws2", Views.node("b", 1).state().with(new HoursReading(ben, null, List.of())));
    }

    @Test
    void preparedSumsServeAllGroupingsAfterARestart() throws IOException {
        Path file = store("2026-03", MARCH);
        reports.prepare();
        // Only a reader of the lines could notice this change.
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(store("2026-03", "x".repeat(MARCH.length())), time);
        restart();
        for (Map.Entry<String, String> group :
                Map.of("user", "anna", "node", "ws1", "team", "vision").entrySet()) {
            UsageLine line = report("year", group.getKey()).lines().getFirst();
            assertThat(line.name()).isEqualTo(group.getValue());
            assertThat(line.hours()).isEqualTo(10);
        }
    }

    /** An older release ignores the sums, and changes the month or the prices. */
    @Test
    void sumsFollowChangesThatWereMadeWhileTheServerWasOff() throws IOException {
        store("2026-03", MARCH);
        assertThat(report("year", "").total().cost().text()).isEqualTo("5.00 EUR");
        store("2026-03", MARCH.replace("9.00", "19.00"));
        restart();
        assertThat(report("year", "").total().cost().text()).isEqualTo("10.00 EUR");
        Files.writeString(
                data.resolve("history/own-prices.csv"), "from,price\n2026-01-01,2.00USD\n2026-04-01,0.50EUR\n");
        restart();
        assertThat(report("year", "").total().cost().text()).isEqualTo("40.00 USD");
        Files.delete(data.resolve("history/people/2026-03.csv"));
        assertThat(report("year", "").lines()).isEmpty();
        reports.prepare();
        assertThat(sums()).doesNotExist();
    }

    @Test
    void sumsFollowTheGpuTypeOfANode() throws IOException {
        store("2026-03", MARCH);
        assertThat(report("year", "model").lines().getFirst().name()).isEmpty();
        view = Views.view(1, Views.node("a", 0));
        assertThat(report("year", "model").lines().getFirst().name()).isEqualTo("GeForce RTX 4090");
    }

    @Test
    void sumsFollowHoursThatANodePublishesLate() throws IOException {
        store("2026-11", "2026-11-01,a,ws1,anna,1.00,0.00\n");
        assertThat(report("last-month", "").total().hours()).isEqualTo(1);
        publish(0, 60);
        assertThat(report("last-month", "").total().hours()).isEqualTo(16);
        publish(0, 120);
        assertThat(report("last-month", "").total().hours()).isEqualTo(31);
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "cut", "changed", "directory"})
    void damagedSumsAreComputedAgain(String damage) throws IOException {
        store("2026-03", MARCH);
        List<UsageLine> expected = report("year", "").lines();
        byte[] good = Files.readAllBytes(sums());
        try (RandomAccessFile file = new RandomAccessFile(sums().toFile(), "rw")) {
            file.seek(good.length - 20);
            file.writeLong(-1);
            file.setLength(damage.equals("empty") ? 0 : damage.equals("cut") ? good.length / 2 : good.length);
        }
        if (damage.equals("directory")) {
            Files.delete(sums());
            Files.createDirectory(sums());
        }
        restart();
        assertThat(report("year", "").lines()).isEqualTo(expected);
        if (!damage.equals("directory")) {
            assertThat(sums()).hasBinaryContent(good);
        }
    }

    @Test
    void largeCurrentMonthFollowsNewHoursOnceAMinute() throws IOException {
        store("2026-12", lines(21_000, i -> "2026-12-01,n" + i / 100 + ",n,u" + i % 100 + ",1.00,0.00"));
        publish(60, 0);
        assertThat(report("month", "").total().hours()).isEqualTo(21_001);
        publish(120, 0);
        assertThat(report("month", "node").total().hours()).isEqualTo(21_001);
        now = now.plusSeconds(60);
        assertThat(report("month", "").total().hours()).isEqualTo(21_002);
    }

    @Test
    void unsortedAndDamagedLinesAreSortedOrSkipped() throws IOException {
        store(
                "2026-03",
                "2026-03-02,a,ws1,ben,1.00,0.00\r\n" + "\0".repeat(200_000) + "\n"
                        + "2026-03-01,b,ws2,anna,2.00,0.00\n\n"
                        + "2026-03-02,a,ws1,ben,3.00,0.00\r"
                        + "2026-03-99,a,ws1,ben,1.00,0.00\n"
                        + "2026-03-01,a,ws1,zoe,4.00,0.00");
        assertThat(csv("2026"))
                .containsExactly(
                        "2026-03-01,a,ws1,zoe,4.00,0.00",
                        "2026-03-01,b,ws2,anna,2.00,0.00",
                        "2026-03-02,a,ws1,ben,3.00,0.00");
    }

    @Test
    void largeDayIsSentInPartsWithoutLosingALine() throws IOException {
        String day = lines(8_000, i -> "2026-03-01,a,ws1," + "u".repeat(120) + (10_000 + i) + ",1.00,0.00");
        store("2026-03", day);
        List<Integer> parts = new ArrayList<>();
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int start, int length) {
                parts.add(length);
                super.write(bytes, start, length);
            }
        };
        download("2026-03").writeTo(out);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("date,node,host,user,gpuHours,idleGpuHours\n" + day);
        assertThat(out.size()).isGreaterThan(Streamed.MAX_PART_BYTES);
        assertThat(parts).allMatch(size -> size <= Streamed.MAX_PART_BYTES);
    }

    @Test
    void monthThatDisappearsDuringADownloadFailsIt() throws IOException {
        Path file = store("2026-03", MARCH);
        Streamed download = download("2026");
        Files.delete(file);
        assertThatThrownBy(() -> download.writeTo(new ByteArrayOutputStream()))
                .isInstanceOf(UncheckedIOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"256 MiB per month", "8,192 bytes per line", "50,000 lines per day", "62 different dates"})
    void monthBeyondALimitIsRefusedAndNeverRewritten(String limit) throws IOException {
        store("2026-03", MARCH);
        Path file = store(
                "2026-11",
                switch (limit.split(" ", 2)[0]) {
                    case "8,192" -> "2026-11-01,a,ws1," + "u".repeat(300_000) + ",1.00,0.00\n";
                    case "50,000" -> "2026-11-01,a,ws1,anna,1.00,0.00\n".repeat(50_001);
                    case "62" -> lines(63, i -> LocalDate.of(2026, 1, 1).plusDays(i) + ",a,ws1,anna,1.00,0.00");
                    default -> "";
                });
        if (limit.startsWith("256")) {
            try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength((256 << 20) + 1);
            }
        }
        assertThatThrownBy(() -> download("2026"))
                .isInstanceOf(LimitException.class)
                .hasMessageContainingAll(limit, "2026-11.csv");
        assertThatThrownBy(() -> report("year", ""))
                .isInstanceOf(LimitException.class)
                .hasMessageContaining(limit);
        assertThat(csv("2026-03")).hasSize(1);

        long size = Files.size(file);
        publish(60, 60);
        reports.hours().save();
        assertThat(file).hasSize(size);
        assertThat(file.resolveSibling("2026-12.csv")).content().contains("2026-12-20,b,ws2,ben,1.00");
    }

    @Test
    void tooManyUsersRefuseOnlyTheGroupingByUser() throws IOException {
        store(
                "2026-03",
                lines(PeriodSums.MAX_ROWS + 1, i -> "2026-03-0" + (1 + i % 2) + ",a,ws1,u" + i + ",1.00,0.00"));
        UsagePage page = new UsagePage(new UsageAddress(Map.of("period", "year")::get), view, reports, now);
        assertThat(page.getMistake()).contains("50,000 rows", "another grouping");
        assertThat(report("year", "node").total().hours()).isEqualTo(PeriodSums.MAX_ROWS + 1);
    }

    @Test
    void pageShowsTheFirstRowsAndCountsAll() throws IOException {
        int users = UsagePage.MAX_ROWS + 1;
        store("2026-03", lines(users, i -> "2026-03-01,a,ws1,u" + i + "," + (i + 1) + ".00,0.00"));
        UsagePage page = new UsagePage(new UsageAddress(Map.of("period", "year")::get), view, reports, now);
        assertThat(page.getLines())
                .hasSize(UsagePage.MAX_ROWS)
                .noneMatch(line -> line.name().equals("u0"));
        assertThat(page.getRowCount()).isEqualTo(users);
        assertThat(report("year", "").lines()).hasSize(users);
    }

    @Test
    void periodOfMoreThanACenturyIsRefused() throws IOException {
        store("2026-03", MARCH);
        assertThatThrownBy(() -> UsagePeriod.parse(
                        Optional.empty(),
                        Optional.of("2026-01-01T00:00Z"),
                        Optional.of("+999999999-01-01T00:00Z"),
                        now))
                .hasMessageContaining("100 years");
        UsagePeriod since1970 =
                UsagePeriod.parse(Optional.empty(), Optional.of("1970-01-01T00:00Z"), Optional.empty(), now);
        assertThat(reports.of(since1970, "").total().hours()).isEqualTo(10);
    }
}
