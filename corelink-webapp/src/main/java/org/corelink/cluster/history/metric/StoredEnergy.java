package org.corelink.cluster.history.metric;

import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.cluster.history.metric.RowFile.Place;
import org.corelink.cluster.history.metric.StoredReadings.ByDay;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.gossip.NodeId;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.text.CsvField;

/**
 * Adds up the energy of all GPUs in a period. Rows are only read where the period cuts a member, where the days of a longer member are
 * wanted, or where a member does not have its {@link MemberEnergy}.
 */
final class StoredEnergy {
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 3_600;
    private static final double WATT_MINUTES_PER_KILOWATT_HOUR = 60_000;

    /** More than two months of 254 nodes with 16 GPUs. */
    private static final int MAX_GPU_DAYS = 300_000;

    private static final int MAX_NODES = 10_000;

    private final HistoryPeriod period;
    private int size;

    private final ByDay byDay;

    /** By node, as it is written in rows. */
    private final Map<String, Map<GpuDay, Double>> wattMinutes = new TreeMap<>();

    /** Time of the earliest row in the files. */
    private long first = Long.MAX_VALUE;

    private record GpuDay(int gpu, LocalDate day) {}

    private StoredEnergy(HistoryPeriod period, ByDay byDay) {
        this.period = period;
        this.byDay = byDay;
    }

    /** Reads the files. The caller holds the lock for reading. */
    static StoredEnergy of(ReadingFiles files, HistoryPeriod period, ByDay byDay) throws IOException {
        StoredEnergy energy = new StoredEnergy(period, byDay);
        long minutes = period.start();
        for (YearMonth month : files.months()) {
            if (period.touches(month)) {
                minutes = Math.max(minutes, energy.add(files.hours(month), period.start(), SECONDS_PER_HOUR));
            }
        }
        for (RowFile file : files.minutesIn(minutes, period.end())) {
            energy.add(file, minutes, SECONDS_PER_MINUTE);
        }
        return energy;
    }

    /** Time of the earliest row in the files of the period, UTC seconds. */
    long first() {
        return first;
    }

    /**
     * Adds the rows of a file from a time on. Returns the end of the last row; a file that cannot be read has none.
     *
     * @param length of a row, in seconds
     */
    private long add(RowFile file, long start, long length) {
        try {
            long end = Long.MIN_VALUE;
            List<Place> cut = new ArrayList<>();
            for (Place place : file.places()) {
                GzipMember member = place.member();
                long memberEnd = member.to() + length;
                if (!member.isHead()) {
                    first = Math.min(first, member.from());
                    end = Math.max(end, memberEnd);
                }
                if (member.isHead() || memberEnd <= start || member.from() >= period.end()) {
                    continue;
                }
                MemberEnergy known = member.energy();
                LocalDate day = ReadingFiles.day(member.from());
                LocalDate lastDay = ReadingFiles.day(member.to());
                if (known != null
                        && member.from() >= start
                        && memberEnd <= period.end()
                        && (day.equals(lastDay) || !byDay.isWanted(id(member.node()), day, lastDay))) {
                    known.wattMinutes().forEach((gpu, sum) -> add(member.node(), new GpuDay(gpu, day), sum));
                } else {
                    cut.add(place);
                }
            }
            file.read(cut, rows -> addRows(rows, start, length));
            return end;
        } catch (IOException e) {
            file.report(FileErrors.reason(e));
            return Long.MIN_VALUE;
        }
    }

    private void addRows(byte[] rows, long start, long length) {
        MemberEnergy.forEach(rows, length == SECONDS_PER_HOUR, (row, watts, minutes) -> {
            long inside = Math.min(row.time() + length, period.end()) - Math.max(row.time(), start);
            if (inside > 0) {
                add(
                        row.node(),
                        new GpuDay(row.gpu(), ReadingFiles.day(row.time())),
                        (double) watts * minutes * inside / length);
            }
        });
    }

    private void add(String node, GpuDay gpu, double sum) {
        Map<GpuDay, Double> gpus = wattMinutes.computeIfAbsent(node, _ -> new HashMap<>());
        int before = gpus.size();
        gpus.merge(gpu, sum, Double::sum);
        size += gpus.size() - before;
        if (size > MAX_GPU_DAYS) {
            throw Buckets.tooLarge(MAX_GPU_DAYS, "GPU-days");
        }
        if (wattMinutes.size() > MAX_NODES) {
            throw Buckets.tooLarge(MAX_NODES, "nodes");
        }
    }

    /** A node as it is written in rows. */
    private static NodeId id(String written) {
        return new NodeId(CsvField.read(written));
    }

    List<GpuEnergy> sums() {
        List<GpuEnergy> energy = new ArrayList<>();
        wattMinutes.forEach((node, gpus) -> {
            NodeId id = id(node);
            gpus.forEach((gpu, sum) ->
                    energy.add(new GpuEnergy(id, gpu.gpu(), gpu.day(), sum / WATT_MINUTES_PER_KILOWATT_HOUR)));
        });
        return energy;
    }
}
