package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.metric.ReadingStore.State;
import org.corelink.cluster.history.metric.RowFile.Place;
import org.corelink.cluster.history.metric.StoredReadings.PeriodHistory;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadingStoreTest {
    private static final Instant START = Instant.parse("2026-11-30T23:58:00Z");
    private static final NodeId WS1 = new NodeId("ws1");
    private static final LocalDate DAY = LocalDate.parse("2026-11-30");

    @TempDir
    private Path data;

    private ReadingFiles files() {
        return new ReadingFiles(StoredReadings.folder(data));
    }

    /** Runs a console for so many minutes, with these utilisations of the GPUs of a node. */
    private State record(Instant from, int minutes, @Nullable Integer... utilizations) {
        return record(from, minutes, Views.view(1, Views.node("ws1", utilizations)));
    }

    private State record(Instant from, int minutes, ClusterView view) {
        AtomicReference<Instant> now = new AtomicReference<>(from);
        ReadingStore store = new ReadingStore(data, HistorySize.DEFAULT, now::get, () -> view);
        try (store) {
            for (int i = 0; i < minutes; i++) {
                store.look(Duration.ofMinutes(i).toNanos());
                now.set(now.get().plusSeconds(60));
            }
        }
        return store.state();
    }

    private void tidy(String now) throws IOException {
        new Upkeep(files(), HistorySize.DEFAULT.bytes()).run(Instant.parse(now));
    }

    private List<@Nullable Integer> utilization(Instant from, Duration length) {
        return utilization(from, length, 0);
    }

    /** The means are the first series of a GPU, the maxima the second. */
    private List<@Nullable Integer> utilization(Instant from, Duration length, int series) {
        PeriodHistory history = new StoredReadings(files())
                .of(WS1, HistoryPeriod.of(from, from.plus(length), HistoryPeriod.MOST_POINTS));
        List<MetricSeries> gpu = Objects.requireNonNullElse(history.gpus().get(0), List.of());
        return gpu.isEmpty() ? List.of() : gpu.get(series).values();
    }

    /** What zcat prints. */
    private static List<String> zcat(Path file) throws IOException, InterruptedException {
        Process zcat = new ProcessBuilder("zcat", file.toString())
                .redirectErrorStream(true)
                .start();
        List<String> lines = new String(zcat.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(zcat.waitFor()).isZero();
        return lines;
    }

    @Test
    void startIsTheOldestReadingInWhicheverFileItIs() throws IOException {
        StoredReadings stored = new StoredReadings(files());
        assertThat(stored.start()).isEmpty();
        record(START, 2, 55);
        assertThat(stored.start()).contains(START);
        record(START.plus(Duration.ofDays(2)), 2, 55);
        tidy("2026-12-04T01:00:00Z");
        assertThat(stored.start()).as("to the hour").contains(START.truncatedTo(ChronoUnit.HOURS));
    }

    @Test
    void rowsMoveToTheirDayAndTheirMeansToTheirMonth() throws Exception {
        record(START, 4, 10, null);
        assertThat(zcat(files().now().path()))
                .as("the hour that has begun")
                .containsExactly(
                        "time,node,gpu,util,mem,temp,power,sm,fan,cpu,ram,busy",
                        "1796083200,,,,24564,,620,,,,,1",
                        "1796083200,ws1,0,10,12282,71,310,2520,,,,",
                        "1796083200,ws1,1,,12282,71,310,2520,,,,",
                        "1796083260,,,,24564,,620,,,,,1",
                        "1796083260,ws1,0,10,12282,71,310,2520,,,,",
                        "1796083260,ws1,1,,12282,71,310,2520,,,,");
        List<@Nullable Integer> before = utilization(START, Duration.ofMinutes(4));
        assertThat(before).containsExactly(10, 10, 10, 10);
        tidy("2026-12-01T00:02:00Z");
        assertThat(zcat(files().minutes(DAY).path()))
                .containsExactly(
                        "time,node,gpu,util,mem,temp,power,sm,fan,cpu,ram,busy",
                        "1796083080,,,,24564,,620,,,,,1",
                        "1796083140,,,,24564,,620,,,,,1",
                        "1796083080,ws1,0,10,12282,71,310,2520,,,,",
                        "1796083080,ws1,1,,12282,71,310,2520,,,,",
                        "1796083140,ws1,0,10,12282,71,310,2520,,,,",
                        "1796083140,ws1,1,,12282,71,310,2520,,,,");
        assertThat(zcat(files().hours(YearMonth.from(DAY)).path()))
                .containsExactly(
                        "time,node,gpu,minutes,util,mem,temp,power,sm,fan,cpu,ram,busy,util_max,mem_max,temp_max,"
                                + "power_max,sm_max,fan_max,cpu_max,ram_max,busy_max",
                        "1796079600,,,2,,24564,,620,,,,,1,,24564,,620,,,,,1",
                        "1796079600,ws1,0,2,10,12282,71,310,2520,,,,,10,12282,71,310,2520,,,,",
                        "1796079600,ws1,1,2,,12282,71,310,2520,,,,,,12282,71,310,2520,,,,");
        assertThat(files().closed()).isEmpty();
        assertThat(utilization(START, Duration.ofMinutes(4))).isEqualTo(before);
    }

    @Test
    void longPeriodHasMeansAndMaximaOfHoursAndTheRestOfMinutes() throws Exception {
        record(START, 1, 10);
        record(START.plusSeconds(60), 1, 30);
        record(START.plusSeconds(120), 1, 50);
        tidy("2026-12-01T00:01:00Z");
        Instant from = Instant.parse("2026-11-22T00:00:00Z");
        assertThat(utilization(from, Duration.ofDays(10)))
                .hasSize(240)
                .filteredOn(Objects::nonNull)
                .containsExactly(20, 50);
        assertThat(utilization(from, Duration.ofDays(10), 1))
                .filteredOn(Objects::nonNull)
                .containsExactly(30, 50);
        Files.delete(files().minutes(DAY).path());
        assertThat(utilization(START.minusSeconds(3_600), Duration.ofHours(2)))
                .as("minutes that are gone")
                .filteredOn(Objects::nonNull)
                .containsExactly(20, 50);
    }

    /** Each of the two GPUs draws 310 W. */
    @Test
    void energyIsTheSameFromRowsAndFromTheHeadsOfMembers() throws Exception {
        record(START.minusSeconds(3_480), 60, 10, 10);
        record(START.plusSeconds(120), 60, 10, 10);
        Instant from = START.minusSeconds(3_480);
        Instant end = START.plusSeconds(120 + 3_600);
        List<Double> rows = energy(from, end);
        assertThat(rows).hasSize(2).allSatisfy(sum -> assertThat(sum).isCloseTo(0.62, within(0.001)));
        tidy("2026-12-01T01:02:00Z");
        assertThat(files().minutes(DAY).places().getLast().member().energy())
                .isEqualTo(new MemberEnergy(Map.of(0, 60 * 310, 1, 60 * 310)));
        assertThat(energy(from, end)).isEqualTo(rows);
        assertThat(energy(START.minusSeconds(1_680), START.plusSeconds(120)))
                .as("half an hour of a member")
                .allSatisfy(sum -> assertThat(sum).isCloseTo(0.155, within(0.001)));
    }

    private List<Double> energy(Instant from, Instant to) {
        return new StoredReadings(files())
                .energy(HistoryPeriod.of(from, to, HistoryPeriod.MOST_POINTS)).stream()
                        .map(StoredReadings.GpuEnergy::kilowattHours)
                        .toList();
    }

    @Test
    void simulatedNodesHaveAPastThatIsNotStored() {
        NodeId node = new NodeId("sim");
        SimulatedPast past = new SimulatedPast(Map.of(node, 1), START.getEpochSecond());
        StoredReadings readings = new StoredReadings(files(), past);
        HistoryPeriod day = HistoryPeriod.of(START.minus(Duration.ofHours(23)), START.plusSeconds(3_600), 500);
        List<@Nullable Integer> load =
                readings.of(node, day).gpus().get(0).getFirst().values();
        assertThat(load).filteredOn(Objects::nonNull).hasSizeBetween(440, 480).anyMatch(value -> value > 30);
        assertThat(load.getLast()).as("after the start").isNull();
        assertThat(readings.of(node, day).gpus().get(0).getFirst().values()).isEqualTo(load);
        assertThat(readings.ofCluster(day).own().getFirst().values())
                .filteredOn(Objects::nonNull)
                .hasSizeGreaterThan(440);
        assertThat(readings.energy(day)).hasSize(8).allMatch(gpu -> gpu.kilowattHours() > 1);
        assertThat(StoredReadings.folder(data)).doesNotExist();
    }

    @Test
    void clusterHasTotals() {
        record(START, 1, Views.view(1, Views.node("ws1", 10, 0), Views.node("ws2", 4, 5)));
        PeriodHistory history =
                new StoredReadings(files()).ofCluster(HistoryPeriod.of(START, START.plusSeconds(60), 10));
        assertThat(history.gpus()).isEmpty();
        assertThat(history.own())
                .extracting(series -> series.metric().jsonName() + " " + series.values())
                .contains("busyGpuCount [2]", "powerWatts [1240]", "powerWattsMax [1240]");
    }

    @Test
    void crashCostsTheMinuteThatWasBeingWritten() throws Exception {
        record(START.minusSeconds(600), 3, 10);
        Path now = files().now().path();
        try (RandomAccessFile file = new RandomAccessFile(now.toFile(), "rw")) {
            file.setLength(file.length() - 7);
        }
        record(START.minusSeconds(420), 1, 20);
        assertThat(utilization(START.minusSeconds(600), Duration.ofMinutes(4))).containsExactly(10, 10, null, 20);
        assertThat(zcat(now)).hasSize(1 + 3 * 2);
    }

    @Test
    void crashBetweenTwoStepsNeitherLosesNorRepeatsRows() throws Exception {
        record(START, 2, 10);
        // Once the hour is closed, the store's own upkeep may remove its file at any time.
        byte[] hour = Files.readAllBytes(files().now().path());
        record(START.plusSeconds(120), 1, 10);
        Path closed = files().closed(START.plusSeconds(120));
        String now = "2026-12-01T00:01:00Z";
        tidy(now);
        Path day = files().minutes(DAY).path();
        Path month = files().hours(YearMonth.from(DAY)).path();
        List<String> minutes = zcat(day);
        List<String> hours = zcat(month);
        Files.write(closed, hour);
        tidy(now);
        assertThat(zcat(day)).isEqualTo(minutes);
        assertThat(zcat(month)).isEqualTo(hours);
        Files.delete(month);
        tidy(now);
        assertThat(zcat(month)).as("means that were not written").isEqualTo(hours);
    }

    @Test
    void damagedByteCostsAMinute() throws Exception {
        record(START.minusSeconds(600), 5, 10);
        Path now = files().now().path();
        List<Place> places = files().now().places();
        byte[] whole = Files.readAllBytes(now);
        for (int offset : List.of(2, 17, 90)) {
            byte[] damaged = whole.clone();
            damaged[(int) places.get(2).start() + offset] ^= 0x55;
            Files.write(now, damaged);
            assertThat(utilization(START.minusSeconds(600), Duration.ofMinutes(5)))
                    .as("damage at " + offset)
                    .containsExactly(10, null, 10, 10, 10);
        }
        record(START, 3, 20);
        tidy("2026-12-01T00:01:00Z");
        assertThat(zcat(files().minutes(DAY).path()))
                .as("without the damaged part")
                .hasSize(1 + (4 + 2) * 2);
    }

    @Test
    void clockThatWasSetBackDoesNoDamage() throws Exception {
        record(START, 3, 10);
        record(START.minus(Duration.ofHours(2)), 2, 20);
        record(START.plusSeconds(180), 1, 30);
        tidy("2026-12-01T00:04:00Z");
        assertThat(utilization(START, Duration.ofMinutes(4))).containsExactly(10, 10, 10, 30);
        assertThat(utilization(START.minus(Duration.ofHours(2)), Duration.ofMinutes(2)))
                .containsExactly(20, 20);
    }

    @Test
    void oldestFilesAreRemoved() throws Exception {
        record(START.minus(Duration.ofDays(40)), 1, 10);
        record(START.minus(Duration.ofDays(2)), 1, 10);
        record(START, 1, 10);
        tidy("2026-11-30T23:59:00Z");
        assertThat(files().days()).as("a month of minutes").containsExactly(DAY.minusDays(2));
        assertThat(files().months()).containsExactly(YearMonth.of(2026, 10), YearMonth.of(2026, 11));
        Path newest = files().hours(YearMonth.from(DAY)).path();
        new Upkeep(files(), Files.size(newest)).run(START);
        assertThat(files().days()).isEmpty();
        assertThat(files().months())
                .as("the newest are kept as long as possible")
                .containsExactly(YearMonth.of(2026, 11));
        tidy("2027-12-01T00:00:00Z");
        assertThat(files().months()).isEmpty();
    }

    @Test
    void nodeWithAnyNameIsFoundAndHarmless() throws Exception {
        List<String> names = List.of("a,b", "say \"hi\"", "=1+1", "ü");
        for (String name : names) {
            record(START.minusSeconds(60), 1, Views.view(1, Views.node(name, 42)));
        }
        for (String name : names) {
            PeriodHistory history = new StoredReadings(files())
                    .of(new NodeId(name), HistoryPeriod.of(START.minusSeconds(60), START, 10));
            assertThat(history.gpus().get(0))
                    .as(name)
                    .first()
                    .satisfies(series -> assertThat(series.values()).containsExactly(42));
        }
        assertThat(zcat(files().now().path()))
                .filteredOn(line -> line.contains("42"))
                .extracting(line -> line.substring(11, line.indexOf(",0,42")))
                .containsExactly("\"a,b\"", "\"say \"\"hi\"\"\"", "'=1+1", "ü");
    }

    @Test
    void consoleRunsOnWithoutAFolder() throws Exception {
        Files.createFile(StoredReadings.folder(data));
        assertThat(record(START, 2, 10)).isEqualTo(State.FAILED);
        assertThat(utilization(START, Duration.ofMinutes(2))).isEmpty();
    }

    @Test
    void nothingIsStoredIfThatIsTurnedOff() {
        ReadingStore store =
                new ReadingStore(data, HistorySize.NONE, () -> START, () -> Views.view(1, Views.node("ws1", 1)));
        store.look(0);
        store.close();
        assertThat(store.state()).isEqualTo(State.OFF);
        assertThat(StoredReadings.folder(data)).doesNotExist();
    }

    @Test
    void filesOfANewerReleaseStayAsTheyAre() throws Exception {
        List<byte[]> members = new ArrayList<>();
        members.add(GzipMember.writeHead(RowColumns.MINUTES_HEAD));
        byte[] newer = GzipMember.writeHead("another format\n", 2);
        files().createFolders();
        Files.write(files().now().path(), newer);
        assertThatIOException()
                .isThrownBy(() -> files().now().append("", members))
                .withMessageContaining("newer release");
        assertThat(files().now().path()).hasBinaryContent(newer);
    }
}
