package org.corelink.cluster.history.metric;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.cluster.history.metric.Buckets.Bucket;
import org.corelink.cluster.history.metric.RowFile.Place;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.gossip.NodeId;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileVersion;
import org.jspecify.annotations.Nullable;

/** Reads what {@link ReadingStore} has written. Any thread. */
@Impure
public final class StoredReadings {
    /** Different GPU numbers in the history of one node. */
    public static final int MAX_GPUS = 32;

    private static final int COPIED_BYTES = 64 * 1024;

    private final ReadingFiles files;
    private final SimulatedPast past;

    StoredReadings(ReadingFiles files) {
        this(files, SimulatedPast.NONE);
    }

    StoredReadings(ReadingFiles files, SimulatedPast past) {
        this.files = files;
        this.past = past;
    }

    /** The readings in the data folder of a console that does not run. */
    public StoredReadings(Path data) {
        this(new ReadingFiles(folder(data)));
    }

    /** The folder in the data folder of a console. */
    static Path folder(Path data) {
        return data.resolve("history");
    }

    /**
     * The values of a period: of each metric its means, then its maxima, with null for a step without values.
     *
     * @param own those of the node or of the cluster
     * @param gpus those of each GPU
     */
    public record PeriodHistory(
            HistoryPeriod period, List<MetricSeries> own, SequencedMap<Integer, List<MetricSeries>> gpus) {
        public PeriodHistory {
            own = List.copyOf(own);
            gpus = Collections.unmodifiableNavigableMap(new TreeMap<>(gpus));
        }
    }

    /**
     * A file with readings.
     *
     * @param name without its folder, such as {@code minutes-2026-12-18.csv.gz}
     * @param bytes that are complete
     */
    public record StoredFile(String name, Path path, long bytes) {}

    /** Fails if the disk isn't responding, so that a caller need not wait in a queue for it. */
    public void requireDisk() throws IOException {
        files.calls().requireAnswer();
    }

    /** All files, the newest minutes first. */
    public List<StoredFile> files() {
        try {
            List<StoredFile> all = new ArrayList<>();
            add("now", files.now(), all);
            for (LocalDate day : files.days().reversed()) {
                add("minutes-" + day, files.minutes(day), all);
            }
            for (YearMonth month : files.months().reversed()) {
                add("hours-" + month, files.hours(month), all);
            }
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(String name, RowFile file, List<StoredFile> all) throws IOException {
        List<Place> places = file.places();
        if (!places.isEmpty()) {
            all.add(new StoredFile(
                    name + ReadingFiles.END, file.path(), places.getLast().end()));
        }
    }

    /** Writes the complete bytes of a file. */
    public static void copy(StoredFile file, OutputStream out) throws IOException {
        try (InputStream in = RegularFile.open(file.path())) {
            long rest = file.bytes();
            byte[] part = new byte[COPIED_BYTES];
            while (rest > 0) {
                int count = in.readNBytes(part, 0, (int) Math.min(rest, part.length));
                if (count == 0) {
                    throw new EOFException(file.path() + " was truncated");
                }
                out.write(part, 0, count);
                rest -= count;
            }
        }
    }

    /** A text that changes whenever the readings of a period do, so that results computed from them can be kept until then. */
    public String version(HistoryPeriod period) {
        files.lockToRead();
        try {
            List<RowFile> used = new ArrayList<>();
            files.months().stream().filter(period::touches).map(files::hours).forEach(used::add);
            List<RowFile> unsorted = new ArrayList<>(files.closed());
            unsorted.add(files.now());
            for (RowFile file : files.minutesIn(period.start(), period.end())) {
                if (!unsorted.contains(file) || file.hasRows(period.start(), period.end())) {
                    used.add(file);
                }
            }
            StringBuilder version = new StringBuilder().append(past.end());
            for (RowFile file : used) {
                version.append(' ').append(file.path().getFileName()).append(FileVersion.of(file.path()));
            }
            return version.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.lock().readLock().unlock();
        }
    }

    /** When the oldest stored reading begins, for completed days to the hour; empty if there is none. */
    public Optional<Instant> start() {
        files.lockToRead();
        try {
            Stream<RowFile> oldest = Stream.of(
                            files.months().stream().limit(1).map(files::hours),
                            files.days().stream().limit(1).map(files::minutes),
                            files.closed().stream().limit(1),
                            Stream.of(files.now()))
                    .flatMap(Function.identity());
            OptionalLong start = OptionalLong.empty();
            for (RowFile file : oldest.toList()) {
                start = LongStream.concat(
                                start.stream(),
                                file.places().stream()
                                        .map(Place::member)
                                        .filter(member -> !member.isHead())
                                        .mapToLong(GzipMember::from))
                        .min();
            }
            return start.stream().mapToObj(Instant::ofEpochSecond).findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.lock().readLock().unlock();
        }
    }

    public PeriodHistory of(NodeId id, HistoryPeriod period) {
        return history(id, buckets(written(id), period), period);
    }

    /** Passes the history of each node to a consumer. Faster than asking for each, because what they share is read once. */
    public void forEach(Collection<NodeId> ids, HistoryPeriod period, BiConsumer<NodeId, PeriodHistory> consumer) {
        Map<String, NodeId> nodes = new HashMap<>();
        ids.forEach(id -> nodes.put(written(id), id));
        read(
                nodes.keySet(),
                period,
                (node, buckets) -> consumer.accept(nodes.get(node), history(nodes.get(node), buckets, period)));
    }

    private PeriodHistory history(NodeId id, Buckets buckets, HistoryPeriod period) {
        new PastRows(past, period).add(id, buckets);
        if (buckets.gpus().tailSet(RowBuffer.NO_GPU, false).size() > MAX_GPUS) {
            throw Buckets.tooLarge(MAX_GPUS, "GPUs per node");
        }
        NavigableMap<Integer, List<MetricSeries>> gpus = new TreeMap<>();
        buckets.gpus()
                .tailSet(RowBuffer.NO_GPU, false)
                .forEach(gpu -> gpus.put(gpu, series(buckets, gpu, RowColumns.OF_GPU, period)));
        return new PeriodHistory(period, series(buckets, RowBuffer.NO_GPU, RowColumns.OF_NODE, period), gpus);
    }

    /** A node as it is written in rows. */
    private static String written(NodeId id) {
        return new String(MinuteMeans.field(id), StandardCharsets.UTF_8);
    }

    public PeriodHistory ofCluster(HistoryPeriod period) {
        Buckets buckets = buckets("", period);
        new PastRows(past, period).addTotals(buckets);
        return new PeriodHistory(
                period,
                series(buckets, RowBuffer.NO_GPU, RowColumns.OF_CLUSTER, period),
                Collections.emptyNavigableMap());
    }

    /**
     * Energy of a GPU.
     *
     * @param day on which it was measured, or the first one of several days
     */
    public record GpuEnergy(NodeId node, int gpu, LocalDate day, double kilowattHours) {
        private GpuEnergy plus(GpuEnergy other) {
            return new GpuEnergy(node, gpu, day, kilowattHours + other.kilowattHours);
        }
    }

    /** Chooses where the energy of each single day is needed. That means reading rows instead of stored sums. */
    @FunctionalInterface
    public interface ByDay {
        ByDay NEVER = (_, _, _) -> false;

        boolean isWanted(NodeId node, LocalDate first, LocalDate last);
    }

    /** The energy of each GPU in a period. */
    public List<GpuEnergy> energy(HistoryPeriod period) {
        Map<String, GpuEnergy> gpus = new TreeMap<>();
        energy(period, ByDay.NEVER).forEach(gpu -> gpus.merge(gpu.node() + " " + gpu.gpu(), gpu, GpuEnergy::plus));
        return List.copyOf(gpus.values());
    }

    /**
     * The energy of all GPUs in a period, by days.
     *
     * @param byDay where each day is wanted; elsewhere, the result can have the sum of several days
     */
    public List<GpuEnergy> energy(HistoryPeriod period, ByDay byDay) {
        files.lockToRead();
        try {
            StoredEnergy stored = StoredEnergy.of(files, period, byDay);
            return Stream.concat(
                            stored.sums().stream(), new PastRows(past, period).energyBefore(stored.first()).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.lock().readLock().unlock();
        }
    }

    private static <T> List<MetricSeries> series(
            Buckets buckets, int gpu, List<TrackedMetric<T>> metrics, HistoryPeriod period) {
        List<MetricSeries> series = new ArrayList<>();
        Bucket[] steps = new Bucket[period.count()];
        Arrays.setAll(steps, i -> buckets.at(gpu, period.start() + i * period.step()));
        for (TrackedMetric<T> metric : metrics) {
            int column = RowColumns.KEYS.indexOf(metric.key());
            List<@Nullable Integer> means = new ArrayList<>(period.count());
            List<@Nullable Integer> maxima = new ArrayList<>(period.count());
            for (Bucket bucket : steps) {
                means.add(bucket == null ? null : known(bucket.mean(column)));
                maxima.add(bucket == null ? null : known(bucket.greatest(column)));
            }
            series.add(new MetricSeries(metric, means));
            series.add(new MetricSeries(metric.maximum(), maxima));
        }
        return series;
    }

    private static @Nullable Integer known(int value) {
        return value == RowColumns.UNKNOWN ? null : (Integer) value;
    }

    /** The rows of a node, as it is written in them; empty for the cluster. */
    private Buckets buckets(String node, HistoryPeriod period) {
        List<Buckets> found = new ArrayList<>();
        read(Set.of(node), period, (_, buckets) -> found.add(buckets));
        return found.getFirst();
    }

    private void read(Set<String> nodes, HistoryPeriod period, BiConsumer<String, Buckets> consumer) {
        files.lockToRead();
        try {
            new PeriodReader(files, period, nodes).read(consumer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.lock().readLock().unlock();
        }
    }
}
