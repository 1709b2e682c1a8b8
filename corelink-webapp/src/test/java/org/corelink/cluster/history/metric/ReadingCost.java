package org.corelink.cluster.history.metric;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.zip.Deflater;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;

/**
 * Prints what it costs to store a day of 254 nodes with 8 GPUs, and to read one of them. Run it with the options of the console,
 * {@code src/main/webapp/WEB-INF/jvm.options}.
 */
final class ReadingCost {
    private static final int NODES = 254;
    private static final int GPUS = 8;
    private static final int MINUTES = 1_440;
    private static final int STEPS = 6;
    private static final int DAYS = 30;
    private static final LocalDate DAY = LocalDate.parse("2026-12-01");
    private static final NodeId NODE = new NodeId("node-0000000000000007");

    private final Random random = new Random(1);
    private final int[][] loads = new int[NODES * GPUS][2];

    private ReadingCost() {}

    /** The only argument is an empty folder, where the files stay. */
    public static void main(String[] args) throws IOException {
        Path data = Path.of(args[0]);
        new ReadingCost().storeDay(data);
        readOne(data);
        System.exit(0);
    }

    private static double cpuMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
    }

    private static void print(String what, double value, String unit) {
        System.out.printf("%-70s %10.1f %s%n", what, value, unit);
    }

    private void storeDay(Path data) throws IOException {
        ReadingStore store = new ReadingStore(data, HistorySize.DEFAULT, () -> Instant.EPOCH, () -> ClusterView.EMPTY);
        ReadingFiles files = new ReadingFiles(StoredReadings.folder(data));
        Upkeep upkeep = new Upkeep(files, HistorySize.DEFAULT.bytes());
        double minutes = 0;
        double hours = 0;
        for (int minute = 0; minute < MINUTES; minute++) {
            ClusterView view = view();
            long time = ReadingFiles.start(DAY) + minute * 60L;
            double start = cpuMillis();
            MinuteMeans means = new MinuteMeans();
            for (int step = 0; step < STEPS; step++) {
                means.add(view);
            }
            store.write(means.rows(time));
            minutes += cpuMillis() - start;
            if (minute % 60 == 59) {
                Files.move(files.now().path(), files.closed(Instant.ofEpochSecond(time)));
                start = cpuMillis();
                upkeep.run(Instant.ofEpochSecond(time));
                hours += cpuMillis() - start;
            }
        }
        print("CPU per minute", minutes / MINUTES, "ms");
        print("CPU at the end of an hour", hours / 24, "ms");
        print("the day, by hours", Files.size(files.minutes(DAY).path()) / 1e6, "MB");
        double start = cpuMillis();
        long wall = System.nanoTime();
        upkeep.run(Instant.ofEpochSecond(ReadingFiles.start(DAY.plusDays(1))));
        print("CPU at the end of the day", cpuMillis() - start, "ms");
        print("... duration", (System.nanoTime() - wall) / 1e6, "ms");
        print("the day", Files.size(files.minutes(DAY).path()) / 1e6, "MB");
        print("its hours", Files.size(files.folder().resolve("hours/2026-12.csv.gz")) / 1e6, "MB");
    }

    /** Half of the GPUs are busy, and each value differs a little from the last. */
    private ClusterView view() {
        NodeView[] nodes = new NodeView[NODES];
        for (int node = 0; node < NODES; node++) {
            List<Gpu> gpus = new ArrayList<>();
            for (int gpu = 0; gpu < GPUS; gpu++) {
                gpus.add(gpu(gpu, loads[node * GPUS + gpu]));
            }
            nodes[node] = Views.with(Views.node("node-%016d".formatted(node)), gpus, null);
        }
        return new ClusterView(1, List.of(nodes), Set.of());
    }

    private Gpu gpu(int index, int[] load) {
        if (random.nextInt(240) == 0) {
            load[0] = random.nextBoolean() ? 0 : 60 + random.nextInt(40);
            load[1] = load[0] == 0 ? 4 : 10_000 + random.nextInt(70_000);
        }
        int percent = load[0] == 0 ? 0 : Math.min(100, load[0] - 3 + random.nextInt(7));
        return new Gpu(
                index,
                "H100",
                org.corelink.node.gpu.PcieLink.UNKNOWN,
                new GpuReading(
                        percent,
                        load[1],
                        81_559,
                        30 + percent / 3 + random.nextInt(2),
                        70 + 5 * percent + random.nextInt(8),
                        700,
                        null,
                        percent == 0 ? 345 : 1_900 + 15 * random.nextInt(6),
                        null));
    }

    /** Copies the day of one node to the days before; the other nodes have small members there. */
    private static void readOne(Path data) throws IOException {
        ReadingFiles files = new ReadingFiles(StoredReadings.folder(data));
        RowFile last = files.minutes(DAY);
        for (int back = 1; back < DAYS; back++) {
            List<byte[]> members = new ArrayList<>();
            long shift = Duration.ofDays(back).toSeconds();
            last.read(last.places(), bytes -> {
                RowCursor row = new RowCursor(bytes, RowColumns.KEYS.size());
                RowBuffer rows = new RowBuffer();
                while (row.next()) {
                    byte[] node = row.node().getBytes(StandardCharsets.UTF_8);
                    rows.add(row.time() - shift, node, row.gpu(), row.values());
                    if (!row.node().equals(NODE.value())) {
                        break;
                    }
                }
                if (!rows.isEmpty()) {
                    members.add(GzipMember.write(row.node(), rows, Deflater.DEFAULT_COMPRESSION));
                }
            });
            files.minutes(DAY.minusDays(back)).append(RowColumns.MINUTES_HEAD, members);
        }
        Instant end = Instant.ofEpochSecond(ReadingFiles.start(DAY.plusDays(1)));
        long begin = System.nanoTime();
        new ReadingStore(data, HistorySize.DEFAULT, () -> end, () -> ClusterView.EMPTY).close();
        print("start and end of a store with a month of files", (System.nanoTime() - begin) / 1e6, "ms");
        StoredReadings stored = new StoredReadings(files);
        for (int days : List.of(1, 7, 30, 7, 30)) {
            long start = System.nanoTime();
            stored.of(NODE, HistoryPeriod.of(end.minus(Duration.ofDays(days)), end, HistoryPeriod.MOST_POINTS));
            print("reading " + days + " days of a node", (System.nanoTime() - start) / 1e6, "ms");
        }
        for (int hours : List.of(24, 13)) {
            long start = System.nanoTime();
            stored.energy(HistoryPeriod.of(end.minus(Duration.ofHours(hours)), end, HistoryPeriod.MOST_POINTS));
            print("energy of all GPUs in " + hours + " hours", (System.nanoTime() - start) / 1e6, "ms");
        }
    }
}
