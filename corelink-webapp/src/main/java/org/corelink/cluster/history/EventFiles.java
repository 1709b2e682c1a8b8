package org.corelink.cluster.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/**
 * Events on disk: a file per month such as {@code 2026-12.jsonl}, one event per line. Not thread-safe.
 *
 * @param folder has only these files
 * @param maxBytes of all files together
 */
@Impure
record EventFiles(Path folder, long maxBytes) {
    /** Size of all files: some 80,000 events. */
    static final long MAX_BYTES = 20L * 1024 * 1024;

    /** Months that are kept: this one and a year. */
    static final int MAX_FILES = 13;

    /** At the start, so much of the end of a file is read: enough for {@link EventLog#CAPACITY} events. */
    private static final int TAIL = 2 * 1024 * 1024;

    /** Longer than several lines. */
    private static final int LINE = 8 * 1024;

    private static final System.Logger LOG = System.getLogger(EventFiles.class.getName());

    /** The newest events by number, at most {@link EventLog#CAPACITY}. Files that cannot be read are skipped and logged. */
    List<ClusterEvent> newest() {
        // By number: after the clock was set back, the newest events are not in the file with the latest name.
        Map<Path, Long> last = new HashMap<>();
        for (Path file : files()) {
            try {
                JsonLines lines = new JsonLines(file);
                lines.cutTruncatedLine();
                lines.last(LINE, EventJson::read).ifPresent(event -> last.put(file, event.number()));
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Can''t read the stored events in {0} ({1}). They are skipped.",
                        file,
                        FileErrors.reason(e));
            }
        }
        TreeMap<Long, ClusterEvent> events = new TreeMap<>();
        List<Path> newestFirst = last.keySet().stream()
                .sorted(Comparator.comparing(last::get).reversed())
                .toList();
        for (Path file : newestFirst) {
            if (events.size() >= EventLog.CAPACITY) {
                break;
            }
            read(file).forEach(event -> events.put(event.number(), event));
        }
        List<ClusterEvent> all = List.copyOf(events.values());
        return all.subList(Math.max(0, all.size() - EventLog.CAPACITY), all.size());
    }

    private static List<ClusterEvent> read(Path file) {
        try {
            return new JsonLines(file).newest(EventLog.CAPACITY, TAIL, EventJson::read);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t read the stored events in {0} ({1}). They are skipped.",
                    file,
                    FileErrors.reason(e));
            return List.of();
        }
    }

    /** Adds events to the files of their months, and removes the oldest files beyond the limits. */
    void append(List<ClusterEvent> events) throws IOException {
        Map<Path, ByteArrayOutputStream> lines = new TreeMap<>();
        for (ClusterEvent event : events) {
            YearMonth month = YearMonth.from(event.time().atOffset(ZoneOffset.UTC));
            lines.computeIfAbsent(folder.resolve(month + ".jsonl"), _ -> new ByteArrayOutputStream())
                    .writeBytes(JsonLines.line(json -> EventJson.store(json, event)));
        }
        for (Map.Entry<Path, ByteArrayOutputStream> month : lines.entrySet()) {
            new JsonLines(month.getKey()).append(month.getValue().toByteArray());
            limit(month.getKey());
        }
    }

    private void limit(Path current) throws IOException {
        List<Path> others = new ArrayList<>(files());
        others.remove(current);
        long bytes = Files.size(current);
        for (Path other : others) {
            bytes += Files.size(other);
        }
        while (!others.isEmpty() && (bytes > maxBytes || others.size() >= MAX_FILES)) {
            Path oldest = others.removeFirst();
            bytes -= Files.size(oldest);
            Files.delete(oldest);
        }
        if (bytes > maxBytes) {
            new JsonLines(current).keepEnd((int) maxBytes / 2);
        }
    }

    private List<Path> files() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d{4}-\\d{2}\\.jsonl"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t list the stored events in {0} ({1}). Check the permissions.",
                    folder,
                    FileErrors.reason(e));
            return List.of();
        }
    }
}
