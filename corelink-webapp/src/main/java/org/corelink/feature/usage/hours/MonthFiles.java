package org.corelink.feature.usage.hours;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.feature.usage.hours.PublishedHours.NodeHours;
import org.corelink.gossip.NodeId;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileCalls;
import org.corelink.shared.files.FileVersion;
import org.corelink.shared.files.LimitException;
import org.jspecify.annotations.Nullable;

/** The stored GPU-hours: a file for each month, such as {@code history/people/2026-12.csv}. Any thread reads, and one thread writes. */
@Impure
public final class MonthFiles {
    private static final String END = ".csv";
    private static final Pattern NAME = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])\\.csv");
    private static final int MAX_INDEXES = 64;
    private static final int WRITE_BUFFER_BYTES = 64 << 10;

    private final Path folder;
    private final FileCalls calls;
    private final Map<YearMonth, MonthFile> indexes = Collections.synchronizedMap(new NewestMap<>(MAX_INDEXES));

    MonthFiles(Path folder) {
        this.folder = folder;
        calls = new FileCalls(folder);
    }

    public Path folder() {
        return folder;
    }

    private Path path(YearMonth month) {
        return folder.resolve(month + END);
    }

    /** The months that have a file. Fails if the disk isn't responding. */
    NavigableSet<YearMonth> months() throws IOException {
        calls.requireAnswer();
        NavigableSet<YearMonth> months = new TreeSet<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> file.getFileName().toString())
                        .filter(NAME.asMatchPredicate())
                        .forEach(name -> months.add(YearMonth.parse(name.replace(END, ""))));
            }
        }
        return months;
    }

    public FileVersion version(YearMonth month) throws IOException {
        return FileVersion.of(path(month));
    }

    void delete(YearMonth month) throws IOException {
        Files.deleteIfExists(path(month));
    }

    /**
     * Opens a month, which need not have a file.
     *
     * @param published replaces the stored lines where it is newer
     * @throws LimitException if the file exceeds a limit
     */
    Month open(YearMonth month, Map<NodeId, NodeHours> published, HoursParser parser) throws IOException {
        FileVersion version = version(month);
        if (version.equals(FileVersion.MISSING)) {
            return new Month(month, MonthFile.missing(path(month)), null, published, parser);
        }
        FileChannel file = FileChannel.open(RegularFile.require(path(month)));
        try {
            if (version.equals(version(month))) {
                return new Month(month, index(month, version, file), file, published, parser);
            }
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
        // The writer has just replaced it.
        file.close();
        return open(month, published, parser);
    }

    private MonthFile index(YearMonth month, FileVersion version, FileChannel file) throws IOException {
        MonthFile index = indexes.get(month);
        if (index == null || !index.version().equals(version)) {
            index = MonthFile.index(path(month), version, file);
            indexes.put(month, index);
        }
        return index;
    }

    /** An open month. Not thread-safe. */
    @Impure
    final class Month implements Closeable {
        private final YearMonth month;
        private final MonthFile index;
        private final @Nullable FileChannel file;
        private final Map<NodeId, NodeHours> published;
        private final HoursParser parser;

        private Month(
                YearMonth month,
                MonthFile index,
                @Nullable FileChannel file,
                Map<NodeId, NodeHours> published,
                HoursParser parser) {
            this.month = month;
            this.index = index;
            this.file = file;
            this.published = published;
            this.parser = parser;
        }

        /** All days that can have lines. An edited file can have days of other months. */
        NavigableSet<LocalDate> days() {
            NavigableSet<LocalDate> days = new TreeSet<>(index.days());
            month.atDay(1).datesUntil(month.plusMonths(1).atDay(1)).forEach(days::add);
            return days;
        }

        /** The newest lines of a day with its marks, in {@link DayHours#ORDER}. */
        List<UserHours> on(LocalDate day) throws IOException {
            return merge(day, stored(day));
        }

        private List<UserHours> stored(LocalDate day) throws IOException {
            return file == null ? List.of() : index.read(day, file, parser);
        }

        private List<UserHours> merge(LocalDate day, List<UserHours> stored) {
            return DayHours.merge(day, stored, YearMonth.from(day).equals(month) ? published : Map.of());
        }

        /** Whether the file lacks something that nodes have published. */
        boolean isOutdated() throws IOException {
            // The last days are the ones that change.
            for (LocalDate day : days().descendingSet()) {
                List<UserHours> stored = stored(day);
                if (!merge(day, stored).equals(stored)) {
                    return true;
                }
            }
            return false;
        }

        /**
         * Replaces the file with the newest lines. After a crash, it is the old file or the new one.
         *
         * @throws LimitException if the new file couldn't be read again. The old one stays
         */
        void save() throws IOException {
            PrivateFile.createFolder(folder.resolveSibling(""));
            PrivateFile.createFolder(folder);
            Path next = folder.resolve(month + END + ".next");
            Files.deleteIfExists(next);
            try (FileChannel out = FileChannel.open(
                    next, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), PrivateFile.OWNER_ONLY)) {
                PrivateFile.giveToOwnerOfFolder(next);
                write(new BufferedOutputStream(Channels.newOutputStream(out), WRITE_BUFFER_BYTES));
                out.force(true);
                PrivateFile.move(next, path(month), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(next);
            }
        }

        private void write(OutputStream out) throws IOException {
            HoursCsv csv = new HoursCsv(UserHours.COLUMNS);
            long size = write(out, csv.header());
            for (LocalDate day : days()) {
                List<UserHours> lines = on(day);
                long dayStart = size;
                for (UserHours line : lines) {
                    size += write(out, csv.line(line));
                }
                index.checkDay(lines.size(), size - dayStart);
                index.check(size <= (long) MonthFile.MAX_MIB << 20, MonthFile.MAX_MIB, "MiB per month");
            }
            out.flush();
        }

        private static int write(OutputStream out, String line) throws IOException {
            byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
            out.write(bytes);
            return bytes.length;
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
