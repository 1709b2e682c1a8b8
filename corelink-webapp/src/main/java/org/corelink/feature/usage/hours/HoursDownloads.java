package org.corelink.feature.usage.hours;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.feature.usage.hours.MonthFiles.Month;
import org.corelink.shared.Impure;
import org.corelink.shared.files.WorkQueue;
import org.corelink.ui.api.ApiResponse;
import org.corelink.ui.api.ApiResponse.Streamed;
import org.jspecify.annotations.Nullable;

/**
 * Streams GPU-hours as CSV. One thread formats the parts of all downloads in turn, and equal downloads share parts. While a client reads,
 * its download holds one part, and no lock or open file. Thread-safe.
 */
@Impure
public final class HoursDownloads {
    private final GpuHours hours;
    private final WorkQueue<List<YearMonth>, List<FileDay>> plans = new WorkQueue<>("usage-index", "CSV downloads");
    private final WorkQueue<PartKey, Part> parts = new WorkQueue<>("usage-csv", "CSV downloads");

    /** Used by the thread of {@link #parts}. */
    private final HoursParser parser = new HoursParser();

    private record FileDay(YearMonth month, LocalDate day) {}

    /** @param after the last line of the previous part; null for the first part of a day */
    private record PartKey(FileDay day, @Nullable UserHours after, List<String> columns) {}

    /** @param last its last line; null if the day is complete */
    @SuppressWarnings("ArrayRecordComponent") // It is written once, and never compared.
    private record Part(byte[] bytes, @Nullable UserHours last) {}

    public HoursDownloads(GpuHours hours) {
        this.hours = hours;
    }

    /** The response for one of {@link GpuHours#periods}. Files that exceed a limit are refused here, before anything is sent. */
    public ApiResponse of(String name, List<String> columns) throws IOException {
        UsagePeriod period = UsagePeriod.parse(
                Optional.of(name),
                Optional.empty(),
                Optional.empty(),
                hours.published().now());
        HoursCsv csv = new HoursCsv(columns);
        if (period.isRecent()) {
            return ApiResponse.csv(hours.recent(period).hours().stream()
                    .map(csv::line)
                    .collect(Collectors.joining("", csv.header(), ""))
                    .getBytes(StandardCharsets.UTF_8));
        }
        List<YearMonth> months = hours.months().stream()
                .filter(month -> !month.isBefore(YearMonth.from(period.first())))
                .filter(month -> !month.isAfter(YearMonth.from(period.last())))
                .toList();
        LocalDate last = hours.lastDay(period);
        List<FileDay> days = plans.get(months, () -> days(months)).stream()
                .filter(each -> !each.day.isBefore(period.first()) && !each.day.isAfter(last))
                .toList();
        return ApiResponse.csv(out -> {
            out.write(csv.header().getBytes(StandardCharsets.UTF_8));
            for (FileDay day : days) {
                write(day, columns, out);
            }
        });
    }

    private List<FileDay> days(List<YearMonth> months) throws IOException {
        List<FileDay> days = new ArrayList<>();
        for (YearMonth month : months) {
            try (Month file = hours.open(month, new HoursParser())) {
                file.days().forEach(day -> days.add(new FileDay(month, day)));
            }
        }
        return days;
    }

    private void write(FileDay day, List<String> columns, OutputStream out) throws IOException {
        UserHours after = null;
        do {
            Part part = part(new PartKey(day, after, columns));
            out.write(part.bytes);
            after = part.last;
        } while (after != null);
    }

    /** A failure to read is unchecked, so that it isn't mistaken for a client that has left. */
    private Part part(PartKey key) {
        try {
            return parts.get(key, () -> format(key));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Part format(PartKey key) throws IOException {
        HoursCsv csv = new HoursCsv(key.columns);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (!hours.months().contains(key.day.month)) {
            throw new IOException("The GPU-hours for " + key.day.month + " were removed during a download");
        }
        try (Month month = hours.open(key.day.month, parser)) {
            for (UserHours line : month.on(key.day.day)) {
                if (!line.isMark() && (key.after == null || DayHours.ORDER.compare(line, key.after) > 0)) {
                    bytes.writeBytes(csv.line(line).getBytes(StandardCharsets.UTF_8));
                    if (bytes.size() > Streamed.MAX_PART_BYTES - LineScanner.MAX_LINE_BYTES) {
                        return new Part(bytes.toByteArray(), line);
                    }
                }
            }
        }
        return new Part(bytes.toByteArray(), null);
    }
}
