package org.corelink.cluster.history.metric;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.corelink.cluster.history.metric.RowFile.Place;
import org.corelink.cluster.history.metric.RowFile.Replacement;
import org.corelink.shared.Impure;

/**
 * Moves rows to the files where they stay, and removes the oldest files. After a crash, a step is repeated, and finds out what
 * it has done already. One thread.
 *
 * @param finished files that need nothing more
 */
@Impure
record Upkeep(ReadingFiles files, long maxBytes, Set<RowFile> finished) {
    /** Of compression: 7 % more bytes than by default, in less than half of the time. */
    private static final int LEVEL = 4;

    /** An hour of 254 nodes with 16 GPUs has about 16 MiB. */
    private static final int MAX_HOUR_BYTES = 40 << 20;

    private static final long SECONDS_PER_HOUR = 3_600;
    private static final Period MINUTES_KEPT = Period.ofDays(31);
    /** Until then, each day has members of its own, so that the energy of up to a month is known without reading rows. */
    private static final Period MONTH_JOINED = Period.ofDays(31);

    private static final Period HOURS_KEPT = Period.ofMonths(12);

    Upkeep(ReadingFiles files, long maxBytes) {
        this(files, maxBytes, new HashSet<>());
    }

    @FunctionalInterface
    private interface Move {
        void run() throws IOException;
    }

    /** Does everything that is due. */
    void run(Instant now) throws IOException {
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        for (RowFile closed : files.closed()) {
            sortIntoDays(closed);
        }
        for (LocalDate day : files.days()) {
            if (day.isBefore(today) && !finished.contains(files.minutes(day))) {
                finishDay(day);
                finished.add(files.minutes(day));
            }
        }
        for (YearMonth month : files.months()) {
            RowFile file = files.hours(month);
            if (month.isBefore(YearMonth.from(today.minus(MONTH_JOINED))) && !finished.contains(file)) {
                finishMonth(file);
                finished.add(file);
            }
        }
        removeOldest(today);
    }

    private void move(Move move) throws IOException {
        files.lock().writeLock().lock();
        try {
            move.run();
        } finally {
            files.lock().writeLock().unlock();
        }
    }

    /** Moves the rows of an hour to the files of their days: several, if the clock was changed. */
    private void sortIntoDays(RowFile closed) throws IOException {
        Map<LocalDate, Map<String, RowBuffer>> days = new TreeMap<>();
        long[] size = {0};
        closed.read(closed.places(), bytes -> {
            size[0] += bytes.length;
            requireRoom(closed, size[0], MAX_HOUR_BYTES);
            RowCursor row = new RowCursor(bytes, 0);
            while (row.next()) {
                row.copyTo(days.computeIfAbsent(ReadingFiles.day(row.time()), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(row.node(), _ -> new RowBuffer()));
            }
        });
        Map<RowFile, List<byte[]>> members = new LinkedHashMap<>();
        for (Map.Entry<LocalDate, Map<String, RowBuffer>> day : days.entrySet()) {
            RowFile file = files.minutes(day.getKey());
            members.put(file, missing(file.places(), day.getValue(), false));
        }
        move(() -> {
            for (Map.Entry<RowFile, List<byte[]>> day : members.entrySet()) {
                day.getKey().append(RowColumns.MINUTES_HEAD, day.getValue());
                finished.remove(day.getKey());
            }
            Files.delete(closed.path());
        });
    }

    private static void requireRoom(RowFile file, long bytes, int limit) throws IOException {
        if (bytes > limit) {
            throw new IOException(file.path() + " has a group of rows that exceeds the limit of " + (limit >> 20)
                    + " MiB. Move the file away");
        }
    }

    /** The rows of the nodes that a file does not have for that time yet, compressed. */
    private static List<byte[]> missing(List<Place> places, Map<String, RowBuffer> nodes, boolean isHourly) {
        Map<String, List<Place>> stored = byNode(places);
        List<byte[]> members = new ArrayList<>();
        nodes.forEach((node, rows) -> {
            if (!covers(stored.getOrDefault(node, List.of()), rows.from(), rows.to())) {
                members.add(GzipMember.write(node, rows, LEVEL, isHourly));
            }
        });
        return members;
    }

    private static boolean covers(List<Place> places, long from, long to) {
        return places.stream().map(Place::member).anyMatch(member -> member.from() <= from && member.to() >= to);
    }

    private static Map<String, List<Place>> byNode(List<Place> places) {
        Map<String, List<Place>> nodes = new LinkedHashMap<>();
        places.stream()
                .filter(place -> !place.member().isHead())
                .forEach(place -> nodes.computeIfAbsent(place.member().node(), _ -> new ArrayList<>())
                        .add(place));
        return nodes;
    }

    private static boolean isJoined(Map<String, List<Place>> nodes) {
        return nodes.values().stream().allMatch(parts -> parts.size() == 1);
    }

    /** Joins the hours of each node, and adds their means to the file of the month. */
    private void finishDay(LocalDate day) throws IOException {
        RowFile file = files.minutes(day);
        RowFile month = files.hours(YearMonth.from(day));
        Map<String, List<Place>> nodes = byNode(file.places());
        if (isJoined(nodes) && hasMeans(month, nodes)) {
            return;
        }
        Map<String, RowBuffer> means = new LinkedHashMap<>();
        join(
                file,
                RowColumns.MINUTES_HEAD,
                nodes,
                (node, rows) -> means.put(node, means(node, rows)),
                () -> month.append(RowColumns.HOURS_HEAD, missing(month.places(), means, true)));
    }

    /** Whether the file has the means of the last node, which are written last. */
    private static boolean hasMeans(RowFile month, Map<String, List<Place>> nodes) throws IOException {
        if (nodes.isEmpty()) {
            return true;
        }
        GzipMember last = List.copyOf(nodes.values()).getLast().getFirst().member();
        List<Place> means = byNode(month.places()).getOrDefault(last.node(), List.of());
        return covers(means, hour(last.from()), hour(last.to()));
    }

    private static long hour(long seconds) {
        return Math.floorDiv(seconds, SECONDS_PER_HOUR) * SECONDS_PER_HOUR;
    }

    private static RowBuffer means(String node, byte[] rows) {
        Buckets hours = new Buckets(SECONDS_PER_HOUR);
        RowCursor row = new RowCursor(rows, RowColumns.KEYS.size());
        while (row.next()) {
            hours.addMinute(row);
        }
        return hours.hourlyRows(node.getBytes(StandardCharsets.UTF_8));
    }

    private void finishMonth(RowFile file) throws IOException {
        Map<String, List<Place>> nodes = byNode(file.places());
        if (!isJoined(nodes)) {
            join(file, RowColumns.HOURS_HEAD, nodes, (_, _) -> {}, () -> {});
        }
    }

    /**
     * Replaces a file by one with a single member for each node.
     *
     * @param rows gets the rows of each node
     * @param before runs just before the file is replaced
     */
    private void join(
            RowFile file, String head, Map<String, List<Place>> nodes, BiConsumer<String, byte[]> rows, Move before)
            throws IOException {
        try (Replacement next = file.replace(head)) {
            for (Map.Entry<String, List<Place>> node : nodes.entrySet()) {
                RowBuffer all = new RowBuffer();
                GzipMember first = node.getValue().getFirst().member();
                GzipMember last = node.getValue().getLast().member();
                file.read(node.getValue(), bytes -> {
                    requireRoom(file, all.length() + bytes.length, GzipMember.MAX_BYTES);
                    all.add(first.from(), last.to(), bytes);
                });
                if (!all.isEmpty()) {
                    next.add(GzipMember.write(node.getKey(), all, LEVEL, head.equals(RowColumns.HOURS_HEAD)));
                    rows.accept(node.getKey(), all.toBytes());
                }
            }
            move(() -> {
                before.run();
                next.finish();
            });
        }
    }

    private record Aged(LocalDate day, Path path) {}

    private void removeOldest(LocalDate today) throws IOException {
        List<Aged> oldest = new ArrayList<>();
        for (LocalDate day : files.days()) {
            oldest.add(new Aged(day, files.minutes(day).path()));
        }
        for (YearMonth month : files.months()) {
            oldest.add(new Aged(month.atEndOfMonth(), files.hours(month).path()));
        }
        oldest.sort(Comparator.comparing(Aged::day));
        long bytes = 0;
        for (Aged file : oldest) {
            bytes += Files.size(file.path());
        }
        for (Aged file : oldest) {
            boolean isMonth =
                    file.path().equals(files.hours(YearMonth.from(file.day())).path());
            if (bytes > maxBytes || file.day().isBefore(today.minus(isMonth ? HOURS_KEPT : MINUTES_KEPT))) {
                bytes -= Files.size(file.path());
                Files.delete(file.path());
            }
        }
    }
}
