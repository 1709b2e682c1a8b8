package org.corelink.cluster.history.metric;

import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.corelink.cluster.history.metric.RowFile.Place;
import org.corelink.shared.files.FileErrors;
import org.jspecify.annotations.Nullable;

/** Reads the rows of some nodes in a period, one node at a time. The caller holds the lock for reading. Not thread-safe. */
final class PeriodReader {
    private static final long SECONDS_PER_HOUR = 3_600;

    /** Columns of a row per hour: the number of minutes, means and maxima. */
    private static final int HOUR_COLUMNS = 1 + 2 * RowColumns.KEYS.size();

    private final ReadingFiles files;
    private final HistoryPeriod period;

    /** As they are written in rows; empty for the cluster. */
    private final Set<String> nodes;

    private final List<Source> sources = new ArrayList<>();

    /**
     * The members of a file that are needed.
     *
     * @param wanted the times that no other file has
     * @param members by node. Those with an empty name can have rows of all nodes
     */
    private record Source(RowFile file, boolean isHourly, LongPredicate wanted, Map<String, List<Place>> members) {}

    PeriodReader(ReadingFiles files, HistoryPeriod period, Set<String> nodes) {
        this.files = files;
        this.period = period;
        this.nodes = nodes;
    }

    /** Passes the rows of each node to a consumer. */
    void read(BiConsumer<String, Buckets> consumer) throws IOException {
        findSources();
        Map<String, Buckets> waiting = new HashMap<>();
        nodes.forEach(node -> waiting.put(node, new Buckets(period.step())));
        for (Source source : sources) {
            read(source, "", waiting::get);
            Buckets.checkSize(waiting.values().stream().mapToInt(Buckets::size).sum());
        }
        for (String node : nodes) {
            Buckets buckets = waiting.remove(node);
            if (!node.isEmpty()) {
                sources.forEach(source -> read(source, node, name -> name.equals(node) ? buckets : null));
            }
            consumer.accept(node, buckets);
        }
    }

    private void findSources() throws IOException {
        Set<LocalDate> days = new HashSet<>(files.days());
        long last = Long.MIN_VALUE;
        for (YearMonth month : files.months()) {
            if (period.touches(month)) {
                LongPredicate wanted = time -> period.isHourly() || !days.contains(ReadingFiles.day(time));
                last = Math.max(last, add(files.hours(month), true, wanted));
            }
        }
        long start = period.isHourly() ? Math.max(last + SECONDS_PER_HOUR, period.start()) : period.start();
        for (RowFile file : files.minutesIn(start, period.end())) {
            add(file, false, time -> time >= start);
        }
    }

    /** Returns the time of the last row in the file. A file that cannot be read has none. */
    private long add(RowFile file, boolean isHourly, LongPredicate wanted) {
        try {
            Map<String, List<Place>> members = new HashMap<>();
            long last = Long.MIN_VALUE;
            for (Place place : file.places()) {
                GzipMember member = place.member();
                last = Math.max(last, member.to());
                if (member.overlaps(period.start(), period.end())
                        && (member.node().isEmpty() || nodes.contains(member.node()))) {
                    members.computeIfAbsent(member.node(), _ -> new ArrayList<>())
                            .add(place);
                }
            }
            sources.add(new Source(file, isHourly, wanted, members));
            return last;
        } catch (IOException e) {
            file.report(FileErrors.reason(e));
            return Long.MIN_VALUE;
        }
    }

    /** @param targets the buckets for the rows of a node; null to skip them */
    private void read(Source source, String member, Function<String, @Nullable Buckets> targets) {
        try {
            source.file.read(source.members.getOrDefault(member, List.of()), bytes -> {
                RowCursor row = new RowCursor(bytes, source.isHourly ? HOUR_COLUMNS : RowColumns.KEYS.size());
                while (row.next()) {
                    Buckets buckets = period.contains(row.time()) && source.wanted.test(row.time())
                            ? targets.apply(row.node())
                            : null;
                    if (buckets != null && source.isHourly) {
                        buckets.addHour(row);
                    } else if (buckets != null) {
                        buckets.addMinute(row);
                    }
                }
            });
        } catch (IOException e) {
            source.file.report(FileErrors.reason(e));
        }
    }
}
